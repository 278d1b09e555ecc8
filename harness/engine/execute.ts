/** Conducts a planned run on real processes, from the first process to the last: history in the folder, nobody left. */
import { nsPerMs } from '../contract/event.ts';
import { processProgram } from '../build/processes.ts';
import { linkProbes } from '../runtime/process/linkReport.ts';
import { startCluster, type ProcessCluster } from '../runtime/process/processCluster.ts';
import { referenceProgram } from '../targets/reference/program.ts';
import { runInRealWorld } from '../runtime/process/realWorld.ts';
import type { Op } from '../contract/event.ts';
import { directedRun, directedTestNamed } from '../directed/index.ts';
import { networkNamed } from '../latency/networks.ts';
import { Runner } from '../run/runner.ts';
import { timingsDefault, type RunnerOptions } from '../run/runnerOptions.ts';
import type { RunView } from '../contract/runView.ts';
import type { RunFolder } from '../run/runFolder.ts';
import { leaderNumber } from '../targets/submission/placeholders.ts';
import { readyMsOf, startSubmission } from '../targets/submission/start.ts';
import { nodeId, type NodeId } from '../../nodes/kernel/ids.ts';
import { rosterOf } from '../../nodes/kernel/roster.ts';
import type { Problem } from '../contract/results.ts';
import { PrintedOutput } from './nodeOutput.ts';
import { allEnded, lookAt, problemOf } from '../targets/submission/diagnosis.ts';
import type { Plan, Started } from './plan.ts';
import { movesClocks, namedBy } from '../targets/submission/target.ts';
import { isInWorld } from '../runtime/netns/world.ts';
import { runOutside } from '../runtime/netns/outside.ts';
import { limitsOfNodes, sandboxFor } from '../runtime/sandbox/bubblewrap.ts';
import type { Job } from '../runtime/process/job.ts';
import { LinkedNetwork } from '../runtime/netns/linkedNetwork.ts';
import { clientOf } from '../runtime/process/clientFor.ts';
import { Survivors } from '../run/preflight/survivors.ts';
import { settlingFor } from '../run/sessions.ts';

/** Whoever shows a run while it goes on. */
export interface Audience {
  onRecord(op: Op): void;
  onView(view: RunView): void;
}

/** Why there was nothing to judge, and what happened until that was certain. */
export interface Misconducted {
  readonly history: readonly Op[];
  readonly problem: Problem;
}

export interface Conducted {
  readonly history: readonly Op[];
  /** The run at its end. */
  readonly view: RunView;
  readonly interrupted: boolean;
  /** Why not all of it could be written to the folder: the disk is full, or gone. The run ended early then. */
  readonly unwritten: Error | undefined;
  readonly printed: PrintedOutput;
  /** What the links did, counted. */
  readonly linkProbes: Readonly<Record<string, number>>;
}

/**
 * Healing, recovery and final reads have deadlines of their own; a run that is later than this hangs. In the first two
 * of them a submission may take as long as it says to get ready.
 */
const graceMs = 60_000;
const viewIntervalMs = 100;

/**
 * Starts a cluster, drives the run to its end and takes everything down again. Throws ProgramError where the program
 * under test does not start.
 */
