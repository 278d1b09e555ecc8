/** What the playground shows of nodes and messages, compared with what clients get. */
import assert from 'node:assert/strict';
import type { NodeId } from '../../../harness/base/ids.ts';
import type { NodeView } from '../../../harness/playground/clusterView.ts';
import type { Playground } from '../../../harness/playground/playground.ts';
import { messageLookOf, plainDisplay } from '../../../nodes/kernel/display.ts';
import { valueText } from '../../../nodes/kernel/notation.ts';
import { keyFields } from '../../../nodes/kernel/shownKeys.ts';
import { context, leadersOf, localReads, n1, n2, n3, nodes, start, wait } from './displayedCluster.ts';

function viewOf(playground: Playground, node: NodeId): NodeView {
  return playground.view.nodes.find(({ id }) => id === node) ?? assert.fail(`no ${node}`);
}

function write(playground: Playground, node: NodeId): void {
  assert(playground.act({ kind: 'write', node, key: 'x' }));
  wait(playground, 150);
}

function isolate(playground: Playground, ...isolated: NodeId[]): void {
  for (const node of isolated) playground.act(playground.linksAround('cut', [node]));
}

function heal(playground: Playground): void {
  playground.act(playground.linksAround('heal'));
  wait(playground, 3000);
}

function numbersIn(text: string): number[] {
  return (text.match(/-?\d+/g) ?? []).map(Number).sort((a, b) => a - b);
}

/** What the history calls x. */
function keyOf({ run }: Playground): string {
  return run.history.find(({ key }) => key === 'x' || key === 'counter')?.key ?? 'x';
}

