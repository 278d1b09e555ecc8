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
    refusals: 'rechazos',
    searchNodes: 'nodos de búsqueda',
    violatedKeys: 'claves con violación',
    undecidedKeys: 'claves sin decidir',
    staleReads: 'lecturas obsoletas',
    irregularReads: 'lecturas irregulares',
    unjudgedReads: 'lecturas sin juzgar',
    judged: 'juzgadas',
    neverWritten: 'nunca escritas',
    finalReads: 'lecturas finales',
    compared: 'comparadas',
    agreed: 'coincidentes',
    undecided: 'sin decidir',
    acknowledged: 'confirmadas',
    lost: 'perdidas',
    unread: 'sin leer',
    sold: 'vendidas',
    stocks: 'inventarios',
    expected: 'esperadas',
    open: 'abiertas',
    invented: 'valores inventados',
    abortedReads: 'lecturas de escrituras fallidas',
    staleFraction: 'fracción de obsoletas',
    versionsBehindMedian: 'mediana de versiones de retraso',
    versionsBehindMax: 'máximo de versiones de retraso',
    nonMonotonicFraction: 'fracción de no monótonas',
    ageMedianMs: 'antigüedad mediana en ms',
    ageP99Ms: 'antigüedad p99 en ms',
    ageMaxMs: 'antigüedad máxima en ms',
    leastK: 'k mínimo',

    'keys decided by search': 'claves decididas por búsqueda',
    'keys decided by registers with unique writes': 'claves decididas como registros de escrituras únicas',
    'keys decided by list of unique elements': 'claves decididas como listas de elementos únicos',
    'keys decided by FIFO queue of unique elements': 'claves decididas como colas de elementos únicos',
    'keys decided by LIFO stack of unique elements': 'claves decididas como pilas de elementos únicos',
    'keys decided by grow-only set of unique elements': 'claves decididas como conjuntos que solo crecen',
    'keys decided by distinct ids': 'claves decididas como identificadores distintos',
    'keys decided by counter with unit increments': 'claves decididas como contadores de uno en uno',

    elections: 'elecciones',
    'leader-changes': 'cambios de líder',
    'connections-reset': 'conexiones reiniciadas',
    'messages-passed': 'mensajes entregados',
    'messages-delayed': 'mensajes retrasados',
    'messages-dropped': 'mensajes descartados',
    'messages-duplicated': 'mensajes duplicados',
    'messages-held': 'mensajes retenidos',

    system: 'sistema',
    cores: 'núcleos',
    processor: 'procesador',
    memoryGiB: 'memoria en GiB',
    loadAverage: 'carga media',
    date: 'fecha',
    folder: 'carpeta',

    version: 'versión',
    model: 'modelo',
    submission: 'entrega',
    'submission folder': 'carpeta de la entrega',
    'submission manifest': 'manifiesto de la entrega',
    'submission rules': 'reglas de la entrega',
    role: 'rol',
    workload: 'carga de trabajo',
    nodes: 'nodos',
    concurrency: 'concurrencia',
    rate: 'ritmo',
    timeLimitSeconds: 'duración en segundos',
    faults: 'fallos',
    failover: 'relevo del líder',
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
