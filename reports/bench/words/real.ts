/** The words of the section on real processes. */
import type { ByLanguage } from '../../../harness/contract/language.ts';
import { plural, pluralEs } from '../../data/format.ts';

const english = {
  metric: 'metric',
  predicted: 'predicted',
  overhead: 'overhead',
  expected: 'expected',
  measured: 'measured',
  difference: 'difference',
  readMedian: 'read median',
  writeMedian: 'write median',
  points: (difference: string) => `${difference} points`,
  freshAfter: (afterMs: number) => `fresh after ${afterMs} ms`,
  title: 'Measured on real processes',
  readsMedian: 'reads: median',
  writesMedian: 'writes: median',
  maxRate: 'max ops/s (range)',
  servesMore: (name: string, others: string) => `${name} serves more operations a second than ${others}.`,
  unranked: 'These throughputs do not show which configuration serves more.',
  othersUnranked: 'The other throughputs cannot be ranked.',
  limitedByCores: (names: string) =>
    `This machine’s cores, and not the protocol’s waiting, limited the throughput of ${names}.`,
  failedSteps: (steps: number) => `Steps that served nothing, and were left out of the throughput: ${steps}.`,
  aboutRange:
    'The small numbers are the medians of the fastest and the slowest run. With six or more runs, that range is a confidence interval of more than 95 %.',
  busy: (disturbed: number, runs: number) =>
    `The machine was busy during ${disturbed} of ${plural(runs, 'run')}, so these latencies are unreliable.`,
  predictions: 'Prediction, overhead and measurement',
  aboutPredictions:
    'Virtual time predicts the effect of the network. The overhead is what real processes add, measured on a network without delay; the expected latency is the sum. For quorums, the expected freshness allows for this machine’s disk and client latency.',
  missing: '– not measured',
  significance: 'Are the differences significant?',
  comparison: 'comparison',
  interval: 'difference and 95 % confidence interval',
  result: 'result',
  versus: 'vs.',
  median: 'median',
  slower: 'slower',
  faster: 'faster',
  noSignificantDifference: 'no significant difference',
  pValue: (p: string, pairs: number) => `p = ${p}, ${pairs} pairs`,
};

export const realWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    metric: 'métrica',
    predicted: 'previsto',
    overhead: 'sobrecarga',
    expected: 'esperado',
    measured: 'medido',
    difference: 'diferencia',
    readMedian: 'mediana de lectura',
    writeMedian: 'mediana de escritura',
    points: (difference) => `${difference} puntos`,
    freshAfter: (afterMs) => `al día tras ${afterMs} ms`,
    title: 'Medido en procesos reales',
    readsMedian: 'lecturas: mediana',
    writesMedian: 'escrituras: mediana',
    maxRate: 'máx. ops/s (rango)',
    servesMore: (name, others) => `${name} atiende más operaciones por segundo que ${others}.`,
    unranked: 'Estos rendimientos no muestran qué configuración atiende más.',
    othersUnranked: 'Los demás rendimientos no se pueden ordenar.',
    limitedByCores: (names) =>
      `Los núcleos de esta máquina, y no las esperas del protocolo, limitaron el rendimiento de ${names}.`,
    failedSteps: (steps) => `Pasos que no atendieron nada, y no cuentan para el rendimiento: ${steps}.`,
    aboutRange:
      'Los números pequeños son las medianas de la ejecución más rápida y de la más lenta. Con seis ejecuciones o más, ese rango es un intervalo de confianza de más del 95 %.',
    busy: (disturbed, runs) =>
      `La máquina estuvo ocupada en ${disturbed} de ${pluralEs(runs, 'ejecución', 'ejecuciones')}, así que estas latencias no son fiables.`,
    predictions: 'Predicción, sobrecarga y medición',
    aboutPredictions:
      'El tiempo virtual predice el efecto de la red. La sobrecarga es lo que añaden los procesos reales, medido en una red sin retardo; la latencia esperada es la suma. Con quórums, la proporción esperada de lecturas al día tiene en cuenta la latencia del disco y del cliente de esta máquina.',
    missing: '– sin medir',
    significance: '¿Son significativas las diferencias?',
    comparison: 'comparación',
    interval: 'diferencia e intervalo de confianza del 95 %',
    result: 'resultado',
    versus: 'frente a',
    median: 'mediana',
    slower: 'más lenta',
    faster: 'más rápida',
    noSignificantDifference: 'sin diferencia significativa',
    pValue: (p, pairs) => `p = ${p}; ${pairs} pares`,
  },
};
