/** The words of the sections on guarantees and stale versions. */
import type { ByLanguage } from '../../../harness/contract/language.ts';
import { plural, pluralEs } from '../../data/format.ts';

const english = {
  verdicts: 'Do the guarantees hold?',
  aboutVerdicts:
    'Client histories were recorded and checked. A test can find a violation, but cannot prove that none exists. Linearizability is also checked where it is not claimed, so a configuration can keep its weaker claim and yet not be linearizable.',
  claimedGuarantee: 'claimed guarantee',
  claimHolds: 'does the claim hold?',
  linearizability: 'linearizability',
  wallClocks: 'Why r + w > n is not enough with wall-clock timestamps.',
  aboutWallClocks:
    'In some simulated runs, the nodes’ clocks differ by up to a second. A write through a node whose clock is behind gets a lower timestamp than the value that it should replace. Replicas acknowledge it but keep the old value, so reads are stale however many replicas they ask. ABD’s timestamps do not depend on clocks.',
  noResponse: (mode: string) => `no response ${mode}`,
  withoutFaults: 'tested only without faults',
  runsWithFaults: (number: number) => `${plural(number, 'run')} with faults`,
  sameOutcome: (others: string) => `Same outcome: ${others}`,
  none: 'none',
  missing: '– not measured',
  reproduce: 'reproduce',
  versions: 'How stale are reads without faults?',
  aboutVersions:
    'For every read under load, the number of newer versions that had already been acknowledged when the read started. Writes still in flight do not count. Few reads follow a write to their key closely, so more are up to date than are “fresh” right after a write. All nodes are up and their clocks agree; for runs with faults, see',
  theGuarantees: 'the guarantees',
  upToDate: 'up to date',
  oneBehind: '≤ 1 version behind',
  twoBehind: '≤ 2 versions behind',
  mostBehind: 'most versions behind',
  timeToFresh: 'time to 99.9 % fresh',
  predicted: (time: string) => `predicted ${time}`,
  neverStale: (names: string) => `No stale read in this load: ${names}.`,
  staleDespiteOverlap: (names: string) => `Stale although r + w > n: ${names}.`,
  aboutTiedTimestamps:
    'Wall-clock timestamps count whole milliseconds. If two nodes write a key within the same millisecond, the earlier write can win, and the later one is lost although it was acknowledged. The probes behind “fresh” write each key only once, so they do not see this.',
  immediate: 'immediate',
  atMost: (time: string) => `at most ${time}`,
  moreThan: (time: string) => `more than ${time}`,
};

export const guaranteeWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    verdicts: '¿Se cumplen las garantías?',
    aboutVerdicts:
      'Se registraron y verificaron los historiales de los clientes. Una prueba puede encontrar una violación, pero no demostrar que no existe ninguna. La linealizabilidad se verifica también donde no se promete, así que una configuración puede cumplir su promesa más débil sin ser linealizable.',
    claimedGuarantee: 'garantía prometida',
    claimHolds: '¿se cumple?',
    linearizability: 'linealizabilidad',
    wallClocks: 'Por qué r + w > n no basta con marcas de tiempo de reloj físico.',
    aboutWallClocks:
      'En algunas simulaciones, los relojes de los nodos difieren hasta en un segundo. Una escritura a través de un nodo con el reloj atrasado recibe una marca de tiempo menor que la del valor que debería sustituir. Las réplicas la confirman pero conservan el valor antiguo, así que las lecturas quedan desactualizadas por muchas réplicas que consulten. Las marcas de ABD no dependen de los relojes.',
    noResponse: (mode) => `sin respuesta ${mode}`,
    withoutFaults: 'probada solo sin fallos',
    runsWithFaults: (number) => `${pluralEs(number, 'ejecución', 'ejecuciones')} con fallos`,
    sameOutcome: (others) => `Mismo resultado: ${others}`,
    none: 'ninguna',
    missing: '– sin medir',
    reproduce: 'reproducir',
    versions: '¿Cuánto se desactualizan las lecturas sin fallos?',
    aboutVersions:
      'Para cada lectura bajo carga, el número de versiones más nuevas ya confirmadas cuando empezó. No cuentan las escrituras en curso. Pocas lecturas siguen de cerca a una escritura de su clave, así que hay más sin retraso que «al día» justo después de una escritura. Todos los nodos están activos y sus relojes coinciden; para las ejecuciones con fallos, consulta',
    theGuarantees: 'las garantías',
    upToDate: 'sin retraso',
    oneBehind: '≤ 1 versión de retraso',
    twoBehind: '≤ 2 versiones de retraso',
    mostBehind: 'máximo de versiones de retraso',
    timeToFresh: 'tiempo hasta el 99,9 % al día',
    predicted: (time) => `previsto ${time}`,
    neverStale: (names) => `Sin lecturas desactualizadas en esta carga: ${names}.`,
    staleDespiteOverlap: (names) => `Desactualizadas aunque r + w > n: ${names}.`,
    aboutTiedTimestamps:
      'Las marcas de tiempo de reloj físico cuentan milisegundos enteros. Si dos nodos escriben una clave en el mismo milisegundo, puede ganar la escritura anterior, y la posterior se pierde aunque se haya confirmado. Las sondas que miden «al día» escriben cada clave una sola vez, así que no lo ven.',
    immediate: 'inmediato',
    atMost: (time) => `como máximo ${time}`,
    moreThan: (time) => `más de ${time}`,
  },
};
