/** The words of a recommendation's risks, and of what the next faster choice would give up. */
import type { ByLanguage } from '../../../harness/contract/language.ts';
import { plural, pluralEs } from '../../data/format.ts';

const english = {
  wallClocks:
    'Its wall-clock timestamps can let a write overwrite a later one, even without a failure. To rule that out, run the benchmark again with --guarantee no-lost-writes.',
  lostInPartition: (lost: number, acknowledged: number) =>
    `A partition lost ${lost} of its ${acknowledged} acknowledged writes.`,
  lossUntested: 'Whether a partition loses acknowledged writes was not tested.',
  loseInPartition: 'lose acknowledged writes in a partition',
  interrupted: (time: string) => `A node failure interrupted it for ${time}.`,
  freshWithoutFaults: (share: string) => ` Without faults, ${share} saw a write at once.`,
  mayBeStale: (because: string, evidence: string) =>
    `Reads may be stale${because && `: ${because}`}.${evidence}`,
  linearizable: 'linearizable',
  freshAtOnce: 'fresh at once',
  noKnownBound: 'no known bound',
  freshAfter: (ms: number) => `99.9 % fresh after ${ms} ms`,
  durabilityUnknown: 'Whether its writes outlive a lost disk is not known.',
  regionStops: (regions: string) => `Losing ${regions} stops its reads or writes.`,
  regionLosesWrites: (regions: string) => `Losing ${regions} can lose acknowledged writes.`,
  availability: (percentage: string, availability: string, downtime: string) =>
    `If each node is down ${percentage} % of the time, it is available ${availability} of the time: down ${downtime} a year.`,
  survivesAnyRegion: 'It survives the loss of any region.',
  untested: 'No node failure was tested.',
  stopsAsMeasured: 'In its runs, one node failure stops it.',
  servesAsMeasured: (failures: number) =>
    `In its runs, it keeps serving with ${plural(failures, 'node')} down.`,
  oneFailureStops: (durability: string) => `One node failure can stop it. ${durability}`,
  serves: (failures: number, durability: string) =>
    `It keeps serving with ${plural(failures, 'node')} down. ${durability}`,
  survives: (failures: number, stopping: number, durability: string) =>
    `It survives ${plural(failures, 'node failure')}; ${stopping} can stop it. ${durability}`,
  crashLosesWrite: 'A crash can lose an acknowledged write, even if no disk is lost.',
  oneDiskLosesWrite: 'One lost disk can lose an acknowledged write.',
  disksLoseWrite: (lostDisks: number) => `It takes ${lostDisks} lost disks to lose an acknowledged write.`,
  or: (others: string, last: string) => `${others} or ${last}`,
  giveUpLinearizability: 'give up linearizability',
  giveUpFreshness: (staleness: string) => `give up being ${staleness}`,
  giveUpGuarantee: (guarantee: string) => `give up the guarantee ${guarantee}`,
  nodesDown: (failures: number) => `${plural(failures, 'node')} down`,
  stopWith: (down: string) => `stop with ${down}`,
  notKnownToServe: (down: string) => `not be known to serve with ${down}`,
  haveUnknownDurability: 'have an unknown durability',
  loseWithCrash: 'lose writes with a crash',
  loseWithDisks: (lostDisks: number) => `lose writes with ${plural(lostDisks, 'lost disk')}`,
  notSurviveRegions: (regions: number) => `not survive ${plural(regions, 'lost region')}`,
  notKnownToSurviveRegions: (regions: number) => `not be known to survive ${plural(regions, 'lost region')}`,
  haveUnknownAvailability: 'have an unknown availability',
  beDown: (downtime: string) => `be down ${downtime} a year`,
  nextFaster: (name: string, saved: string, lost: string) =>
    `The next faster, ${name}, would save ${saved}, but ${lost}.`,
};

