import assert from 'node:assert/strict';
import { stagesOf } from './stages.ts';

describe('the stages of a mutation test', () => {
  const cost = (cpuSeconds: number) => ({ cpuSeconds, seconds: cpuSeconds, cores: 1, usesSystem: false });
  const costs = { laws: cost(20), owners: cost(5), table: cost(0.1) };

  it('are all quick files together, and then each other file by its cost', () => {
    assert.deepEqual(stagesOf(['laws', 'table', 'owners', 'new'], costs), [
      ['table', 'new'],
      ['owners'],
      ['laws'],
    ]);
  });

  it('are never empty, since mocha would then choose files itself', () => {
    assert.deepEqual(stagesOf(['laws'], costs), [['laws']]);
  });
});
