/** Stores the account of a trial's failure in every language, so that the reports can be regenerated in any of them. */
import { invariantAdvice } from '../../../reports/grade/invariants.ts';
import { brokenInvariantOf } from '../../../reports/story/circumstances.ts';
import { languages } from '../../../reports/story/languages.ts';
import type { Sentences } from '../../../reports/story/sentences.ts';
import type { Op } from '../../contract/event.ts';
import { partsOf, type Explanation, type Part } from '../../contract/explanation.ts';
import { textIn, type GradedTrial, type TrialOutcome } from '../../contract/grading.ts';
import { stallKind, type Results } from '../../contract/results.ts';
import type { SimTrace } from '../../contract/trace.ts';
import { errorsOfStored, explainStored } from '../../engine/explainStored.ts';
import { withoutFailure } from '../../results/internalFailure.ts';

export interface StoredTrial {
  readonly folder: string;
  readonly history: readonly Op[];
  readonly results: Results;
  readonly trace?: SimTrace;
}

type Told = Partial<Pick<GradedTrial, 'why' | 'advice'>>;

/** Only a violation gets a new `why`. Any other outcome keeps its own reason, and gets the facts that led to it. */
export function explanations(outcome: TrialOutcome, trial: StoredTrial): Told {
  if (outcome === 'violated') return ofViolation(trial);
  if (outcome !== 'vacuous' && outcome !== 'undecided') return {};
  const advice = inEachLanguage((sentences) => factsOf(sentences, trial));
  return advice['en']!.length === 0 ? {} : { advice };
}

function ofViolation(trial: StoredTrial): Told {
  const accounts = inEachLanguage((sentences) => accountOf(sentences, trial));
  const english = accounts['en'];
  if (english === undefined) return {};
  const invariant = invariantAdvice(trial.results.internalFailure);
  const hasCause = english.rows.some(({ label }) => label === languages.en.labels.fix);
  const advice = inEachLanguage(({ language }) => {
    const account = accounts[language]!;
    // The invariant is nearer to the mistake than what clients saw, but a cause that the history shows is nearer still.
    const rows = [...account.rows, ...(hasCause ? [] : (invariant.advice?.[language] ?? []))];
    // The diagram shows the faults.
    const { situation: _, faults: __, ...shown } = account;
    return partsOf({ ...shown, rows }).filter(({ kind }) => kind !== 'what');
  });
  if (english.checkers.length === 0 && !hasCause) return { ...invariant, advice };
  const why = inEachLanguage(({ language }) => {
    const { what } = accounts[language]!;
    return invariant.why === undefined ? what : `${what} ${textIn(invariant.why, language)}`;
  });
  return { why, advice };
}

/** An item promises something to clients, so what they saw comes before a broken invariant. */
function accountOf(
  sentences: Sentences,
  { folder, history, results, trace }: StoredTrial,
): Explanation | undefined {
  const ofClients = withoutFailure(results);
  const isSeen = ofClients.valid === false && results.internalFailure?.kind !== stallKind;
  const told = isSeen ? ofClients : results;
  return explainStored(sentences, folder, history, told, trace, brokenInvariantOf(results));
}

/** Nothing that accuses: no cause, and of what happened only the details of a stall. */
function factsOf(sentences: Sentences, trial: StoredTrial): readonly Part[] {
  const { folder, history, results, trace } = trial;
  const account = accountOf(sentences, trial);
  if (account === undefined) {
    const errors = errorsOfStored(sentences, folder, history, results, trace);
    return errors === undefined ? [] : [{ ...errors, kind: 'errors' }];
  }
  const isStall = results.internalFailure?.kind === stallKind && account.checkers.length === 0;
  return partsOf(account).filter(({ kind }) => (kind === 'what' ? isStall : kind !== 'other'));
}

function inEachLanguage<T>(make: (sentences: Sentences) => T): Readonly<Record<string, T>> {
  return Object.fromEntries(
    Object.values(languages).map((sentences) => [sentences.language, make(sentences)]),
  );
}
