/** A few mistakes against the tests that find them, in other styles. test/long/styles.ts checks the catalogue's whole rule. */
import assert from 'node:assert/strict';
import { whyNotGradable } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { writeVariant, type Variant } from '../../../../harness/grading/catalogue/variant.ts';
import { choose } from '../../../../harness/text/choice.ts';
import { itLong, itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { failureIn } from '../simulation/failureIn.ts';
import { deductions, losesPoints, rubricOf } from './rule.ts';

/** `kind` is that of the failure in the mistake's own test. No pace is measured, so the style must have an ordinary one. */
const pinned: readonly (readonly [
  model: string,
  style: string | undefined,
  mistake: string,
  kind: string,
])[] = [
  ['causal', 'ten-updates-a-message', 'ignores-causes', 'ccv'],
  ['crdt', undefined, 'one-total', 'no-lost-writes'],
  ['eventual', 'open-connections', 'wall-clock', 'no-lost-writes'],
  ['leader-follower', 'first-node-starts', 'leader-reads-locally', 'linearizable'],
  ['quorum', 'waits-for-all', 'version-wraps', 'linearizable'],
  ['raft', 'forwards', 'votes-twice', 'linearizable'],
];

describe('a sample of styles against mistakes', () => {
  const folder = temporaryFolder();

  function needsMachineFor(context: Mocha.Context, variant: Variant): void {
    const why = whyNotGradable(variant, writeVariant(variant, folder()));
    needs(context, why === undefined ? [] : [why]);
  }

  for (const [model, styleName, mistakeName, kind] of pinned) {
    const family = families.find((each) => each.model === model)!;
    const style = styleName === undefined ? undefined : choose('style', family.styles, styleName);
    const mistake = choose('mistake', family.mistakes, mistakeName);

    const test = itLongUnless(model === 'eventual');
    test(`${model}: the test of ${mistakeName} finds it in the style ${styleName ?? 'base'}`, async function () {
      const variant = { family, style, mistake };
      needsMachineFor(this, variant);
      assert.equal(await failureIn(writeVariant(variant, folder()), mistake.test!), kind);
    });

    itLong(`${model}: the test of ${mistakeName} passes the style ${styleName ?? 'base'}`, async function () {
      needsMachineFor(this, { family, style });
      assert.equal(await failureIn(writeVariant({ family, style }, folder()), mistake.test!), undefined);
    });
  }

  describe('crdt: rare gossip', () => {
    const family = families.find(({ model }) => model === 'crdt')!;
    const style = choose('style', family.styles, 'gossip-30s');
    const mistake = choose('mistake', family.mistakes, 'share-wraps');

    itLong('does not spare a program the updates of a long life', async function () {
      needsMachineFor(this, { family, style });
      assert.equal(
        await losesPoints({ family, style, mistake }, rubricOf(family, 'sim', ['many-additions'])),
        true,
      );
    });

    itLong('costs a correct program nothing', async function () {
      needsMachineFor(this, { family, style });
      assert.deepEqual(await deductions({ family, style }, rubricOf(family, 'sim', ['many-additions'])), []);
    });
  });

  itLong('raft: followers that forward do not hide which node leads after an election', async function () {
    const family = families.find(({ model }) => model === 'raft')!;
    const style = family.styles.find(({ name }) => name === 'forwards')!;
    const mistake = family.mistakes.find(({ name }) => name === 'votes-twice')!;
    const rubric = rubricOf(family, 'sim', ['two-candidates']);
    needsMachineFor(this, { family, style });
    assert.deepEqual(await deductions({ family, style, hasState: false }, rubric), []);
    assert.equal(await losesPoints({ family, style, mistake, hasState: false }, rubric), true);
  });
});
