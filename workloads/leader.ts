/** Repeatedly queries every node for the current leader and term. Detects a term with two leaders. */
import { leaderTerms } from '../harness/checkers/objects/leaderTerms.ts';
import { fromFunction, list, type Generator } from '../harness/generator/index.ts';
import { leader as leaderSpec } from '../harness/specs/leader.ts';
import { nodesOf, type Workload, type WorkloadOptions } from '../harness/generator/workload.ts';
import { nodeId } from '../harness/base/ids.ts';

export const leader: Workload = {
  name: 'leader',
  meaning: 'every node is queried for the current leader and term',
  needs: [['leader']],
  spec: leaderSpec.name,
  generator: ({ nodes }) =>
    fromFunction(({ prng }) => ({ f: 'leader', value: null, node: nodeId(1 + prng.int(0, nodes)) })),
  finalGenerator: everyNode,
  mayWrite: () => false,
  action: () => ({ kind: 'leader' }),
  completed: (_invocation, result) => result,
  // No consistency level covers terms. One leader per term is required of every system that has them.
  checker: () => null,
  always: [leaderTerms()],
};

function everyNode(options: WorkloadOptions): Generator {
  return list(nodesOf(options).map((node) => ({ f: 'leader', value: null, node })));
}
