/** Executes a plan on real processes: starts the cluster, records the history in the run folder, and stops everything. */
import { describeDisturbances, Disturbed } from '../contract/disturbance.ts';
import { nsPerMs, type Op } from '../contract/event.ts';
import { Interrupted, ProgramError } from '../contract/exit.ts';
import { message, phraseOfError, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Problem } from '../contract/results.ts';
import type { RunView } from '../contract/runView.ts';
import { onlySampledVariable } from '../contract/state.ts';
import { claimsToSurviveAll } from '../faults/survival.ts';
import { overtimeMaxMs } from '../run/overtime.ts';
import type { PlannedRun } from '../run/plannedRun.ts';
import { functionOnProcesses } from '../runtime/functions/onProcesses.ts';
import { watchProcessors } from '../runtime/process/machineWatch.ts';
import { runPaths, type RunFolder } from '../store/runFolder.ts';
import type { ClientCapture } from '../runtime/process/capture/clientCapture.ts';
import { DisturbanceWatch } from '../runtime/process/disturbanceWatch.ts';
import { driveRun, type DriverOptions, type DriverResult } from '../runtime/process/processDriver.ts';
import type { RunningSystem, StartContext } from '../targets/systemUnderTest.ts';
import { EarlyEnd } from './earlyEnd.ts';
import { failureToRestart } from './failedRestarts.ts';
import { NodeOutput } from './nodeOutput.ts';
import type { Plan } from './plan.ts';
import { deadlineMsOf, runnerOf } from './planned.ts';
import { recordedOf, type RecordedOnProcesses } from './record.ts';
import { endsAtViolation, watchForViolation, type Watched } from './violationWatch.ts';

