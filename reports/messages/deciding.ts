/** Chooses the few messages between nodes that decided a failure. */
import type { Row } from '../../harness/contract/explanation.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';

/** Without a violation, the failure is `run.results.internalFailure`: a broken invariant, a stall or a crash. */
export function decidingMessages(
  _run: FailedRun,
  _violation: Violation | undefined,
  _language: Language,
): Row | undefined {
  return undefined;
}
