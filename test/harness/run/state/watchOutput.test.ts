/** What a watch on the state tells the rest of its run. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { hookRequests } from '../../../../harness/contract/memberHooks.ts';
import { message } from '../../../../harness/contract/messages/index.ts';
import type { Command } from '../../../../harness/contract/runtime.ts';
import type { StateSource } from '../../../../harness/contract/state.ts';
import type { NodeView } from '../../../../harness/contract/watcher.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { StateWatch, type StateWatchOptions } from '../../../../harness/run/state/stateWatch.ts';
import { english } from '../../../english.ts';

const route = { request: { method: 'GET', path: '/state' }, name: 'GET /state' } as const;
const ofRaft: StateSource = { ...route, isAtomic: true, raft: { read: readRaft, isDurable: true } };
const leads = { role: 'leader', term: 2 };

/** Two nodes take turns, after the command. */
function watchAfter(
  states: readonly Json[],
  options: Partial<StateWatchOptions> = {},
  command?: Command,
): StateWatch {
  const watch = new StateWatch({ source: ofRaft, nodes: () => [], onRaft: () => undefined, ...options });
  if (command !== undefined) watch.onCommand(command);
  for (const [at, body] of states.entries()) {
    const outcome = { kind: 'answer', status: 200, body } as const;
    watch.add({ node: nodeId(1 + (at % 2)), life: 0, askedNs: at, outcome }, at);
  }
  return watch;
}

function viewsOf(states: readonly Json[], source = ofRaft): readonly NodeView[] {
  const views: NodeView[] = [];
  const onView = (_: string, view: NodeView): boolean => {
    views.push(view);
    return false;
  };
  watchAfter(states, { source, onView, isChecking: () => false });
  return views;
}

describe("a node's view of itself", () => {
  it('has its role and term', () => {
    const views = viewsOf([leads, { role: 'learner' }, { role: 'ex-learner' }]);
    assert.deepEqual(
      views.map((view) => [view.isLeader, view.isLearner, view.term, view.describe()]),
      [
        [true, undefined, 2, 'leader, term 2'],
        [false, true, 0, 'follower'],
        [false, undefined, 0, '{"role":"ex-learner"}'],
      ],
    );
  });

  it('has no commit index if it lacks a role in a program that has roles', () => {
    const views = viewsOf([{ commit: 1 }, { ...leads, commit: 2 }, { role: 'removed', commit: 3 }]);
    assert.deepEqual(
      views.map(({ commit }) => commit),
      [1, 2, undefined],
    );
  });

  it('has the commit index and the log of another protocol', () => {
    const log = { compactedTo: 3, lastIndex: 8 };
    const [view] = viewsOf([{}], { ...route, commitOf: () => 7, logExtent: () => log });
    assert.deepEqual([view?.commit, view?.log], [7, log]);
  });
});

describe('the broken invariants of a watch', () => {
  const wrong = [leads, leads, { role: 'follower', term: 1 }];
  const both = ['election-safety', 'one-vote-per-term'];
  const node = nodeId(1);
  const rows: readonly (readonly [string, readonly string[], Partial<StateWatchOptions>, Command?])[] = [
    ['are all that its samples prove', both, {}],
    ['are none while it is not checking', [], { isChecking: () => false }],
    ['are none for another protocol', [], { source: route }],
    [
      'are none after a node was erased',
      [],
      {},
      { kind: 'perform', id: 0, actions: [{ kind: 'kill', node, erases: true }] },
    ],
    [
      'do not depend on requests',
      both,
      {},
      { kind: 'send', id: 0, node, request: route.request, timeoutMs: 1 },
    ],
  ];
  for (const [name, expected, options, command] of rows)
    it(name, () => {
      const broken = watchAfter(wrong, options, command).brokenInvariants();
      assert.deepEqual(
        broken.map(({ kind }) => kind),
        expected,
      );
    });
});

describe('the findings of a watch', () => {
  const record = { failure: null, invariants: ['durable-log'], warnings: ['of the record'] };

  it("add the invariants of the nodes' own record, and take its warnings", () => {
    const watch = watchAfter([leads, leads, 'no object']);
    const invariants = ['durable-log', 'election-safety'];
    const expected = { ...watch.findings(), invariants, warnings: record.warnings };
    assert.deepEqual(watch.findings(record), expected);
    assert.deepEqual(watch.findings({ ...record, invariants }), expected);
  });

  it('prefer the failure in that record', () => {
    const failure = { kind: 'durable-log', node: 'n1', timeNs: 9, explanation: '' };
    assert.equal(watchAfter([leads, leads]).findings({ ...record, failure }).failure, failure);
  });

  it('ignore a record that checked nothing', () => {
    const watch = watchAfter([leads, leads]);
    assert.deepEqual(watch.findings({ ...record, invariants: [] }), watch.findings());
  });

  it('list no invariant without a sample', () => {
    assert.deepEqual(watchAfter([]).findings().invariants, []);
  });

  it('name the field that a compacted log lacks', () => {
    const whole = { ...leads, commit: 3, log: [2, 2, 2] };
    const watch = watchAfter([leads, { ...whole, role: 'follower', log: [2] }, whole]);
    const finding = message('committed-past-log', { node: 'n2', committed: 3, end: 1 });
    assert.deepEqual(watch.findings().warnings, [message('unless-compacted', { finding, name: route.name })]);
  });

  it('say what declaring the state atomic would find, without accusing', () => {
    const states = [leads, leads, { role: 'follower', term: 2 }];
    const { isAtomic: _, ...source } = ofRaft;
    const { failure, warnings } = watchAfter(states, { source }).findings();
    assert.deepEqual([failure, warnings], [null, [message('broken-if-atomic', { name: route.name })]]);
  });

  it("show a log at its entries' own indexes", () => {
    const [kept] = watchAfter([{ log: [{ term: 2, index: 27 }] }]).findings().states;
    assert.deepEqual(kept?.raft, { logFrom: 27, log: [2] });
  });

  it('do not say what was left unchecked if they have a violation', () => {
    const short = { ...leads, commit: 9, log: [2] };
    const watch = watchAfter([short, short]);
    watch.onCommand({
      kind: 'send',
      id: 0,
      node: nodeId(1),
      request: hookRequests.remove(nodeId(1)),
      timeoutMs: 1,
    });
    const { failure, warnings } = english(watch.findings());
    assert.deepEqual([failure?.kind, warnings], ['election-safety', []]);
  });
});
