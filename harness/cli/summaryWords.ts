/** The words of a run's summary. */
import { count, plural, pluralEs } from '../../reports/data/format.ts';
import type { ByLanguage } from '../contract/language.ts';

const english = {
  count: (value: number): string => count(value),
  moreViolations: (more: number): string => `${plural(more, 'more violation')} in the report`,
  alsoViolated: 'also violated',
  noReason: 'no reason given',
  noVerdictOn: 'no verdict on',
  mismatch: 'cas found another value',
  refusalsChecked: 'refusals checked',
  held: 'held',
  onlyInPart: (levels: string): string => `this workload can check ${levels} only in part`,
  wrongTotals: 'final totals with lost or repeated updates',
  lostWrites: 'acknowledged writes lost',
  lostConflicts: (writes: number): string => `${count(writes)} lost a conflict to an older write`,
  messagesPerOperation: 'messages per operation',
  propagation: (median: string, max: string): string =>
    `propagation time: every node had a value after ${median} ms (median), ${max} ms (max)`,
  succeeded: 'of operations succeeded',
  missed: 'missed',
  challenge: 'challenge',
  leaderHit: 'leader hit',
  leaderUnknown: 'leader unknown',
  faults: 'faults',
  untried: 'not tried',
  claimViolated: "the system's own claim is violated",
  cannotCheck: 'this workload cannot check',
};

export const summaryWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    count: (value) => count(value, 'es'),
    moreViolations: (more) => `${pluralEs(more, 'violación', 'violaciones')} más en el informe`,
    alsoViolated: 'tampoco cumple',
    noReason: 'no se indicó el motivo',
    noVerdictOn: 'sin veredicto sobre',
    mismatch: 'cas con otro valor',
    refusalsChecked: 'rechazos comprobados',
    held: 'cumple',
    onlyInPart: (levels) => `esta carga de trabajo solo comprueba ${levels} en parte`,
    wrongTotals: 'totales finales con actualizaciones perdidas o repetidas',
    lostWrites: 'escrituras confirmadas que se perdieron',
    lostConflicts: (writes) =>
      `${pluralEs(writes, 'perdió', 'perdieron')} un conflicto ante una escritura anterior`,
    messagesPerOperation: 'mensajes por operación',
    propagation: (median, max) =>
      `tiempo de propagación: un valor llegó a todos los nodos en ${median} ms (mediana), ${max} ms (máximo)`,
    succeeded: 'de las operaciones tuvo éxito',
    missed: 'no alcanzado',
    challenge: 'desafío',
    leaderHit: 'afectó al líder',
    leaderUnknown: 'líder desconocido',
    faults: 'fallos',
    untried: 'sin probar',
    claimViolated: 'el sistema no cumple lo que promete',
    cannotCheck: 'esta carga de trabajo no puede comprobar',
  },
};
