/** Finds the handler and the lines of a program that made the offending response or change of state. */
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function linesBehind(
  _run: FailedRun,
  _violation: Violation | undefined,
  _language: Language,
): Row | undefined {
  return undefined;
}
