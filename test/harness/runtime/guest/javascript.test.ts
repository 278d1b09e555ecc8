/** A guest must observe what it would observe under Node itself. Each program runs in both, and must print the same. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import { SocketTransport } from '../../../../harness/runtime/guest/sockets/socketTransport.ts';
import { ProgramSimulator } from '../../../../harness/runtime/guest/simulateProgram.ts';
import { freePort } from '../../../../harness/runtime/process/freePort.ts';
import { quietPersonality } from '../../../../harness/runtime/sim/personality.ts';
import { Trace } from '../../../../harness/runtime/sim/trace.ts';

const folder = resolve('test/harness/runtime/guest/programs');
const node = nodeId(1);

/** The node's own port never opens, so the run ends after `readyMs`. */
async function printedInSimulator(script: string): Promise<string> {
  const simulator = new ProgramSimulator({
    ...{ folder, isResizable: false, readyMs: 5000 },
    programOf: () => ({ command: ['node', script, '/data', '9000'] }),
    connect: (parts) =>
      new SocketTransport(parts, new Map([[node, { host: '127.0.0.1', address: '127.0.0.1', port: 1 }]])),
  });
  const trace = new Trace();
  const setup = {
    run: { on: () => [] },
    personality: quietPersonality,
    prng: createPrng(1),
    limitMs: 1000,
    trace,
  };
  const { failure } = await simulator.simulate({ timeLimitSeconds: 1 } as RunConfig, [node], setup);
  assert.equal(failure?.explanation, 'n1 did not listen on its port within 5 s');
  return trace
    .recorded()
    .logs.map(({ text }) => text)
    .join('');
}

async function printedByNode(script: string): Promise<string> {
  const data = mkdtempSync(join(tmpdir(), 'ordeal-guest-'));
  try {
    const args = [script, data, String(await freePort())];
    return (await promisify(execFile)(process.execPath, args, { cwd: folder, env: {} })).stdout;
  } finally {
    rmSync(data, { recursive: true });
  }
}

describe('a JavaScript guest', () => {
  for (const script of ['eventLoop.cjs', 'files.mjs', 'modules.mjs', 'web.mjs'])
    it(`prints what Node prints: ${script}`, async () => {
      const expected = await printedByNode(script);
      assert.match(expected, /\ndone\n$/);
      assert.equal(await printedInSimulator(script), expected);
    });
});
