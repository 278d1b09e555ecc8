import assert from 'node:assert/strict';
import { summaryOf } from '../../../../harness/bench/self/sim.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';

describe('bench:sim', () => {
  it('summarizes its rounds in a form that matches the schema', () => {
    const round = (wallMs: number) => ({ wallMs, cpuMs: 2 * wallMs, operations: 600 }) as const;
    const summary = summaryOf(2, [round(90), round(60), round(30)]);
    assert.deepEqual(schemaProblems('benchSim', JSON.parse(JSON.stringify(summary))), []);
    assert.equal(summary.seedsPerMinute, 2000);
    assert.equal(summary.cpuMsPerSeed, 60);
    assert.equal(summary.operationsPerSeed, 300);
  });
});
