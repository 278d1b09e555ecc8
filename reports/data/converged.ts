/** The time that replicas took to agree, with the moment from which it counts. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { RunMetrics } from '../../harness/contract/results.ts';
import { count } from './format.ts';

type Since = NonNullable<RunMetrics['convergedSince']> | 'workload';

const texts: ByLanguage<Readonly<Record<Since, (ms: string) => string>>> = {
  en: {
    'last-fault': (ms) => `replicas converged ${ms} ms after the last fault was healed`,
    'last-write': (ms) => `replicas converged ${ms} ms after the last write`,
    workload: (ms) => `replicas converged ${ms} ms after the workload ended`,
  },
  es: {
    'last-fault': (ms) => `las réplicas convergieron ${ms} ms después de repararse el último fallo`,
    'last-write': (ms) => `las réplicas convergieron ${ms} ms después de la última escritura`,
    workload: (ms) => `las réplicas convergieron ${ms} ms después de terminar la carga de trabajo`,
  },
};

export function convergedText(ms: number, since: RunMetrics['convergedSince'], language: Language): string {
  return texts[language][since ?? 'workload'](count(ms, language));
}