/** Returns what each node shows of x. */
function assertAgreesWithReads(playground: Playground): string[] {
  return nodes.map((node) => {
    const shown = viewOf(playground, node).fields[keyOf(playground)] ?? '';
    assert(playground.act({ kind: 'read', node, key: 'x' }));
    wait(playground, 100);
    const read = playground.run.history.findLast(({ f }) => f === 'read');
    assert.equal(read?.type, 'ok');
    // A line starts with a value, unless that is a hidden sibling or the line lists rights.
    const values = shown.match(/^[^(r]\S*/gm) ?? [];
    assert.deepEqual(
      numbersIn(values.join()),
      numbersIn(JSON.stringify(read.value)),
      `${node} shows ${shown}`,
    );
    return shown;
  });
}

describe("the playground's displays", () => {
  describe('show what a read returns, through a partition and restarts', () => {
    for (const words of localReads)
      it(words, () => {
        const playground = start(words);
        const [writer = n1] = leadersOf(playground);
        const other = writer === n3 ? n2 : n3;
        write(playground, writer);
        wait(playground, 1000);
        isolate(playground, other);
        for (const node of [writer, writer, other, writer, writer]) write(playground, node);
        playground.act({ kind: 'remove', node: writer, key: 'x' });
        wait(playground, 1500);
        assert.equal(new Set(assertAgreesWithReads(playground)).size, 2);

        heal(playground);
        const healed = assertAgreesWithReads(playground);
        assert.equal(new Set(healed).size, 1);

        isolate(playground, ...nodes);
        for (const kind of ['kill', 'restart'] as const) {
          for (const node of nodes) assert(playground.act({ kind, node }));
          wait(playground, 100);
        }
        assert.deepEqual(assertAgreesWithReads(playground), healed);
      });
  });

  describe('show concurrent writes', () => {
    for (const [words, expected] of Object.entries({
      'eventual register resolve=siblings': '2 [2,0,0]\n3 [0,0,1]',
      'eventual register': '2 [2,0,0]\n(3) [0,0,1]',
      'quorum register r=1 w=1': '2 v2.1',
      'crdt counter': '3 = 2+0+1',
      'crdt counter type=bounded-counter': '3 = 2+0+1\nrights [2,0,1]',
      'crdt set': '{1,2,3}',
      'crdt register': '2 v2.1',
      'crdt register type=mv-register': '2 n1:2\n3 n3:1',
    }))
      it(words, () => {
        const playground = start(words);
        isolate(playground, n3);
        for (const node of [n1, n1, n3]) write(playground, node);
        heal(playground);
        assert.deepEqual(viewOf(playground, n2).fields, { [keyOf(playground)]: expected });
      });
  });

  it("show a PN-counter's increments and decrements, even if they cancel out", () => {
    const playground = start('crdt counter type=pn-counter');
    assert(playground.act({ kind: 'remove', node: n1, key: 'x' }));
    wait(playground, 150);
    assert.deepEqual(viewOf(playground, n1).fields, { counter: '-1 = P[0,0,0]-N[1,0,0]' });
    write(playground, n1);
    assert.deepEqual(viewOf(playground, n1).fields, { counter: '0 = P[1,0,0]-N[1,0,0]' });
  });

  it('show a hint until it is delivered', () => {
    const playground = start('quorum register handoff=on');
    isolate(playground, n3);
    write(playground, n1);
    assert.deepEqual(viewOf(playground, n1).fields, { x: '1 v1.1', hints: '→ n3' });
    heal(playground);
    assert.deepEqual(viewOf(playground, n1).fields, { x: '1 v1.1' });
  });

  it('show a write that waits for its dependency', () => {
    const playground = start('causal register syncInterval=600000');
    playground.act({ kind: 'cut', between: [[n1], [n3]] });
    for (const node of [n1, n2]) write(playground, node);
    assert.deepEqual(viewOf(playground, n2).fields, { x: '2', VC: '[1,1,0]', buffer: '0' });
    assert.deepEqual(viewOf(playground, n3).fields, { VC: '[0,0,0]', buffer: '1' });
  });

  it('take back a write that a failover loses', () => {
    const playground = start('leader-follower register failover=highest-log ack=none reads=any');
    write(playground, n1);
    isolate(playground, n1);
    write(playground, n1);
    assert.deepEqual(viewOf(playground, n1).raft, {
      role: 'leader',
      term: 1,
      commit: 2,
      log: [1, 1, 1],
      values: ['epoch-begins', 'x=1', 'x=2'],
      logFrom: 1,
    });
    wait(playground, 2000);
    assert.deepEqual(assertAgreesWithReads(playground), ['2', '1', '1']);
    heal(playground);
    assert.deepEqual(assertAgreesWithReads(playground), ['1', '1', '1']);
  });

  for (const words of ['raft register', 'leader-follower register failover=highest-log'])
    it(`show the leader, and the others' election timers: ${words}`, () => {
      const playground = start(`${words} proxy=on`);
      const [leader = n1] = leadersOf(playground);
      for (const { id, raft, isLeader, patience, fields } of playground.view.nodes) {
        assert.equal(isLeader, raft?.role === 'leader');
        assert.equal(patience !== null && patience > 0.3 && patience < 1, raft?.role === 'follower');
        assert.deepEqual(fields, nodes.includes(id) ? {} : { proxy: `→ ${leader}` });
      }
      playground.act({ kind: 'kill', node: leader });
      wait(playground, 2000);
      assert.deepEqual(
        leadersOf(playground).map((id) => id === leader),
        [false],
      );
    });

  it('show no election timer without failover', () => {
    const playground = start('leader-follower');
    assert.deepEqual(leadersOf(playground), [n1]);
    assert.deepEqual(
      playground.view.nodes.map(({ patience }) => patience),
      [null, null, null],
    );
  });

  it('put x and y first, then as many of the two newest keys as fit', () => {
    const entries = ['k10', 'y', 'k9', 'x', 'k8'].map((key) => [key, 1] as const);
    assert.deepEqual(Object.keys(keyFields(entries, String)), ['x', 'y', 'k9', 'k10']);
    assert.deepEqual(Object.keys(keyFields(entries, String, { a: '1\n2' })), ['x', 'y', 'k10', 'a']);
  });

  it('show the end and the length of a long list', () => {
    assert.equal(valueText(Array.from({ length: 30 }, (_, at) => at)), '[…,28,29] #30');
  });

  it('fall back to the fields of a status and the type of a message', () => {
    assert.deepEqual(plainDisplay.node(context, () => []).look({ keys: 2 }), { fields: { keys: '2' } });
    const contents = [{ type: 'ping' }, { method: 'GET', path: '/a' }, { status: 200 }, null, 7];
    assert.deepEqual(
      contents.map((content) => messageLookOf(plainDisplay, content, context).label),
      ['ping', 'GET /a', 'HTTP 200', '✗ connection', 'message'],
    );
  });
});
