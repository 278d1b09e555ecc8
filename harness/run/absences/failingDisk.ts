/** Keeps a node's disk failing until the cluster accepts a write. A leader that only refuses requests would stall them all. */
import type { NodeId } from '../../base/ids.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import { awaitRestarts, type FaultSteps } from '../actions.ts';
import type { DirectedRun } from '../director.ts';
import type { RunnerOptions } from '../runnerOptions.ts';
import { sleep, waitUntil, type Waits } from '../waits.ts';
import { faultNamed } from '../../faults/index.ts';

export function* demandWithoutDisk(
  run: DirectedRun,
  steps: FaultSteps,
  { fault, params }: ScheduleEntry,
  { config }: RunnerOptions,
): Waits {
  const { port, faults, progress, members } = run;
  yield* waitUntil(port, () => faults.active.length === 0);
  yield* awaitRestarts(run);
  const nodesOf = (given: ScheduleEntry['params']): readonly NodeId[] =>
    (given['nodes'] ?? members) as readonly NodeId[];
  // A node that was corrupted may stay away for good.
  const corrupted = config.schedule.flatMap((entry) =>
    entry.fault === 'corrupt' ? nodesOf(entry.params) : [],
  );
  const without = (nodes: readonly NodeId[]): readonly NodeId[] =>
    members.filter((node) => !nodes.includes(node) && !corrupted.includes(node));
  const { target } = faults.leaderWatch;
  const aims = target === null || fault === 'corrupt' ? [nodesOf(params)] : [[target], nodesOf(params)];
  const nodes = aims.find((one) => progress.isDemandedOf(without(one)));
  const mayChangeMembers = config.faults.some((name) => faultNamed(name)?.kind === 'members');
  if (nodes === undefined || mayChangeMembers || faults.down.length > 0 || progress.stall !== undefined)
    return;
  const started = yield* steps.start({ fault, params: { ...params, nodes } });
  // The clients' writes make the node meet it.
  yield* sleep(port, progress.paceMs);
  // It is asked too, since it may need no disk to go on leading.
  yield* progress.demand(members);
  yield* steps.stop(started);
  yield* awaitRestarts(run);
}
