/** The words of the answer, its caveats, and what to relax if nothing qualifies. */
import type { ByLanguage } from '../../../harness/contract/language.ts';
import { plural, pluralEs } from '../../data/format.ts';

const english = {
  linearizableConfiguration: 'linearizable configuration',
  configuration: 'configuration',
  soFar: ' so far',
  best: (name: string, kind: string, soFar: string, latency: string) =>
    `${name} is the best ${kind}${soFar}: ${latency}.`,
  basis: (latency: string, survival: string) => `Latency: ${latency}. Fault tolerance: ${survival}.`,
  sim: 'simulated',
  real: 'measured on real processes',
  nodes: (nodes: number) => plural(nodes, 'node'),
  withSize: (size: string) => ` with ${size}`,
  computed: 'computed',
  unknown: 'unknown',
  withoutErrors: (kind: string) => `${kind} without errors`,
  rareReads: 'This mix has too few reads, so they were measured in a load of 50 % reads.',
  rareWrites: 'This mix has too few writes, so they were measured in a load of 50 % writes.',
  required: (requirements: string) => `Required: ${requirements}.`,
  requiredFor: (readPercent: number, size: string, requirements: string) =>
    `Required for ${readPercent} % reads${size}: ${requirements}.`,
  writesTake: (time: string) => `writes take ${time} on average`,
  readsTake: (time: string) => `reads take ${time} on average`,
  bothTake: (read: string, write: string) => `reads take ${read} and writes ${write} on average`,
  measuredSoFar: 'configuration measured so far',
  noneQualifies: (kind: string, requirements: string) => `No ${kind} is known to ${requirements}.`,
  acceptWeaker: 'To accept weaker consistency, run the benchmark again with another --guarantee, or none.',
  inRegions: (regions: number) => ` in ${regions} regions`,
  smallestCluster: (nodes: number, spread: string, name: string) =>
    `The smallest cluster that does has ${plural(nodes, 'node')}${spread}: ${name}. Its latency was not measured.`,
  beConsistent: (staleness: string) => `be ${staleness}`,
  giveGuarantee: (guarantee: string) => `give the guarantee ${guarantee}`,
  surviveRegions: (lostRegions: number) => `survive ${plural(lostRegions, 'lost region')}`,
  beAvailable: (availability: string) => `be available ${availability} of the time`,
  takeAtMostOnAverage: (time: string) => `take at most ${time} on average`,
  keepClaim: 'keep its own claim',
  surviveNodes: (failures: number) =>
    `survive ${plural(failures, 'node failure')} (keep serving, and keep a copy of each write)`,
  loseNoWrite: 'lose no acknowledged write in a partition',
  keepServing: (failures: number) => `keep serving with ${plural(failures, 'node')} down`,
  keepWrites: (lostDisks: number) => `keep a copy of each write after ${plural(lostDisks, 'lost disk')}`,
  leftOutBroken: 'Left out for violating the claimed guarantee',
  leftOutFailing: 'Left out because operations failed without any fault',
  undecided: 'Not tested, or not enough evidence',
  ledByChance: 'The seed picks the leader’s region, so compare several seeds for',
  missing: (missing: number, subjects: number) =>
    `${missing} of ${subjects} configurations were not measured or did not respond.`,
  withoutCpuTime:
    'Virtual time does not measure a program’s CPU time, so latencies are lower bounds, and no throughput is given.',
  withoutSlowWrites: (network: string) =>
    `Nothing says which of a program’s messages store something, so none got the longer delay that writes have on ${network}.`,
  prunedGrid:
    'Only the quorum sizes that could be recommended for these requirements were simulated. --sweep measures others.',
  notForFreshness:
    'Not determined: the grid has only the sizes that could meet the first requirements. --sweep measures others.',
  withoutNamespaces:
    'Its nodes did not run in network namespaces, so Ordeal could neither delay nor cut their links. Lost writes and guarantees under partitions are not tested, and on one machine neither is staleness or the cost of waiting for replicas.',
  busy: 'The machine was busy during the benchmark, so another run may give a different result.',
  noClaim: 'It claims no guarantee.',
  failedShare: (share: string, mode: string) => `${share} of its operations failed ${mode}.`,
  onFewerNodes: (name: string, latency: string) => `On fewer nodes, the best is ${name}: ${latency}.`,
  ties: 'Within 5 % of its latency',
  indistinguishable: 'No significant difference from',
  acceptUntested: 'that no node failure was tested',
  acceptOneFailure: 'that one node failure stops it',
  acceptMeasured: (failures: number) =>
    `that it was only seen to serve with ${plural(failures, 'node')} down`,
  acceptFailures: (failures: number) => `that ${failures} node failures stop it`,
  acceptUnknownAvailability: 'an unknown availability',
  acceptAvailability: (availability: string) => `an availability of ${availability}`,
  acceptUnknownDurability: 'an unknown durability',
  acceptLostWrites: (lost: number) => `that a partition lost ${plural(lost, 'acknowledged write')}`,
  acceptUntestedLoss: 'that lost writes were not tested',
  acceptCrash: 'that a crash can lose a write',
  acceptLostDisks: (lostDisks: number) => `that ${plural(lostDisks, 'lost disk')} can lose a write`,
  acceptUnknownRegions: 'that it may depend on one region',
  acceptOneRegion: 'depending on one region',
  acceptRegions: (regions: number) => `surviving only ${plural(regions, 'lost region')}`,
  acceptLatency: (time: string) => `a mean latency of ${time}`,
  ifYouAccept: (accepted: string, name: string) => `If you accept ${accepted}, choose ${name}.`,
};

