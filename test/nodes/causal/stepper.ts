/** Three manually stepped causal nodes, with shorthands for requests and anti-entropy rounds. */
import assert from 'node:assert/strict';
import type { CausalProtocol } from '../../../nodes/causal/messages.ts';
import { causal } from '../../../nodes/causal/model.ts';
import { vectorOf } from '../../../nodes/causal/vector.ts';
import type { NodeId, RequestId } from '../../../harness/base/ids.ts';
import type { Json } from '../../../harness/base/json.ts';
import { ModelStepper, n1, n2, n3, type Setup } from '../stepper.ts';

export { n1, n2, n3 };
export const nodes: readonly NodeId[] = [n1, n2, n3];
export type Envelope = Stepper['letters'][number];

export class Stepper extends ModelStepper<CausalProtocol> {
  constructor(setup: Setup = {}) {
    super(causal, nodes.length, setup);
  }

  put(node: NodeId, key: string, value: Json, session = ''): RequestId {
    return this.request(node, { type: 'put', key, value, session: vectorOf(session) });
  }

  get(node: NodeId, key: string, session = ''): RequestId {
    return this.request(node, { type: 'get', key, session: vectorOf(session) });
  }

  /** The value that an immediate read at this node returns. */
  held(node: NodeId, key: string): Json {
    const response = this.response(this.get(node, key));
    assert(response?.type === 'read');
    return response.value;
  }

  /** Runs anti-entropy rounds on all nodes, and delivers all messages. */
  sync(rounds = 1): void {
    for (let round = 0; round < rounds; round++) {
      for (const node of nodes) this.fire(node, 'sync');
      this.settle();
    }
  }
}
