/** The words of a calibration's tables. */
import { gradeWords } from '../../../reports/grade/words.ts';
import type { ItemStatus } from '../../contract/grading.ts';
import type { ByLanguage } from '../../contract/language.ts';
import type { BugSpec } from '../../contract/system.ts';
import { proxyPercentMax, type PairGrade, type StyleGrade } from '../../grading/index.ts';
import { modelsEs } from '../../playground/index.ts';
import { stylesEs } from './stylesEs.ts';

const english = {
  of: (count: number, all: number): string => `${count} of ${all}`,
  range: (low: string, high: string): string => `${low} to ${high} %`,
  flaws: { 'blames a right program': 'fails a correct program', 'catches nothing': 'catches no bugs' },
  itemHeader: ['item', 'false failures', 'bugs caught', 'details'],
  rubricHeader: ['rubric', 'caught by directed tests', 'caught by random runs', 'false failures'],
  unitHeader: ["unit's program", 'points', 'lost items', 'withheld items', 'not as expected'],
  styleHeader: ['correct style', 'the program', 'lost items', 'withheld items', 'report'],
  missed: ({ name, revealedBy }: BugSpec, _model: string): string =>
    `No rubric item catches the bug ${name}. With this bug, ${revealedBy}.`,
  kept: (bug: string, item: string): string =>
    `The bug ${bug} contradicts the item ${item}, but keeps its points.`,
  unrelated: (bug: string, item: string): string => `The bug ${bug} costs the unrelated item ${item}.`,
  misranked: {
    'half-or-more': "skips the unit's subject, but gets half of the points or more",
    'over-proxy-limit': `keeps its data in the proxy, but gets more than ${proxyPercentMax} % of the points`,
    withheld: "skips the unit's subject, but some of its items are withheld instead of lost",
    'not-above-starter': 'has one mistake and serves the basic requests, but gets no more than the starter',
  },
  ranking: (program: string, flaw: string): string => `Ranking: ${program} ${flaw}.`,
  changes:
    'These marks differ from mistakes.yaml, as they may after a change to the rubric. If they are fair, copy them into its rows.',
  changed: (program: string, before: string): string => `${program} (was ${before})`,
  mutants: {
    drawn: (count: number, possible: number, seed: number): string =>
      `Mutants: ${count} of ${possible} possible, with seed ${seed}.`,
    counts: (caught: number, survived: number, withheld: number): string =>
      `Lost points: ${caught}. Kept every point: ${survived}. Withheld, with no loss: ${withheld}.`,
    caught: (name: string, items: string): string => `${name} loses ${items}`,
    survived: (name: string): string => `${name} keeps every point`,
    withheld: (name: string, items: string): string =>
      `${name} loses nothing, but has withheld items: ${items}`,
    advice: 'A mutant that keeps every point either meets the statement, or shows what the tests miss.',
    grade: (command: string): string => `Grade them with: ${command}`,
    repeat: (command: string): string => `Repeat with: ${command}`,
  },
  pairs: {
    marks: ({ first, second, both }: PairGrade): string =>
      `${first.name} gets ${first.score}, ${second.name} ${second.score}, and both together ${both.score}`,
    outcomes: { 'no-higher': '', higher: ': more than one alone', unknown: ', with items withheld' },
    counts: (all: number, higher: number, unknown: number): string =>
      `Pairs: ${all}. Earn more than one of their mistakes alone: ${higher}. Undecided: ${unknown}.`,
  },
  losingStyles: 'Correct styles that lose points',
  style: ({ description }: StyleGrade): string => description,
  status: (status: ItemStatus): string => status,
  leftOut: (style: string, why: string): string => `The style ${style} was not graded: ${why}.`,
  untestedItem: (item: string, why: string): string => `No style was graded on the item ${item}: it ${why}.`,
  untestedTest: (test: string, item: string, why: string): string =>
    `No style was graded on the test ${test} of the item ${item}: it ${why}.`,
};

