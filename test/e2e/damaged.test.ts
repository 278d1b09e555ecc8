/** A program that is damaged in a general way passes no command, and the same program without the damage passes all. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mergeShards, readShard } from '../../harness/campaign/shards.ts';
import { simulate } from '../../harness/campaign/simulate.ts';
import { campaignJson } from '../../harness/cli/sim/summary.ts';
import { runTest } from '../../harness/engine/runTest.ts';
import { grade } from '../../harness/grading/grade.ts';
import { simulateInProcess } from '../harness/campaign/inProcess.ts';
import { temporaryFolder } from './folder.ts';

/** The damage, the verdict of a campaign, the status of a simulated item, and the first reason of a real run. */
const rows = [
  ['none', true, 'passed', /^$/],
  ['hangs', 'unknown', 'vacuous', /too little to check/],
  ['hangs on writes', 'unknown', 'vacuous', /too little to check/],
  ['refuses writes', 'unknown', 'vacuous', /too little to check.* 503/],
  ['refuses reads', 'unknown', 'vacuous', /attempts to read .* 503/],
  ['serves one request', 'unknown', 'vacuous', /too little to check/],
  ['dies on a message', false, 'withheld', /stopped by itself/],
] as const;

const system = { model: 'crdt', nodes: 2, durable: false };
const seeds = 6;

for (const [damage, verdict, status, reason] of rows)
  describe(damage === 'none' ? 'an undamaged program' : `a program that ${damage}`, function () {
    this.timeout(180_000);
    const folder = temporaryFolder();

    function programWith(share: number): string {
      const program = mkdtempSync(join(folder(), 'program-'));
      const run = ['node', 'counter.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
      const manifest = { name: 'counter', ...system, run, env: { DAMAGE: damage, SHARE: String(share) } };
      copyFileSync('test/e2e/damaged/counter.mjs', join(program, 'counter.mjs'));
      writeFileSync(join(program, 'submission.json'), JSON.stringify(manifest));
      return program;
    }

    it(`has the verdict ${verdict} in sim, whole and in shards`, async () => {
      const options = {
        submission: programWith(0.8),
        faults: 'pause',
        timeLimit: 3,
        rate: 30,
        seed: 1,
        seeds,
      };
      const whole = await simulateInProcess(options);
      const shards = [];
      for (const number of [1, 2]) {
        const file = join(folder(), `${number}.json`);
        const shard = await simulate({ ...options, jobs: 1, store: false, shard: { number, of: 2 } });
        writeFileSync(file, campaignJson(shard));
        shards.push(readShard(file));
      }
      const merged = mergeShards(shards);
      assert.deepEqual([whole.valid, merged.valid, merged.passed], [verdict, verdict, whole.passed]);
      if (verdict !== false) assert(whole.passed > 0, 'the damage must spare some seed');
    });

    it(`has the status ${status} in a random item`, async () => {
      const rubric = join(folder(), 'rubric.json');
      const random = { runs: 1, simulatedSeeds: seeds, faults: ['pause'] };
      const items = [{ id: 'faults', title: 'Faults', points: 1, random }];
      writeFileSync(rubric, JSON.stringify({ title: 'A counter', ...system, runtime: 'sim', items }));
      const options = { rubric, out: join(folder(), 'grades'), jobs: 1, unsafeNoSandbox: true };
      const { submissions } = await grade({ ...options, submissions: [programWith(0.9)] });
      const item = submissions[0]!.items[0]!;
      assert.equal(item.status, status, JSON.stringify(item.why));
    });

    it(`${verdict === true ? 'passes' : 'does not pass'} on real processes`, async () => {
      const options = { faults: 'pause', faultInterval: 1, timeLimit: 3, rate: 100, seed: 1 };
      const { valid, reasons } = await runTest({ ...options, submission: programWith(1), out: folder() });
      assert.equal(valid, verdict === true ? true : 'unknown', reasons.join());
      assert.match(reasons[0] ?? '', reason);
    });
  });
