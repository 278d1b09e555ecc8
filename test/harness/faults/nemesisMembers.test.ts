/** The nemesis under membership changes: the nodes that it creates and discards, its requests and its events. */
import assert from 'node:assert/strict';
import { Nemesis, type NemesisStep } from '../../../harness/faults/nemesis.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import { entry, n1, n2, n3, n4, n5, nodes } from './toyCluster.ts';

describe('the nemesis with membership changes', () => {
  const n6 = nodeId(6);
  const schedule = [
    entry(0, 'membership', 1000, 1000, { mode: 'replace', nodes: ['n2'] }),
    entry(1, 'rejoin-empty', 3000, 1000, { nodes: ['n3'] }),
  ];
  const confirm = (nemesis: Nemesis, node: NodeId, standing: 'member' | 'outside'): NemesisStep => {
    nemesis.requested(node);
    return nemesis.changed(node, standing);
  };

  it('skips an entry that names a node whose disk is lost', () => {
    const lost = [schedule[1], entry(2, 'kill', 3500, 100, { nodes: ['n3'] })];
    const nemesis = new Nemesis({ nodes, schedule: lost, changesMembers: true });
    nemesis.advance(3000, n1);
    nemesis.performed([]);
    const [skipped] = nemesis.advance(3500, n1).events;
    assert.deepEqual([skipped.f, skipped.value.why], ['unavailable-kill', 'n3 is not a member']);
  });

  it('creates new nodes first, records changes once confirmed, and discards removed nodes', () => {
    const nemesis = new Nemesis({ nodes, schedule, changesMembers: true });
    assert.deepEqual(nemesis.advance(1000, n1).actions, [{ kind: 'create', node: n6 }]);
    assert.deepEqual(nemesis.dueChanges, [{ kind: 'remove', node: n2 }], 'n6 has not been created yet');
    const [started] = nemesis.performed([]).events;
    assert.deepEqual([started?.f, started?.value['changed']], ['start-membership', false]);
    assert.deepEqual(nemesis.known, [...nodes, n6]);
    assert.deepEqual(nemesis.dueChanges, [
      { kind: 'remove', node: n2 },
      { kind: 'add', node: n6 },
    ]);
    const members = [n1, n3, n4, n5];
    const fault = { fault: 'membership', entry: 0 };
    assert.deepEqual(confirm(nemesis, n2, 'outside').events, [
      { f: 'members-changed', value: { node: n2, is: 'outside', members, ...fault } },
    ]);
    assert.deepEqual(confirm(nemesis, n6, 'member').events, [
      { f: 'members-changed', value: { node: n6, is: 'member', members: [...members, n6], ...fault } },
    ]);
    assert.deepEqual(nemesis.advance(2000, n1).actions, [{ kind: 'discard', node: n2 }]);
    nemesis.performed([]);
    assert.deepEqual(nemesis.known, [...members, n6]);
    assert(nemesis.isDown(n2), 'a discarded node cannot be the leader');
  });

  it('is healed once the membership is restored, or when it gives up', () => {
    for (const isConfirmed of [true, false]) {
      const nemesis = new Nemesis({ nodes, schedule: schedule.slice(1), changesMembers: true });
      assert.deepEqual(nemesis.advance(3000, n1).actions, [{ kind: 'discard', node: n3 }]);
      const [started] = nemesis.performed([]).events;
      assert.equal(started?.value['changed'], true);
      assert.deepEqual(nemesis.heal().actions, [{ kind: 'create', node: n6 }]);
      nemesis.performed([]);
      assert.equal(nemesis.healed, false);
      if (isConfirmed) {
        confirm(nemesis, n3, 'outside');
        confirm(nemesis, n6, 'member');
        assert.deepEqual(nemesis.giveUp().events, []);
      } else {
        assert.deepEqual(
          nemesis.giveUp().events.map(({ f }) => f),
          ['members-given-up'],
        );
      }
      assert.equal(nemesis.healed, true);
      assert.deepEqual(nemesis.dueChanges, []);
    }
  });

  describe('by hooks', () => {
    const removal = (id: number, atMs: number) => entry(id, 'membership', atMs, 1000, { target: 'leader' });
    function withN2Away(...later: typeof schedule): Nemesis {
      const nemesis = new Nemesis({
        nodes,
        schedule: [removal(0, 0), ...later],
        changesMembers: true,
        hooked: [n2],
      });
      nemesis.advance(0, n1);
      assert.deepEqual(nemesis.dueChanges, [{ kind: 'remove', node: n2 }]);
      confirm(nemesis, n2, 'outside');
      return nemesis;
    }

    it('removes no node until the last one is back', () => {
      const { events } = withN2Away(removal(1, 2000)).advance(9000, n1);
      assert.deepEqual(
        events.map(({ f }) => f),
        ['stop-membership', 'unavailable-membership'],
      );
    });

    it('acts on a node only once its hook has started it', () => {
      const nemesis = withN2Away(entry(1, 'kill', 100, 5000, { nodes: ['n2'] }));
      nemesis.held({ node: n2, fault: 'membership', isDown: true });
      assert.deepEqual(nemesis.advance(100, n1).actions, []);
      nemesis.held({ node: n2, fault: 'membership', isDown: false });
      assert.deepEqual(nemesis.advance(200, n1).actions, [{ kind: 'kill', node: n2 }]);
    });

    it('kills a node that does not return, so that it gets no final reads', () => {
      const nemesis = withN2Away();
      nemesis.held({ node: n2, fault: 'membership', isDown: true });
      nemesis.heal();
      assert.deepEqual(nemesis.giveUp().actions, [{ kind: 'kill', node: n2 }]);
      assert.equal(nemesis.performed([]).events[0]?.f, 'members-given-up');
      assert.equal(nemesis.healed, true);
    });
  });

  it('aims other faults only at members, and not at a discarded node', () => {
    const kill = entry(2, 'kill', 3000, 4000, { target: 'all' });
    const nemesis = new Nemesis({ nodes, schedule: [...schedule.slice(1), kill], changesMembers: true });
    nemesis.advance(3000, n1);
    const step = nemesis.performed([]);
    const killed = [n1, n2, n4, n5].map((node) => ({ kind: 'kill', node }));
    assert.deepEqual(step.actions, killed);
    const [, start] = nemesis.performed([]).events;
    assert.deepEqual(start?.f, 'start-kill');
  });
});