export const riskWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    wallClocks:
      'Con sus marcas de tiempo de reloj físico, una escritura puede sobrescribir otra posterior, incluso sin fallos. Para descartarlo, repite la medición con --guarantee no-lost-writes.',
    lostInPartition: (lost, acknowledged) =>
      `Una partición perdió ${lost} de sus ${acknowledged} escrituras confirmadas.`,
    lossUntested: 'No se probó si una partición pierde escrituras confirmadas.',
    loseInPartition: 'perdería escrituras confirmadas en una partición',
    interrupted: (time) => `El fallo de un nodo la interrumpió durante ${time}.`,
    freshWithoutFaults: (share) => ` Sin fallos, el ${share} vio una escritura de inmediato.`,
    mayBeStale: (because, evidence) =>
      `Las lecturas pueden estar desactualizadas${because && `: «${because}»`}.${evidence}`,
    linearizable: 'linealizabilidad',
    freshAtOnce: 'lecturas al día de inmediato',
    noKnownBound: 'lecturas con cualquier retraso',
    freshAfter: (ms) => `un 99,9 % de lecturas al día tras ${ms} ms`,
    durabilityUnknown: 'No se sabe si sus escrituras sobreviven a la pérdida de un disco.',
    regionStops: (regions) => `Perder ${regions} detiene sus lecturas o escrituras.`,
    regionLosesWrites: (regions) => `Perder ${regions} puede costar escrituras confirmadas.`,
    availability: (percentage, availability, downtime) =>
      `Si cada nodo está caído el ${percentage} % del tiempo, está disponible el ${availability} del tiempo: ${downtime} de inactividad al año.`,
    survivesAnyRegion: 'Sobrevive a la pérdida de cualquier región.',
    untested: 'No se probó el fallo de ningún nodo.',
    stopsAsMeasured: 'En sus ejecuciones, el fallo de un nodo la detiene.',
    servesAsMeasured: (failures) =>
      `En sus ejecuciones, sigue atendiendo con ${pluralEs(failures, 'nodo caído', 'nodos caídos')}.`,
    oneFailureStops: (durability) => `El fallo de un nodo puede detenerla. ${durability}`,
    serves: (failures, durability) =>
      `Sigue atendiendo con ${pluralEs(failures, 'nodo caído', 'nodos caídos')}. ${durability}`,
    survives: (failures, stopping, durability) =>
      `Sobrevive al fallo de ${pluralEs(failures, 'nodo')}; el de ${stopping} puede detenerla. ${durability}`,
    crashLosesWrite: 'Una caída puede perder una escritura confirmada, aunque no se pierda ningún disco.',
    oneDiskLosesWrite: 'Perder un disco puede costar una escritura confirmada.',
    disksLoseWrite: (lostDisks) => `Hay que perder ${lostDisks} discos para perder una escritura confirmada.`,
    or: (others, last) => `${others} o ${last}`,
    giveUpLinearizability: 'renunciaría a la linealizabilidad',
    giveUpFreshness: (staleness) => `dejaría de dar ${staleness}`,
    giveUpGuarantee: (guarantee) => `renunciaría a la garantía ${guarantee}`,
    nodesDown: (failures) => pluralEs(failures, 'nodo caído', 'nodos caídos'),
    stopWith: (down) => `se detendría con ${down}`,
    notKnownToServe: (down) => `no consta que atienda con ${down}`,
    haveUnknownDurability: 'tendría una durabilidad desconocida',
    loseWithCrash: 'perdería escrituras con una caída',
    loseWithDisks: (lostDisks) => `perdería escrituras al perder ${pluralEs(lostDisks, 'disco')}`,
    notSurviveRegions: (regions) =>
      `no sobreviviría a la pérdida de ${pluralEs(regions, 'región', 'regiones')}`,
    notKnownToSurviveRegions: (regions) =>
      `no consta que sobreviva a la pérdida de ${pluralEs(regions, 'región', 'regiones')}`,
    haveUnknownAvailability: 'tendría una disponibilidad desconocida',
    beDown: (downtime) => `estaría inactiva ${downtime} al año`,
    nextFaster: (name, saved, lost) => `La siguiente más rápida, ${name}, ahorraría ${saved}, pero ${lost}.`,
  },
};
