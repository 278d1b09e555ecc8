/** The part of `ordeal list` that names the built-in units. */
import { textIn } from '../contract/grading.ts';
import type { ByLanguage, Language } from '../contract/language.ts';
import { builtInUnitFolder, courseUnits, loadRubric, unitNames } from '../grading/index.ts';

interface ListedUnit {
  readonly name: string;
  readonly title: string;
  readonly folder: string;
}

export const unitWords: ByLanguage<{ readonly heading: string; readonly folder: string }> = {
  en: {
    heading: 'units to teach (grade init --rubric, grade --rubric)',
    folder: 'their files, with the solutions',
  },
  es: {
    heading: 'unidades didácticas (grade init --rubric, grade --rubric)',
    folder: 'sus archivos, con las soluciones',
  },
};

export function listedUnits(language: Language): readonly ListedUnit[] {
  return unitNames.map((name) => {
    const folder = builtInUnitFolder(name);
    return { name, title: textIn(loadRubric(folder).title, language), folder };
  });
}

export function unitNotes(language: Language): readonly string[] {
  return [
    `  course: ${Object.values(courseUnits).join(' + ')}`,
    `  ${unitWords[language].folder}: ${builtInUnitFolder('')}`,
  ];
}
