/**
 * Finds out whether a system still accepts writes at the end of a run. Reads do not show that, and the last fault often ends too
 * close to the time limit for an election. So if no write has succeeded since, or if writes have stopped succeeding by
 * themselves, the workload resumes after the final reads until one does, and one event records the result:
 *
 *   {"process": "nemesis", "f": "recovery-write", "value": {"ok": false, "node": "n1", "error": "timeout", "writes": […]}}
 *
 * `writes` lists the attempts that took effect or may have. They are not client events of the history: nothing reads
 * them back, so checkers would take them for lost, and reads after them could hide a replica that only a new write
 * repairs.
 */
import type { NodeId } from '../base/ids.ts';
import type { JsonObject } from '../base/json.ts';
import { nsPerMs, operationsOf, recoveryWriteEvent, type Op, type Operation } from '../contract/event.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { decodeError, foundAnotherValue, hasStatus, isUnanswered } from '../contract/operationError.ts';
import { exitWarning } from '../faults/faultReports.ts';
import { hasWritten, writesIn, type IsWrite } from '../generator/writes.ts';
import type { FinishedRun, Step } from './followUp.ts';
import { recoveryWriteMs } from './runnerOptions.ts';

/** A user's generator may have stopped writing for good. */
const readsWithoutWriteMax = 200;

/** Writes have stopped after this many failures, if those span this time or half as long as writes had worked. */
const stoppedFailuresMin = 3;
const stoppedMinMs = 1000;

/** Errors that say only that the request went to the wrong node or expected the wrong value. */
function isIncidental(error: string): boolean {
  return (
    hasStatus(error, 403, 404, 409, 421) ||
    decodeError(error).code === 'refused' ||
    error.includes('precondition')
  );
}

/** Does nothing if the history already tells: writes succeeded after the last fault and until the end, or never. */
export function* recoveryWrite(run: FinishedRun): Iterable<Step> {
  const { history, workload, clients, port, timings, isAllDown } = run;
  const isWrite = writesIn(history, workload);
  const writes = operationsOf(history).filter(({ invocation }) => isWrite(invocation));
  const lastWrite = writes.findLast(({ completion }) => hasWritten(completion));
  if (lastWrite === undefined) return;
  const events = faultEventsIn(history);
  if (events.some(({ kind }) => kind === 'recovery-waived')) return;
  const lastFault = events.findLast(({ kind }) => kind === 'start' || kind === 'stop');
  const hasRecovered = lastFault === undefined || lastWrite.invocation.index > lastFault.index;
  if (hasRecovered && !haveStopped(run, writes, lastWrite)) return;

  // After a fault, even a rejection may be a failure to recover, as of a lock that is never released.
  const attempts = new Attempts(isWrite, (completion) => !hasRecovered || isFailure(run, completion));
  const endNs = port.inMs(isAllDown ? timings.operationTimeoutMs : recoveryWriteMs(timings));
  clients.resumeUnrecorded((op) => attempts.handle(op));
  yield {
    endNs,
    dispatch(nowNs) {
      const next = attempts.isOver ? 'done' : clients.dispatch(nowNs);
      // A replayed script has no more operations, but waits instead of ending.
      return next !== 'done' && clients.busy === 0 && (next.untilNs ?? 0) > endNs ? 'done' : next;
    },
    onExited(node, why) {
      run.warn(exitWarning(node, why));
      attempts.onExited(node, why);
    },
  };
  const { result } = attempts;
  if (result === null) return;
  const value = { ...result, ...(hasRecovered && { hadStopped: true }) };
  clients.recordNemesis({ f: recoveryWriteEvent, value }, port.nowNs);
}

/** Whether the writes after the last successful one failed too often, and for too long, to be bad luck. */
function haveStopped(run: FinishedRun, writes: readonly Operation[], lastWrite: Operation): boolean {
  if (run.director !== undefined) return false;
  const failures = writes
    .slice(writes.indexOf(lastWrite) + 1)
    .flatMap(({ completion }) =>
      completion !== undefined && isFailure(run, completion) ? [completion] : [],
    );
  if (failures.length < stoppedFailuresMin) return false;
  const writtenNs = lastWrite.completion!.timeNs;
  const failingNs = failures.at(-1)!.timeNs - writtenNs;
  const workingNs = writtenNs - writes[0]!.invocation.timeNs;
  return failingNs >= Math.min(stoppedMinMs * nsPerMs, workingNs / 2);
}

/** A write whose precondition failed was served. */
function isFailure({ rejectedKinds }: FinishedRun, completion: Op): boolean {
  if (completion.type === 'ok' || foundAnotherValue(completion)) return false;
  return completion.type === 'info' || !rejectedKinds.has(completion.f) || isUnanswered(completion.error);
}

interface Failure {
  readonly node: NodeId;
  readonly error: string;
}

class Attempts {
  private readonly isWrite: IsWrite;
  private readonly isFailure: (completion: Op) => boolean;
  /** The completion of each invocation, absent while it is in flight. */
  private readonly outcomes = new Map<Op, Op | undefined>();
  private readonly inFlight = new Map<Op['process'], Op>();
  private reads = 0;
  private writer: NodeId | undefined;
  private failure: Failure | undefined;
  private exit: Failure | undefined;

  constructor(isWrite: IsWrite, counts: (completion: Op) => boolean) {
    this.isWrite = isWrite;
    this.isFailure = counts;
  }

  get isOver(): boolean {
    return this.writer !== undefined || (this.outcomes.size === 0 && this.reads >= readsWithoutWriteMax);
  }

  /** Null if no write succeeded and none failed, which says nothing about the system. */
  get result(): JsonObject | null {
    const failure = this.exit ?? this.failure;
    const result =
      this.writer === undefined ? failure && { ok: false, ...failure } : { ok: true, node: this.writer };
    if (result === undefined) return null;
    const writes = [...this.outcomes].flatMap(([invocation, outcome]) =>
      outcome?.type === 'fail' ? [] : [recordOf(invocation, outcome)],
    );
    return { ...result, writes };
  }

  handle(op: Op): void {
    if (op.type === 'invoke') return this.onInvocation(op);
    const { process, node, error } = op;
    const invocation = this.inFlight.get(process);
    if (invocation === undefined || node === undefined) return;
    this.inFlight.delete(process);
    this.outcomes.set(invocation, op);
    if (hasWritten(op)) this.writer ??= node;
    if (error === undefined || !this.isFailure(op)) return;
    const hasBetterError = this.failure !== undefined && !isIncidental(this.failure.error);
    if (!(hasBetterError && isIncidental(error))) this.failure = { node, error };
  }

  onExited(node: NodeId, why: string): void {
    this.exit ??= { node, error: `exited: ${why}` };
  }

  private onInvocation(op: Op): void {
    if (!this.isWrite(op)) {
      this.reads++;
      return;
    }
    this.inFlight.set(op.process, op);
    this.outcomes.set(op, undefined);
  }
}

function recordOf({ f, key, value }: Op, outcome: Op | undefined): JsonObject {
  return { type: outcome?.type ?? 'info', f, ...(key !== undefined && { key }), value };
}
