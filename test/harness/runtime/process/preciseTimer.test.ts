import assert from 'node:assert/strict';
import { PreciseTimer } from '../../../../harness/runtime/process/preciseTimer.ts';

const inMs = (ms: number): bigint => process.hrtime.bigint() + BigInt(ms * 1e6);

describe('the sub-millisecond timer', () => {
  it('fires once for each deadline, and never early', async () => {
    let atNs = 0n;
    const lateNs: bigint[] = [];
    await new Promise<void>((resolve) => {
      const clock = new PreciseTimer(() => {
        lateNs.push(process.hrtime.bigint() - atNs);
        if (lateNs.length === 20) {
          clock.close();
          resolve();
        } else clock.set((atNs = inMs(0.7)));
      });
      clock.set((atNs = inMs(0.7)));
    });
    assert.equal(lateNs.length, 20);
    assert.ok(lateNs.every((late) => late >= 0n));
  });

  it('does not fire for a deadline that was replaced', async () => {
    let rings = 0;
    const sinceNs = process.hrtime.bigint();
    await new Promise<void>((resolve) => {
      const clock = new PreciseTimer(() => {
        rings++;
        clock.close();
        resolve();
      });
      clock.set(inMs(3_600_000));
      clock.set(inMs(20));
    });
    assert.equal(rings, 1);
    assert.ok(process.hrtime.bigint() - sinceNs >= 20_000_000n);
  });
});