export interface RunObserver {
  onRecord(op: Op): void;
  onView(view: RunView): void;
  /** Told if nodes connect around the links, and namespaces would suit them. Returns whether to end the run there. */
  endsAtBypass?(): boolean;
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
const onRealProcesses = { sampling: 'polled', overtimeMs: overtimeMaxMs, isLive: true } as const;

/** Throws Disturbed in place of any error that a disturbance may have caused. */
export async function execute(
  plan: Plan,
  folder: RunFolder,
  observer: RunObserver,
  context: Omit<StartContext, 'folder'>,
  capture?: ClientCapture,
): Promise<Execution | RunFailure> {
  const watch = new DisturbanceWatch();
  try {
    return await executeWatched({ plan, folder, observer, context, capture }, watch);
  } catch (error) {
    const disturbed = watch.recorded();
    if (error instanceof ProgramError)
      return { history: [], failure: null, problem: error.problem, ...disturbed };
    const { disturbances } = disturbed;
    if (disturbances === undefined || error instanceof Interrupted) throw error;
    const what = describeDisturbances(disturbances);
    throw new Disturbed(
      disturbances,
      message('disturbance.before-error', { what, error: phraseOfError(error) }),
    );
  }
}

interface Order {
  readonly plan: Plan;
  readonly folder: RunFolder;
  readonly observer: RunObserver;
  readonly context: Omit<StartContext, 'folder'>;
  readonly capture: ClientCapture | undefined;
}

async function executeWatched(
  { plan, folder, observer, context, capture }: Order,
  watch: DisturbanceWatch,
): Promise<Execution | RunFailure> {
  const { target, config } = plan;
  const history: Op[] = [];
  const writer = folder.openHistory();
  const stopped = new AbortController();
  // The driver is in the middle of a batch of commands. Ending the run now would record its last events before them.
  const stop = (): void => queueMicrotask(() => stopped.abort());
  const writes = new FolderWrites(stop);
  const output = new NodeOutput(folder.paths.nodes);
  const isGraded = process.env[onlySampledVariable] !== undefined;
  const start = { ...context, checksInvariants: !isGraded, folder: folder.paths.folder };
  const system = await watch.follow((watcher) => target.start(config, { ...start, watcher }));
  let abandoned: Phrase | undefined;
  const linkWatch = system.watchLinks?.(() => {
    if (observer.endsAtBypass?.() !== true) return;
    abandoned ??= message('ended-at-bypass');
    stop();
  });
  try {
    const { cluster, invariantCheck } = system;
    const client = await system.connect();
    const run = runnerOf(withEpilogue(plan, isGraded), onRealProcesses);
    const preflight = plan.testFunction ? undefined : target.preflight?.(run, plan, folder.paths);
    const earlyEnd = isGraded ? undefined : new EarlyEnd(plan, () => soFar(run, history), invariantCheck);
    const busyShare = watchProcessors();
    const watched = { history, states: run.states, statusFolder: invariantCheck?.folder };
    const driven = await driveWatching(plan, isGraded ? undefined : watched, {
      run: preflight?.run ?? run,
      cluster,
      client,
      capture,
      hostFunction: functionHostOf(plan, system),
      signal: AbortSignal.any([context.signal, stopped.signal]),
      deadlineMs: deadlineMsOf(plan) + overtimeMaxMs,
      record: (op) => {
        history.push(op);
        writes.attempt(() => writer.append(op));
        observer.onRecord(op);
      },
      onReport: atMostEvery(viewIntervalMs, (nowNs) => {
        const view = run.view(nowNs);
        observer.onView(view);
        output.note(nowNs);
        abandoned ??= earlyEnd?.reasonAt(view);
        if (abandoned !== undefined) stop();
      }),
    });
    const { durationMs, startedNs } = driven;
    await watch.endHistory(history, startedNs);
    const interrupted = driven.interrupted && abandoned === undefined;
    const ofNodes = invariantCheck?.findings(startedNs);
    const ofLinks = await linkWatch?.stop();
    const ended = { run, system, history, interrupted, durationMs, ofNodes, ofLinks, output };
    const recorded = await recordedOf(plan, { ...ended, busyShare: busyShare() });
    writes.attempt(() => writer.close());
    writes.attempt(() => folder.writeStates(recorded.sampled?.states ?? []));
    const writeError = writes.error;
    const problem = interrupted || writeError ? null : preflight?.diagnose(history, cluster);
    if (problem) return { history, failure: null, problem, ...watch.recorded() };
    const execution = { ...recorded, ...(abandoned && { abandoned }), writeError, output, system };
    // A mark has rules of its own for a node that does not come back, which also know what the grader's machine lacks.
    const tested = isGraded ? execution : await withRestartsTested(execution, plan, system, start);
    return { ...tested, ...watch.recorded() };
  } finally {
    writes.attempt(() => writer.close());
    await linkWatch?.stop();
    await system.close();
  }
}

/** With `watched`, a run without a time limit skips the rest of its faults once it has a violation. */
async function driveWatching(
  plan: Plan,
  watched: Watched | undefined,
  options: DriverOptions,
): Promise<DriverResult> {
  const ended = new AbortController();
  const isWatched = watched !== undefined && endsAtViolation(plan);
  const isViolated = isWatched ? watchForViolation(plan, watched, ended.signal) : undefined;
  try {
    return await driveRun({ ...options, isViolated });
  } finally {
    ended.abort();
    await isViolated;
  }
}

async function withRestartsTested(
  execution: Execution,
  plan: Plan,
  system: RunningSystem,
  { folder, signal }: StartContext,
): Promise<Execution> {
  const { failure, writeError, abandoned } = execution;
  if (failure !== null || writeError !== undefined || abandoned !== undefined) return execution;
  const down = system.downNodes?.() ?? [];
  return {
    ...execution,
    failure: await failureToRestart(plan, execution, down, runPaths(folder).nodes, signal),
  };
}

function atMostEvery(
  intervalMs: number,
  act: (nowNs: number) => void,
): NonNullable<DriverOptions['onReport']> {
  let nextNs = 0;
  return (_, nowNs) => {
    if (nowNs < nextNs) return;
    nextNs = nowNs + intervalMs * nsPerMs;
    act(nowNs);
  };
}

function functionHostOf(
  { testFunction }: Plan,
  { cluster, knownAs, grpc }: RunningSystem,
): DriverOptions['hostFunction'] {
  if (testFunction === undefined) return undefined;
  const endpoint = cluster.endpoint.bind(cluster);
  return (report) =>
    functionOnProcesses(testFunction, { endpoint, knownAs: knownAs ?? endpoint, grpc }, report);
}

/** Keeps the first error of the writes to a run folder, so that the run can end in order. */
class FolderWrites {
  error: Error | undefined;
  private readonly onError: () => void;

  constructor(onError: () => void) {
    this.onError = onError;
  }

  attempt(write: () => void): void {
    try {
      write();
    } catch (error) {
      this.error ??= error as Error;
      this.onError();
    }
  }
}

/**
 * On real processes, waiting for nodes to catch up proves no violation, so it could only withhold marks. Edge cases could cost marks
 * for what no statement demands.
 */
function withEpilogue(plan: Plan, isGraded: boolean): Plan {
  const hasEpilogue = !isGraded && plan.config.test === undefined;
  return { ...plan, awaitsCatchUp: hasEpilogue && claimsToSurviveAll(plan), asksEdgeCases: hasEpilogue };
}

/** What a run that is still going on has recorded. */
function soFar(run: PlannedRun, history: readonly Op[]): Recorded {
  return { history, failure: run.states?.findings().failure ?? null };
}
