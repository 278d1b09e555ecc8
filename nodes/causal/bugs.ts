/**
 * Planted bugs for `--bug NAME`. Each overrides one rule from rules.ts, and the tests include runs that expose it.
 */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import { covers, counterOf } from '../kernel/vector.ts';
import { correctRules, type Rules } from './rules.ts';

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'dependencies-ignored',
    mistake: "a node applies each peer's writes in order, but does not wait for their dependencies",
    revealedBy: 'the causally-closed and ccv checks fail when messages from different nodes are reordered',
    // With frequent anti-entropy, another node may deliver the dependency first.
    options: { syncInterval: 2000 },
    rules: {
      isApplicable: ({ origin, sequence }, applied) => sequence === counterOf(applied, origin) + 1,
    },
  },
  {
    name: 'own-writes-only-as-dependencies',
    mistake: "a write's dependencies omit the writes that its node received from other nodes",
    revealedBy:
      'the writes-know-their-past and ccv checks fail when messages from different nodes are reordered',
    // With frequent anti-entropy, another node may deliver the dependency first.
    options: { syncInterval: 2000 },
    rules: { dependenciesOf: (applied, self) => ({ [self]: counterOf(applied, self) }) },
  },
  {
    name: 'context-ignored',
    mistake: 'a node responds before it has applied what the session has seen',
    revealedBy: 'the ccv check fails when a session moves to a lagging node (sessions=roaming)',
    options: { sessions: 'roaming' },
    needs: { options: { sessions: ['roaming'] } },
    rules: { mayServe: () => true },
  },
  {
    name: 'lamport-not-advanced-on-receive',
    mistake: 'the Lamport clock advances on local writes only',
    revealedBy:
      'the writes-know-their-past and ccv checks fail when a write gets a lower timestamp than a value its client had already read',
    rules: { lamportAfter: (lamport) => lamport },
  },
  {
    name: 'applied-vector-not-journaled',
    mistake: 'journal compaction keeps the versions but drops the vector of applied writes',
    revealedBy:
      'the vector-forward and numbered-once checks fail when a restarted node reuses sequence numbers',
    options: { keptWrites: 1 },
    needs: { fault: 'crashes', defaults: { keptWrites: 1 } },
    rules: { vectorToJournal: () => ({}) },
  },
  {
    name: 'gap-skipped',
    mistake: "a node applies a peer's write although earlier ones are missing, and never fills the gap",
    revealedBy: 'the causally-closed, ccv and convergence checks fail when messages are lost',
    options: { syncInterval: 2000 },
    rules: {
      isApplicable: ({ origin, sequence, dependencies }, applied) =>
        sequence > counterOf(applied, origin) && covers({ ...applied, [origin]: sequence }, dependencies),
    },
  },
  {
    name: 'last-arrival-wins',
    mistake: 'among concurrent writes, the last to arrive wins',
    revealedBy:
      'the same-vector-same-state and convergence checks fail when two nodes write a key concurrently',
    rules: { wins: () => true },
  },
  {
    name: 'state-overwrites',
    mistake: 'a state transfer overwrites newer local versions',
    revealedBy: 'the versions-forward and ccv checks fail when a partitioned node has accepted writes',
    options: { keptWrites: 1 },
    needs: { defaults: { keptWrites: 1 } },
    rules: { winsOfState: () => true },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('causal', correctRules, bugs);
