/** The ways in which programs show an execution: how they number it, how much of the log they show, and when they read each field. */
import { nodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import type { Prng } from '../../../../harness/base/prng.ts';
import { RaftCheck, type RaftVerdict } from '../../../../harness/checkers/raft/raftCheck.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import type { Execution, Node } from './executions.ts';

/** The fields that differ from the paper's. */
export type Style = (node: Node) => JsonObject;

const tail = ({ log, compacted }: Node): readonly number[] => log.slice(compacted);
const withLast = ({ log, compacted }: Node): readonly number[] => [0, ...log].slice(compacted);
const snapshot: Style = (node) => ({ log: tail(node), logFrom: node.compacted + 1 });
const lastFive = ({ log }: Node): number => Math.max(0, log.length - 5);
const entries = (terms: readonly number[], first: number): JsonObject[] =>
  terms.map((term, at) => ({ term, index: first + at }));

/** They show every entry, and give no index. */
export const wholeStyles: Readonly<Record<string, Style>> = {
  "the paper's": () => ({}),
  'a commit index from 0': ({ commit }) => ({ commit: commit - 1 }),
  'a commit index that names the next entry': ({ commit }) => ({ commit: commit + 1 }),
  'a placeholder': ({ log }) => ({ log: [null, ...log] }),
  'a placeholder that is counted': ({ log, commit }) => ({ log: [0, ...log], commit: commit + 1 }),
  'nodes from 0': ({ vote }) => ({ votedFor: (vote ?? 0) - 1 }),
  '0 for nobody': ({ vote }) => ({ votedFor: vote ?? 0 }),
};

/** They omit the start of the log, and say so. */
export const numberedStyles: Readonly<Record<string, Style>> = {
  snapshots: snapshot,
  'the last five entries': (node) => ({ log: node.log.slice(lastFive(node)), logFrom: lastFive(node) + 1 }),
  'entries with indexes': (node) => ({ log: entries(tail(node), node.compacted + 1) }),
  'entries with indexes from 0': (node) => ({
    log: entries(tail(node), node.compacted),
    commit: node.commit - 1,
  }),
  "entries with indexes, after the snapshot's last": (node) => ({
    log: entries(withLast(node), node.compacted),
  }),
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
  'no logFrom for an empty log': (node) => (tail(node).length > 0 ? snapshot(node) : { log: [] }),
  'logFrom 0 before a snapshot': (node) => (node.compacted > 0 ? snapshot(node) : { logFrom: 0 }),
  'a placeholder before each log': (node) => ({ log: [0, ...tail(node)], logFrom: node.compacted }),
  'a placeholder at index 1': (node) => ({
    log: withLast(node),
    logFrom: node.compacted + 1,
    commit: node.commit + 1,
  }),
  "the snapshot's last entry": (node) => ({ log: withLast(node), logFrom: node.compacted }),
  "the snapshot's last entry before logFrom": (node) => ({
    log: withLast(node),
    logFrom: node.compacted + 1,
  }),
};

/** They omit the start of the log, and do not say so. */
export const silentStyles: Readonly<Record<string, Style>> = {
  'snapshots without logFrom': (node) => ({ log: tail(node) }),
  'snapshots at one node, without logFrom': (node) => (node.number === 2 ? { log: tail(node) } : {}),
  'the last five entries, without logFrom': (node) => ({ log: node.log.slice(lastFive(node)) }),
};

/** The log that a node shows, from its states in this life so far. */
export type Lag = (states: readonly Node[]) => Pick<Node, 'log' | 'compacted'>;

const cutTo = ({ log, compacted }: Node, length: number): ReturnType<Lag> => ({
  log: log.slice(0, Math.max(compacted, length)),
  compacted,
});
const unloaded = { log: [], compacted: 0 };

export const lags: Readonly<Record<string, Lag>> = {
  none: (states) => states.at(-1)!,
  'by two steps': (states) => states.at(-3) ?? states[0]!,
  'by a second': (states) => states.at(-25) ?? states[0]!,
  'a copy that starts empty': (states) => states[states.length - (states.length % 12) - 1] ?? unloaded,
  'without its last three entries': (states) => cutTo(states.at(-1)!, states.at(-1)!.log.length - 3),
  'only committed entries': (states) => cutTo(states.at(-1)!, states.at(-1)!.commit),
};

/** A leader that sends entries while it stores them, and shows them only afterwards. */
export const storingLeader: Lag = (states) => {
  const now = states.at(-1)!;
  const before = states.at(-7) ?? states[0]!;
  if (now.role !== 'leader') return now;
  const inherited = now.log.filter((term) => term < now.term).length;
  return cutTo(now, Math.max(inherited, now.commit, before.term === now.term ? before.log.length : 0));
};

export interface View {
  readonly style: Style;
  readonly lag?: Lag;
  /** Steps may pass between the reads of two fields. */
  readonly isTorn?: boolean;
  readonly isAtomic?: boolean;
  /** The most steps between two samples of a node. */
  readonly gapMax?: number;
}

const stepNs = 40e6;

export function verdictOf(execution: Execution, view: View, prng: Prng): RaftVerdict {
  const check = new RaftCheck(view.isAtomic === true ? { isAtomic: true } : {});
  const order = prng.shuffle(['role', 'term', 'votedFor', 'commit', 'log', 'logFrom']);
  const samples = [0, 1, 2].flatMap((at) => {
    const states = execution.map((nodes) => nodes[at]!);
    return samplesOf(states, view, order, prng);
  });
  for (const sample of samples.sort((one, other) => one.timeNs - other.timeNs)) check.add(sample);
  return check.verdict();
}

function samplesOf(states: readonly Node[], view: View, order: readonly string[], prng: Prng) {
  const { style, lag = lags['none']!, isTorn = false, gapMax = 1 } = view;
  const starts: number[] = [];
  for (const [step, { life }] of states.entries()) starts[life] ??= step;
  const shownAt = (step: number): JsonObject => {
    const now = states[step]!;
    const { log, compacted } = lag(states.slice(starts[now.life], step + 1));
    const { role, term, vote, commit } = now;
    return { role, term, votedFor: vote, commit, log, ...style({ ...now, log, compacted }) };
  };
  const samples = [];
  for (let step = 0; step < states.length; step += prng.int(1, gapMax)) {
    const [asked, { number, life }] = [step, states[step]!];
    let shown = shownAt(step);
    const fields = order.flatMap((name) => {
      if (isTorn && states[step + 1]?.life === life && prng.chance(0.2)) shown = shownAt(++step);
      return shown[name] === undefined ? [] : [[name, shown[name]] as const];
    });
    const when = { life, askedNs: asked * stepNs, timeNs: step * stepNs, isSimulatedRoute: true };
    samples.push({ node: nodeId(number), ...when, ...readRaft(Object.fromEntries(fields)) });
  }
  return samples;
}
