/** The invariants of the eventual store, as observers of released statuses. Each costs O(change). */
import type { NodeId } from '../../harness/base/ids.ts';
import { nodeNumber } from '../../harness/base/ids.ts';
import { message, phrase, type Phrase } from '../../harness/contract/messages/forModels.ts';
import type { Invariant } from '../kernel/model.ts';
import { vectorText } from '../kernel/notation.ts';
import { counterOf, covers } from '../kernel/vector.ts';
import { textOfClock } from './clock.ts';
import type { EventualProtocol } from './messages.ts';
import { obsoletes, textOfJson, type Version, type Versions } from './versions.ts';

/** Builds an observer that compares a key's versions on a node with the previous ones, including across restarts. */
function observeChanges(
  check: (node: NodeId, key: string, now: Versions, before: Versions) => Phrase | null,
): ReturnType<Invariant<EventualProtocol>['observer']> {
  const held = new Map<NodeId, Map<string, Versions>>();
  return ({ node, status }) => {
    const before = held.get(node) ?? new Map<string, Versions>();
    const current = status.isFirst ? new Map<string, Versions>() : before;
    held.set(node, current);
    const changes = new Map(status.changed);
    const gone = status.isFirst ? [...before.keys()].filter((key) => !changes.has(key)) : [];
    for (const [key, now] of [...changes, ...gone.map((key) => [key, [] as Versions] as const)]) {
      const problem = check(node, key, now, before.get(key) ?? []);
      if (problem !== null) return problem;
      current.set(key, now);
    }
    return null;
  };
}

/** Whether two versions are the same write. Compares by value, since restarts and replication copy objects. */
function isCopy(one: Version, other: Version): boolean {
  return (
    one.by === other.by &&
    one.since === other.since &&
    textOfClock(one.clock) === textOfClock(other.clock) &&
    textOfJson(one.value) === textOfJson(other.value)
  );
}

function describeVersions(key: string, versions: Versions, nodes: readonly NodeId[]): Phrase {
  const texts = versions.map(({ value, clock }) => `${textOfJson(value)} ${vectorText(clock, nodes)}`);
  return phrase`${key} = ${texts.length === 0 ? message('nothing') : message('and', { parts: texts })}`;
}

export const invariants: readonly Invariant<EventualProtocol>[] = [
  {
    name: 'nothing-forgotten',
    source: 'Shapiro et al. 2011, §2.2 (monotonic semilattice)',
    meaning: 'a node keeps each version until a causally later one replaces it, even across restarts',
    observer: (nodes) =>
      observeChanges((node, key, now, before) => {
        const forgotten = before.find(
          (old) => !now.some((version) => isCopy(version, old) || obsoletes(version, old)),
        );
        if (forgotten === undefined) return null;
        return message('version-lost', {
          node,
          lost: describeVersions(key, [forgotten], nodes),
          now: describeVersions(key, now, nodes),
        });
      }),
  },
  {
    name: 'counters-grow',
    source: 'Parker et al. 1983, §3; Preguiça et al. 2012, §4 (dots are unique)',
    meaning:
      "a node's counter in a key's vector clock grows only when that node writes, and no count is reused",
    observer: (nodes) => {
      const given = new Map<string, number>();
      return ({ node, status: { write, changed, isFirst } }) => {
        const self = String(nodeNumber(node));
        for (const [key, versions] of changed) {
          const name = `${self} ${key}`;
          const last = given.get(name) ?? 0;
          const wrote = write?.key === key ? counterOf(write.clock, self) : null;
          if (wrote !== null && wrote <= last) return message('counter-reused', { node, key, wrote, last });
          const own = versions.find(({ by }) => by === self);
          const held = own === undefined ? 0 : counterOf(own.clock, self);
          // After a crash, a write that was journaled but not yet released may or may not be present.
          if (held > (wrote ?? last) && !isFirst)
            return message('counter-invented', {
              node,
              versions: describeVersions(key, versions, nodes),
              held,
            });
          given.set(name, Math.max(last, held, wrote ?? 0));
        }
        return null;
      };
    },
  },
  {
    name: 'clock-covers-context',
    source: 'DeCandia et al. 2007, §4.4',
    meaning: "a write's clock dominates the context that its client sent",
    isTestedBy: ({ status: { write } }) => write !== null && Object.keys(write.context).length > 0,
    observer:
      (nodes) =>
      ({ node, status: { write } }) => {
        if (write === null || covers(write.clock, write.context)) return null;
        const [given, seen] = [vectorText(write.clock, nodes), vectorText(write.context, nodes)];
        return message('context-ignored', { node, key: write.key, given, seen });
      },
  },
  {
    name: 'one-value-per-version',
    source: 'Parker et al. 1983, §3',
    meaning: 'versions with the same clock have the same value, at all nodes',
    observer: (nodes) => {
      const values = new Map<string, string>();
      return ({ node, status: { changed } }) => {
        for (const [key, versions] of changed) {
          for (const version of versions) {
            const name = JSON.stringify([key, textOfClock(version.clock), version.by ?? null]);
            const value = textOfJson(version.value);
            const known = values.get(name) ?? value;
            if (known !== value)
              return message('clock-reused', {
                node,
                version: describeVersions(key, [version], nodes),
                known,
              });
            values.set(name, value);
          }
        }
        return null;
      };
    },
  },
];
