/** Labels for the fields of a run's JSON files. A field without a translation is shown as it is spelt there. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { words } from './format.ts';

/** Statistics whose names in the literature say nothing by themselves. */
const english = new Map([
  ['deltaMs', 'ms that reads must start earlier to be linearizable (Δ)'],
  ['gammaMs', 'ms that operations must widen at both ends to be linearizable (Γ)'],
]);

const spanish = new Map(
  Object.entries({
    deltaMs: 'ms que deben adelantarse las lecturas para ser linealizables (Δ)',
    gammaMs: 'ms que deben alargarse las operaciones por ambos extremos para ser linealizables (Γ)',
    operations: 'operaciones',
    keys: 'claves',
    reads: 'lecturas',
    writes: 'escrituras',
    sessions: 'sesiones',
    transactions: 'transacciones',
    searchNodes: 'nodos de búsqueda',
    violatedKeys: 'claves con violación',
    undecidedKeys: 'claves sin decidir',
    staleReads: 'lecturas obsoletas',
    irregularReads: 'lecturas irregulares',
    unjudgedReads: 'lecturas sin juzgar',
    compared: 'comparadas',
    agreed: 'coincidentes',
    undecided: 'sin decidir',
    acknowledged: 'confirmadas',
    lost: 'perdidas',
    unread: 'sin leer',
    sold: 'vendidas',
    stocks: 'inventarios',
    expected: 'esperadas',

    system: 'sistema',
    cores: 'núcleos',
    processor: 'procesador',
    memoryGiB: 'memoria en GiB',
    loadAverage: 'carga media',
    date: 'fecha',

    version: 'versión',
    model: 'modelo',
    submission: 'entrega',
    role: 'rol',
    workload: 'carga de trabajo',
    nodes: 'nodos',
    concurrency: 'concurrencia',
    rate: 'ritmo',
    timeLimitSeconds: 'duración en segundos',
    faults: 'fallos',
    faultIntervalSeconds: 'segundos entre fallos',
    seed: 'semilla',
    network: 'red',
    sandbox: 'aislamiento',
    latency: 'latencia',
    guarantee: 'garantía',
    bug: 'error introducido',
    test: 'prueba',
  }),
);

const labels: ByLanguage<(field: string) => string> = {
  en: (field) => english.get(field) ?? words(field),
  es: (field) => spanish.get(field) ?? field,
};

export function fieldName(field: string, language: Language): string {
  return labels[language](field);
}
