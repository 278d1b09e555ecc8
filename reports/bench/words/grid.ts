/** The words of the grids of quorum sizes. */
import type { ByLanguage } from '../../../harness/contract/language.ts';

const english = {
  whyNotLinearizable: (name: string) => `Why ${name} is not linearizable`,
  checkerFound: (why: string) => `The checker found: ${why}`,
  replay: 'Replay it, with a diagram of its messages:',
  oneRound: 'One round trip, as in Dynamo and Cassandra',
  twoRounds: 'Two round trips (ABD): the price of linearizability',
  aboutOneRound:
    'A read waits for r replicas and a write for w, so a quorum that is small on one side must be large on the other to keep reads fresh.',
  readOneBuys: (n: number) => `With ${n} replicas, r=1 w=${n} buys`,
  fasterReads: (readOne: string, balanced: string) =>
    `fresh reads in ${readOne}, against ${balanced} with majorities.`,
  cost: 'The cost:',
  slowerWrites: (readOne: string, balanced: string) => `writes take ${readOne} instead of ${balanced}`,
  andFail: ', and fail when one node is down',
  overlapIsNotEnough: 'r + w > n alone is not linearizable.',
  aboutTwoRounds:
    'While a write is in flight, one read can see it and a later read miss it; and with clock skew, or within one millisecond, a later write can get an earlier timestamp and be lost. ABD therefore queries r replicas before each write, and returns a read only when w replicas have its value.',
  costOfAbd: 'The cost of ABD:',
  slowerWithAbd: (after: string, before: string, n: number, readOne: string, readOneBefore: string) =>
    `with ${n} replicas and majority quorums, writes take ${after} instead of ${before}. Every operation needs max(r, w) replicas, so with r=1 w=${n}, reads take ${readOne} instead of ${readOneBefore}`,
  overlap: 'r + w > n: every read reaches a replica that received the latest acknowledged write',
  noOverlap: 'r + w ≤ n: it may reach none, even without faults',
  star: '★ recommended',
  aboutFresh:
    '“Fresh” is measured without faults, for one write at a time. A read may or may not see a write that is still in flight.',
  aboutWallClocks:
    ' With wall-clock timestamps, as in one-round, replicas acknowledge but discard a write whose timestamp is lower than that of an earlier write. Reads can then be stale even with r + w > n.',
  aboutSloppy: ' With sloppy=on, quorums overlap only while every replica responds in time.',
  aboutLevel: ' With level=ONE or level=ALL, r and w are ignored.',
  allConfigurations: 'All configurations',
  aboutColours: 'Stronger colours are better.',
  sources: (mode: string) => `${mode}, but availability and lost disks are computed.`,
  aboutAbd:
    'A write first queries r replicas for the latest version, and a read returns only when w replicas have stored its value. Both therefore need max(r, w) replicas to be up.',
  allMetrics: 'All metrics as a table',
  queries: 'an operation queries',
  storedOn: 'a value is stored on',
  readWaits: 'a read waits for',
  writeWaits: 'a write waits for',
  noResponse: 'no response',
  notMeasured: 'not measured',
  reads: 'reads',
  writes: 'writes',
  freshAtOnce: (share: string) => `fresh at once ${share}`,
  freshLater: (share: string) => `after 10 ms ${share}`,
  allReplicas: (n: number) => `all\u00a0${n}`,
  someReplicas: (size: number, n: number) => `${size}\u00a0of\u00a0${n}`,
};

export const gridWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    whyNotLinearizable: (name) => `Por qué ${name} no es linealizable`,
    checkerFound: (why) => `El verificador encontró: ${why}`,
    replay: 'Reprodúcelo, con un diagrama de sus mensajes:',
    oneRound: 'Un viaje de ida y vuelta, como en Dynamo y Cassandra',
    twoRounds: 'Dos viajes de ida y vuelta (ABD): el precio de la linealizabilidad',
    aboutOneRound:
      'Una lectura espera a r réplicas y una escritura a w, así que si un quórum es pequeño, el otro debe ser grande para que las lecturas estén al día.',
    readOneBuys: (n) => `Con ${n} réplicas, r=1 w=${n} consigue`,
    fasterReads: (readOne, balanced) => `lecturas al día en ${readOne}, frente a ${balanced} con mayorías.`,
    cost: 'El precio:',
    slowerWrites: (readOne, balanced) => `las escrituras tardan ${readOne} en vez de ${balanced}`,
    andFail: ', y fallan con un nodo caído',
    overlapIsNotEnough: 'r + w > n no basta para ser linealizable.',
    aboutTwoRounds:
      'Mientras una escritura está en curso, una lectura puede verla y otra posterior no; y con relojes desfasados, o dentro de un mismo milisegundo, una escritura posterior puede recibir una marca de tiempo anterior y perderse. Por eso ABD consulta r réplicas antes de cada escritura, y solo responde a una lectura cuando w réplicas tienen su valor.',
    costOfAbd: 'El precio de ABD:',
    slowerWithAbd: (after, before, n, readOne, readOneBefore) =>
      `con ${n} réplicas y quórums de mayoría, las escrituras tardan ${after} en vez de ${before}. Cada operación necesita max(r, w) réplicas, así que con r=1 w=${n} las lecturas tardan ${readOne} en vez de ${readOneBefore}`,
    overlap: 'r + w > n: toda lectura llega a una réplica que recibió la última escritura confirmada',
    noOverlap: 'r + w ≤ n: puede no llegar a ninguna, incluso sin fallos',
    star: '★ recomendada',
    aboutFresh:
      '«Al día» se mide sin fallos, con una escritura cada vez. Una lectura puede ver o no una escritura aún en curso.',
    aboutWallClocks:
      ' Con marcas de tiempo de reloj físico, como en one-round, las réplicas confirman pero descartan una escritura cuya marca es menor que la de otra anterior. Las lecturas pueden entonces estar desactualizadas incluso con r + w > n.',
    aboutSloppy:
      ' Con sloppy=on, los quórums solo se solapan mientras todas las réplicas responden a tiempo.',
    aboutLevel: ' Con level=ONE o level=ALL, se ignoran r y w.',
    allConfigurations: 'Todas las configuraciones',
    aboutColours: 'Cuanto más intenso el color, mejor.',
    sources: (mode) => `${mode}, salvo la disponibilidad y los discos perdidos, que se calculan.`,
    aboutAbd:
      'Una escritura consulta primero la última versión a r réplicas, y una lectura solo responde cuando w réplicas han guardado su valor. Por eso ambas necesitan max(r, w) réplicas activas.',
    allMetrics: 'Todas las métricas en una tabla',
    queries: 'una operación consulta',
    storedOn: 'un valor se guarda en',
    readWaits: 'una lectura espera a',
    writeWaits: 'una escritura espera a',
    noResponse: 'sin respuesta',
    notMeasured: 'sin medir',
    reads: 'lecturas',
    writes: 'escrituras',
    freshAtOnce: (share) => `al día de inmediato ${share}`,
    freshLater: (share) => `tras 10 ms ${share}`,
    allReplicas: (n) => `las\u00a0${n}`,
    someReplicas: (size, n) => `${size}\u00a0de\u00a0${n}`,
  },
};
