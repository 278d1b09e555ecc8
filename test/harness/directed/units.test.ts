/** The reference models are correct programs of other designs than the units' solutions. */
import assert from 'node:assert/strict';
import type { DirectedTest, RunCondition } from '../../../harness/directed/directedTest.ts';
import { directedTestNamed } from '../../../harness/directed/index.ts';
import { readWriteQuorumTests } from '../../../harness/directed/units/readWriteQuorums.ts';
import { modelNamed } from '../../../nodes/index.ts';
import { play, type PlayOptions } from './simulated.ts';

/** The kinds of the anomalies, or null if the result is unknown. */
function anomaliesOf(name: string, options: PlayOptions['options'] = {}): readonly string[] | null {
  const test = directedTestNamed(name) ?? assert.fail(name);
  const { results } = play(test, modelNamed(test.models[0]!) ?? assert.fail(), { options });
  if (results.valid === 'unknown') return null;
  return Object.values(results.checkers).flatMap(({ anomalies }) => anomalies.map(({ kind }) => kind));
}

function overwritesQuickly({ steps }: DirectedTest): boolean {
  const writtenMs = new Map<unknown, number>();
  let nowMs = 0;
  for (const step of steps) {
    if ('wait' in step && typeof step.wait === 'number') nowMs += step.wait;
    if (!('ask' in step) || step.ask !== 'write' || step.expect === 'refusal') continue;
    if (nowMs - (writtenMs.get(step.key) ?? -Infinity) <= 1000) return true;
    writtenMs.set(step.key, nowMs);
  }
  return false;
}

describe('the tests of the units without a leader', () => {
  const gossiping = [
    'each-serves-alone',
    'agrees-in-time',
    'later-write-wins',
    'older-comes-late',
    'conflicts-settle',
    'clocks-compare',
    'increments-count-once',
    'increments-arrive-in-time',
  ];
  for (const name of gossiping)
    it(`${name}: the reference model passes it at the longest interval allowed`, () => {
      assert.deepEqual(anomaliesOf(name, { syncInterval: 5000 }), []);
    });

  for (const name of [
    'writes-need-quorum',
    'reads-need-quorum',
    'serves-without-each-node',
    'large-read-quorum',
  ])
    it(`${name}: the reference model passes it`, () => {
      assert.deepEqual(anomaliesOf(name), []);
    });

  it('overwrite a key of a quorum store within a second in only one test', () => {
    assert.deepEqual(
      readWriteQuorumTests.filter(overwritesQuickly).map(({ name }) => name),
      ['reads-need-quorum'],
    );
  });

  it('skip a step whose condition the run does not meet', () => {
    const test = directedTestNamed('writes-need-quorum')!;
    const isPlayed = (onlyIf: RunCondition): boolean => {
      const steps = [{ ask: 'read', key: 'conditional', at: 1, onlyIf }] as const;
      const { history } = play({ ...test, steps }, modelNamed('quorum')!);
      return history.some(({ key }) => key === 'conditional');
    };
    // These runs of a reference model do not report samples, as a program's simulation does.
    assert.deepEqual([isPlayed('sizes-passed'), isPlayed('virtual-time')], [true, false]);
  });

  it('end at the first missed deadline', () => {
    assert.deepEqual(anomaliesOf('agrees-in-time', { syncInterval: 30_000 }), ['not-repaired']);
    assert.deepEqual(anomaliesOf('increments-arrive-in-time', { syncInterval: 30_000 }), ['not-repaired']);
  });
});
