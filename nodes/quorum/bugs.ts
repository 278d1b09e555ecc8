/**
 * Planted bugs for `--bug NAME`. Each overrides one or two rules from rules.ts. The tests include runs that fail with
 * the bug and pass without it.
 */
import { bugsOf, type Bug } from '../kernel/bugs.ts';
import { majority } from '../kernel/quorum.ts';
import { correctRules, type Rules } from './rules.ts';

const bugs: readonly Bug<Rules>[] = [
  {
    name: 'ack-before-write',
    mistake: 'a replica acknowledges writes without journaling them',
    revealedBy: 'the replica-forward and linearizable checks fail when replicas crash',
    needs: { fault: 'crashes' },
    rules: { versionRecord: () => null },
  },
  {
    name: 'hint-lost-on-crash',
    mistake: 'hints are kept in memory only',
    revealedBy: 'the hints-durable check fails when a coordinator crashes while another node is down',
    options: { level: 'ONE', readRepair: 'off', antiEntropyInterval: 0 },
    needs: { options: { handoff: ['on'] }, fault: 'crashes' },
    rules: { journalsHints: false },
  },
  {
    name: 'hint-overwrites-newer',
    mistake: "a delivered hint overwrites the replica's value regardless of timestamps",
    revealedBy:
      'the replica-forward and linearizable checks fail when a node is down or partitioned for a while',
    options: { antiEntropyInterval: 0 },
    nodes: 3,
    needs: { options: { handoff: ['on'] } },
    rules: {
      replaces: (offered, held, isHandoff) => isHandoff || correctRules.replaces(offered, held, false),
    },
  },
  {
    name: 'hints-count-as-writes',
    mistake: 'a hint for an unreachable replica counts towards the write quorum',
    revealedBy: 'the promise-kept and linearizable checks fail when a coordinator is partitioned',
    options: { r: 1, w: 3 },
    nodes: 3,
    needs: { options: { handoff: ['on'] } },
    rules: {
      count: (reached) => correctRules.count(reached) + (reached.areHinted ? reached.silent : 0),
    },
  },
  {
    name: 'no-write-back',
    mistake: 'a read returns before its write-back completes',
    revealedBy:
      'the promise-kept and linearizable checks fail when links are slow (one read sees a write, the next does not)',
    options: { r: 1, w: 3 },
    nodes: 3,
    needs: { options: { readRepair: ['sync'] } },
    rules: { awaitsRepair: false },
  },
  {
    name: 'no-timestamp-query',
    mistake: "a coordinator picks a write's timestamp from local state, without querying a quorum",
    revealedBy:
      'the linearizable check fails when a coordinator that was partitioned or down acknowledges a write that no later read sees',
    needs: { options: { timestamps: ['logical'] } },
    rules: { queriesHighest: false },
  },
  {
    name: 'quorum-of-live-nodes',
    mistake: 'a majority of the reachable replicas counts as a quorum',
    revealedBy: 'the promise-kept and linearizable checks fail during partitions',
    rules: {
      needed: (quorum, { replicas, silent }) => Math.min(quorum, majority(replicas - silent)),
    },
  },
  {
    name: 'definite-error-after-write',
    mistake: 'a write that missed its quorum is reported as failed, although some replicas may have it',
    revealedBy:
      'the linearizable and only-written checks fail during partitions (a read returns the failed write)',
    options: { r: 1, w: 3 },
    nodes: 3,
    rules: { outcomeOfIssued: 'temporarily-unavailable' },
  },
  {
    name: 'counts-same-replica-twice',
    mistake: 'two responses from one replica count as two replicas',
    revealedBy: 'the promise-kept and linearizable checks fail when messages are lost, delayed or duplicated',
    options: { requestTimeoutMs: 2000 },
    rules: { count: ({ answered }) => answered.length },
  },
  {
    name: 'last-range-skipped',
    mistake: 'anti-entropy skips the last key range in which two replicas differ',
    revealedBy: 'the convergence check fails after a partition (handoff=off, readRepair=off, r=1, w=1)',
    options: { level: 'ONE', readRepair: 'off', handoff: 'off' },
    needs: { defaults: { level: 'ONE', readRepair: 'off', handoff: 'off' } },
    rules: { differing: (positions) => positions.slice(0, -1) },
  },
];

export const { bugSpecs, rulesOf } = bugsOf('quorum', correctRules, bugs);
