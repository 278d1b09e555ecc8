/**
 * Which directed test exposes each planted bug, with the bug's own options, and why none exposes the remaining bugs.
 */
import assert from 'node:assert/strict';
import { models } from '../../../nodes/index.ts';
import { protocolBugs } from '../../../nodes/kernel/processConfig.ts';
import { directedTestNamed } from '../../../harness/directed/index.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { assertNoFalseCause } from '../../reports/acceptableCauses.ts';
import { describeDeeper } from '../../depth.ts';
import { passingSeeds, play, type Played, type PlayOptions } from './simulated.ts';

type ExposedBy = readonly [test: string, under?: Pick<PlayOptions, 'options' | 'nodes'>];

/** With five nodes, only the wrong node can be elected. */
const five = { nodes: 5 } as const;

const exposed: Readonly<Record<string, Readonly<Record<string, ExposedBy>>>> = {
  raft: {
    'term-not-persisted': ['term-used-again'],
    'log-not-persisted': ['forgets-after-kill'],
    'old-term-committed-by-count': ['leader-lost'],
    'majority-off-by-one': ['minority-of-two'],
    'votes-twice': ['two-candidates', { nodes: 3 }],
    'truncates-always': ['overtaken-entries'],
    'no-election-restriction': ['late-node-leads'],
    'election-restriction-by-length': ['longer-log-leads'],
    'accepts-stale-append': ['late-entries'],
    'no-previous-term-check': ['old-leader-returns'],
    'match-from-last': ['confirmed-unsent'],
    'ack-before-commit': ['no-majority'],
    'definite-error-after-append': ['failed-but-stored'],
    'statements-split': ['half-a-transfer'],
    'no-request-dedup': ['sent-twice'],
    'sessions-not-in-snapshot': ['sent-again-after-restart'],
    'stale-leader-read': ['old-leader-reads'],
    'read-confirmed-by-old-acks': ['late-confirmations'],
    'lease-too-long': ['old-leader-reads'],
    'commit-not-journaled': ['older-after-restart'],
    'follower-read-without-index': ['stale-read'],
    'quorum-read-of-commit-index': ['leader-lost'],
    'definite-error-after-send': ['failed-but-stored'],
    'retries-unsafe': ['sent-twice'],
    'stale-leader-cached': ['old-leader-reads'],
  },
  'leader-follower': {
    'no-fencing': ['old-leader-returns'],
    'ack-before-replication': ['no-majority'],
    'counts-same-follower-twice': ['minority-of-two'],
    'ack-received-not-persisted': ['followers-forget'],
    'promotes-any-follower': ['late-node-leads', five],
    'rejoin-keeps-suffix': ['old-leader-returns'],
    'gap-skipped': ['old-leader-returns'],
    'snapshot-without-sessions': ['sent-again-after-restart'],
    'statements-split': ['half-a-transfer'],
    'stale-leader-read': ['old-leader-reads'],
    'shows-unconfirmed': ['unconfirmed-shown'],
    'follower-read-without-index': ['no-majority'],
    'retries-unsafe': ['sent-twice'],
    'definite-error-after-send': ['failed-but-stored', { options: { proxyReads: 'quorum' } }],
    'stale-leader-cached': ['old-leader-reads'],
  },
  quorum: {
    'ack-before-write': ['forgets-after-kill'],
    'hint-lost-on-crash': ['hint-forgotten'],
    'hint-overwrites-newer': ['old-hint-wins', { options: { antiEntropyInterval: 0 } }],
    'hints-count-as-writes': ['read-one-write-all'],
    'no-write-back': ['read-one-write-all'],
    'no-timestamp-query': ['late-writer'],
    'quorum-of-live-nodes': ['no-majority'],
    'definite-error-after-write': ['read-one-write-all'],
    'counts-same-replica-twice': ['minority-of-two', { options: { requestTimeoutMs: 2000 } }],
    'last-range-skipped': ['missed-write', { options: { handoff: 'off' } }],
  },
  eventual: {
    'merge-keeps-local-clock': ['older-wins'],
    'receive-ticks-clock': ['copy-wins'],
    'counter-not-durable': ['written-after-restart'],
    'tombstone-dropped': ['deleted-comes-back'],
    'missing-entry-as-equal': ['conflict'],
    'first-key-tie-break': ['conflict-of-three'],
    'put-ignores-context': ['older-wins', { options: { resolve: 'siblings' } }],
    'unreachable-peer-given-up': ['missed-while-away'],
  },
  crdt: {
    'merge-adds': ['sum-overwritten'],
    'decrements-in-same-map': ['subtraction-undone'],
    'counter-not-durable': ['counter-forgotten'],
    'remove-unseen': ['removed-comes-back'],
    'dot-reused-after-restart': ['added-after-restart'],
    'lww-by-arrival': ['older-wins'],
    'mv-keeps-dominated': ['older-wins', { options: { type: 'mv-register' } }],
    'escrow-without-transfer-record': ['sold-twice'],
    'delta-dropped-on-loss': ['missed-additions', { options: { sync: 'delta' } }],
  },
  causal: {
    'dependencies-ignored': ['effect-before-cause'],
    'own-writes-only-as-dependencies': ['effect-before-cause'],
    'context-ignored': ['seen-elsewhere'],
    'lamport-not-advanced-on-receive': ['older-wins'],
    'gap-skipped': ['missed-while-away'],
    'last-arrival-wins': ['conflict'],
    'applied-vector-not-journaled': ['numbered-again'],
    'state-overwrites': ['state-replaced'],
  },
};

