/** What faults and their targets are called in diagrams. In English that is their code, as it is for a user's own fault. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';

type Names = ByLanguage<ReadonlyMap<string, string>>;

const faults: Names = {
  en: new Map(),
  es: new Map(
    Object.entries({
      partition: 'partición',
      kill: 'caída',
      'restart-all': 'caída de todos',
      pause: 'pausa',
      stop: 'parada',
      clock: 'reloj',
      disk: 'disco',
      'disk-error': 'error de disco',
      'disk-full': 'disco lleno',
      corrupt: 'corrupción',
      slow: 'red lenta',
      flaky: 'red inestable',
      membership: 'membresía',
      'rejoin-empty': 'reinicio vacío',
      exited: 'fin inesperado',
      'held down': 'detención',
      message: 'mensaje',
    }),
  ),
};

/** The targets, shapes and modes of a schedule's entries. */
const aims: Names = {
  en: new Map(),
  es: new Map(
    Object.entries({
      one: 'nodo',
      all: 'todos',
      leader: 'líder',
      sender: 'emisor',
      receiver: 'receptor',
      minority: 'minoría',
      majority: 'mayoría',
      halves: 'mitades',
      bridge: 'puente',
      'majorities-ring': 'anillo de mayorías',
      'isolate-leader': 'líder aislado',
      'minority-third': 'un tercio',
      'one-way': 'unidireccional',
      hold: 'retiene',
      silent: 'silencia',
      drop: 'descarta',
      reset: 'rechaza',
      pass: 'deja pasar',
      duplicate: 'duplica',
      kill: 'mata',
      stop: 'detiene',
      add: 'añade',
      remove: 'quita',
      replace: 'sustituye',
    }),
  ),
};

export function faultName(fault: string, language: Language): string {
  return faults[language].get(fault) ?? fault;
}

export function aimIn(code: string, language: Language): string {
  return aims[language].get(code) ?? code;
}
