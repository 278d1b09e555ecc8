/** Executes a plan on real processes: starts the cluster, records the history in the run folder, and stops everything. */
import { nsPerMs, type Op } from '../contract/event.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Problem } from '../contract/results.ts';
import type { RunView } from '../contract/runView.ts';
import { onlySampledVariable } from '../contract/state.ts';
import { overtimeMaxMs } from '../run/overtime.ts';
import type { Runner } from '../run/runner.ts';
import type { RunFolder } from '../store/runFolder.ts';
import type { ClientCapture } from '../runtime/process/capture/clientCapture.ts';
import { driveRun } from '../runtime/process/processDriver.ts';
import type { RunningSystem, StartContext } from '../targets/systemUnderTest.ts';
import { EarlyEnd } from './earlyEnd.ts';
import { NodeOutput } from './nodeOutput.ts';
import type { Plan } from './plan.ts';
import { deadlineMsOf, runnerOf } from './planned.ts';
import { recordedOf, type RecordedOnProcesses } from './record.ts';

export interface RunObserver {
  onRecord(op: Op): void;
  onView(view: RunView): void;
}

/** A run whose history cannot be checked, because the program did not start or did not understand its requests. */
export interface RunFailure extends RecordedOnProcesses {
  readonly problem: Problem;
}

export interface Execution extends Omit<RecordedOnProcesses, 'problem'> {
  /** Why the history could not be written, such as a full disk. The run ended at that point. */
  readonly writeError: Error | undefined;
  readonly output: NodeOutput;
  /** It has been closed. */
  readonly system: Pick<RunningSystem, 'removeData'>;
}

const viewIntervalMs = 100;

/** Throws ProgramError if the system does not start. */
export async function execute(
  plan: Plan,
  folder: RunFolder,
  observer: RunObserver,
  context: Omit<StartContext, 'folder'>,
  capture?: ClientCapture,
): Promise<Execution | RunFailure> {
  const { target, config } = plan;
  const history: Op[] = [];
  const writer = folder.openHistory();
  const stopped = new AbortController();
  // The driver is in the middle of a batch of commands. Ending the run now would record its last events before them.
  const stop = (): void => queueMicrotask(() => stopped.abort());
  let writeError: Error | undefined;
  const tryWrite = (write: () => void): void => {
    try {
      write();
    } catch (error) {
      writeError ??= error as Error;
      stop();
    }
  };
  const output = new NodeOutput(folder.paths.nodes);
  const isGraded = process.env[onlySampledVariable] !== undefined;
  const start = { ...context, checksInvariants: !isGraded, folder: folder.paths.folder };
  const system = await target.start(config, start);
  try {
    const { cluster, invariantCheck } = system;
    const client = await system.connect();
    const run = runnerOf(plan, { sampling: 'polled', overtimeMs: overtimeMaxMs });
    const preflight = target.preflight?.(run, plan, folder.paths);
    const earlyEnd = isGraded ? undefined : new EarlyEnd(plan, () => soFar(run, history), invariantCheck);
    let abandoned: Phrase | undefined;
    let nextViewNs = 0;
    const driven = await driveRun({
      run: preflight?.run ?? run,
      cluster,
      client,
      capture,
      signal: AbortSignal.any([context.signal, stopped.signal]),
      deadlineMs: deadlineMsOf(plan) + overtimeMaxMs,
      record: (op) => {
        history.push(op);
        tryWrite(() => writer.append(op));
        observer.onRecord(op);
      },
      onReport: (_, nowNs) => {
        if (nowNs < nextViewNs) return;
        nextViewNs = nowNs + viewIntervalMs * nsPerMs;
        const view = run.view(nowNs);
        observer.onView(view);
        output.note(nowNs);
        abandoned ??= earlyEnd?.reasonAt(view);
        if (abandoned !== undefined) stop();
      },
    });
    const { durationMs, startedNs } = driven;
    const interrupted = driven.interrupted && abandoned === undefined;
    const ofNodes = invariantCheck?.findings(startedNs);
    const ended = { run, system, history, interrupted, durationMs, ofNodes, printedBy: output.by };
    const recorded = await recordedOf(plan, ended);
    tryWrite(() => writer.close());
    tryWrite(() => folder.writeStates(recorded.sampled?.states ?? []));
    const problem = interrupted || writeError ? null : preflight?.diagnose(history, cluster);
    if (problem) return { history, failure: null, problem };
    return { ...recorded, ...(abandoned && { abandoned }), writeError, output, system };
  } finally {
    tryWrite(() => writer.close());
    await system.close();
  }
}

/** What a run that is still going on has recorded. */
function soFar(run: Runner, history: readonly Op[]): Recorded {
  return { history, failure: run.states?.findings().failure ?? null };
}
