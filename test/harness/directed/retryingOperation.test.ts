import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { RetryingOperation } from '../../../harness/directed/retryingOperation.ts';

type Response = readonly [outcome: 'early' | 'fail' | 'ok', afterMs: number];

/** The time that is recorded for a read whose attempts start five seconds apart. */
function tookMsOf(...responses: readonly Response[]): number | undefined {
  let tookMs: number | undefined;
  const read = new RetryingOperation({
    step: { ask: 'read', at: 1, expect: 'answer' },
    nodes: [nodeId(1)],
    value: null,
    until: undefined,
    deadlineNs: Infinity,
    timeoutMs: 5000,
    withinMs: 7000,
    invoke: () => {},
    expected: (expected) => ({ tookMs } = expected),
  });
  const op = { process: 0, f: 'read', value: null, node: nodeId(1) };
  for (const [at, [outcome, afterMs]] of responses.entries()) {
    const timeNs = at * 5e9;
    read.proceed(timeNs);
    read.handle({ ...op, index: 2 * at, type: 'invoke', timeNs });
    if (outcome === 'early') read.readAgain();
    const type = outcome === 'ok' ? 'ok' : 'fail';
    read.handle({ ...op, index: 2 * at + 1, type, timeNs: timeNs + afterMs * 1e6 });
  }
  assert.equal(read.proceed(responses.length * 5e9), 'done');
  return tookMs;
}

describe('the time that a read took', () => {
  it('is that of its slowest response, if it was repeated until a write appeared', () => {
    assert.equal(tookMsOf(['early', 4], ['early', 4], ['ok', 4]), 4);
    assert.equal(tookMsOf(['early', 3000], ['ok', 4]), 3000);
  });

  it('includes the attempts that were not served', () => {
    assert.equal(tookMsOf(['fail', 4], ['fail', 4], ['ok', 4]), 10_004);
  });
});
