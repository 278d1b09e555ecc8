import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { gradeJobProgram } from '../../../../harness/build/processes.ts';
import { startWorker, type PoolWorker } from '../../../../harness/engine/poolWorker.ts';
import type { SimFinding, SimTask } from '../../../../harness/grading/simulation/tasks.ts';
import type { Isolation } from '../../../../harness/guests/transport.ts';
import { allProcesses, readProc } from '../../../../harness/runtime/platform.ts';
import { isAlive, processTreeOf } from '../../../../harness/runtime/process/supervisor/processGroup.ts';
import { eventually } from '../../../eventually.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';

describe("a grading's worker", () => {
  let worker: PoolWorker<SimTask, SimFinding>;
  beforeEach(async () => (worker = startWorker(await gradeJobProgram())));
  afterEach(() => worker.kill());

  async function findingOf(name: string, isolation: Isolation): Promise<SimFinding> {
    const options = { submission: resolve('test/submissions', name), isolation, test: 'forgets-after-kill' };
    const response = await worker.request({ options, seed: 1 });
    assert.ok('result' in response, JSON.stringify(response));
    return response.result;
  }

  function hostIds(): readonly number[] {
    const ids = processTreeOf(process.pid, allProcesses()).map(({ id }) => id);
    return ids.filter((id) => readProc(id, 'cmdline')?.includes('hostMain'));
  }

  it("ends a submission's sandboxes, and runs the next as a new worker would", async function () {
    needsSandbox(this);
    const earlier = hostIds();
    const fresh = await findingOf('quorum-node-forgets', 'sandbox');
    assert.equal(fresh.outcome, 'violated');
    const hosts = hostIds().filter((id) => !earlier.includes(id));
    assert.notDeepEqual(hosts, []);
    assert.equal(await worker.reset(), true);
    await eventually('the end of the sandboxes', () => !hosts.some(isAlive));

    assert.equal((await findingOf('quorum-python', 'sandbox')).outcome, 'held');
    assert.equal(await worker.reset(), true);
    assert.deepEqual(await findingOf('quorum-node-forgets', 'sandbox'), fresh);
  });

  it('is not kept after a submission without a sandbox', async () => {
    await findingOf('quorum-node-forgets', 'process');
    assert.equal(await worker.reset(), false);
  });
});
