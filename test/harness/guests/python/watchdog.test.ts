/** The limits of a Python node apply to each step, although its timers are not set for each. */
import assert from 'node:assert/strict';
import { pythonLimits } from '../../../../harness/guests/python/protocol.ts';
import { needs } from '../../../programs.ts';
import { missingPython, simulatedSource } from './running.ts';

describe('the watchdog of a Python node', () => {
  const usual = { ...pythonLimits };
  afterEach(() => void Object.assign(pythonLimits, usual));
  beforeEach(function () {
    needs(this, missingPython());
  });

  it('stops one long step, but not short ones that add up to as much', async () => {
    pythonLimits.stepCpuSeconds = 0.2;
    const [outcome] = await simulatedSource(`
import ctypes, time
cpu_us = ctypes.CDLL(None).clock
def step(us):
    time.sleep(0.01)
    end = cpu_us() + us
    for _ in iter(lambda: cpu_us() < end, False): pass
for _ in range(50): step(10_000)
print("short steps")
step(1_000_000)`);
    assert.equal(outcome?.stdout, 'short steps\n');
    assert.equal(outcome.failure?.kind, 'endless-loop');
  });
});
