/** The words of the controls, and of the answer's metrics and plot. */
import type { ByLanguage } from '../../../harness/contract/language.ts';

const english = {
  noneCompetes: 'No configuration meets your other requirements.',
  unbeaten: (names: string) => `The best trade-offs: ${names}.`,
  plotTitle: 'Downtime in a year, against latency',
  aboutPlot: (dots: number, summary: string) =>
    `Mean latency and downtime of ${dots} configurations. ${summary}`,
  meanLatency: 'mean latency',
  howToRead: 'Down and to the left is better.',
  plotSource: (latency: string, percent: string) =>
    `Latency: ${latency}. Downtime: computed, with each node down ${percent} %`,
  dots: {
    chosen: 'recommended',
    unbeaten: 'good trade-off',
    beaten: 'worse',
    excluded: 'misses a requirement',
  },
  saveAs: 'Save as',
  asMajority: 'as a majority does',
  namedDots: ' The others with a name would win under other requirements.',
  acceptedDowntime: 'the most that you accept',
  freshReads: 'fresh reads',
  downAYear: 'down a year',
  lostDisksSurvived: 'lost disks survived',
  title: 'Change the requirements',
  shareOfReads: 'Share of reads',
  toleratedStaleness: 'Tolerated staleness',
  any: 'any',
  noneLinearizable: 'none: linearizable',
  failures: 'Node failures to survive',
  needScript: 'These controls need JavaScript.',
  aboutSearch:
    'These controls choose among the measured deployments. To search all placements for other requirements, run the benchmark with them as flags. ',
  aboutLatency:
    'The mean latency combines the read and write latencies according to your share of reads. A staleness of 10 ms means that 99.9 % of reads see a write that was acknowledged 10 ms earlier.',
  aboutAvailability:
    'Availability is that of reads or of writes, whichever is lower. It assumes that nodes fail independently, for an hour at a time, and includes the time for failovers.',
  onlyMeasured: 'Only failures that were measured count.',
  guarantee: 'Guarantee',
  none: 'none',
  highestMeanLatency: 'Highest mean latency',
  lostDisks: 'Lost disks to survive',
  asFailures: 'those of the failed nodes',
  lostRegions: 'Lost regions to survive',
  availabilityNeeded: 'Availability needed',
  eachNodeIsDown: 'Each node is down',
  ofTheTime: '% of the time',
  invalidPercentage: 'Enter a percentage from 0 to 100.',
};

export const controlWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    noneCompetes: 'Ninguna configuración cumple tus otros requisitos.',
    unbeaten: (names) => `Los mejores compromisos: ${names}.`,
    plotTitle: 'Inactividad anual frente a latencia',
    aboutPlot: (dots, summary) => `Latencia media e inactividad de ${dots} configuraciones. ${summary}`,
    meanLatency: 'latencia media',
    howToRead: 'Cuanto más abajo y a la izquierda, mejor.',
    plotSource: (latency, percent) =>
      `Latencia: ${latency}. Inactividad: calculada, con cada nodo caído el ${percent} %`,
    dots: {
      chosen: 'recomendada',
      unbeaten: 'buen compromiso',
      beaten: 'peor',
      excluded: 'incumple un requisito',
    },
    saveAs: 'Guardar como',
    asMajority: 'los que tolera una mayoría',
    namedDots: ' Los demás con nombre ganarían con otros requisitos.',
    acceptedDowntime: 'el máximo que aceptas',
    freshReads: 'lecturas al día',
    downAYear: 'inactividad anual',
    lostDisksSurvived: 'discos perdidos que tolera',
    title: 'Cambia los requisitos',
    shareOfReads: 'Proporción de lecturas',
    toleratedStaleness: 'Desactualización tolerada',
    any: 'cualquiera',
    noneLinearizable: 'ninguna: linealizable',
    failures: 'Fallos de nodos que debe tolerar',
    needScript: 'Estos controles necesitan JavaScript.',
    aboutSearch:
      'Estos controles eligen entre los despliegues medidos. Para buscar entre todas las ubicaciones con otros requisitos, pásalos como opciones a bench. ',
    aboutLatency:
      'La latencia media combina las de lectura y escritura según tu proporción de lecturas. Una desactualización de 10 ms significa que el 99,9 % de las lecturas ve una escritura confirmada 10 ms antes.',
    aboutAvailability:
      'La disponibilidad es la menor entre la de lecturas y la de escrituras. Supone que los nodos fallan de forma independiente, una hora cada vez, e incluye lo que tarda un cambio de líder.',
    onlyMeasured: 'Solo cuentan los fallos que se midieron.',
    guarantee: 'Garantía',
    none: 'ninguna',
    highestMeanLatency: 'Latencia media máxima',
    lostDisks: 'Discos perdidos que debe tolerar',
    asFailures: 'los de los nodos que fallan',
    lostRegions: 'Regiones perdidas que debe tolerar',
    availabilityNeeded: 'Disponibilidad necesaria',
    eachNodeIsDown: 'Cada nodo está caído el',
    ofTheTime: '% del tiempo',
    invalidPercentage: 'Introduce un porcentaje de 0 a 100.',
  },
};
