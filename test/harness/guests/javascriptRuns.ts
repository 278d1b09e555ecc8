/** Runs a script of `programs/` under Node, or as a guest. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { RunConfig } from '../../../harness/contract/config.ts';
import { inEnglish } from '../../../harness/contract/messages/index.ts';
import { SocketTransport } from '../../../harness/guests/sockets/socketTransport.ts';
import { ProgramSimulator } from '../../../harness/guests/simulateProgram.ts';
import { freePort } from '../../../harness/runtime/process/freePort.ts';
import { quietPersonality } from '../../../harness/simulator/personality.ts';
import { Trace } from '../../../harness/simulator/trace.ts';

const folder = resolve('test/harness/guests/programs');

interface Observed {
  readonly printed: string;
  readonly failure: string | undefined;
  readonly hash: unknown;
  readonly warnings: readonly string[];
}

/** Runs one node for each script. Their own ports never open, so the run ends after `readyMs`. */
export async function simulated(
  scripts: readonly string[],
  seed = 1,
  args: readonly string[] = [],
  runner = 'node',
  readyMs = 5000,
): Promise<Observed> {
  const nodes = scripts.map((_, at) => nodeId(at + 1));
  const addresses = new Map(
    nodes.map((node, at) => [node, { host: '127.0.0.1', address: '127.0.0.1', port: at + 1 }]),
  );
  const simulator = new ProgramSimulator({
    ...{ folder, isResizable: false, readyMs },
    programOf: (node) => ({
      command: [runner, scripts[nodes.indexOf(node)] ?? '', '/data', '9000', ...args],
    }),
    connect: (parts) => new SocketTransport(parts, addresses),
  });
  const trace = new Trace();
  const setup = {
    run: { on: () => [] },
    personality: quietPersonality,
    prng: createPrng(seed),
    limitMs: 1000,
    trace,
  };
  const config = { timeLimitSeconds: 1, schedule: [] } as unknown as RunConfig;
  const { failure, hash, warnings = [] } = await simulator.simulate(config, nodes, setup);
  const printed = trace
    .recorded()
    .logs.map(({ text }) => text)
    .join('');
  return { printed, failure: failure?.explanation, hash, warnings: warnings.map(inEnglish) };
}

export async function printedInSimulator(...scripts: string[]): Promise<string> {
  const { printed, failure } = await simulated(scripts);
  assert.match(failure ?? '', /^n\d did not listen on its port within 5 s$/, `${printed}${failure}`);
  return printed;
}

export async function printedByNode(script: string, more: readonly string[] = []): Promise<string> {
  const data = mkdtempSync(join(tmpdir(), 'ordeal-guest-'));
  try {
    const args = [script, data, String(await freePort()), ...more];
    return (await promisify(execFile)(process.execPath, args, { cwd: folder, env: {}, maxBuffer: 2 ** 26 }))
      .stdout;
  } finally {
    rmSync(data, { recursive: true });
  }
}
