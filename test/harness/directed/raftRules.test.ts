/** The tests of Raft's rules find one-line mistakes in a Python Raft, whose messages and timeouts they do not know. */
import assert from 'node:assert/strict';
import { directedTestNamed } from '../../../harness/directed/index.ts';
import { remove, replace } from '../../../harness/grading/catalogue/edits.ts';
import { itFurther, itLong } from '../../depth.ts';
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

  // A release grades these mistakes and their base program with the whole rubric.
  const defineFor = (test: string): typeof itLong => (test === 'late-votes' ? it : itFurther);

  for (const [test, mistake] of Object.entries(mistakes))
    defineFor(test)(`${test} finds its mistake, by an invariant that it names`, async () => {
      const [failure] = (await playVariant(test, { ...variantOf('raft', mistake), hasState: true })).failures;
      const named: readonly string[] = directedTestNamed(test)?.invariants ?? [];
      assert(named.includes(failure?.kind ?? ''), failure?.explanation);
    });

  for (const [define, name, size, styles, hasState] of [
    [itLong, 'old-batch-committed', 2, [], false],
    [itFurther, 'old-batch-committed', 1, [], true],
    [itFurther, 'old-batch-committed', 16, ['backs-off-by-one'], true],
    [itFurther, 'large-batch-committed', 16, [], false],
    [itLong, 'large-batch-committed', 128, [], true],
    [itFurther, 'large-batch-committed', 128, [], false],
  ] as const)
    define(`${name} finds Figure 8 behind a no-op, in batches of ${size}`, async () => {
      const batches = replace('"entries": entries,', `"entries": entries[:${size}],`);
      const variant = variantOf('raft', ...styles, batches, remove(' and log[index]["term"] == node.term'));
      const { failures } = await playVariant(name, { ...variant, hasState });
      assert.equal(failures[0]?.kind, hasState ? 'leader-completeness' : 'linearizable');
    });

  // directedTests.test.ts plays all of them on the reference Raft, in which pre-vote keeps these situations from arising.
  for (const test of ['vote-forgotten', 'late-votes', 'older-log-campaigns', 'replaced-entries-return'])
    defineFor(test)(`${test} passes a correct program`, async () => {
      const { failures, unknown, vacuous } = await playVariant(test, {
        ...variantOf('raft'),
        hasState: true,
      });
      assert.deepEqual([failures, unknown, vacuous], [[], 0, 0]);
    });
});
