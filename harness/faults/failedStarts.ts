/** Reads which restarts failed from a nemesis event. */
import type { FaultEvent } from '../contract/faultEvent.ts';
import { errorLineIn } from '../text/errorLine.ts';

/**
 * Why the node failed to start during this event, or undefined if it did not fail. `isRestart`: the event started it.
 * The event's `notStarted` decides, and its messages only supply the quotation.
 */
export function startFailureIn(event: FaultEvent, node: string, isRestart: boolean): string | undefined {
  const { problems, notStarted } = event;
  const own = problems.filter((problem) => headlineOf(problem).split(/\W+/).includes(node));
  // Earlier releases stored only the messages. Real processes prefixed them with the action, and the simulator did not.
  const message = own.findLast((problem) => isRestart || problem.startsWith('start: '));
  const hasFailed = notStarted?.includes(node) ?? message !== undefined;
  return hasFailed ? quotationFrom(message ?? problems.at(-1) ?? '') : undefined;
}

/** The line of the node's output that says what went wrong, or else Ordeal's description of the failure. */
function quotationFrom(problem: string): string {
  // The hint comes last, and its continuation lines are indented like the output.
  const details = problem.split('\n  hint: ', 1)[0]!.split('\n').slice(1);
  const printed = details.filter((line) => line.startsWith('    ') && line !== '    (nothing)');
  return (
    errorLineIn(printed.map((line) => line.slice(4)).join('\n')) ||
    headlineOf(problem).replace(/^start: /, '')
  );
}

function headlineOf(problem: string): string {
  return problem.split('\n', 1)[0]!;
}
