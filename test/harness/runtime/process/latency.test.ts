/** Reference nodes as processes, on a network with latency. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { processProgram } from '../../../../harness/build/processes.ts';
import type { Legs, NetworkLatency } from '../../../../harness/contract/latency.ts';
import { startCluster, type ProcessCluster } from '../../../../harness/runtime/process/processCluster.ts';
import { referenceProgram } from '../../../../harness/targets/reference/program.ts';
import { models } from '../../../../nodes/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';

const writeMs = 300;
const otherMs = 10;

const latency: NetworkLatency = (() => {
  const legs: Legs = { write: { kind: 'constant', ms: writeMs }, other: { kind: 'constant', ms: otherMs } };
  return { name: 'slow-writes', places: ['here'], between: { here: { here: legs } } };
})();

describe('a cluster on a network with latencies', () => {
  let folder = '';
  let cluster: ProcessCluster | undefined;

  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-latency-'))));
  afterEach(async () => {
    await cluster?.close();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  it('responds no sooner than its messages can travel, and later for writes', async () => {
    const model = models.find(({ name }) => name === 'quorum');
    assert(model);
    // The default leaves less than 200 ms beyond the latency, which a busy machine uses up.
    const options = { ...defaultOptions(model), requestTimeoutMs: 60_000 };
    const config = { nodes: 3, options, seed: 1, bug: null };
    const program = referenceProgram({ program: await processProgram('node'), model, config });
    cluster = await startCluster({ nodes: 3, program, folder, seed: 1, latency });
    const url = cluster.url(nodeId(1));
    const timeOf = async (path: string, body?: object): Promise<number> => {
      const startedMs = performance.now();
      const response = await fetch(`${url}${path}`, {
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      });
      assert.equal(response.status, 200, await response.text());
      return performance.now() - startedMs;
    };
    // A write first queries a majority for the latest timestamp.
    const writes = [];
    // The first write also includes warm-up time.
    for (const value of [1, 2, 3]) writes.push(await timeOf('/client_write', { key: 'x', value }));
    const write = Math.min(...writes);
    assert(write >= otherMs + otherMs + writeMs + otherMs, `${write} ms`);
    const read = await timeOf('/client_read/x');
    assert(read >= otherMs + otherMs, `${read} ms`);
  });
});
