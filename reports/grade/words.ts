/** The text of grade reports, by language. Explanations of violations come from reports/story. */
import type { ItemStatus, Runtime, UnitCopy } from '../../harness/contract/grading.ts';
import { decimal } from '../data/format.ts';

export interface GradeWords {
  /** With the language's decimal mark. */
  readonly number: (points: number) => string;
  readonly of: (points: number, max: number) => string;
  readonly statuses: Readonly<Record<ItemStatus, string>>;
  /** Shown instead of the score of a withheld item, whose points are pending, not lost. */
  readonly withheld: (max: number) => string;
  readonly provisional: string;
  readonly omitted: string;
  readonly leftOut: (points: number) => string;
  readonly otherTests: string;
  readonly review: string;
  readonly hidden: string;
  readonly repeat: string;
  readonly wholeRun: string;
  readonly noSubmission: string;
  readonly correct: string;
  readonly printed: string;
  /** Labels the failure of a withheld item. */
  readonly observed: string;
  readonly hints: string;
  readonly proof: string;
  readonly proofOfLoss: string;
  readonly lastRequests: string;
  readonly client: string;
  readonly byItem: string;
  /** Introduce the items with the same likely cause as the one above, and those that it kept from being tested. */
  readonly sameCause: string;
  readonly blocks: string;
  /** How the programs were isolated, by the name that a gradebook stores. */
  readonly sandboxes: ReadonlyMap<string, string>;
  readonly lost: string;
  readonly earned: string;
  readonly notTested: string;
  readonly method: string;
  readonly facts: Readonly<
    Record<'release' | 'sandbox' | 'toolchain' | 'seeds' | 'files' | 'rubric', string>
  >;
  readonly pure: string;
  readonly evidence: Readonly<
    Record<
      | Runtime
      | 'history'
      | 'historyAndState'
      | 'repeats'
      | 'native'
      | 'notSimulated'
      | 'notSearched'
      | 'sameMistake'
      | 'seeAbove'
      | 'setAside'
      | 'uncharged'
      | 'where'
      | 'item'
      | 'rules',
      string
    >
  > & {
    readonly trial: (name: string) => string;
  };
  readonly class: ClassWords;
}

export interface ClassWords {
  readonly title: string;
  readonly submission: string;
  readonly score: string;
  readonly mean: string;
  readonly submissions: (count: number) => string;
  readonly needsPerson: string;
  readonly byItem: (unit: string) => string;
  readonly outOf: (max: number) => string;
  readonly mistakes: string;
  readonly failedBy: (count: number, all: number) => string;
  readonly likelyCause: (count: number) => string;
  readonly examples: string;
  readonly leftOver: (count: number) => string;
  readonly distribution: string;
  readonly passed: string;
  readonly sort: string;
  readonly filter: string;
  readonly notRunning: string;
  readonly copyOf: Readonly<Record<UnitCopy['of'], string>>;
  readonly signs: string;
  readonly maximaDiffer: string;
}

