/** The tests of Raft's rules find one-line mistakes in a Python Raft, whose messages and timeouts they do not know. */
import assert from 'node:assert/strict';
import { directedTestNamed } from '../../../harness/directed/index.ts';
import { remove, replace } from '../../../harness/grading/catalogue/edits.ts';
import { itLong, itLongUnless } from '../../depth.ts';
import { missingProgram, needs } from '../../programs.ts';
import { playVariant, variantOf } from './variants.ts';

/** The catalogue's mistakes, by test. The reference Raft has planted bugs for the other tests. */
const mistakes = {
  'vote-forgotten': 'vote-in-memory',
  'late-votes': 'counts-late-votes',
  'shorter-log-campaigns': 'compares-terms-only',
  'older-log-campaigns': 'longer-log-wins',
  'old-leader-meets-follower': 'follows-old-leader',
  'old-term-committed': 'commits-old-terms',
  'replaced-but-acknowledged': 'keeps-conflicts',
  'replaced-entries-return': 'truncates-in-memory',
};

describe("the tests of Raft's rules", () => {
  beforeEach(function () {
    needs(this, missingProgram('python3'));
  });

  for (const [test, mistake] of Object.entries(mistakes))
    itLongUnless(test === 'late-votes')(
      `${test} finds its mistake, by an invariant that it names`,
      async () => {
        const [failure] = (await playVariant(test, { ...variantOf('raft', mistake), hasState: true }))
          .failures;
        const named: readonly string[] = directedTestNamed(test)?.invariants ?? [];
        assert(named.includes(failure?.kind ?? ''), failure?.explanation);
      },
    );

  for (const [name, size, styles, hasState] of [
    ['old-batch-committed', 2, [], false],
    ['old-batch-committed', 1, [], true],
    ['old-batch-committed', 16, ['backs-off-by-one'], true],
    ['large-batch-committed', 16, [], false],
    ['large-batch-committed', 128, [], true],
    ['large-batch-committed', 128, [], false],
  ] as const)
    itLong(`${name} finds Figure 8 behind a no-op, in batches of ${size}`, async () => {
      const batches = replace('"entries": entries,', `"entries": entries[:${size}],`);
      const variant = variantOf('raft', ...styles, batches, remove(' and log[index]["term"] == node.term'));
      const { failures } = await playVariant(name, { ...variant, hasState });
      assert.equal(failures[0]?.kind, hasState ? 'leader-completeness' : 'linearizable');
    });

  // directedTests.test.ts plays all of them on the reference Raft, in which pre-vote keeps these situations from arising.
  for (const test of ['vote-forgotten', 'late-votes', 'older-log-campaigns'])
    itLongUnless(test === 'late-votes')(`${test} passes a correct program`, async () => {
      const { failures, unknown, vacuous } = await playVariant(test, {
        ...variantOf('raft'),
        hasState: true,
      });
      assert.deepEqual([failures, unknown, vacuous], [[], 0, 0]);
    });
});
