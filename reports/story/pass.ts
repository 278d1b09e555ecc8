/** What a pass has shown, for the terminal and the page. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import { strongest } from '../../harness/verdict/levels.ts';
import { testedLevels } from '../data/claim.ts';
import { checkName } from './checkNames.ts';
import { languages } from './languages.ts';

const namesMax = 3;
const more: ByLanguage<string> = { en: 'more', es: 'más' };

/** Names the guarantees that the run required and tested, apart from those that follow from another. */
export function passHeadline(
  { guarantee, operations: { ok, fail, info } }: Pick<Results, 'guarantee' | 'operations'>,
  language: Language,
): string {
  const { judged, instead = {} } = guarantee;
  const checks = judged.length > 0 ? strongest(testedLevels(judged)) : Object.values(instead).flat();
  return languages[language].headline.clean(ok + fail + info, headlineNames(checks, language));
}

/** As many as a headline has room for. */
export function headlineNames(checks: readonly string[], language: Language): readonly string[] {
  const names = [...new Set(checks.map((check) => checkName(check, language)))];
  const first = names.slice(0, namesMax - 1);
  return names.length > namesMax ? [...first, `${names.length - first.length} ${more[language]}`] : names;
}
