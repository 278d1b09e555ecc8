/** The header of the report: the verdict, its counterexample, an account of the run, and how to reproduce it. */
import type { ComponentChildren, JSX } from 'preact';
import type { Explanation } from '../../harness/contract/explanation.ts';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { stallKind } from '../../harness/contract/results.ts';
import { strongest } from '../../harness/verdict/levels.ts';
import { testedLevels } from '../data/claim.ts';
import { asSentence, capitalised, plural, pluralEs } from '../data/format.ts';
import { paragraphs, visible } from '../data/text.ts';
import { nemesisEventsOf, type HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { checkName } from '../story/checkNames.ts';
import { situationAt } from '../story/circumstances.ts';
import { failureHeadline } from '../story/failure.ts';
import { languages } from '../story/languages.ts';
import { passHeadline } from '../story/pass.ts';
import { Account } from './account.tsx';
import { Advice } from './advice.tsx';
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
  /** The explanation of the first violation, if there is one. */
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
          <p class="lead">{explanation ? visible(explanation.what, 600) : leadOf(view)}</p>
          {explanation?.invariant !== undefined && (
            <p class="lead invariant">{visible(explanation.invariant, 600)}</p>
          )}
          <EarlierFailures view={view} />
          <Challenge results={results} />
        </div>
      </div>
      {children}
      {explanation ? <Advice explanation={explanation} /> : <SituationOfFailure view={view} />}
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

/** The invariants that broke before a crash. */
function EarlierFailures({ view: { results, language = 'en' } }: Pick<VerdictProps, 'view'>): JSX.Element {
  return (
    <>
      {results.internalFailure?.earlier?.map((failure) => (
        <p key={failure.kind} class="lead invariant">
          {visible(`${failureHeadline(failure, language)}. ${failure.explanation}`, 600)}
        </p>
      ))}
    </>
  );
}

/** For a failure inside the cluster, which has no explanation. */
function SituationOfFailure({ view }: Pick<VerdictProps, 'view'>): JSX.Element | null {
  const { results, history, language = 'en' } = view;
  const { internalFailure } = results;
  const situation =
    internalFailure && situationAt(nemesisEventsOf(history), internalFailure.timeNs, language);
  return situation === undefined ? null : <Advice explanation={{ rows: [], situation }} />;
}

/** A pass is never called "correct": a history can reveal a violation, but cannot prove that there is none. */
export function headline({ view: { results, language = 'en' }, explanation }: VerdictProps): string {
  const headlines = languages[language].headline;
  if (explanation) return visible(explanation.headline);
  if (results.internalFailure) return visible(failureHeadline(results.internalFailure, language));
  if (results.valid === true) return capitalised(visible(passHeadline(results, language)));
  if (results.valid === false) return capitalised(headlines.violated());
  if (results.problem) return capitalised(headlines.unchecked());
  const [gap] = results.gaps ?? [];
  return capitalised(headlines.unknown(gap && visible(gap.text, 400)));
}

/** The sentence under the headline, when there is no violation to explain. */
function leadOf({ results, language = 'en' }: HistoryView): string {
  const words = texts[language];
  // This reason starts with the program's name, which must not be capitalised.
  if (results.problem !== undefined)
    return `${visible(results.problem.explanation.split('\n', 1)[0]!, 300)}.`;
  if (results.internalFailure?.kind === stallKind || results.internalFailure?.crash)
    return `${visible(results.internalFailure.explanation.split('\n', 1)[0]!, 600)}.`;
  if (results.internalFailure)
    return visible(results.internalFailure.explanation.replaceAll(/\n\s*/g, ' '), 600);
  const assumed = assumedViolation(results);
  if (assumed !== undefined) return visible(assumed.split('\n', 1)[0]!, 600);
  const [gap] = results.valid === 'unknown' ? (results.gaps ?? []) : [];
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
