/** A system as it is measured, in virtual time and on real processes alike. */
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Subject } from '../contract/bench.ts';
import type { RunConfig } from '../contract/config.ts';
import type { NetworkLatency } from '../contract/latency.ts';
import type { Workload } from '../generator/workload.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';

/** A subject with all it takes to start it, to ask it and to judge it. */
export interface System {
  readonly subject: Subject;
  readonly target: SystemUnderTest<NodeModel>;
  readonly model: NodeModel;
  /** How clients speak to it. */
  readonly profile: ApiProfile;
  /** Its nodes and options; and a short ordinary run with faults, which decides whether it keeps its claim. */
  readonly config: RunConfig;
  /** Of that run. */
  readonly workload: Workload;
  readonly network: NetworkLatency;
}
