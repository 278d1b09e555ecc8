/** Every node gets every kind of operation: in calm times, while it is cut off, and soon after it restarts. */
import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Sessions } from '../../../harness/contract/claim.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { workloads } from '../../../workloads/index.ts';
import { register } from '../../../workloads/register.ts';
import { set } from '../../../workloads/set.ts';
import { everyAction, nodesUpTo, playPhases, type Phase, type Phases, type Setup } from './coverageRun.ts';

/** These draw the node of each operation themselves. */
const drawingNodes = ['session', 'leader'];

/** A set without keys, as in Maelstrom's broadcast. The same threads then only read, for the whole run. */
const oneSet: ApiProfile = {
  ...everyAction,
  operations: {
    add: { method: 'POST', path: '/add', body: { element: '{element}' }, result: 'result' },
    elements: { method: 'POST', path: '/elements', body: {}, result: 'result' },
  },
};

const subjects: readonly Pick<Setup, 'workload' | 'profile'>[] = [
  ...workloads.map((workload) => ({ workload })),
  { workload: set, profile: oneSet },
];

/** Within how many operations of a kind every node gets one, and within how many the node that a fault has hit. */
function boundsOf({ workload, nodes, sessions }: Omit<Setup, 'phaseOperations'>): {
  all: number;
  hit: number;
} {
  if (sessions !== 'roaming') return { all: 14 * nodes + 20, hit: 14 * nodes + 20 };
  if (drawingNodes.includes(workload.name)) return { all: 12 * nodes, hit: 12 * nodes };
  return { all: 3 * nodes + 5, hit: 5 };
}

/** For each subject: a cluster of 25 or of 1, and random ones with fewer, as many and more clients than nodes. */
function setupsOf(sessions: Sessions, nodesMax: number): readonly Setup[] {
  return subjects.flatMap((subject, index) => {
    const prng = createPrng(`${sessions}/${index}`);
    const [few, same, many] = [prng.int(2, nodesMax + 1), prng.int(2, nodesMax + 1), prng.int(1, 6)];
    const sizes = [
      { nodes: index % 4 === 0 ? nodesMax : 1, clients: prng.int(1, 7) },
      { nodes: few, clients: prng.int(1, few) },
      { nodes: same, clients: same },
      { nodes: many, clients: prng.int(many + 1, 3 * many + 2) },
    ];
    return sizes.map((size) => {
      const setup = { ...subject, ...size, sessions, victim: nodeId(prng.int(1, size.nodes + 1)) };
      return { ...setup, phaseOperations: (sessions === 'roaming' ? 5 : 4) * boundsOf(setup).all + 30 };
    });
  });
}

function invocationsIn(events: readonly Op[]): readonly Op[] {
  return events.filter(({ type }) => type === 'invoke');
}

/** Which nodes went without a kind of operation, although the phase had enough of that kind. */
function omissionsIn(setup: Setup, phases: Phases): readonly string[] {
  const { workload, nodes, clients, victim, sessions } = setup;
  const { all, hit } = boundsOf(setup);
  const demands: readonly [Phase, readonly NodeId[], number][] = [
    ['calm', nodesUpTo(nodes), all],
    ['cut off', nodes > 1 ? [victim] : [], hit],
    ['restarted', [victim], hit],
  ];
  return demands.flatMap(([phase, wanted, bound]) => {
    const where = `${workload.name}, ${nodes} nodes, ${clients} clients, ${phase}`;
    // A session cannot release a lock at a node that has refused to grant it.
    const isImpossible = ({ f }: Op): boolean =>
      f === 'release' && phase === 'cut off' && sessions !== 'roaming';
    const invocations = invocationsIn(phases[phase]).filter((op) => !isImpossible(op));
    const kinds = [...new Set(invocations.map(({ f }) => f))]
      .map((f) => invocations.filter((op) => op.f === f).slice(0, bound))
      .filter((first) => first.length === bound);
    if (kinds.length === 0 && wanted.length > 0) return [`${where}: too few operations`];
    return kinds.flatMap((first) =>
      wanted
        .filter((node) => !first.some((op) => op.node === node))
        .map((node) => `${where}: no ${first[0]!.f} at ${node}`),
    );
  });
}

