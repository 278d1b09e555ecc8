/** Random runs of a Raft, correct or with a mistake, and the ways in which programs show their states. */
import { nodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { RaftCheck, type RaftVerdict } from '../../../../harness/checkers/raft/raftCheck.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';

/** A node's variables, as in the Raft paper. */
export interface Node {
  readonly number: number;
  life: number;
  role: string;
  term: number;
  vote: number | null;
  commit: number;
  log: readonly number[];
  /** How many entries its snapshot holds. */
  compacted: number;
}

export const mistakes = [
  'elects-any-log',
  'skips-previous-term',
  'truncates',
  'forgets-entry',
  'forgets-vote',
] as const;
type Mistake = (typeof mistakes)[number];

/** The state of a node after each of its steps, in a run of several terms that ends with equal logs. */
export function runOf(seed: number, mistake?: Mistake): readonly Node[] {
  const prng = createPrng(seed);
  const blank = { life: 0, role: 'follower', term: 0, vote: null, commit: 0, log: [], compacted: 0 };
  const nodes: Node[] = [1, 2, 3].map((number) => ({ number, ...blank }));
  const states = nodes.map((node) => ({ ...node }));
  const change = (node: Node, changes: Partial<Node>): void => {
    Object.assign(node, changes);
    if (node.commit >= node.compacted + 4 && node.commit <= node.log.length) node.compacted = node.commit - 2;
    states.push({ ...node });
  };
  const rank = ({ log }: Node): number => 1000 * (log.at(-1) ?? 0) + log.length;
  const terms = 6;
  for (let term = 1; term <= terms; term++) {
    const isLast = term === terms;
    const absent = isLast ? undefined : prng.pick(nodes);
    const present = nodes.filter((node) => node !== absent).sort((one, other) => rank(other) - rank(one));
    const leader = mistake === 'elects-any-log' && !isLast ? present.at(-1)! : present[0]!;
    const followers = present.filter((node) => node !== leader);
    change(leader, { role: 'follower' });
    change(leader, { role: 'candidate', term, vote: leader.number });
    for (const node of followers) change(node, { role: 'follower', term, vote: leader.number });
    change(leader, { role: 'leader' });
    for (let writes = prng.int(1, 3); writes > 0; writes--) {
      change(leader, { log: [...leader.log, term] });
      const { log } = leader;
      for (const node of followers) {
        const kept = mistake === 'skips-previous-term' && !isLast ? node.log.slice(0, log.length - 1) : [];
        change(node, { log: [...kept, ...log.slice(kept.length)] });
      }
      change(leader, { commit: log.length });
      for (const node of followers) {
        if (mistake === 'truncates' && prng.chance(0.2)) change(node, { log: log.slice(0, -1) });
        change(node, { log: node.log.length < log.length ? log : node.log, commit: log.length });
      }
    }
    if (isLast) break;
    if (prng.chance(0.6)) change(leader, { log: [...leader.log, term] });
    if (prng.chance(0.6)) continue;
    // Long enough to have stored it.
    for (let held = 0; held < 12; held++) change(leader, {});
    change(leader, {
      life: leader.life + 1,
      role: 'follower',
      commit: leader.compacted,
      ...(mistake === 'forgets-entry' && { log: leader.log.slice(0, leader.commit - 1) }),
      ...(mistake === 'forgets-vote' && { vote: null }),
    });
  }
  return states;
}

export const plain = ({ role, term, vote, commit, log }: Node): JsonObject => ({
  role,
  term,
  votedFor: vote,
  commit,
  log,
});
const tail = ({ log, compacted }: Node): readonly number[] => log.slice(compacted);
const withLast = ({ log, compacted }: Node): readonly number[] => [0, ...log].slice(compacted);

/** The fields that each style shows differently. */
export const styles: Readonly<Record<string, (node: Node) => JsonObject>> = {
  'a commit index from 0': ({ commit }) => ({ commit: commit - 1 }),
  'a commit index that names the next entry': ({ commit }) => ({ commit: commit + 1 }),
  'a placeholder': ({ log }) => ({ log: [null, ...log] }),
  'a placeholder that is counted': ({ log, commit }) => ({ log: [0, ...log], commit: commit + 1 }),
  'nodes from 0': ({ vote }) => ({ votedFor: (vote ?? 0) - 1 }),
  '0 for nobody': ({ vote }) => ({ votedFor: vote ?? 0 }),
};

export const snapshot = (node: Node): JsonObject => ({ log: tail(node), logFrom: node.compacted + 1 });
export const snapshotStyles: typeof styles = {
  'snapshots from 0': (node) => ({ log: tail(node), logFrom: node.compacted, commit: node.commit - 1 }),
  "the snapshot's last index": (node) => ({ log: tail(node), logFrom: node.compacted }),
  "the snapshot's last index from 0": (node) => ({
    log: tail(node),
    logFrom: node.compacted - 1,
    commit: node.commit - 1,
  }),
  'logFrom only after a snapshot': (node) => (node.compacted > 0 ? snapshot(node) : {}),
  'logFrom from 0, only after a snapshot': (node) => ({
    commit: node.commit - 1,
    ...(node.compacted > 0 && { log: tail(node), logFrom: node.compacted }),
  }),
  'logFrom 0 before a snapshot': (node) => (node.compacted > 0 ? snapshot(node) : { logFrom: 0 }),
  'a placeholder before each log': (node) => ({ log: [0, ...tail(node)], logFrom: node.compacted }),
  "the snapshot's last entry": (node) => ({ log: withLast(node), logFrom: node.compacted }),
  "the snapshot's last entry before logFrom": (node) => ({
    log: withLast(node),
    logFrom: node.compacted + 1,
  }),
};

export function verdictOf(
  states: readonly Node[],
  style: (node: Node) => JsonObject,
  isAtomic = true,
): RaftVerdict {
  const check = new RaftCheck();
  for (const [at, node] of states.entries()) {
    const when = { life: node.life, askedNs: at * 100e6, timeNs: at * 100e6, isAtomic };
    check.add({ node: nodeId(node.number), ...when, ...readRaft({ ...plain(node), ...style(node) }) });
  }
  return check.verdict();
}
