/** Manually stepped leader-follower nodes, with shorthands for requests and logs. */
import type { NodeId, RequestId } from '../../../harness/base/ids.ts';
import type { OptionValues } from '../../../harness/contract/system.ts';
import type { LeaderFollowerProtocol } from '../../../nodes/leader-follower/messages.ts';
import { leaderFollower } from '../../../nodes/leader-follower/model.ts';
import { ModelStepper } from '../stepper.ts';

export { n1, n2, n3, n4, n5 } from '../stepper.ts';
export type Envelope = Stepper['letters'][number];

export class Stepper extends ModelStepper<LeaderFollowerProtocol> {
  /** Starts `size` nodes; those that are `late` wait for `start`. */
  constructor(size: number, options: OptionValues = {}, late: readonly NodeId[] = []) {
    super(leaderFollower, size, { options, late });
  }

  put(node: NodeId, key: string, value: number): RequestId {
    return this.request(node, { type: 'operation', operation: { type: 'put', key, value } });
  }

  get(node: NodeId, key: string): RequestId {
    return this.request(node, { type: 'query', query: { type: 'get', key } });
  }

  /** `written`, the value read, or the name of the error; null while it is pending. */
  outcome(id: RequestId): unknown {
    const response = this.response(id);
    if (response?.type === 'value') return response.value;
    return response?.type === 'refused' ? response.error : (response?.type ?? null);
  }

  /** `(2/1) 3/1 4/2`: the index and epoch of each entry, after the compacted base in parentheses. */
  log(node: NodeId): string {
    const { baseIndex, baseTerm, entries } = this.status(node).log;
    const base = baseIndex === 0 ? [] : [`(${baseIndex}/${baseTerm})`];
    return [...base, ...entries.map(({ index, epoch }) => `${index}/${epoch}`)].join(' ');
  }
}
