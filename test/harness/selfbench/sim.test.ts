import assert from 'node:assert/strict';
import { benchSim, summaryOf } from '../../../harness/selfbench/sim.ts';
import { nativeCases, programCase } from '../../../harness/selfbench/simCases.ts';
import { comparedWithTarget, simSpeedLine } from '../../../harness/cli/bench/self.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';

describe('bench:sim', () => {
  it('summarizes its rounds in a form that matches the schema', () => {
    const round = (wallMs: number) => ({ wallMs, cpuMs: 2 * wallMs, operations: 600 }) as const;
    const summary = summaryOf(2, [round(90), round(60), round(30)]);
    assert.deepEqual(schemaProblems('benchSim', JSON.parse(JSON.stringify(summary))), []);
    assert.equal(summary.seedsPerMinute, 2000);
    assert.equal(summary.cpuMsPerSeed, 60);
    assert.equal(summary.operationsPerSeed, 300);
  });

  it('counts only the seeds that ran, if a campaign stops early', async () => {
    const { seeds, operationsPerSeed } = await benchSim({
      sim: ['sh', '-c', `echo '{"seeds": 4, "operations": 120}'; exit 1`],
      jepsen: [],
      timed: { flags: [], seeds: 100, aims: {}, mayFail: true },
      seeds: 100,
      rounds: 1,
      signal: new AbortController().signal,
      onRound: () => undefined,
    });
    assert.deepEqual([seeds, operationsPerSeed], [4, 30]);
  });

  it("prints no CPU time for a user's program, whose processes may not be counted", () => {
    const summary = summaryOf(2, [{ wallMs: 3000, cpuMs: 600, operations: 120 }]);
    const own = programCase(['--submission', 'store']);
    assert.equal(simSpeedLine(summary, own), '40 seeds per minute; 60 operations per seed');
    assert.equal(
      simSpeedLine(summary, nativeCases.go),
      '40 seeds per minute; 300.0 ms of CPU time and 60 operations per seed',
    );
  });

  it('compares a program with its real runs, and a server with real time', () => {
    const measured = summaryOf(9, [{ wallMs: 60_000, cpuMs: 50_000, operations: 90, virtualMs: 150_000 }]);
    const java = { ...measured, ...nativeCases.java.aims, realRunsPerMinute: 2.5 };
    const etcd = { ...measured, ...nativeCases.etcd.aims };
    assert.match(comparedWithTarget(java), /^3\.6 times as fast .* the target is 4 times$/);
    assert.equal(comparedWithTarget(etcd), '2.5 virtual seconds per second; the target is 2');
    for (const summary of [java, etcd]) assert.deepEqual(schemaProblems('benchSim', summary), []);
  });
});
