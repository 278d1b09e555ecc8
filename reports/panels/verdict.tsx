/** The header of the report: the verdict, its counterexample, an account of the run, and how to reproduce it. */
import type { ComponentChildren, JSX } from 'preact';
import { partsOf, type Explanation, type Part } from '../../harness/contract/explanation.ts';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { strongest } from '../../harness/verdict/levels.ts';
import { testedLevels } from '../data/claim.ts';
import { asSentence, capitalised, plural, pluralEs } from '../data/format.ts';
import { paragraphs, visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { checkName } from '../story/checkNames.ts';
import { errorsOfRun } from '../story/explanation.ts';
import { languages } from '../story/languages.ts';
import { passHeadline } from '../story/pass.ts';
import { Account } from './account.tsx';
import { Advice, adviceIn, Description, Errors } from './advice.tsx';
import { Commands } from './commands.tsx';
import type { FactProps } from './fact.tsx';
import { Challenge } from './traffic.tsx';
import { verdictWord, VerdictIcon, validityClass } from './validity.tsx';
import { verdictFacts } from './runFacts.ts';
import { assumedViolation, ProblemText } from './problem.tsx';

/** A pass says what this many of its guarantees mean. The panel of checks has all. */
const levelsMax = 3;

const english = {
  warnings: (number: number) => plural(number, 'warning'),
  noPass: 'No violation was found, but that alone is not a pass.',
  passedAll: 'The history passed every check',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    warnings: (number) => pluralEs(number, 'aviso'),
    noPass: 'No se encontró ninguna violación, pero eso no basta para superar la prueba.',
    passedAll: 'El historial superó todas las comprobaciones',
  },
};

interface VerdictProps {
  readonly view: HistoryView;
  /** The account of the failure, if there is one. */
  readonly explanation: Explanation | undefined;
}

interface HeaderProps extends VerdictProps {
  /** Describes the system or history under test. */
  readonly facts: readonly FactProps[];
  readonly isRun: boolean;
  /** Stands for the facts while they are folded. */
  readonly title: string;
  /** When the violation was seen. */
  readonly violationNs: number | undefined;
  /** The counterexample. */
  readonly children: ComponentChildren;
}

export function VerdictHeader({
  view,
  explanation,
  facts,
  isRun,
  title,
  violationNs,
  children,
}: HeaderProps): JSX.Element {
  const { results } = view;
  const words = useWords(texts);
  const parts = shownParts({ view, explanation });
  const warnings = results.warnings.map((warning) => (
    <p key={warning} class="warning">
      {paragraphs(warning).join(' ')}
    </p>
  ));
  // The warnings of a run mostly say what it did not test, which matters little once it has failed.
  const areFolded = isRun && results.valid === false && warnings.length > 0;
  return (
    <header class={`verdict ${validityClass(results.valid)}`} id="verdict">
      <div class="verdict-head">
        <VerdictIcon valid={results.valid} size={56} />
        <div>
          <h1>{asSentence(headline({ view, explanation }))}</h1>
          {parts
            .filter(({ kind }) => kind === 'errors')
            .map((part) => (
              <Errors key={part.label} {...part} />
            ))}
          {explanation === undefined && <p class="lead">{leadOf(view)}</p>}
          {parts
            .filter(({ kind }) => kind === 'what')
            .map(({ text }, at) => (
              <Description key={at} text={text} class={at === 0 ? 'lead' : 'lead invariant'} />
            ))}
          <Challenge results={results} />
        </div>
      </div>
      {children}
      {explanation && <Advice parts={adviceIn(explanation)} />}
      <ProblemText view={view} />
      <Account
        view={view}
        facts={[...facts, ...verdictFacts(view, isRun)]}
        title={title}
        violationNs={violationNs}
        warnings={
          areFolded ? (
            <details>
              <summary>⚠ {words.warnings(warnings.length)}</summary>
              {warnings}
            </details>
          ) : (
            warnings
          )
        }
      />
      <Commands results={results} />
    </header>
  );
}

/** A run without a verdict has only the program's errors. */
function shownParts({ view, explanation }: VerdictProps): readonly Part[] {
  if (explanation) return partsOf(explanation);
  const { valid, problem } = view.results;
  const errors = valid === 'unknown' && !problem ? errorsOfRun(view, view.language ?? 'en') : undefined;
  return errors ? [{ ...errors, kind: 'errors' }] : [];
}

/** A pass is never called "correct": a history can reveal a violation, but cannot prove that there is none. */
export function headline({ view: { results, language = 'en' }, explanation }: VerdictProps): string {
  const headlines = languages[language].headline;
  if (explanation) return visible(explanation.headline);
  if (results.valid === true) return capitalised(visible(passHeadline(results, language)));
  if (results.valid === false) return capitalised(headlines.violated());
  if (results.problem) return capitalised(headlines.unchecked());
  const [gap] = results.gaps;
  return capitalised(headlines.unknown(gap && visible(gap.text, 400)));
}

/** The sentence under the headline, when there is no violation to explain. */
function leadOf({ results, language = 'en' }: HistoryView): string {
  const words = texts[language];
  // This reason starts with the program's name, which must not be capitalised.
  if (results.problem !== undefined)
    return `${visible(results.problem.explanation.split('\n', 1)[0]!, 300)}.`;
  const assumed = assumedViolation(results);
  if (assumed !== undefined) return visible(assumed.split('\n', 1)[0]!, 600);
  const [gap] = results.valid === 'unknown' ? results.gaps : [];
  const reasons = results.reasons
    .filter((reason) => reason !== gap?.text)
    .map((reason) => `${capitalised(visible(reason, 300))}.`.replace(/\.\.$/, '.'));
  if (gap !== undefined) return [words.noPass, ...reasons].join(' ');
  if (results.valid !== true) return reasons.join(' ') || verdictWord(results.valid, language);
  const { judged, held } = results.guarantee;
  const levels = strongest(testedLevels(judged).filter((level) => held.includes(level))).slice(0, levelsMax);
  const meanings = levels.map(
    (level) => `${capitalised(checkName(level, language))}: ${languages[language].guarantees[level]}.`,
  );
  return meanings.join(' ') || `${words.passedAll}.`;
}
