/** The invariants of the CRDT model, as observers of released statuses. Each costs O(change). */
import type { NodeId } from '../../harness/base/ids.ts';
import { message, phrase, type Phrase } from '../../harness/contract/messages/forModels.ts';
import type { Invariant } from '../kernel/model.ts';
import type { BoundedCounterState } from './boundedCounter.ts';
import { type AnyType, dataTypeNamed, type State } from './dataTypes.ts';
import { contentText } from './display.ts';
import type { Dotted } from './dotted.ts';
import type { LwwState } from './lwwRegister.ts';
import type { CrdtProtocol, Entries } from './messages.ts';
import { netOf } from './pnCounter.ts';

function stampsOf({ name }: AnyType, state: State): readonly (readonly [stamp: string, value: string])[] {
  if (name === 'or-set' || name === 'mv-register')
    return (state as Dotted).dots.map(([replica, counter, value]) => [
      `${replica}.${counter}`,
      JSON.stringify(value),
    ]);
  if (name !== 'lww-register') return [];
  const { value, counter, by } = state as LwwState;
  return [[`${by}.${counter}`, JSON.stringify(value)]];
}

/** A node's changes in this incarnation, in order, starting with its recovered state. */
interface ChangeLog {
  readonly changes: { readonly at: number; readonly states: Entries }[];
  /** For each peer, how many of these changes it is verified to have. */
  readonly seen: Map<NodeId, number>;
}

/** The first state up to change `through` that the peer's state does not include, or null. */
function missingAt(
  type: AnyType,
  held: ReadonlyMap<string, State> = new Map<string, State>(),
  { changes, seen }: ChangeLog,
  peer: NodeId,
  through: number,
): readonly [key: string, state: State] | null {
  let count = seen.get(peer) ?? 0;
  for (; ; count++) {
    const change = changes[count];
    if (change === undefined || change.at > through) break;
    for (const [key, state] of change.states) {
      const theirs = held.get(key) ?? type.bottom;
      if (type.merge(theirs, state) !== theirs) return [key, state];
    }
  }
  seen.set(peer, count);
  return null;
}

/** A counter is written as on its node. Other states are written whole, since their display omits tombstones. */
function describeState(key: string, state: State, type: AnyType, nodes: readonly NodeId[]): Phrase {
  const isCounter = type.name === 'g-counter' || type.name === 'pn-counter';
  const text = isCounter ? contentText(type, state, nodes.length) : JSON.stringify(state);
  return phrase`${key === '' ? message('the-counter') : key} = ${text}`;
}

export const invariants: readonly Invariant<CrdtProtocol>[] = [
  {
    name: 'states-inflate',
    source: 'Shapiro et al. 2011, §2.2 (monotonic semilattice)',
    meaning: "a replica's state only grows, even across restarts",
    observer: (nodes) => {
      const held = new Map<NodeId, Map<string, State>>();
      return ({ node, status: { dataType, changed, isFirst } }) => {
        const type = dataTypeNamed(dataType);
        const before = held.get(node) ?? new Map<string, State>();
        held.set(node, before);
        const now = new Map(changed);
        const shrank = (key: string, old: State, state: State): Phrase =>
          message('state-shrank', {
            node,
            before: describeState(key, old, type, nodes),
            now: describeState(key, state, type, nodes),
          });
        for (const [key, old] of isFirst ? before : [])
          if (!now.has(key)) return shrank(key, old, type.bottom);
        for (const [key, state] of now) {
          const old = before.get(key) ?? type.bottom;
          if (type.merge(state, old) !== state) return shrank(key, old, state);
          before.set(key, state);
        }
        return null;
      };
    },
  },
  {
    name: 'merges-invent-nothing',
    source: 'Shapiro et al. 2011, §2.2 (merge is the least upper bound)',
    meaning: 'a merged state never exceeds the join of all earlier states',
    observer: (nodes) => {
      const known = new Map<string, State>();
      return ({ node, status: { dataType, changed, isFirst, isOwn } }) => {
        const type = dataTypeNamed(dataType);
        for (const [key, state] of changed) {
          const all = known.get(key) ?? type.bottom;
          const joined = type.merge(all, state);
          // After a crash, an update that was journaled but not yet released may be present.
          if (joined !== all && !isFirst && !isOwn)
            return message('merge-invented', {
              node,
              state: describeState(key, state, type, nodes),
              all: describeState(key, all, type, nodes),
            });
          known.set(key, joined);
        }
        return null;
      };
    },
  },
  {
    name: 'stamps-are-unique',
    source: 'Bieniusa et al. 2012, §4 (unique identifiers); Shapiro et al. 2011, §3.2.1',
    meaning: 'the id of an update (its dot or timestamp) refers to the same value on all replicas',
    isTestedBy: ({ status }) => ['or-set', 'mv-register', 'lww-register'].includes(status.dataType),
    observer: () => {
      const values = new Map<string, string>();
      return ({ node, status: { dataType, changed } }) => {
        const type = dataTypeNamed(dataType);
        for (const [key, state] of changed) {
          for (const [stamp, value] of stampsOf(type, state)) {
            const name = JSON.stringify([key, stamp]);
            const known = values.get(name) ?? value;
            if (known !== value) return message('stamp-reused', { stamp, key, value, node, known });
            values.set(name, value);
          }
        }
        return null;
      };
    },
  },
  {
    name: 'never-below-zero',
    source: 'Balegas et al. 2015, §3.2',
    meaning: 'the total of a bounded counter over all replicas never goes below zero',
    isTestedBy: ({ status }) => status.dataType === 'bounded-counter',
    observer: (nodes) => {
      const known = new Map<string, State>();
      return ({ node, status: { dataType, changed } }) => {
        if (dataType !== 'bounded-counter') return null;
        const type = dataTypeNamed(dataType);
        for (const [key, state] of changed) {
          const all = type.merge(known.get(key) ?? type.bottom, state);
          known.set(key, all);
          const left = netOf(all as BoundedCounterState);
          if (left < 0)
            return message('below-zero', { node, left, state: describeState(key, all, type, nodes) });
        }
        return null;
      };
    },
  },
  {
    name: 'kept-is-there',
    source: 'Almeida et al. 2018, §6, algorithm 2 (acknowledgements)',
    meaning: 'a replica discards a delta only after the peer has received that delta',
    isTestedBy: ({ status }) => status.kept.length > 0,
    observer: (nodes) => {
      const held = new Map<NodeId, Map<string, State>>();
      const changeLogs = new Map<NodeId, ChangeLog>();
      return ({ node, status: { dataType, changed, changes, kept, isFirst } }) => {
        const type = dataTypeNamed(dataType);
        const own = held.get(node) ?? new Map<string, State>();
        held.set(node, own);
        for (const [key, state] of changed) own.set(key, type.merge(own.get(key) ?? type.bottom, state));
        const known = changeLogs.get(node);
        const all: ChangeLog = isFirst || known === undefined ? { changes: [], seen: new Map() } : known;
        changeLogs.set(node, all);
        if (changed.length > 0 && (isFirst || changes > 0))
          all.changes.push({ at: changes, states: changed });
        for (const [peer, through] of kept) {
          const missing = missingAt(type, held.get(peer), all, peer, through);
          if (missing !== null)
            return message('delta-discarded', { node, peer, state: describeState(...missing, type, nodes) });
        }
        return null;
      };
    },
  },
];
