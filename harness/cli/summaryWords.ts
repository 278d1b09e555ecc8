/** The words of a run's summary. */
import { count, plural, pluralEs } from '../../reports/data/format.ts';
import type { ByLanguage } from '../contract/language.ts';

const english = {
  count: (value: number): string => count(value),
  moreViolations: (more: number): string => `${plural(more, 'more violation')} in the report`,
  alsoViolated: 'also violated',
  noReason: 'no reason given',
  noVerdictOn: 'no verdict on',
  tested: 'tested',
  subject: (system: string, workload: string): string => `${system} with the workload ${workload}`,
  situations: (arisen: number): string => `${plural(arisen, 'kind')} of situation`,
  invariants: (checked: number, example: string): string =>
    `${plural(checked, 'rule')} on the nodes' state, such as “${example}”`,
  meanings: {
    refused: 'the answer was no, as when a cas finds another value',
    fail: 'an error, without effect',
    info: 'an error, and it may have taken effect',
  },
  moreKinds: (more: number): string => `${plural(more, 'more kind')} in the report`,
  errors: 'commonest errors',
  errorsAllowed: 'errors and outages are allowed, above all during faults. Commonest',
  outagesAllowed: 'outages are allowed, above all during faults',
  errorsUnexplained: 'errors are no violation, but no fault explains them. Commonest',
  errorsWithoutFaults:
    'errors are no violation; nodes that are starting, or late or lost messages, may explain them. Commonest',
  staleReads: (stale: number, reads: number): string =>
    `${count(stale)} of ${count(reads)} reads ${stale === 1 ? 'was' : 'were'} stale`,
  allowed: (what: string): string => `${what}, which the tested guarantee allows`,
  held: 'held',
  onlyInPart: (levels: string): string => `this workload can check ${levels} only in part`,
  wrongTotals: 'final totals with lost or repeated updates',
  lostWrites: 'acknowledged writes lost',
  lostConflicts: (writes: number): string => `${plural(writes, 'write')} gave way to an older one`,
  messagesPerOperation: 'messages per operation',
  propagation: (median: string, max: string): string =>
    `propagation time: every node had a value after ${median} ms (median), ${max} ms (max)`,
  succeeded: 'of operations succeeded',
  missed: 'missed',
  challenge: 'challenge',
  leaderHit: (faults: number): string => `${faults} hit the leader`,
  leaderUnknown: (faults: number): string => `${faults} began while the leader was unknown`,
  faults: 'faults',
  untested: (what: string, how: string): string => `not tested: ${what}. To test that: ${how}`,
  otherWorkload: 'another --workload',
  claimViolated: "the system's own claim is violated",
};

export const summaryWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    count: (value) => count(value, 'es'),
    moreViolations: (more) => `${pluralEs(more, 'violación', 'violaciones')} más en el informe`,
    alsoViolated: 'tampoco cumple',
    noReason: 'no se indicó el motivo',
    noVerdictOn: 'sin veredicto sobre',
    tested: 'se probó',
    subject: (system, workload) => `${system} con la carga de trabajo ${workload}`,
    situations: (arisen) => `${pluralEs(arisen, 'tipo')} de situación`,
    invariants: (checked, example) =>
      `${pluralEs(checked, 'regla')} sobre el estado de los nodos, como «${example}»`,
    meanings: {
      refused: 'la respuesta fue que no, como cuando un cas encuentra otro valor',
      fail: 'un error, sin efecto',
      info: 'un error, y pudieron tener efecto',
    },
    moreKinds: (more) => `${pluralEs(more, 'tipo', 'tipos')} más en el informe`,
    errors: 'errores más comunes',
    errorsAllowed: 'se permiten errores e interrupciones, sobre todo durante un fallo. Los más comunes',
    outagesAllowed: 'se permiten interrupciones, sobre todo durante un fallo',
    errorsUnexplained: 'los errores no son una violación, pero ningún fallo los explica. Los más comunes',
    errorsWithoutFaults:
      'los errores no son una violación; pueden deberse a nodos que arrancan, o a mensajes tardíos o perdidos. Los más comunes',
    staleReads: (stale, reads) =>
      `${count(stale, 'es')} de ${count(reads, 'es')} lecturas ${stale === 1 ? 'fue obsoleta' : 'fueron obsoletas'}`,
    allowed: (what) => `${what}, lo que la garantía probada permite`,
    held: 'cumple',
    onlyInPart: (levels) => `esta carga de trabajo solo comprueba ${levels} en parte`,
    wrongTotals: 'totales finales con actualizaciones perdidas o repetidas',
    lostWrites: 'escrituras confirmadas que se perdieron',
    lostConflicts: (writes) =>
      `${pluralEs(writes, 'escritura cedió', 'escrituras cedieron')} ante otra anterior`,
    messagesPerOperation: 'mensajes por operación',
    propagation: (median, max) =>
      `tiempo de propagación: un valor llegó a todos los nodos en ${median} ms (mediana), ${max} ms (máximo)`,
    succeeded: 'de las operaciones tuvo éxito',
    missed: 'no alcanzado',
    challenge: 'desafío',
    leaderHit: (faults) => `${faults} contra el líder`,
    leaderUnknown: (faults) => `${faults} sin saber quién era el líder`,
    faults: 'fallos',
    untested: (what, how) => `no se probó: ${what}. Para probarlo: ${how}`,
    otherWorkload: 'otra --workload',
    claimViolated: 'el sistema no cumple lo que promete',
  },
};
