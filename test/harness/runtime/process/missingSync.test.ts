/** A node that responds before its disk has synced: a kill does not expose it, but a power loss does. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProcesses } from '../../../../harness/build/processBundle.ts';
import { processProgram } from '../../../../harness/build/processes.ts';
import { startCluster, type ProcessCluster } from '../../../../harness/runtime/process/processCluster.ts';
import { referenceProgram } from '../../../../harness/targets/reference/program.ts';
import type { ClusterAction } from '../../../../harness/contract/runtime.ts';
import { models } from '../../../../nodes/index.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { defaultOptions } from '../../../../harness/contract/options.ts';

const n1 = nodeId(1);
const keys = Array.from({ length: 20 }, (_, at) => `k${at}`);

describe('a power loss', () => {
  let folder = '';
  let cluster: ProcessCluster | undefined;
  const damaged: string[] = [];

  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-power-'))));
  afterEach(async () => {
    await cluster?.close();
    damaged.length = 0;
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  async function start(entry?: string): Promise<void> {
    const model = models.find(({ name }) => name === 'eventual');
    assert(model);
    const program = entry === undefined ? await processProgram('node') : join(folder, 'hasty.mjs');
    if (entry !== undefined) await bundleProcesses(folder, { entries: { hasty: entry }, models: [model] });
    const config = { nodes: 1, options: defaultOptions(model), seed: 1, bug: null };
    cluster = await startCluster({
      nodes: 1,
      program: referenceProgram({ program, model, config }),
      folder,
      seed: 1,
    });
    cluster.watch({
      onExited: () => undefined,
      onFailed: () => undefined,
      onDamaged: (_, { what }) => damaged.push(what),
    });
  }

  const send = (path: string, body?: object): Promise<Response> =>
    fetch(`${cluster?.url(n1)}${path}`, {
      ...(body && { method: 'POST', body: JSON.stringify(body) }),
      signal: AbortSignal.timeout(60_000),
    });

  /** Writes every key, takes the node down in this way, and returns the keys that are missing after a restart. */
  async function lostBy(down: ClusterAction, value: string): Promise<readonly string[]> {
    for (const key of keys) assert.equal((await send('/put', { key, value })).status, 200);
    assert.deepEqual(await cluster?.perform([down]), []);
    assert.deepEqual(await cluster?.perform([{ kind: 'start', node: n1 }]), []);
    const lost: string[] = [];
    for (const key of keys) {
      const { value: found } = (await (await send(`/get/${key}`)).json()) as { value?: string };
      if (found !== value) lost.push(key);
    }
    return lost;
  }

  it('exposes a node that acknowledges before syncing, which a kill does not', async () => {
    await start(fileURLToPath(new URL('hastyMain.ts', import.meta.url)));
    assert.deepEqual(await lostBy({ kind: 'kill', node: n1 }, 'first'), []);
    assert((await lostBy({ kind: 'kill', node: n1, damage: 'cut' }, 'second')).length > 0);
    assert.equal(damaged.length, 1);
  });

  it('loses nothing that a correct node has acknowledged', async () => {
    await start();
    for (const damage of ['cut', 'tear', 'flip'] as const)
      assert.deepEqual(await lostBy({ kind: 'kill', node: n1, damage }, damage), []);
  });
});
