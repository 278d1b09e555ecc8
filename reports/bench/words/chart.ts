/** The words of the sections on latency, freshness, throughput and scaling. */
import type { ByLanguage } from '../../../harness/contract/language.ts';

const english = {
  concurrentClients: 'concurrent clients',
  throughput: (mode: string) => `Throughput ${mode}`,
  operationsPerSecond: 'Operations per second',
  aboutThroughput: 'Throughput by number of concurrent clients, one line per configuration.',
  medianLatency: 'Median latency',
  aboutMedianLatency: 'Median latency by number of concurrent clients, one line per configuration.',
  freshness: 'Fresh reads by time since the write',
  sinceWrite: 'milliseconds since the write was acknowledged',
  probe: (name: string, afterMs: number, fresh: string) => `${name} after ${afterMs} ms: ${fresh}`,
  unlikePaper: 'How this differs from the PBS paper',
  aboutDots: 'Dots are measurements, with 95 % confidence intervals.',
  linesConnectThem: (dotsNote: string) => `${dotsNote} Lines connect them.`,
  withoutPrediction: ' Where there is no prediction, a line simply joins the dots.',
  linesPredict: (dotsNote: string, joinedNote: string) =>
    `${dotsNote} Lines are predictions from the network latencies.${joinedNote}`,
  agreement: (lines: string) => `${lines} Measurements and predictions agree.`,
  aboutRepair: ' The prediction ignores repair mechanisms, which make reads fresher.',
  largestGap: (
    lines: string,
    gap: string,
    name: string,
    afterMs: number,
    fresh: string,
    predicted: string,
    repairNote: string,
  ) =>
    `${lines} The largest gap is ${gap} percentage points (${name} after ${afterMs} ms: ${fresh}, predicted ${predicted}).${repairNote}`,
  selectedQuorums: ' (selected quorums)',
  readLatency: 'Read latency',
  writeLatency: 'Write latency',
  aboutReadLatency: 'Response time of reads by percentile, one line per configuration.',
  aboutWriteLatency: 'Response time of writes by percentile, one line per configuration.',
  percentile: 'percentile',
  one: 'one',
  aMajority: 'a majority',
  all: 'all',
  quorums: (read: string, write: string) => `read ${read}, write ${write}`,
  scaling: 'Scaling with the number of replicas',
  aboutScaling: 'Mean latency and throughput.',
  notCompared: '– not compared',
  tradeoff: 'Fresh reads immediately after a write',
  aboutTradeoff: (points: number, names: string) =>
    `Mean latency and share of fresh reads of ${points} configurations. Best trade-offs: ${names}.`,
  meanLatency: 'mean latency',
  point: (name: string, latency: string, fresh: string) => `${name}: ${latency}, ${fresh} fresh`,
  aboutFront: (names: string) =>
    `The line marks the best trade-offs: ${names}. For any other point, some configuration is faster and at least as fresh.`,
};

export const chartWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    concurrentClients: 'clientes concurrentes',
    throughput: (mode) => `Rendimiento ${mode}`,
    operationsPerSecond: 'Operaciones por segundo',
    aboutThroughput: 'Rendimiento según el número de clientes concurrentes, con una línea por configuración.',
    medianLatency: 'Latencia mediana',
    aboutMedianLatency:
      'Latencia mediana según el número de clientes concurrentes, con una línea por configuración.',
    freshness: 'Lecturas al día tras una escritura',
    sinceWrite: 'milisegundos desde que se confirmó la escritura',
    probe: (name, afterMs, fresh) => `${name} tras ${afterMs} ms: ${fresh}`,
    unlikePaper: 'En qué difiere del artículo de PBS',
    aboutDots: 'Los puntos son mediciones, con intervalos de confianza del 95 %.',
    linesConnectThem: (dotsNote) => `${dotsNote} Las líneas los unen.`,
    withoutPrediction: ' Donde no hay predicción, la línea solo une los puntos.',
    linesPredict: (dotsNote, joinedNote) =>
      `${dotsNote} Las líneas son predicciones a partir de las latencias de la red.${joinedNote}`,
    agreement: (lines) => `${lines} Las mediciones y las predicciones coinciden.`,
    aboutRepair: ' La predicción ignora los mecanismos de reparación, que ponen al día más lecturas.',
    largestGap: (lines, gap, name, afterMs, fresh, predicted, repairNote) =>
      `${lines} La mayor diferencia es de ${gap} puntos porcentuales (${name} tras ${afterMs} ms: ${fresh}, frente al ${predicted} previsto).${repairNote}`,
    selectedQuorums: ' (algunos)',
    readLatency: 'Latencia de lectura',
    writeLatency: 'Latencia de escritura',
    aboutReadLatency: 'Tiempo de respuesta de las lecturas por percentil, con una línea por configuración.',
    aboutWriteLatency:
      'Tiempo de respuesta de las escrituras por percentil, con una línea por configuración.',
    percentile: 'percentil',
    one: 'una',
    aMajority: 'una mayoría',
    all: 'todas',
    quorums: (read, write) => `leer de ${read}, escribir en ${write}`,
    scaling: 'Escalado con el número de réplicas',
    aboutScaling: 'Latencia media y rendimiento.',
    notCompared: '– sin comparar',
    tradeoff: 'Lecturas al día justo después de una escritura',
    aboutTradeoff: (points, names) =>
      `Latencia media y proporción de lecturas al día de ${points} configuraciones. Mejores compromisos: ${names}.`,
    meanLatency: 'latencia media',
    point: (name, latency, fresh) => `${name}: ${latency}, ${fresh} al día`,
    aboutFront: (names) =>
      `La línea marca los mejores compromisos: ${names}. Para cualquier otro punto, alguna configuración es más rápida y está al menos igual de al día.`,
  },
};