const votes = 'needs a vote that arrives late, or is requested again, in the term in which it was cast';
const overtaking = 'needs a snapshot that is overtaken by later entries';
const preVote =
  'needs a vote that arrives late or is requested again, but pre-vote stops such a candidate first';
const moment = 'needs an operation within the few milliseconds of a leader change or an exchange';
const likely = 'needs two simultaneous events: slow links make that likely, but never certain';
const members = 'membership changes go to the current leader, so none can be left at a partitioned one';

/** `npm run sim` and random runs find these. */
const unexposed: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  raft: {
    'vote-not-persisted': preVote,
    'stale-votes-counted': preVote,
    'restart-votes-at-once': 'a process takes longer to start than a lease takes to expire',
    'commit-past-last-new-entry':
      'the next message replaces the wrong entries, unless it is lost just as the leader changes',
    'installs-older-snapshot': overtaking,
    'read-before-own-term-commit': likely,
    'lease-from-receive-time': moment,
    'lease-survives-transfer': 'neither clients nor faults request a leadership transfer',
    'members-changed-before-own-commit': members,
    'two-changes-at-once': members,
  },
  'leader-follower': { 'promise-not-persisted': votes },
  quorum: {},
  eventual: {},
  crdt: {},
  causal: {},
};

describeDeeper('planted bugs', (isDeep) => {
  const seeds = passingSeeds(isDeep).slice(0, 4);

  for (const model of models) {
    it(`${model.name}: each bug has a directed test that exposes it, or a reason why none does`, () => {
      const known = [...Object.keys(exposed[model.name] ?? {}), ...Object.keys(unexposed[model.name] ?? {})];
      assert.deepEqual(
        known.sort(),
        protocolBugs(model)
          .map(({ name }) => name)
          .sort(),
      );
    });

    for (const [bug, [name, under = {}]] of Object.entries(exposed[model.name] ?? {}))
      it(`${model.name}: ${name} exposes ${bug} with every seed and no false cause, and passes without it`, () => {
        const test = directedTestNamed(name);
        assert(test !== undefined);
        const bugOptions = protocolBugs(model).find((spec) => spec.name === bug)?.options;
        const setting = { ...under, options: { ...bugOptions, ...under.options } };
        // With default settings, directedTests.test.ts makes the same assertion about the run without the bug.
        const isCovered =
          test.models.includes(model.name) && !under.nodes && Object.keys(setting.options).length === 0;
        for (const seed of seeds) {
          const trace = new Trace();
          const wrong: Played = play(test, model, { ...setting, seed, bug, trace });
          assert.equal(wrong.results.valid, false, `with the bug, seed ${seed}`);
          assertNoFalseCause(`${model.name} ${bug}`, { ...wrong, trace: trace.recorded() });
          if (isCovered) continue;
          const { results }: Played = play(test, model, { ...setting, seed });
          assert.deepEqual([results.valid, results.reasons], [true, []], `without it, seed ${seed}`);
        }
      });
  }

  it('raft: the lock and queue tests also expose log-not-persisted', () => {
    const raft = models.find(({ name }) => name === 'raft') ?? assert.fail();
    for (const name of ['lock-forgotten', 'queue-forgotten']) {
      const test = directedTestNamed(name) ?? assert.fail();
      for (const seed of seeds)
        assert.equal(play(test, raft, { seed, bug: 'log-not-persisted' }).results.valid, false, name);
    }
  });
});
