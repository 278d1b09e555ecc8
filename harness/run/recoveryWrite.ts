/**
 * Finds out whether a system accepts writes again after its faults. Reads do not show that, and the last fault often
 * ends too close to the time limit for an election. So if no write has succeeded since, the workload resumes after the
 * final reads until one does, and one event records the result:
 *
 *   {"process": "nemesis", "f": "recovery-write", "value": {"ok": false, "node": "n1", "error": "timeout", "writes": […]}}
 *
 * `writes` lists the attempts that took effect or may have. They are not client events of the history: nothing reads
 * them back, so checkers would take them for lost, and reads after them could hide a replica that only a new write
 * repairs.
 */
import type { NodeId } from '../base/ids.ts';
import type { JsonObject } from '../base/json.ts';
import { operationsOf, recoveryWriteEvent, type NemesisEvent, type Op } from '../contract/event.ts';
import { faultEventsIn } from '../contract/faultEvent.ts';
import { decodeError, hasStatus } from '../contract/operationError.ts';
import { exitWarning } from '../faults/faultReports.ts';
import { hasWritten, writesIn, type IsWrite } from '../generator/writes.ts';
import type { FinishedRun, Step } from './followUp.ts';
import { recoveryWriteMs } from './runnerOptions.ts';

/** A user's generator may have stopped writing for good. */
const readsWithoutWriteMax = 200;

/** Errors that say only that the request went to the wrong node or expected the wrong value. */
function isIncidental(error: string): boolean {
  return (
    hasStatus(error, 403, 404, 409, 421) ||
    decodeError(error).code === 'refused' ||
    error.includes('precondition')
  );
}

/** Does nothing if the history already tells: there was no fault, a write succeeded after the last one, or none ever did. */
export function* recoveryWrite(run: FinishedRun): Iterable<Step> {
  const { history, workload, clients, port, timings, isAllDown } = run;
  const lastFault = faultEventsIn(history).findLast(({ kind }) => kind === 'start' || kind === 'stop');
  if (lastFault === undefined) return;
  const isWrite = writesIn(history, workload);
  const lastWrite = operationsOf(history).findLast(
    ({ invocation, completion }) => isWrite(invocation) && hasWritten(completion),
  );
  if (lastWrite === undefined || lastWrite.invocation.index > lastFault.index) return;

  const attempts = new Attempts(isWrite);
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
  const { event } = attempts;
  if (event !== null) clients.recordNemesis(event, port.nowNs);
}

interface Failure {
  readonly node: NodeId;
  readonly error: string;
}

class Attempts {
  private readonly isWrite: IsWrite;
  /** The completion of each invocation, absent while it is in flight. */
  private readonly outcomes = new Map<Op, Op | undefined>();
  private readonly inFlight = new Map<Op['process'], Op>();
  private reads = 0;
  private writer: NodeId | undefined;
  private failure: Failure | undefined;
  private exit: Failure | undefined;

  constructor(isWrite: IsWrite) {
    this.isWrite = isWrite;
  }

  get isOver(): boolean {
    return this.writer !== undefined || (this.outcomes.size === 0 && this.reads >= readsWithoutWriteMax);
  }

  /** Null if no write succeeded and none failed, which says nothing about the system. */
  get event(): NemesisEvent | null {
    const failure = this.exit ?? this.failure;
    const result =
      this.writer === undefined ? failure && { ok: false, ...failure } : { ok: true, node: this.writer };
    if (result === undefined) return null;
    const writes = [...this.outcomes].flatMap(([invocation, outcome]) =>
      outcome?.type === 'fail' ? [] : [recordOf(invocation, outcome)],
    );
    return { f: recoveryWriteEvent, value: { ...result, writes } };
  }

  handle(op: Op): void {
    if (op.type === 'invoke') return this.onInvocation(op);
    const { process, node, error } = op;
    const invocation = this.inFlight.get(process);
    if (invocation === undefined || node === undefined) return;
    this.inFlight.delete(process);
    this.outcomes.set(invocation, op);
    if (hasWritten(op)) this.writer ??= node;
    if (error === undefined) return;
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
