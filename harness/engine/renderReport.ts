/** The library's `renderReport`. */
import { renderCheckReport } from '../../reports/checkReport.ts';
import { deadlineBudget } from '../checkers/budget.ts';
import { isLanguage, languageCodes, type ByLanguage, type Language } from '../contract/language.ts';
import { unknownOption } from '../text/optionNames.ts';
import { CheckError, evidence, type CheckResult } from '../verdict/check.ts';
import { linearizeBudgetMs } from '../verdict/linearizations.ts';

const untitled: ByLanguage<string> = { en: 'untitled', es: 'sin título' };

export interface ReportOptions {
  /** The title of the report. */
  readonly title?: string;
  /** The language of the page. Default: `en`. */
  readonly language?: Language;
}

/** The HTML report of a checked history: one page that works offline. Throws CheckError unless `check` returned `result`. */
export function renderReport(result: CheckResult, options: ReportOptions = {}): string {
  const unknown = unknownOption(options, ['title', 'language']);
  if (unknown !== undefined) throw new CheckError(unknown);
  const { language = 'en' } = options;
  if (!isLanguage(language)) throw new CheckError(`language must be ${languageCodes.join(' or ')}`);
  const checked = evidence.get(result);
  if (checked === undefined)
    throw new CheckError('renderReport takes the object that check returned, not a copy of it or a history');
  const budget = deadlineBudget(() => performance.now(), linearizeBudgetMs);
  return renderCheckReport({ ...checked, title: options.title ?? untitled[language], budget, language });
}
