/** The invariants of the causal store, as observers of released statuses. Each costs O(change). */
import { message, type Phrase } from '../../harness/contract/messages/forModels.ts';
import { hash32 } from '../kernel/hash.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import { nodeNumber } from '../../harness/base/ids.ts';
import type { Invariant } from '../kernel/model.ts';
import { counterOf, covers, sumOf, withEntry, type Vector } from '../kernel/vector.ts';
import type { CausalProtocol, Version, Write } from './messages.ts';
import { isLater } from './rules.ts';
import { textOfVector } from './vector.ts';

/** Whether a step applied more than `writes`, which indicates a state transfer. */
function hasJumped(before: Vector, after: Vector, writes: readonly Write[]): boolean {
  return sumOf(after) - sumOf(before) > writes.length;
}

function dotOf({ origin, sequence }: Write): string {
  return `${origin}:${sequence}`;
}

function stampOf({ lamport, origin }: Version): string {
  return `${lamport}@${origin}`;
}

function describeWrite({ key, origin, sequence, dependencies }: Write): Phrase {
  return message('causal-write', { sequence, origin, key, dependencies: textOfVector(dependencies) });
}

export const invariants: readonly Invariant<CausalProtocol>[] = [
  {
    name: 'vector-forward',
    source: 'Ahamad et al. 1995, §3',
    meaning: 'an applied write stays applied, even after a restart',
    observer: () => {
      const previous = new Map<NodeId, Vector>();
      return ({ node, status: { applied } }) => {
        const before = previous.get(node) ?? {};
        previous.set(node, applied);
        if (covers(applied, before)) return null;
        return message('vector-decreased', {
          node,
          before: textOfVector(before),
          applied: textOfVector(applied),
        });
      };
    },
  },
  {
    name: 'causally-closed',
    source: 'Lloyd et al. 2011, §3.1; Bailis et al. 2013, §3.1 (causal cut)',
    meaning:
      "a node applies a write only after the write's dependencies and all earlier writes from the same origin",
    observer: () => {
      const dependencies = new Map<string, Vector>();
      const previous = new Map<NodeId, Vector>();
      return ({ node, status: { applied, writes, isFirst } }) => {
        let now = (isFirst ? null : previous.get(node)) ?? {};
        previous.set(node, applied);
        const jumped = hasJumped(now, applied, writes);
        for (const write of writes) {
          dependencies.set(dotOf(write), write.dependencies);
          const isNext = write.sequence === counterOf(now, write.origin) + 1;
          // Check against the vector after the step, which includes any state transfer in the same step.
          if ((!isNext && !jumped) || !covers(applied, write.dependencies))
            return message('applied-early', { node, write: describeWrite(write), now: textOfVector(now) });
          now = withEntry(now, write.origin, write.sequence);
        }
        for (const [origin, sequence] of Object.entries(applied)) {
          const needed = dependencies.get(`${origin}:${sequence}`) ?? {};
          if (!covers(applied, needed))
            return message('dependency-missing', {
              node,
              sequence,
              origin,
              needed: textOfVector(needed),
              applied: textOfVector(applied),
            });
        }
        return null;
      };
    },
  },
  {
    name: 'writes-know-their-past',
    source: 'Lamport 1978 (clock condition); Lloyd et al. 2011, §3.1',
    meaning:
      'a new write depends on every write that its node has applied, and has a higher Lamport timestamp than any of them',
    observer: () => {
      const previous = new Map<NodeId, { applied: Vector; lamport: number }>();
      return ({ node, status }) => {
        let { applied, lamport } = previous.get(node) ?? { applied: {}, lamport: 0 };
        const self = String(nodeNumber(node));
        for (const write of status.writes) {
          if (write.origin === self && !(covers(write.dependencies, applied) && write.lamport > lamport))
            return message('write-ignores-past', {
              node,
              given: write.lamport,
              write: describeWrite(write),
              applied: textOfVector(applied),
              lamport,
            });
          applied = withEntry(applied, write.origin, write.sequence);
          lamport = Math.max(lamport, write.lamport);
        }
        const seen = status.changed.map(([, version]) => version.lamport);
        previous.set(node, {
          applied: status.applied,
          lamport: seen.reduce((a, b) => Math.max(a, b), lamport),
        });
        return null;
      };
    },
  },
  {
    name: 'numbered-once',
    source: 'Terry et al. 1994, §4 (identifiers of writes)',
    meaning: 'an origin and sequence number identify one write, on all nodes and across restarts',
    observer: () => {
      const known = new Map<string, string>();
      return ({ node, status: { writes } }) => {
        for (const write of writes) {
          const text = JSON.stringify([write.key, write.value, write.lamport]);
          const other = known.get(dotOf(write)) ?? text;
          if (other !== text)
            return message('write-renumbered', { node, write: describeWrite(write), text, other });
          known.set(dotOf(write), text);
        }
        return null;
      };
    },
  },
  {
    name: 'versions-forward',
    source: "Lloyd et al. 2011, §3.3 (Thomas's write rule)",
    meaning: 'a version is only replaced by one that is later in the total order of writes',
    observer: () => {
      const held = new Map<NodeId, Map<string, Version>>();
      return ({ node, status: { changed } }) => {
        const versions = held.get(node) ?? new Map<string, Version>();
        held.set(node, versions);
        for (const [key, version] of changed) {
          const before = versions.get(key);
          versions.set(key, version);
          if (before !== undefined && isLater(before, version))
            return message('older-version', {
              node,
              before: stampOf(before),
              key,
              version: stampOf(version),
            });
        }
        return null;
      };
    },
  },
  {
    name: 'same-vector-same-state',
    source: 'Lloyd et al. 2011, §3.2 (convergent conflict handling)',
    meaning: 'nodes that have applied the same writes have the same state',
    observer: () => {
      const digests = new Map<string, { digest: number; node: NodeId }>();
      const replicas = new Map<NodeId, { stamps: Map<string, string>; digest: number }>();
      return ({ node, status: { applied, changed, isFirst } }) => {
        const fresh = { stamps: new Map<string, string>(), digest: 0 };
        const replica = isFirst ? fresh : (replicas.get(node) ?? fresh);
        replicas.set(node, replica);
        for (const [key, version] of changed) {
          const stamp = `${key} ${stampOf(version)}`;
          const before = replica.stamps.get(key);
          replica.digest ^= hash32(stamp) ^ (before === undefined ? 0 : hash32(before));
          replica.stamps.set(key, stamp);
        }
        const text = textOfVector(applied);
        const known = digests.get(text) ?? { digest: replica.digest, node };
        digests.set(text, known);
        if (known.digest === replica.digest) return null;
        return message('states-differ', { node, otherNode: known.node, vector: text });
      };
    },
  },
];
