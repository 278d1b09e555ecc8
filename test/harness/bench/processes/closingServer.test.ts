import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { longEffort } from '../../../../harness/bench/plan/effort.ts';
import { repetitionOf } from '../../../../harness/bench/processes/capacity.ts';
import type { BenchSystem } from '../../../../harness/bench/system.ts';
import type { Capacity } from '../../../../harness/contract/bench.ts';
import { planRun } from '../../../../harness/engine/plan.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { readSubmission } from '../../../../harness/targets/submission/manifest.ts';
import { submissionTarget } from '../../../../harness/targets/submission/target.ts';
import { models } from '../../../../nodes/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

/** As Python's `http.server` does by default, it ends each body by closing the connection. */
const server = `
require('node:net').createServer((socket) => socket.on('error', () => {}).once('data', () =>
  socket.end('HTTP/1.0 200 OK\\r\\nContent-Type: application/json\\r\\n\\r\\n{"value": 1}'),
)).listen(process.argv[2], '127.0.0.1');`;

describe('the throughput of a server that closes its connections', () => {
  const folder = temporaryFolder();

  it('counts its responses', async () => {
    writeFileSync(join(folder(), 'node.cjs'), server);
    const manifest = { name: 'closing', model: 'eventual', nodes: 1, run: ['node', 'node.cjs', '{port}'] };
    writeFileSync(join(folder(), 'submission.json'), JSON.stringify(manifest));
    const target = submissionTarget(readSubmission(folder(), models));
    const plan = planRun(target, { ...target.settings, workload: 'register', seed: 1 });
    const subject = { name: 'closing', model: 'eventual', nodes: 1, options: plan.config.options, swept: {} };
    const system: BenchSystem = { ...plan, subject, network: networkNamed('0.1ms'), derived: {} };
    const capacity = { warmUpMs: 50, settleMs: 10, stepMs: 300 };
    const repetition = await repetitionOf(system, { clients: 2, perSecond: 0 } as Capacity, {
      folder: folder(),
      signal: new AbortController().signal,
      effort: { ...longEffort, real: { ...longEffort.real, capacity } },
      seed: 1,
      readShare: 1,
    });
    assert.ok(repetition !== null && repetition.perSecond > 0);
  });
});