export async function conduct(
  plan: Plan,
  folder: RunFolder,
  audience: Audience,
  signal: AbortSignal,
): Promise<Conducted | Misconducted> {
  const { config, model, workload, profile } = plan;
  const history: Op[] = [];
  const writer = folder.openHistory();
  const unwritable = new AbortController();
  let unwritten: Error | undefined;
  const writing = (write: () => void): void => {
    try {
      write();
    } catch (error) {
      unwritten ??= error as Error;
      unwritable.abort();
    }
  };
  const printed = new PrintedOutput(folder.paths.nodes);
  const { cluster, client, warnings, close } = await start(plan, folder, signal);
  try {
    const settlingMs = settlingFor(model.claim(config.options), config.guarantee)?.deadlineMs ?? 0;
    const readyMs = config.submission === undefined ? 0 : readyMsOf(config.submission.manifest);
    const test = directedTestNamed(config.test ?? '');
    const options = { config, workload, model, profile, ...runOfOthers(plan) };
    const run = test === undefined ? new Runner(options) : directedRun(test, options);
    const look = config.submission && lookAt(run, plan, folder, readyMs);
    const survivors =
      config.maelstrom && new Survivors(run, rosterOf(model, config.options, config.nodes).all);
    let nextViewNs = 0;
    const { interrupted, durationMs } = await runInRealWorld({
      run: look ?? survivors ?? run,
      cluster,
      client,
      signal: AbortSignal.any([signal, unwritable.signal]),
      deadlineMs: config.timeLimitSeconds * 1000 + graceMs + settlingMs + 2 * readyMs,
      record: (op) => {
        history.push(op);
        writing(() => writer.append(op));
        audience.onRecord(op);
      },
      onReport: (_, nowNs) => {
        if (nowNs < nextViewNs) return;
        nextViewNs = nowNs + viewIntervalMs * nsPerMs;
        audience.onView(run.view(nowNs));
        printed.note(nowNs);
      },
    });
    const ended = run.view(durationMs * nsPerMs);
    const view = { ...ended, warnings: [...ended.warnings, ...((await warnings?.()) ?? [])] };
    const traffic = await cluster.traffic();
    writing(() => writer.close());
    const problem =
      look === undefined || interrupted || unwritten !== undefined
        ? null
        : problemOf(plan, { look, history, urlOf: (node) => cluster.url(node as NodeId), folder });
    if (problem !== null) return { history, problem };
    if (survivors?.areNone === true) return { history, problem: allEnded(plan, history) };
    return { history, view, interrupted, unwritten, printed, linkProbes: linkProbes(traffic) };
  } finally {
    writing(() => writer.close());
    await close();
  }
}

async function start(plan: Plan, folder: RunFolder, signal: AbortSignal): Promise<Started> {
  if (plan.others !== undefined) return plan.others.start(folder.paths.folder, signal);
  const cluster = await startNodes(plan, folder, signal);
  return { cluster, client: await clientOf(plan.config), close: () => cluster.close() };
}

/** Nodes of the model, or the program that was handed in. */
async function startNodes(
  { config, model }: Plan,
  { paths }: RunFolder,
  signal: AbortSignal,
): Promise<ProcessCluster> {
  const { nodes, seed, options, submission, faults } = config;
  const latency = config.latency === undefined ? {} : { latency: networkNamed(config.latency) };
  const network = config.network === 'netns' ? { network: new LinkedNetwork() } : {};
  const { folder } = paths;
  const isSandboxed = config.sandbox === true;
  if (submission !== undefined) {
    const start = { submission, nodes, options, folder, seed, signal, ...latency, ...network };
    const outside = isInWorld() ? { runJob: (job: Job) => runOutside(folder, job) } : {};
    return startSubmission({ ...start, ...outside, isSandboxed, movesClocks: movesClocks(faults) });
  }
  const program = await processProgram('node');
  return startCluster({
    nodes: rosterOf(model, options, nodes).all.length,
    program: referenceProgram({ program, model: namedBy({ manifest: config }), config }),
    folder,
    seed,
    signal,
    ...latency,
    ...network,
    ...(isSandboxed && { sandbox: sandboxFor(folder, limitsOfNodes) }),
  });
}

/** Programs of others may be slow to start; and where the first node leads for good, nobody needs to say so. */
function runOfOthers({
  config: { submission },
  model,
  others,
}: Plan): Pick<RunnerOptions, 'timings' | 'leader'> {
  if (others !== undefined) return { timings: others.timings };
  if (submission === undefined) return {};
  const readyMs = readyMsOf(submission.manifest);
  const timings = {
    performTimeoutMs: timingsDefault.performTimeoutMs + readyMs,
    recoveryTimeoutMs: Math.max(timingsDefault.recoveryTimeoutMs, readyMs),
  };
  return model.firstLeads ? { timings, leader: nodeId(leaderNumber) } : { timings };
}
