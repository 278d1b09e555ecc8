/** A benchmark's thresholds and baseline. */
import { entry, type Texts } from '../message.ts';

export const benchAssessmentMessages = {
  'bench-simulated-runs': entry({
    en: () => 'simulated runs',
    es: () => 'simulaciones',
  }),
  'bench-real-processes': entry({
    en: () => 'real processes',
    es: () => 'procesos reales',
  }),
  'bench-not-comparable': entry<Texts<'file' | 'what' | 'previous' | 'planned' | 'repro'>>({
    en: ({ file, what, previous, planned, repro }) =>
      `${file} is not comparable with this benchmark: ${what} ${previous}, not ${planned}. The baseline's command was\n  ${repro}`,
    es: ({ file, what, previous, planned, repro }) =>
      `${file} no es comparable con esta medición: ${what} ${previous}, no ${planned}. La orden de la referencia fue\n  ${repro}`,
  }),
  'bench-its-nodes-were': entry({
    en: () => 'its nodes were',
    es: () => 'sus nodos estaban',
  }),
  'bench-its-network-was': entry({
    en: () => 'its network was',
    es: () => 'su red era',
  }),
  'bench-its-clients-were': entry({
    en: () => 'its clients were',
    es: () => 'sus clientes estaban',
  }),
  'bench-its-load-was': entry({
    en: () => 'its load was',
    es: () => 'su carga era',
  }),
  'bench-it-measured': entry({
    en: () => 'it measured',
    es: () => 'midió',
  }),
  'bench-nothing': entry({
    en: () => 'nothing',
    es: () => 'nada',
  }),
  'bench-it-compared': entry({
    en: () => 'it compared',
    es: () => 'comparó',
  }),
  'bench-in-one-place': entry({
    en: () => 'in one place',
    es: () => 'en un solo lugar',
  }),
  'bench-in-chosen-regions': entry({
    en: () => 'in chosen regions',
    es: () => 'en regiones elegidas',
  }),
  'bench-placed-in-turn': entry({
    en: () => 'placed in turn',
    es: () => 'ubicados por turno',
  }),
  'bench-in-regions': entry<Texts<'regions'>>({
    en: ({ regions }) => `in ${regions}`,
    es: ({ regions }) => `en ${regions}`,
  }),
  'bench-next-to-the-nodes': entry({
    en: () => 'next to the nodes',
    es: () => 'junto a los nodos',
  }),
  'bench-and-more': entry<Texts<'names' | 'more'>>({
    en: ({ names, more }) => `${names} and ${more} more`,
    es: ({ names, more }) => `${names} y ${more} más`,
  }),
  'bench-load': entry<Texts<'percent' | 'keys'>>({
    en: ({ percent, keys }) => `${percent} % reads of ${keys} keys`,
    es: ({ percent, keys }) => `un ${percent} % de lecturas con claves ${keys}`,
  }),
  'bench-now-violates': entry<Texts<'why'>>({
    en: ({ why }) => `it now violates its guarantee: ${why}`,
    es: ({ why }) => `ahora viola su garantía: ${why}`,
  }),
  'bench-see-the-report': entry({
    en: () => 'see the report',
    es: () => 'consulta el informe',
  }),
  'bench-now-silent': entry({
    en: () => 'it no longer responds',
    es: () => 'ya no responde',
  }),
  'bench-more-errors-of': entry<Texts<'kind' | 'earlier' | 'share'>>({
    en: ({ kind, earlier, share }) => `the error rate of ${kind} rose from ${earlier} % to ${share} %`,
    es: ({ kind, earlier, share }) => `la tasa de errores de ${kind} subió del ${earlier} % al ${share} %`,
  }),
  'bench-reads': entry({
    en: () => 'reads',
    es: () => 'las lecturas',
  }),
  'bench-writes': entry({
    en: () => 'writes',
    es: () => 'las escrituras',
  }),
  'bench-now-stops': entry<Texts<'kinds'>>({
    en: ({ kinds }) => `${kinds} now fail while one node is down`,
    es: ({ kinds }) => `ahora fallan ${kinds} con un nodo caído`,
  }),
  'bench-now-stops-in-majority': entry<Texts<'kinds'>>({
    en: ({ kinds }) => `${kinds} now fail on the majority side of a partition`,
    es: ({ kinds }) => `ahora fallan ${kinds} en el lado mayoritario de una partición`,
  }),
  'bench-staler': entry<Texts<'afterMs' | 'was' | 'is'>>({
    en: ({ afterMs, was, is }) => `fresh reads after ${afterMs} ms fell from ${was} % to ${is} %`,
    es: ({ afterMs, was, is }) => `las lecturas al día tras ${afterMs} ms bajaron del ${was} % al ${is} %`,
  }),
  'bench-slower': entry<Texts<'metric' | 'before' | 'now'>>({
    en: ({ metric, before, now }) => `${metric} latency rose from ${before} to ${now}`,
    es: ({ metric, before, now }) => `la latencia ${metric} subió de ${before} a ${now}`,
  }),
  'bench-bad-baseline': entry<Texts<'file' | 'what'>>({
    en: ({ file, what }) =>
      `--baseline '${file}' ${what}. Give the bench.json of an earlier benchmark, or its folder`,
    es: ({ file, what }) =>
      `--baseline '${file}' ${what}. Indica el bench.json de una medición anterior, o su carpeta`,
  }),
  'bench-baseline-missing': entry({
    en: () => 'does not exist',
    es: () => 'no existe',
  }),
  'bench-baseline-not-json': entry({
    en: () => 'is not valid JSON',
    es: () => 'no es JSON válido',
  }),
  'bench-baseline-unreadable': entry<Texts<'why'>>({
    en: ({ why }) => `cannot be read: ${why}`,
    es: ({ why }) => `no se puede leer: ${why}`,
  }),
  'bench-baseline-invalid': entry<Texts<'problem'>>({
    en: ({ problem }) => `is not a benchmark result: ${problem}`,
    es: ({ problem }) => `no es el resultado de una medición: ${problem}`,
  }),
  'bench-baseline-corrupt': entry<Texts<'name'>>({
    en: ({ name }) => `is corrupt: cannot decode the latency histogram of ${name}`,
    es: ({ name }) => `está dañado: no se puede decodificar el histograma de latencias de ${name}`,
  }),
  'bench-bad-threshold': entry<Texts<'why' | 'text' | 'indent' | 'examples'>>({
    en: ({ why, text, indent, examples }) =>
      `--fail-if: ${why}\n  ${text}\n  ${indent}^\nExamples: ${examples}`,
    es: ({ why, text, indent, examples }) =>
      `--fail-if: ${why}\n  ${text}\n  ${indent}^\nEjemplos: ${examples}`,
  }),
  'bench-not-probed': entry<Texts<'name' | 'probedAfterMs'>>({
    en: ({ name, probedAfterMs }) =>
      `${name} is not available: freshness is measured only ${probedAfterMs} ms after a write`,
    es: ({ name, probedAfterMs }) =>
      `${name} no está disponible: las lecturas al día solo se miden ${probedAfterMs} ms después de una escritura`,
  }),
  'bench-quote-condition': entry<Texts<'comparisons'>>({
    en: ({ comparisons }) =>
      `expected one of ${comparisons}. Quote the condition so that the shell does not treat > and < as redirections`,
    es: ({ comparisons }) =>
      `se esperaba uno de ${comparisons}. Pon la condición entre comillas para que el intérprete de órdenes no tome > y < por redirecciones`,
  }),
  'bench-expected-comparison': entry<Texts<'comparisons'>>({
    en: ({ comparisons }) => `expected one of ${comparisons}`,
    es: ({ comparisons }) => `se esperaba uno de ${comparisons}`,
  }),
  'bench-expected-number': entry({
    en: () => 'expected a number',
    es: () => 'se esperaba un número',
  }),
  'bench-comma-in-number': entry({
    en: () => 'numbers cannot contain commas: write 0.5 or 1000',
    es: () => 'los números no pueden llevar comas: escribe 0.5 o 1000',
  }),
  'bench-separate-conditions': entry({
    en: () => 'separate conditions with a comma',
    es: () => 'separa las condiciones con una coma',
  }),
  'bench-wrong-unit': entry<Texts<'name' | 'units'>>({
    en: ({ name, units }) => `${name} is measured in ${units}`,
    es: ({ name, units }) => `${name} se mide en ${units}`,
  }),
  'bench-share-too-large': entry<Texts<'name' | 'amount'>>({
    en: ({ name, amount }) =>
      `${name} is a fraction and cannot exceed 1 (100%). For ${amount} percent, write ${amount}%`,
    es: ({ name, amount }) =>
      `${name} es una fracción y no puede superar 1 (100%). Para un ${amount} por ciento, escribe ${amount}%`,
  }),
  'bench-expected-metric': entry<Texts<'metricNames'>>({
    en: ({ metricNames }) => `expected a metric: ${metricNames}`,
    es: ({ metricNames }) => `se esperaba una métrica: ${metricNames}`,
  }),
  'bench-expected-delay': entry<Texts<'example'>>({
    en: ({ example }) => `expected fresh@DELAY, such as ${example} (freshness 10 ms after a write)`,
    es: ({ example }) =>
      `se esperaba fresh@RETARDO, como ${example} (lecturas al día 10 ms después de una escritura)`,
  }),
  'bench-unknown-metric': entry<Texts<'name' | 'hint'>>({
    en: ({ name, hint }) => `unknown metric '${name}'. ${hint}`,
    es: ({ name, hint }) => `métrica desconocida '${name}'. ${hint}`,
  }),
  'bench-metrics': entry<Texts<'metricNames'>>({
    en: ({ metricNames }) => `Metrics: ${metricNames}`,
    es: ({ metricNames }) => `Métricas: ${metricNames}`,
  }),
  'bench-latency-is': entry<Texts<'prefix' | 'name' | 'value'>>({
    en: ({ prefix, name, value }) => `${prefix}${name} is ${value}`,
    es: ({ prefix, name, value }) => `${prefix}${name} es ${value}`,
  }),
  'bench-throughput-is': entry<Texts<'value'>>({
    en: ({ value }) => `throughput is ${value}/s`,
    es: ({ value }) => `el rendimiento es ${value}/s`,
  }),
  'bench-error-rate-is': entry<Texts<'value'>>({
    en: ({ value }) => `the error rate is ${value} %`,
    es: ({ value }) => `la tasa de errores es del ${value} %`,
  }),
  'bench-freshness-is': entry<Texts<'value' | 'afterMs'>>({
    en: ({ value, afterMs }) => `${value} % of reads are fresh after ${afterMs} ms`,
    es: ({ value, afterMs }) => `el ${value} % de las lecturas está al día tras ${afterMs} ms`,
  }),
};
