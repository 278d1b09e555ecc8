/** A fake cluster for nemesis tests. It applies actions exactly, and asserts that each is valid in its state. */
import assert from 'node:assert/strict';
import type { ClusterState } from '../../../harness/faults/clusterState.ts';
import type { Nemesis, NemesisStep } from '../../../harness/faults/nemesis.ts';
import { needsRestart } from '../../../harness/contract/diskTrouble.ts';
import { openLink, type ClusterAction, type LinkRule } from '../../../harness/contract/runtime.ts';
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import type { NemesisEvent } from '../../../harness/contract/event.ts';
import { byText } from '../../../harness/base/byText.ts';

export const nodes = [1, 2, 3, 4, 5].map(nodeId);
export const [n1, n2, n3, n4, n5] = nodes as [NodeId, NodeId, NodeId, NodeId, NodeId];

export class ToyCluster {
  readonly down = new Set<NodeId>();
  readonly paused = new Set<NodeId>();
  readonly disks = new Set<NodeId>();
  readonly clocks = new Map<NodeId, number>();
  readonly links = new Map<string, LinkRule>();

  perform(actions: readonly ClusterAction[]): void {
    const touched = actions.map((action) =>
      action.kind === 'link' ? `${action.from}>${action.to}` : action.node,
    );
    assert.equal(new Set(touched).size, touched.length, 'actions of one batch may run in any order');
    for (const action of actions) this.one(action);
  }

  private one(action: ClusterAction): void {
    switch (action.kind) {
      case 'custom':
        throw new Error('this cluster has no custom faults');
      case 'kill':
      case 'stop':
        // A node that is down can still lose power.
        assert(!this.down.has(action.node) || (action.kind === 'kill' && action.damage !== undefined));
        assert(
          action.kind === 'kill' || !this.paused.has(action.node),
          'a paused node cannot stop gracefully',
        );
        this.down.add(action.node);
        this.paused.delete(action.node);
        return;
      case 'start':
        assert(this.down.delete(action.node));
        return;
      case 'create':
      case 'discard':
        assert.fail('this cluster has a fixed membership');
      case 'pause':
        assert(!this.down.has(action.node) && !this.paused.has(action.node));
        this.paused.add(action.node);
        return;
      case 'resume':
        assert(this.paused.delete(action.node));
        return;
      case 'disk': {
        const { node, trouble } = action;
        assert(this.down.has(node) || (trouble !== null && !needsRestart(trouble)), 'it needs a restart');
        assert(
          trouble === null || trouble.kind === 'over' || !this.disks.has(node),
          'one ends before the next',
        );
        if (trouble === null) assert(this.disks.delete(node));
        else this.disks.add(node);
        return;
      }
      case 'clock':
        assert.notEqual(this.clocks.get(action.node) ?? 0, action.offsetMs, 'nothing is done twice');
        if (action.offsetMs === 0) this.clocks.delete(action.node);
        else this.clocks.set(action.node, action.offsetMs);
        return;
      case 'link': {
        const name = `${action.from}>${action.to}`;
        assert.notDeepEqual(this.links.get(name) ?? openLink, action.rule, 'nothing is done twice');
        if (JSON.stringify(action.rule) === JSON.stringify(openLink)) this.links.delete(name);
        else this.links.set(name, action.rule);
      }
    }
  }

  /** A node that is down does not count as paused. */
  matches(wanted: ClusterState): void {
    assert.deepEqual([...this.down].sort(), [...wanted.down.keys()].sort());
    assert.deepEqual([...this.disks].sort(), [...(wanted.disks?.keys() ?? [])].sort());
    assert.deepEqual(
      [...this.paused].sort(),
      [...wanted.paused].filter((node) => !wanted.down.has(node)).sort(),
    );
    assert.deepEqual(new Map([...this.clocks].sort(byText)), new Map([...wanted.clocks].sort(byText)));
    assert.deepEqual(new Map([...this.links].sort(byText)), new Map([...wanted.links].sort(byText)));
  }
}

/** Performs actions immediately, until the nemesis has no more. */
export function settle(nemesis: Nemesis, cluster: ToyCluster, step: NemesisStep): NemesisEvent[] {
  const events = [...step.events];
  let actions = step.actions;
  while (actions.length > 0) {
    cluster.perform(actions);
    const next = nemesis.performed([]);
    events.push(...next.events);
    actions = next.actions;
  }
  return events;
}

/** An entry of a schedule. */
export function entry(
  id: number,
  fault: string,
  atMs: number,
  durationMs: number,
  params: ScheduleEntry['params'],
): ScheduleEntry {
  return { id, fault, atMs, durationMs, params, seed: `s${id}` };
}
