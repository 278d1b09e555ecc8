/** Runs a load against a running cluster and collects its measurements. */
import type { NodeId } from '../../base/ids.ts';
import { nsPerMs, type Op } from '../../contract/event.ts';
import { driveRun } from '../../runtime/process/processDriver.ts';
import { customOperations } from '../load/customOperations.ts';
import { deadlineMsOf, withTimeoutFor, type LoadObserver, type LoadPlan } from '../load/loadPlan.ts';
import { RunTimes } from '../load/operationTimes.ts';
import { LoadRun } from '../load/loadRun.ts';
import type { Probed } from '../staleness/results.ts';
import { LatencyHistogram } from '../statistics/latencyHistogram.ts';
import { median } from '../../base/median.ts';
import { MachineWatch, type MachineState } from '../../runtime/process/machineWatch.ts';
import type { RunningSystem } from '../../targets/systemUnderTest.ts';
import type { BenchSystem } from '../system.ts';
import { unfinishedError } from './freshCluster.ts';

export interface LoadOnCluster {
  readonly system: BenchSystem;
  readonly running: RunningSystem;
  readonly plan: LoadPlan;
  readonly seed: number;
  readonly signal: AbortSignal;
  readonly leader?: NodeId | undefined;
  /** An additional observer. */
  readonly observer?: Pick<LoadObserver, 'onOperation' | 'onFailure' | 'isSettled'>;
}

export interface LoadOutcome {
  readonly times: RunTimes;
  /** The delay between the intended and the actual start of each operation. */
  readonly lag: LatencyHistogram;
  readonly probes: readonly Probed[];
  readonly machine: MachineState;
  readonly history: readonly Op[];
}

function probedOf({ late, ...count }: Omit<Probed, 'reads'> & { readonly late: readonly number[] }): Probed {
  return { ...count, reads: late.length, lateMs: late.length === 0 ? 0 : median(late) };
}

export async function runLoad(load: LoadOnCluster): Promise<LoadOutcome> {
  const { system, running, seed, signal, observer } = load;
  const plan = withTimeoutFor(system.network, load.plan);
  const { target, description, workload, profile, config } = system;
  const [times, lag] = [new RunTimes(), new LatencyHistogram()];
  const probes = (plan.probes?.afterMs ?? []).map((afterMs) => ({ afterMs, fresh: 0, late: [] as number[] }));
  const watch = new MachineWatch();
  let machine: MachineState | null = null;
  const run = new LoadRun({
    description,
    profile,
    seed,
    plan,
    entrances: target.runnerOptions?.(config).entrances,
    leader: load.leader,
    custom: customOperations(workload),
    observer: {
      onOperation: (operation) => {
        observer?.onOperation(operation);
        times.add(operation);
        if (operation.phase === 'measured') lag.record((operation.startNs - operation.intendedNs) / nsPerMs);
      },
      onProbe: ({ afterMs, lateMs, isFresh }) => {
        const count = probes.find((probe) => probe.afterMs === afterMs);
        if (count === undefined) return;
        count.late.push(lateMs);
        if (isFresh) count.fresh++;
      },
      onFailure: (what, nowNs, nodes) => observer?.onFailure?.(what, nowNs, nodes),
      isSettled: (untilNs) => observer?.isSettled?.(untilNs) ?? true,
      onMeasured: (what) => {
        if (what === 'begin') watch.start();
        else machine = watch.end();
      },
    },
  });
  const history: Op[] = [];
  const { interrupted } = await driveRun({
    run,
    cluster: running.cluster,
    client: await running.connect(),
    record: (op) => history.push(op),
    deadlineMs: deadlineMsOf(plan),
    signal,
    usesPreciseTimer: true,
  });
  if (interrupted || machine === null) throw unfinishedError(signal, 'a load run');
  return { times, lag, probes: probes.map(probedOf), machine, history };
}
