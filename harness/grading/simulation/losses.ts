/**
 * Tells a simulation that lost one of its processes from one that the simulator refuses. Only the second may move to real
 * processes, which find fewer mistakes. Nothing tells whether the machine or the program caused a loss, and neither may raise a mark.
 */
import { Disturbed, outsideSignalOf, type NodeKilled } from '../../contract/disturbance.ts';
import { ProgramError } from '../../contract/exit.ts';
import {
  message,
  messagesIn,
  phraseOf,
  phraseOfError,
  type Message,
  type Phrase,
} from '../../contract/messages/index.ts';
import type { InternalFailure } from '../../contract/results.ts';
import { WorkerLost } from '../../engine/workerPool.ts';
import { watchdogReportIn, type WatchdogReport } from '../../guests/watchdog.ts';

/** What became of the process, if the error is about a lost worker, host, node or build. */
export function lossIn(error: unknown): Phrase | undefined {
  const why = phraseOfError(error);
  const report = watchdogReportOf(error);
  // A function that never yields says nothing about the program.
  if (report !== undefined) return report.isOfTest ? undefined : phraseOf(report, report.explanation);
  if (error instanceof WorkerLost || error instanceof Disturbed) return why;
  const ending = error instanceof ProgramError ? error.problem.failure?.ending : undefined;
  if (ending !== undefined && outsideSignalOf(ending) !== undefined) return why;
  return messagesIn(why).flatMap((part) => lossBehind(part) ?? [])[0];
}

/** The guests report these as features that they do not support, or as a failed start. */
function lossBehind(part: Message): Phrase | undefined {
  const { code, args } = part;
  if (code === 'host-ended' || code === 'ended-from-outside') return message('loss.host-ended');
  if (code === 'host-over-limit')
    return message('loss.host-stopped', { exceeded: args['exceeded'] as Phrase });
  // Only a signal that would stop a process, or reach the node's parent, is refused.
  if (code === 'system-call' && (args['call'] as string).startsWith('kill '))
    return message('loss.own-signal', { call: args['call'] as string });
  const signal = outsideSignalIn(part);
  return signal === undefined ? undefined : message('loss.killed', { signal });
}

/** The disturbance behind the failure of a simulated run, if a node was killed. */
export function killBehind(failure: InternalFailure | undefined): NodeKilled | undefined {
  if (failure?.kind !== 'crash') return undefined;
  const { timeNs, node, explanation } = failure;
  const [signal] = messagesIn(phraseOf(failure, explanation)).flatMap((part) => outsideSignalIn(part) ?? []);
  return signal === undefined ? undefined : { kind: 'node-killed', timeNs, node, signal };
}

function outsideSignalIn({ code, args }: Message): string | undefined {
  return code === 'ended-by'
    ? outsideSignalOf({ kind: 'signal', signal: args['signal'] as string })
    : undefined;
}

export function watchdogReportOf(error: unknown): WatchdogReport | undefined {
  return error instanceof WorkerLost ? watchdogReportIn(error.stderr) : undefined;
}
