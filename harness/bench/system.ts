/** A subject of a benchmark, planned and ready to start, in virtual time or on real processes. */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { Subject } from '../contract/bench.ts';
import type { NetworkLatency } from '../contract/latency.ts';
import type { Plan } from '../engine/plan.ts';

/** The plan is that of a short run with faults, which checks the claimed guarantee. Other measurements use its cluster only. */
export interface System extends Plan<NodeModel> {
  readonly subject: Subject;
  readonly network: NetworkLatency;
}
