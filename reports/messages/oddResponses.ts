/** The responses to clients that no checker judges, but which may lead to the mistake. */
import type { Language } from '../../harness/contract/language.ts';
import { message, phraseIn } from '../../harness/contract/messages/index.ts';
import { decodeError } from '../../harness/contract/operationError.ts';
import { describeRequest } from '../data/describe.ts';
import { errorText } from '../data/outcomes.ts';
import { visible } from '../data/text.ts';
import type { TimedOperation } from '../data/view.ts';
import type { FailedRun, Violation } from '../story/failedRun.ts';
import { observationOf } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { writesBehind } from './decidingCalls.ts';

const errorLengthMax = 150;

/** A line for each disputed write that got an error status, and one for the last earlier response without a usable result. */
export function oddResponses(violation: Violation, run: FailedRun, language: Language): readonly string[] {
  const culprit = observationsOf(violation.diagnosis.witness)[0]?.operation;
  const errorOf = ({ operation }: TimedOperation): string => operation.completion?.error ?? '';
  if (culprit === undefined || !run.operations.some(errorOf)) return [];
  const refused = writesBehind(violation, run).filter(
    (write) => write !== culprit && decodeError(errorOf(write)).code === 'status',
  );
  const unusable = run.operations.findLast(
    (each) => each.startNs < culprit.endNs && decodeError(errorOf(each)).code === 'unusable',
  );
  return [...refused, ...(unusable ? [unusable] : [])].map((each) => {
    const node = visible(observationOf(each).node ?? '?', 30);
    const request = describeRequest(each.operation, language);
    const error = visible(errorText(errorOf(each), language), errorLengthMax);
    return phraseIn(message('call.answered', { node, request, error }), language);
  });
}
