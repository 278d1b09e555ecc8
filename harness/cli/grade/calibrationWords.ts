/** The words of a calibration's tables. */
import { gradeWords } from '../../../reports/grade/words.ts';
import type { ItemStatus } from '../../contract/grading.ts';
import type { ByLanguage } from '../../contract/language.ts';
import type { BugSpec } from '../../contract/system.ts';
import type { StyleGrade } from '../../grading/calibration/gradeStyles.ts';
import { modelsEs } from '../../playground/modelsEs.ts';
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
    losingStyles: 'Estilos correctos que pierden puntos',
    style: ({ name, description }) => stylesEs[name] ?? description,
    status: (status) => gradeWords('es').statuses[status],
    leftOut: (style, why) => `No se calificó el estilo ${style}: ${why}.`,
    untestedItem: (item, why) => `No se calificó ningún estilo en el criterio ${item}: ${why}.`,
    untestedTest: (test, item, why) =>
      `No se calificó ningún estilo en la prueba ${test} del criterio ${item}: ${why}.`,
  },
};
