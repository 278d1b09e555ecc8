/** Verdicts in the form that CI servers expect: suites of test cases that passed, failed, were skipped or had an error. */
import type { Explanation } from '../../harness/contract/explanation.ts';
import type { Results } from '../../harness/contract/results.ts';
import type { Verdict } from '../../harness/contract/verdict.ts';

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
  readonly name: string;
  readonly cases: readonly Case[];
}

/**
 * One test case for each check that determines the verdict. The explanation becomes the failure message of the checks
 * that it covers.
 */
export function suiteOfRun(results: Results, seconds: number, explanation?: Explanation): Suite {
  const { model, submission = model, workload, seed, checkers, guarantee, problem, repro } = results;
  const name = `${submission} ${workload} seed ${seed}`;
  if (problem !== undefined) {
    const [message = ''] = problem.explanation.split('\n', 1);
    return {
      name,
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
    ...outcomeOf(verdict, repro, explanation?.checkers.includes(check) ? explanation : undefined),
  }));
  const [reason = 'unknown'] = results.reasons;
  const showsVerdict = results.valid === true || cases.some(({ outcome }) => outcome !== 'passed');
  return {
    name,
    cases:
      showsVerdict && cases.length > 0
        ? cases
        : [...cases, { name: 'verdict', outcome: verdictOutcome(results), seconds: 0, message: reason }],
  };
}

function verdictOutcome({ valid }: Results): CaseOutcome {
  if (valid === 'unknown') return 'skipped';
  return valid ? 'passed' : 'failed';
}

function outcomeOf(
  { valid, anomalies, reason }: Verdict,
  repro: string,
  explanation: Explanation | undefined,
): Pick<Case, 'outcome' | 'message' | 'detail'> {
  if (valid === true) return { outcome: 'passed' };
  if (valid === 'unknown') return { outcome: 'skipped', message: reason ?? 'unknown' };
  const message = explanation
    ? `${explanation.headline}. ${explanation.what}`
    : (anomalies[0]?.explanation ?? 'violated');
  const advice =
    explanation?.rows.concat(explanation.faults ?? []).map(({ label, text }) => `${label}: ${text}.`) ?? [];
  return { outcome: 'failed', message, detail: [...advice, `Reproduce: ${repro}`].join('\n') };
}
