/** The words of `jepsen` during a run and between runs. */
import { listed } from '../../../reports/data/format.ts';
import type { ByLanguage } from '../../contract/language.ts';
import type { Phase } from '../../contract/runView.ts';

const english = {
  phaseName: (phase: Phase): string => phase,
  phase: 'phase',
  cluster: (nodes: number, seed: number): string => `${nodes} nodes · seed ${seed}`,
  elapsed: (time: string, limit: number): string => `${time} of ${limit} s`,
  left: (time: string): string => `${time} left`,
  limitReached: 'time limit reached',
  takingEachNode: 'now taking each node away',
  operations: 'operations',
  open: 'open',
  noLatency: 'no latency yet',
  leader: 'leader',
  term: 'term',
  noLeader: 'no leader known',
  active: (faults: readonly string[]): string => `active: ${listed(faults)}`,
  activeFor: (fault: string, time: string): string => `${fault} for ${time}`,
  noneActive: 'none active',
  silent: 'no node has responded yet',
  awaitingWrite: (seconds: number): string => `waiting up to ${seconds} s more for a write to succeed`,
  checking: 'checking the history',
  stopping: 'stopping (Ctrl-C again to quit)',
  healing: 'stopping: healing faults and checking the history so far (Ctrl-C again to quit)',
  run: (number: number, runs: number): string => `run ${number} of ${runs}`,
  oneUnknown: (runs: number, seed: number): string =>
    `No violation in ${runs} runs, but seed ${seed} has no verdict`,
  allValid: (runs: number): string => `All ${runs} runs are valid`,
  runFailed: (number: number, seed: number): string => `Run ${number} failed, with seed ${seed}`,
  ignores: (flags: string): string => `--test defines its own operations and faults, and ignores ${flags}`,
};

const spanishPhases: Readonly<Record<Phase, string>> = {
  'warm-up': 'calentamiento',
  faults: 'fallos',
  heal: 'reparación',
  recovery: 'recuperación',
  'final-reads': 'lecturas finales',
  done: 'fin',
};

export const jepsenWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    phaseName: (phase) => spanishPhases[phase],
    phase: 'fase:',
    cluster: (nodes, seed) => `${nodes} nodos · semilla ${seed}`,
    elapsed: (time, limit) => `${time} de ${limit} s`,
    left: (time) => `quedan ${time}`,
    limitReached: 'tiempo cumplido',
    takingEachNode: 'ahora se aparta cada nodo',
    operations: 'operaciones',
    open: 'en curso',
    noLatency: 'aún sin latencia',
    leader: 'líder',
    term: 'término',
    noLeader: 'sin líder conocido',
    active: (faults) => `activos: ${faults.join(', ')}`,
    activeFor: (fault, time) => `${fault} desde hace ${time}`,
    noneActive: 'ninguno activo',
    silent: 'ningún nodo ha respondido todavía',
    awaitingWrite: (seconds) => `esperando hasta ${seconds} s más a que una escritura tenga éxito`,
    checking: 'comprobando el historial',
    stopping: 'deteniendo (Ctrl-C otra vez para salir)',
    healing: 'reparando los fallos y comprobando el historial (Ctrl-C otra vez para salir)',
    run: (number, runs) => `ejecución ${number} de ${runs}`,
    oneUnknown: (runs, seed) =>
      `Ninguna violación en ${runs} ejecuciones, pero la semilla ${seed} no tiene veredicto`,
    allValid: (runs) => `Las ${runs} ejecuciones son válidas`,
    runFailed: (number, seed) => `La ejecución ${number} falló, con la semilla ${seed}`,
    ignores: (flags) => `--test define sus propias operaciones y fallos, e ignora ${flags}`,
  },
};