export type CalibrationWords = typeof english;

export const calibrationWords: ByLanguage<CalibrationWords> = {
  en: english,
  es: {
    of: (count, all) => `${count} de ${all}`,
    range: (low, high) => `del ${low} al ${high} %`.replaceAll('.', ','),
    flaws: {
      'blames a right program': 'penaliza a un programa correcto',
      'catches nothing': 'no detecta ningún error',
    },
    itemHeader: ['criterio', 'falsos fallos', 'errores detectados', 'detalles'],
    rubricHeader: ['rúbrica', 'detectados por pruebas dirigidas', 'detectados al azar', 'falsos fallos'],
    unitHeader: [
      'programa de la unidad',
      'puntos',
      'criterios perdidos',
      'criterios pendientes',
      'resultado inesperado',
    ],
    styleHeader: ['estilo correcto', 'el programa', 'criterios perdidos', 'criterios pendientes', 'informe'],
    missed: ({ name, mistake }, model) =>
      `Ningún criterio detecta el error ${name}: ${modelsEs[model]?.bugs[name] ?? mistake}.`,
    kept: (bug, item) => `El error ${bug} contradice el criterio ${item}, pero conserva sus puntos.`,
    unrelated: (bug, item) =>
      `El error ${bug} hace perder el criterio ${item}, con el que no tiene relación.`,
    misranked: {
      'half-or-more': 'omite el tema de la unidad, pero obtiene la mitad de los puntos o más',
      'over-proxy-limit': `guarda los datos en el proxy, pero obtiene más del ${proxyPercentMax} % de los puntos`,
      withheld:
        'omite el tema de la unidad, pero algunos de sus criterios quedan pendientes en vez de perderse',
      'not-above-starter':
        'tiene un solo error y atiende las solicitudes básicas, pero no supera al código inicial',
    },
    ranking: (program, flaw) => `Orden de las notas: ${program} ${flaw}.`,
    changes:
      'Estas notas difieren de mistakes.yaml, como puede ocurrir tras cambiar la rúbrica. Si son justas, cópialas en sus filas.',
    changed: (program, before) => `${program} (antes ${before})`,
    mutants: {
      drawn: (count, possible, seed) => `Mutantes: ${count} de ${possible} posibles, con la semilla ${seed}.`,
      counts: (caught, survived, withheld) =>
        `Pierden puntos: ${caught}. Conservan todos: ${survived}. Pendientes, sin pérdidas: ${withheld}.`,
      caught: (name, items) => `${name} pierde ${items}`,
      survived: (name) => `${name} conserva todos los puntos`,
      withheld: (name, items) => `${name} no pierde nada, pero tiene criterios pendientes: ${items}`,
      advice:
        'Un mutante que conserva todos los puntos cumple el enunciado, o bien muestra lo que las pruebas no ven.',
      grade: (command) => `Para calificarlos: ${command}`,
      repeat: (command) => `Para repetirlo: ${command}`,
    },
    pairs: {
      marks: ({ first, second, both }) =>
        `${first.name} obtiene ${first.score}; ${second.name}, ${second.score}; y los dos juntos, ${both.score}`,
      outcomes: { 'no-higher': '', higher: ': más que uno solo', unknown: ', con criterios pendientes' },
      counts: (all, higher, unknown) =>
        `Pares: ${all}. Obtienen más que uno de sus errores por separado: ${higher}. Sin decidir: ${unknown}.`,
    },
    losingStyles: 'Estilos correctos que pierden puntos',
    style: ({ name, description }) => stylesEs[name] ?? description,
    status: (status) => gradeWords('es').statuses[status],
    leftOut: (style, why) => `No se calificó el estilo ${style}: ${why}.`,
    untestedItem: (item, why) => `No se calificó ningún estilo en el criterio ${item}: ${why}.`,
    untestedTest: (test, item, why) =>
      `No se calificó ningún estilo en la prueba ${test} del criterio ${item}: ${why}.`,
  },
};
