/** The limits of a Python node apply to each step, although its timers are not set for each. */
import assert from 'node:assert/strict';
import { loopLimits, pythonLimits } from '../../../../harness/guests/python/protocol.ts';
import { needs } from '../../../programs.ts';
import { missingPython, simulatedSource } from './running.ts';

describe('the watchdog of a Python node', function () {
  this.timeout(120_000);
  const usual = { ...pythonLimits };
  const usualForLoops = { ...loopLimits };
  afterEach(() => {
    Object.assign(pythonLimits, usual);
    Object.assign(loopLimits, usualForLoops);
  });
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

  it('refuses a while loop that counts for ever, although it lets virtual time pass', async () => {
    loopLimits.tracedCpuSeconds = 0.2;
    await assert.rejects(
      simulatedSource('n = 0\nwhile True: n += 1'),
      /a while loop that computes for over 0.2 s without waiting \(at node.py:2\)/,
    );
  });

  it('lets a loop count while it waits for another thread or the clock, in few laps', async () => {
    const [outcome] = await simulatedSource(`
import threading, time
for seconds, laps_max in (0.5, 1_200_000), (5, 3_500_000):
    done, n = threading.Event(), 0
    threading.Timer(seconds, done.set).start()
    while not done.is_set(): n += 1
    print(n < laps_max)
    time.sleep(0.01)
end, n = time.time() + 20, 0
while time.time() < end: n += 1
print(n < 300_000)`);
    assert.equal(outcome?.stdout, 'True\nTrue\nTrue\n');
  });

  it('allows loops that wait, however long they compute altogether', async () => {
    loopLimits.tracedCpuSeconds = 0.2;
    const [outcome] = await simulatedSource(`
import ctypes, time
cpu_us = ctypes.CDLL(None).clock
end = cpu_us() + 400_000
while cpu_us() < end:
    n = 0
    while n < 100_000: n += 1
    time.sleep(0.01)
print("done")`);
    assert.equal(outcome?.stdout, 'done\n');
  });
});