const english: GradeWords = {
  number: String,
  of: (points, max) => `${points} of ${max}`,
  statuses: {
    passed: 'passed',
    failed: 'failed',
    vacuous: 'guarantee not exercised',
    broken: 'does not run',
    blocked: 'blocked',
    withheld: 'needs manual review',
  },
  withheld: (max) => `${max} ${max === 1 ? 'point' : 'points'} withheld for manual review`,
  provisional:
    'This score is provisional: some items could not be decided, and your instructor will review them.',
  omitted: 'Omitted items and tests',
  leftOut: (points) => `omitted; its ${points} points are excluded from the maximum`,
  otherTests: 'Tests omitted from items that were graded',
  review: 'Needs manual review',
  hidden: 'Hidden tests',
  repeat: 'Reproduce',
  wholeRun: 'The report of this run',
  noSubmission: 'no submission',
  correct: 'Expected',
  printed: 'Program output',
  observed: 'Observed',
  hints: 'Hint',
  client: 'client',
  byItem: 'Points for each item',
  proof:
    'These operations are enough to show the violation. Overlapping bars ran concurrently; ✗ marks the incorrect response.',
  lastRequests: "The test's last requests and faults. ✗ marks the last request before the assertion.",
  proofOfLoss: 'The acknowledged write, any faults since, and the read that lacks it, marked ✗.',
  sameCause: 'These items probably have the same cause. Fix it first, then test again.',
  blocks: 'Until this is fixed, these items cannot be tested and earn nothing.',
  sandboxes: new Map(),
  lost: 'What to fix',
  earned: 'Points earned',
  notTested: 'The submission could not be tested',
  method: 'How this was graded',
  facts: {
    release: 'Ordeal',
    sandbox: 'sandbox',
    toolchain: 'toolchain',
    seeds: 'seeds',
    files: 'files (SHA-256)',
    rubric: 'rubric',
  },
  pure: 'Ordeal’s result depends only on the rubric and the recorded test results.',
  evidence: {
    sim: 'Simulated',
    process: 'Real processes',
    history: 'Evidence: the responses to clients.',
    historyAndState: "Evidence: the responses to clients, and the nodes' state.",
    repeats:
      'Simulated tests run in virtual time, so they give the same result every time, however busy the machine is.',
    sameMistake: 'Probably the same mistake, at no further cost',
    item: '--item takes the promises from its rubric.yaml.',
    seeAbove: 'It keeps its points despite the violation above.',
    uncharged: 'A violation that costs no points',
    setAside: 'Not counted, because the situation did not arise',
    native: 'needed --native',
    notSimulated: 'not simulated',
    notSearched: 'The search of its promises was not completed.',
    where: 'Run it in your own folder, which has the files of the hand-out and Ordeal installed.',
    rules:
      '--rules sets the fields of submission.json that the rubric requires, and the measured pace of a slow program.',
    trial: (name) => name,
  },
  class: {
    title: 'Grades',
    submission: 'submission',
    score: 'score',
    mean: 'mean',
    submissions: (count) => (count === 1 ? '1 submission' : `${count} submissions`),
    needsPerson: 'Needs manual review',
    byItem: (unit) => `${unit}, item by item`,
    outOf: (max) => `out of ${max}`,
    mistakes: 'Most common mistakes',
    failedBy: (count, all) => `${count} of ${all} failed:`,
    likelyCause: (count) => `Likely cause in ${count}:`,
    examples: 'For example:',
    leftOver: (count) => `${count} to look at before you import the grades`,
    distribution: 'Number of submissions by score',
    passed: 'full points',
    sort: 'Sort by this column',
    filter: 'Find a name or a sign',
    notRunning: 'Submissions that do not run',
    copyOf: { starter: 'unchanged starter', solution: 'verbatim solution' },
    maximaDiffer:
      'Maximum scores differ, so the scores are not comparable. Grade with one --rubric to give everyone the same items.',
    signs:
      '✓ full points, ~ partial, ✗ none, ⊘ blocked by another item, ? needs manual review, * your decision. Click a column heading to sort.',
  },
};

