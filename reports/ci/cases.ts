/** Verdicts in the form that CI servers expect: suites of test cases that passed, failed, were skipped or had an error. */
import { linesOfPart, partsOf, type Explanation } from '../../harness/contract/explanation.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Validity, Verdict } from '../../harness/contract/verdict.ts';
import { commandIn } from '../../harness/text/commandIn.ts';

export type CaseOutcome = 'passed' | 'failed' | 'skipped' | 'error';

export interface Case {
  readonly name: string;
  readonly outcome: CaseOutcome;
  readonly seconds: number;
  /** A one-line reason why the case did not pass. */
  readonly message?: string;
  /** Further lines: advice, and how to reproduce the failure. */
  readonly detail?: string;
}

export interface Suite {
  /** CI servers know a test by this and the name of its case, so it is the same for every seed. */
  readonly name: string;
  readonly seed?: number;
  readonly cases: readonly Case[];
}

/**
 * One test case for each check that determines the verdict. The explanation becomes the failure message of the checks
 * that it covers.
 */
export function suiteOfRun(
  results: Results,
  seconds: number,
  explanation?: Explanation,
  language: Language = 'en',
): Suite {
  const shown = localized(results, language);
  const { model, submission = model, workload, seed, checkers, guarantee, problem, repro } = shown;
  const suite = { name: `${submission} ${workload}`, seed };
  if (problem !== undefined) {
    const [message = ''] = problem.explanation.split('\n', 1);
    return {
      ...suite,
      cases: [{ name: 'runs', outcome: 'error', seconds, message, detail: problem.explanation }],
    };
  }
  const instead = Object.values(guarantee.instead ?? {}).flat();
  const isDeciding = ([check, { valid }]: readonly [string, Verdict]): boolean =>
    [...guarantee.judged, ...instead].includes(check) ||
    (valid === false && results.reasons.some((reason) => reason.startsWith(`${check}: `)));
  const deciding = Object.entries(checkers).filter(isDeciding);
  const cases = deciding.map(([check, verdict], at) => ({
    name: check,
    // CI servers sum the case times, so only the first case gets the run's duration.
    seconds: at === 0 ? seconds : 0,
    ...outcomeOf(verdict, repro, explanation?.checkers.includes(check) ? explanation : undefined, language),
  }));
  const [reason = 'unknown'] = shown.reasons;
  const showsVerdict = results.valid === true || cases.some(({ outcome }) => outcome !== 'passed');
  // A crash, a stall or a broken invariant belongs to no check.
  const own = explanation?.checkers.length === 0 ? failureOf(explanation, repro, language) : undefined;
  if (own === undefined && showsVerdict && cases.length > 0) return { ...suite, cases };
  const verdict = {
    name: 'verdict',
    outcome: caseOutcome(results.valid),
    seconds: 0,
    message: reason,
    ...own,
  };
  return { ...suite, cases: [...cases, verdict] };
}

const reproduce: ByLanguage<string> = { en: 'Reproduce', es: 'Para reproducirlo' };

function reproduceLine(command: string, language: Language): string {
  return `${reproduce[language]}: ${commandIn(command, language)}`;
}

/** A case from the text that a terminal shows for its verdict. Its first line becomes the message. */
export function caseOfText(name: string, valid: Validity, seconds: number, text: string): Case {
  if (valid === true) return { name, outcome: 'passed', seconds };
  const [message = '', ...rest] = text.trim().split('\n');
  return { name, outcome: caseOutcome(valid), seconds, message, detail: rest.join('\n') };
}

function caseOutcome(valid: Validity): CaseOutcome {
  if (valid === 'unknown') return 'skipped';
  return valid ? 'passed' : 'failed';
}

function outcomeOf(
  { valid, anomalies, reason }: Verdict,
  repro: string,
  explanation: Explanation | undefined,
  language: Language,
): Pick<Case, 'outcome' | 'message' | 'detail'> {
  if (valid === true) return { outcome: 'passed' };
  if (valid === 'unknown') return { outcome: 'skipped', message: reason ?? 'unknown' };
  if (explanation !== undefined) return { outcome: 'failed', ...failureOf(explanation, repro, language) };
  const message = anomalies[0]?.explanation ?? 'violated';
  return { outcome: 'failed', message, detail: reproduceLine(repro, language) };
}

/** The message is the headline and the start of the account, and the detail is the rest. */
function failureOf(
  explanation: Explanation,
  repro: string,
  language: Language,
): Pick<Case, 'message' | 'detail'> {
  const [first, ...rest] = partsOf(explanation).flatMap(linesOfPart);
  return {
    message: `${explanation.headline}. ${first}`,
    detail: [...rest, reproduceLine(repro, language)].join('\n'),
  };
}
