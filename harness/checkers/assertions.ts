/** The verdict of a user's test function, from the ending that its history records. */
import { foldRepeats } from '../base/repeats.ts';
import {
  assertionKind,
  endingIn,
  type FailedAssertion,
  type TestEnding,
} from '../contract/functionEvents.ts';
import { message, phrase, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { History } from '../history/columns/history.ts';
import type { Checker } from './checker.ts';
import { conclude } from './conclude.ts';

/** As many as a diagram shows well. */
const requestsShown = 8;

export const assertions: Checker = withCoded({
  name: 'test',
  meaning: message('function.meaning'),
  evidence: { exempt: 'the function decides what it has to see' },
  ignoresOperations: true,
  check(history: History) {
    const { length } = history.events;
    const ending = endingIn(length === 0 ? undefined : history.op(length - 1));
    if (ending?.outcome !== 'failed') return conclude([], {}, whyUnknown(ending));
    const explanation = describeFailure(ending);
    return conclude([withCoded({ kind: assertionKind, ops: lastRequests(history), explanation })], {});
  },
});

function whyUnknown(ending: TestEnding | undefined): Phrase | undefined {
  if (ending?.outcome === 'passed') return undefined;
  if (ending?.outcome !== 'error') return message('function.cut-short');
  const { cause, place, detail } = ending;
  return message(`function.${cause}`, { place, detail });
}

function describeFailure(failure: FailedAssertion): Phrase {
  const { message: sentence, comparison, caller } = failure;
  const place =
    caller === undefined ? failure.place : message('function.called-from', { place: failure.place, caller });
  const what = sentence?.replace(/[.:]$/, '') ?? message('function.assertion');
  if (comparison === undefined) return message('function.at', { what, place });
  const { relation, ...values } = comparison;
  const compared = message(`function.${relation}`, values);
  return message('function.at', { what: phrase`${what}: ${compared}`, place });
}

/** Their invocations, without the repetitions of polling. Which of them the assertion was about is not known. */
function lastRequests(history: History): readonly number[] {
  const steps = foldRepeats([...history.ops()], ({ type, f, node, value }) =>
    JSON.stringify([type, f, node, value]),
  );
  const invocations = steps.flatMap(({ items }) => items).filter(({ type }) => type === 'invoke');
  return invocations.slice(-requestsShown).map(({ index }) => index);
}