const spanish: GradeWords = {
  number: (points) => decimal(String(points), 'es'),
  of: (points, max) => `${points} de ${max}`.replaceAll('.', ','),
  statuses: {
    passed: 'superado',
    failed: 'no superado',
    vacuous: 'garantía no puesta a prueba',
    broken: 'no se ejecuta',
    blocked: 'bloqueado',
    withheld: 'requiere revisión manual',
  },
  withheld: (max) =>
    `${max} ${max === 1 ? 'punto pendiente' : 'puntos pendientes'} de revisión manual`.replace('.', ','),
  provisional:
    'Esta nota es provisional: algunos criterios no se pudieron decidir, y tu docente los revisará.',
  omitted: 'Criterios y pruebas omitidos',
  leftOut: (points) => decimal(`omitido; sus ${points} puntos se excluyen de la nota máxima`, 'es'),
  otherTests: 'Pruebas omitidas en criterios que sí se calificaron',
  review: 'Requiere revisión manual',
  hidden: 'Pruebas ocultas',
  repeat: 'Para reproducirlo',
  wholeRun: 'El informe de esta ejecución',
  noSubmission: 'sin entrega',
  correct: 'Valor esperado',
  printed: 'Salida del programa',
  observed: 'Se observó',
  hints: 'Pista',
  client: 'cliente',
  byItem: 'Puntos de cada criterio',
  proof:
    'Estas operaciones bastan para demostrar la violación. Las barras que se solapan son concurrentes; ✗ marca la respuesta incorrecta.',
  lastRequests:
    'Las últimas solicitudes y fallos de la prueba. ✗ marca la última solicitud antes de la aserción.',
  proofOfLoss:
    'La escritura confirmada, los fallos que hubo desde entonces y la lectura a la que le falta, marcada con ✗.',
  sameCause: 'Estos criterios probablemente tienen la misma causa. Corrígela primero y vuelve a probar.',
  blocks: 'Mientras no lo corrijas, estos criterios no se pueden probar y no dan puntos.',
  sandboxes: new Map([
    ['none', 'ninguno'],
    ['bubblewrap, network namespaces', 'bubblewrap, con una red propia para cada nodo'],
  ]),
  lost: 'Qué corregir',
  earned: 'Puntos obtenidos',
  notTested: 'No se pudo probar la entrega',
  method: 'Cómo se calificó',
  facts: {
    release: 'Ordeal',
    sandbox: 'aislamiento',
    toolchain: 'herramientas',
    seeds: 'semillas',
    files: 'archivos (SHA-256)',
    rubric: 'rúbrica',
  },
  pure: 'El resultado de Ordeal depende solo de la rúbrica y de los resultados registrados.',
  evidence: {
    sim: 'Simulado',
    process: 'Procesos reales',
    history: 'Evidencia: las respuestas a los clientes.',
    historyAndState: 'Evidencia: las respuestas a los clientes y el estado de los nodos.',
    repeats:
      'Las pruebas simuladas corren en tiempo virtual, así que siempre dan el mismo resultado, sea cual sea la carga de la máquina.',
    sameMistake: 'Probablemente el mismo error, sin restar más puntos',
    item: '--item toma las promesas de su rubric.yaml.',
    seeAbove: 'Conserva sus puntos pese a la violación de arriba.',
    uncharged: 'Una violación que no resta puntos',
    setAside: 'No se cuenta, porque la situación no llegó a darse',
    native: 'necesitó --native',
    notSimulated: 'sin simular',
    notSearched: 'La búsqueda no terminó de comprobar sus promesas.',
    where: 'Ejecútalo en tu carpeta, con los archivos del enunciado y Ordeal instalado.',
    rules:
      '--rules fija los campos de submission.json que exige la rúbrica, y el ritmo medido de un programa lento.',
    trial: (name) => name.replace(/^seed(s?) /, 'semilla$1 '),
  },
  class: {
    title: 'Notas',
    submission: 'entrega',
    score: 'nota',
    mean: 'media',
    submissions: (count) => (count === 1 ? '1 entrega' : `${count} entregas`),
    needsPerson: 'Requiere revisión manual',
    byItem: (unit) => `${unit}, criterio por criterio`,
    outOf: (max) => decimal(`sobre ${max}`, 'es'),
    mistakes: 'Errores más frecuentes',
    failedBy: (count, all) => `${count} de ${all} no ${count === 1 ? 'superó' : 'superaron'}:`,
    likelyCause: (count) => `Causa probable en ${count} ${count === 1 ? 'caso' : 'casos'}:`,
    examples: 'Por ejemplo:',
    leftOver: (count) => `${count} ${count === 1 ? 'caso' : 'casos'} que revisar antes de importar las notas`,
    distribution: 'Número de entregas por nota',
    passed: 'puntuación completa',
    sort: 'Ordenar por esta columna',
    filter: 'Buscar un nombre o un signo',
    notRunning: 'Entregas que no se ejecutan',
    copyOf: { starter: 'código inicial sin cambios', solution: 'copia literal de la solución' },
    maximaDiffer:
      'Las notas máximas difieren, así que las notas no son comparables. Usa una sola --rubric para que todos tengan los mismos criterios.',
    signs:
      '✓ puntuación completa, ~ parcial, ✗ cero, ⊘ bloqueado por otro criterio, ? requiere revisión manual, * decisión tuya. Haz clic en un encabezado para ordenar.',
  },
};

const words: Readonly<Record<string, GradeWords>> = { en: english, es: spanish };

export function gradeWords(language: string): GradeWords {
  return words[language] ?? english;
}