export const answerWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    linearizableConfiguration: 'configuración linealizable',
    configuration: 'configuración',
    soFar: ' hasta ahora',
    best: (name, kind, soFar, latency) => `${name} es la mejor ${kind}${soFar}: ${latency}.`,
    basis: (latency, survival) => `Latencia: ${latency}. Tolerancia: ${survival}.`,
    sim: 'simulada',
    real: 'medida en procesos reales',
    nodes: (nodes) => pluralEs(nodes, 'nodo'),
    withSize: (size) => ` con ${size}`,
    computed: 'calculada',
    unknown: 'desconocida',
    withoutErrors: (kind) => `${kind} sin errores`,
    rareReads: 'Esta mezcla tiene muy pocas lecturas, así que se midieron en una carga con un 50 % de ellas.',
    rareWrites:
      'Esta mezcla tiene muy pocas escrituras, así que se midieron en una carga con un 50 % de ellas.',
    required: (requirements) => `Requisitos: ${requirements}.`,
    requiredFor: (readPercent, size, requirements) =>
      `Requisitos para un ${readPercent} % de lecturas${size}: ${requirements}.`,
    writesTake: (time) => `las escrituras tardan ${time} de media`,
    readsTake: (time) => `las lecturas tardan ${time} de media`,
    bothTake: (read, write) => `las lecturas tardan ${read} y las escrituras ${write} de media`,
    measuredSoFar: 'configuración medida hasta ahora',
    noneQualifies: (kind, requirements) => `No consta que ninguna ${kind} logre ${requirements}.`,
    acceptWeaker:
      'Para aceptar una consistencia más débil, repite la medición con otro nivel en --guarantee, o con none.',
    inRegions: (regions) => ` en ${regions} regiones`,
    smallestCluster: (nodes, spread, name) =>
      `El clúster más pequeño que lo logra tiene ${pluralEs(nodes, 'nodo')}${spread}: ${name}. No se midió su latencia.`,
    beConsistent: (staleness) => `dar ${staleness}`,
    giveGuarantee: (guarantee) => `dar la garantía ${guarantee}`,
    surviveRegions: (lostRegions) =>
      `sobrevivir a la pérdida de ${pluralEs(lostRegions, 'región', 'regiones')}`,
    beAvailable: (availability) => `estar disponible el ${availability} del tiempo`,
    takeAtMostOnAverage: (time) => `tardar como máximo ${time} de media`,
    keepClaim: 'cumplir lo que promete',
    surviveNodes: (failures) =>
      `sobrevivir al fallo de ${pluralEs(failures, 'nodo')} (seguir atendiendo y conservar una copia de cada escritura)`,
    loseNoWrite: 'no perder ninguna escritura confirmada en una partición',
    keepServing: (failures) => `seguir atendiendo con ${pluralEs(failures, 'nodo caído', 'nodos caídos')}`,
    keepWrites: (lostDisks) =>
      `conservar una copia de cada escritura tras perder ${pluralEs(lostDisks, 'disco')}`,
    leftOutBroken: 'Se descartan por violar la garantía prometida',
    leftOutFailing: 'Se descartan porque fallaron operaciones sin ningún fallo inyectado',
    undecided: 'Sin probar, o sin evidencia suficiente',
    ledByChance: 'La semilla elige la región del líder, así que compara varias semillas para',
    missing: (missing, subjects) => `Configuraciones sin medir o sin respuesta: ${missing} de ${subjects}.`,
    withoutCpuTime:
      'El tiempo virtual no mide el tiempo de CPU de un programa: las latencias son cotas inferiores, y no se da el rendimiento.',
    withoutSlowWrites: (network) =>
      `Nada indica qué mensajes de un programa guardan algo, así que ninguno tuvo el retardo mayor que tienen las escrituras en ${network}.`,
    prunedGrid:
      'Solo se simularon los tamaños de quórum que podrían recomendarse con estos requisitos. --sweep mide otros.',
    notForFreshness:
      'Sin determinar: solo se simularon los tamaños que podrían cumplir los primeros requisitos. --sweep mide otros.',
    withoutNamespaces:
      'Sus nodos no se ejecutaron en espacios de nombres de red, así que Ordeal no pudo retrasar ni cortar sus enlaces. No se prueban las escrituras perdidas ni las garantías con particiones y, en una sola máquina, tampoco las lecturas obsoletas ni el coste de esperar a las réplicas.',
    busy: 'La máquina estuvo ocupada durante la medición, así que otra ejecución puede dar un resultado distinto.',
    noClaim: 'No promete ninguna garantía.',
    failedShare: (share, mode) => `El ${share} de sus operaciones falló ${mode}.`,
    onFewerNodes: (name, latency) => `Con menos nodos, la mejor es ${name}: ${latency}.`,
    ties: 'A menos del 5 % de su latencia',
    indistinguishable: 'Sin diferencia significativa con',
    acceptUntested: 'que no se probó el fallo de ningún nodo',
    acceptOneFailure: 'que el fallo de un nodo la detiene',
    acceptMeasured: (failures) =>
      `que solo se la vio atender con ${pluralEs(failures, 'nodo caído', 'nodos caídos')}`,
    acceptFailures: (failures) => `que el fallo de ${failures} nodos la detiene`,
    acceptUnknownAvailability: 'una disponibilidad desconocida',
    acceptAvailability: (availability) => `una disponibilidad del ${availability}`,
    acceptUnknownDurability: 'una durabilidad desconocida',
    acceptLostWrites: (lost) =>
      `que una partición perdió ${pluralEs(lost, 'escritura confirmada', 'escrituras confirmadas')}`,
    acceptUntestedLoss: 'que no se probó la pérdida de escrituras',
    acceptCrash: 'que una caída puede perder una escritura',
    acceptLostDisks: (lostDisks) => `que perder ${pluralEs(lostDisks, 'disco')} puede costar una escritura`,
    acceptUnknownRegions: 'que puede depender de una región',
    acceptOneRegion: 'depender de una región',
    acceptRegions: (regions) => `sobrevivir solo a la pérdida de ${pluralEs(regions, 'región', 'regiones')}`,
    acceptLatency: (time) => `una latencia media de ${time}`,
    ifYouAccept: (accepted, name) => `Si aceptas ${accepted}, elige ${name}.`,
  },
};
