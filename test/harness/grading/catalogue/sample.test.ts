/** A seeded sample of the catalogue's rule, in virtual time. ORDEAL_STYLE_SEED draws another. */
import assert from 'node:assert/strict';
import { createPrng } from '../../../../harness/base/prng.ts';
import { whyNotGradable } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { families } from '../../../../harness/grading/catalogue/index.ts';
import { variantName, writeVariant, type Variant } from '../../../../harness/grading/catalogue/variant.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { deductions, harmfulIn, isCaught, losesPoints, rubricOf } from './rule.ts';

const seed = process.env['ORDEAL_STYLE_SEED'] ?? '1';
const pairsPerModel = 1;

describe('a sample of styles against mistakes', () => {
  const folder = temporaryFolder();

  function needsMachineFor(context: Mocha.Context, variant: Variant): void {
    const why = whyNotGradable(variant, writeVariant(variant, folder()));
    needs(context, why === undefined ? [] : [why]);
  }

  it('crdt: rare gossip does not spare a program the updates of a long life', async function () {
    const family = families.find(({ model }) => model === 'crdt')!;
    const style = family.styles.find(({ name }) => name === 'gossip-30s')!;
    const mistake = family.mistakes.find(({ name }) => name === 'share-wraps')!;
    const rubric = rubricOf(family, 'sim', ['many-additions']);
    needsMachineFor(this, { family, style });
    assert.deepEqual(await deductions({ family, style }, rubric), []);
    assert.equal(await losesPoints({ family, style, mistake }, rubric), true);
  });

  it('raft: followers that forward do not hide which node leads after an election', async function () {
    const family = families.find(({ model }) => model === 'raft')!;
    const style = family.styles.find(({ name }) => name === 'forwards')!;
    const mistake = family.mistakes.find(({ name }) => name === 'votes-twice')!;
    const rubric = rubricOf(family, 'sim', ['two-candidates']);
    needsMachineFor(this, { family, style });
    assert.deepEqual(await deductions({ family, style, hasState: false }, rubric), []);
    assert.equal(await losesPoints({ family, style, mistake, hasState: false }, rubric), true);
  });

  for (const family of families) {
    const prng = createPrng(`styles/${seed}/${family.model}`);
    for (const style of prng.shuffle(family.styles).slice(0, pairsPerModel)) {
      const correct = { family, style, hasState: prng.chance(0.5) };
      const mistake = prng.pick(harmfulIn(family, style).filter(({ test }) => test !== undefined));
      const mistaken = { ...correct, mistake };
      const test = mistake.test!;

      it(`${family.model}: ${style.name} passes ${test}`, async function () {
        needsMachineFor(this, correct);
        assert.deepEqual(await deductions(correct, rubricOf(family, 'sim', [test])), []);
      });

      it(`${family.model}: ${variantName(mistaken)} is caught`, async function () {
        needsMachineFor(this, mistaken);
        assert.equal(await isCaught(mistaken, 'sim'), true);
      });
    }
  }
});