/** The processes that were served by several nodes. */
function strayProcesses(phases: Phases, isBound: (op: Op) => boolean): readonly Op['process'][] {
  const served = Object.values(phases)
    .flat()
    .filter((op) => op.type === 'ok' && isBound(op));
  const nodeOf = new Map(served.map(({ process, node }) => [process, node]));
  return served.filter(({ process, node }) => nodeOf.get(process) !== node).map(({ process }) => process);
}

describe('every node gets every kind of operation', () => {
  const roaming = setupsOf('roaming', 25);

  it('in every workload, for any numbers of nodes and clients', () => {
    assert.deepEqual(
      roaming.flatMap((setup) => omissionsIn(setup, playPhases(setup))),
      [],
    );
  });

  it('while each session stays at one node', () => {
    // The workload `leader` names the node of each operation, whatever the sessions.
    const setups = setupsOf('one-node', 5).filter(
      ({ workload }, at) => workload.name !== 'leader' && at % 3 === 0,
    );
    const large = { ...setups[0]!, nodes: 25, clients: 6, phaseOperations: 1200 };
    for (const setup of [...setups, large]) {
      const phases = playPhases(setup);
      assert.deepEqual(omissionsIn(setup, phases), []);
      assert.deepEqual(
        strayProcesses(phases, () => true),
        [],
      );
    }
  });

  it("while each session's reads stay at one node", () => {
    const isRegister = ({ workload }: Setup): boolean => ['register', 'session'].includes(workload.name);
    for (const setup of setupsOf('reads-at-one-node', 5).filter(isRegister)) {
      const phases = playPhases(setup);
      assert.deepEqual(omissionsIn(setup, phases), []);
      assert.deepEqual(
        strayProcesses(phases, ({ f }) => f === 'read'),
        [],
      );
    }
  });
});

describe('asking every node', () => {
  const usual = { workload: register, nodes: 5, clients: 6, victim: nodeId(2), phaseOperations: 400 };

  function successes(setup: Setup): number {
    const events = Object.values(playPhases(setup)).flat();
    return events.filter(({ type }) => type === 'ok').length;
  }

  // The numbers are the successes of clients that choose their nodes freely.
  for (const [system, changes, free] of [
    ['whose followers refuse', { leader: nodeId(1) }, 1221],
    ['with 24 followers that refuse', { leader: nodeId(1), nodes: 25 }, 695],
    ['whose node hangs while it is cut off', { hangs: true }, 1362],
    ['with one client, whose node hangs while it is cut off', { hangs: true, clients: 1 }, 1347],
  ] as const)
    it(`costs few successes in a system ${system}`, () => {
      const count = successes({ ...usual, ...changes });
      assert(count >= 0.85 * free, `${count} instead of ${free}`);
    });

  it('ends no session in calm times if every node has its clients', () => {
    const { calm } = playPhases({ ...usual, clients: 15, sessions: 'one-node' });
    assert.equal(new Set(calm.map(({ process }) => process)).size, 15);
  });

  it('leaves updates at the first node if only that one takes them', () => {
    const phases = playPhases({ ...usual, profile: { ...everyAction, writesAtFirst: true } });
    const updates = invocationsIn(Object.values(phases).flat()).filter(({ f }) => f !== 'read');
    assert.deepEqual([...new Set(updates.map(({ node }) => node))], ['n1']);
  });
});

describe('the values of a broadcast', () => {
  it('include 0, and are not their own positions', () => {
    const setup = {
      workload: set,
      profile: oneSet,
      nodes: 1,
      clients: 1,
      victim: nodeId(1),
      phaseOperations: 20,
    };
    const adds = invocationsIn(playPhases(setup).calm).filter(({ f }) => f === 'add');
    assert.deepEqual(
      adds.slice(0, 3).map(({ value }) => value),
      [0, 3, 6],
    );
  });
});
