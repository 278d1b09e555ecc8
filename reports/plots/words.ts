/** The words of the timeline's plots. Numbers and times arrive formatted. */
import type { ByLanguage } from '../../harness/contract/language.ts';
import { plural, pluralEs } from '../data/format.ts';

const english = {
  title: 'Timeline',
  gist: 'latency and throughput',
  plots: 'Plots of the run over time',
  zoom: 'Drag across a plot to zoom in, or use the keys ← → + − and Escape. A mark opens its operation in the history.',
  zoomKeys: [
    ['ArrowLeft', '←', 'Earlier'],
    ['ArrowRight', '→', 'Later'],
    ['-', '−', 'Zoom out'],
    ['+', '+', 'Zoom in'],
    ['Escape', 'All', 'All'],
  ],
  leaders: 'Leader',
  axis: 'seconds since the start',
  activeFaults: 'Active faults',
  faults: (number: number) => plural(number, 'fault'),
  span: (from: string, to: string) => `from ${from} to ${to}`,
  healed: 'healed',
  violations: 'violations',
  at: 'at',
  firstViolation: (number: number, time: string) => `${plural(number, 'violation')}, the first at ${time}.`,
  latency: 'Latency of each operation',
  aboutLatency: (operations: string, span: string) =>
    `${operations} operations by invocation time and latency, ${span} on a logarithmic scale.`,
  sample: (shown: string, all: string) =>
    `Showing ${shown} of ${all} operations. Without JavaScript, the plot shows a sample that includes the slowest operation of each interval.`,
  quantiles: (window: string) => `Latency percentiles of successful operations (${window} windows)`,
  aboutQuantiles: 'Latency percentiles of successful operations over time. Whole run',
  throughput: (window: string) => `Throughput in operations per second (${window} windows)`,
  aboutThroughput: (operations: string) =>
    `${operations} completed operations over time, stacked by outcome.`,
};

export const plotWords: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Cronología',
    gist: 'latencia y rendimiento',
    plots: 'Gráficas de la ejecución a lo largo del tiempo',
    zoom: 'Arrastra sobre una gráfica para ampliarla, o usa las teclas ← → + − y Escape. Una marca abre su operación en el historial.',
    zoomKeys: [
      ['ArrowLeft', '←', 'Antes'],
      ['ArrowRight', '→', 'Después'],
      ['-', '−', 'Reducir'],
      ['+', '+', 'Ampliar'],
      ['Escape', 'Todo', 'Todo'],
    ],
    leaders: 'Líder',
    axis: 'segundos desde el inicio',
    activeFaults: 'Fallos activos',
    faults: (number) => pluralEs(number, 'fallo'),
    span: (from, to) => `de ${from} a ${to}`,
    healed: 'reparado',
    violations: 'violaciones',
    at: 'a los',
    firstViolation: (number, time) =>
      `${pluralEs(number, 'violación', 'violaciones')}, la primera a los ${time}.`,
    latency: 'Latencia de cada operación',
    aboutLatency: (operations, span) =>
      `${operations} operaciones según su inicio y su latencia, ${span} en escala logarítmica.`,
    sample: (shown, all) =>
      `Se muestran ${shown} de ${all} operaciones. Sin JavaScript, la gráfica es una muestra que incluye la operación más lenta de cada intervalo.`,
    quantiles: (window) => `Percentiles de latencia de las operaciones con éxito (ventanas de ${window})`,
    aboutQuantiles:
      'Percentiles de latencia de las operaciones con éxito a lo largo del tiempo. En toda la ejecución',
    throughput: (window) => `Rendimiento en operaciones por segundo (ventanas de ${window})`,
    aboutThroughput: (operations) =>
      `${operations} operaciones completadas a lo largo del tiempo, apiladas por resultado.`,
  },
};
