/** A subject of a benchmark, planned and ready to start, in virtual time or on real processes. */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { OptionValues, System as Model } from '../contract/system.ts';
import type { BenchSubject } from '../contract/bench.ts';
import type { NetworkLatency } from '../contract/latency.ts';
import type { Plan } from '../engine/plan.ts';

/** The plan is that of a short run with faults, which checks the claimed guarantee. Other measurements use its cluster only. */
export interface BenchSystem<M extends Model = Model> extends Plan<M> {
  readonly subject: BenchSubject;
  readonly network: NetworkLatency;
  /** The options of a reference model that follow from the network. `config` includes them. */
  readonly derived: OptionValues;
}

export type ReferenceSystem = BenchSystem<NodeModel>;

export function asReference(system: BenchSystem): ReferenceSystem {
  if (system.target.isSimulatable !== true)
    throw new RangeError(`${system.subject.name} cannot run in virtual time`);
  return system as ReferenceSystem;
}

/** The network of a `--system` whose nodes connect directly: namespaces are missing, or Ordeal did not start them. */
export const loopback: NetworkLatency = { name: 'loopback', places: ['this machine'], between: {} };

export function isOnLoopback({ network }: { readonly network: NetworkLatency }): boolean {
  return network.name === loopback.name;
}

/** Whether requests go through code, such as a database driver or an adapter, and not through Ordeal's HTTP or gRPC client. */
export function hasOwnClient({ profile }: Pick<BenchSystem, 'profile'>): boolean {
  return profile.name === 'operations' || profile.name === 'adapter';
}
