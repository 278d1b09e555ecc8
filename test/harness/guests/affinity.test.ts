import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { holdCpu, releaseCpu } from '../../../harness/guests/affinity.ts';
import { withTemporaryFolder } from '../../../harness/runtime/temporaryFolder.ts';
import { needs } from '../../programs.ts';
import { missingPython, pythonWith, simulated } from './python/running.ts';

const cpusIn = (status: string): string | undefined => /^Cpus_allowed_list:\s+(.+)$/m.exec(status)?.[1];
const ownCpus = (): string | undefined => cpusIn(readFileSync('/proc/thread-self/status', 'utf8'));

if (process.platform === 'linux')
  describe('the CPU of a simulation', () => {
    it('is held until its last holder releases it', () => {
      const before = ownCpus();
      const cpu = holdCpu();
      const second = holdCpu();
      releaseCpu();
      const meanwhile = ownCpus();
      releaseCpu();
      assert.deepEqual([second, meanwhile, ownCpus()], [cpu, String(cpu), before]);
    });

    it('is the only one of a Python life, and is released with the run', async function () {
      needs(this, missingPython());
      this.timeout(60_000);
      const before = ownCpus();
      const [outcome] = await withTemporaryFolder('ordeal-affinity-', (folder) => {
        writeFileSync(join(folder, 'main.py'), 'print(open("/proc/self/status").read())\n');
        return simulated({ folder, command: [pythonWith()!, 'main.py'] });
      });
      assert.match(cpusIn(outcome!.stdout) ?? '', /^\d+$/);
      assert.equal(ownCpus(), before);
    });
  });
