/** The clusters that the tests of displays look at. */
import { nodeId, type NodeId } from '../../../harness/base/ids.ts';
import type { Setup } from '../../../harness/campaign/session/session.ts';
import { Playground } from '../../../harness/playground/playground.ts';

export const [n1, n2, n3] = [nodeId(1), nodeId(2), nodeId(3)];
export const nodes = [n1, n2, n3];
export const context = { options: {}, bug: null, nodes };

/** `words` are the model, the workload and the options. */
export function start(words: string, more: Partial<Setup> = {}): Playground {
  const [model = '', workload = 'register', ...set] = words.split(' ');
  const playground = new Playground({ setup: { model, workload, set, nodes: 3, seed: 1, ...more } });
  wait(playground, 1000);
  return playground;
}

export function wait(playground: Playground, ms: number): void {
  playground.seek(playground.nowUs + ms * 1000);
}

export function leadersOf(playground: Playground): NodeId[] {
  return playground.view.nodes.filter(({ isLeader }) => isLeader).map(({ id }) => id);
}

/** Each node serves reads from its own state. */
export const localReads = [
  'raft register reads=follower',
  'raft counter reads=follower snapshotEntries=2',
  'raft append reads=follower snapshotEntries=2',
  'leader-follower register reads=any',
  'leader-follower counter reads=any failover=highest-log snapshotEntries=2',
  'quorum register r=1 w=1',
  'quorum register r=1 w=1 timestamps=wall',
  'eventual register',
  'eventual register resolve=siblings sync=digest',
  'causal register',
  'causal register keptWrites=2',
  'crdt counter type=g-counter',
  'crdt counter type=pn-counter sync=delta',
  'crdt counter type=bounded-counter',
  'crdt set type=g-set',
  'crdt set type=or-set',
  'crdt register type=lww-register',
  'crdt register type=mv-register',
];
