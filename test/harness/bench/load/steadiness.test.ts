import assert from 'node:assert/strict';
import { Steadiness } from '../../../../harness/bench/load/steadiness.ts';

/** The number of windows until the load is steady; null if it never is. */
function steadyAfter(
  latencyAt: (window: number) => number,
  countAt = (_: number): number => 50,
): number | null {
  const steadiness = new Steadiness();
  for (let window = 1; window <= 30; window++) {
    for (let left = countAt(window); left > 0; left--) steadiness.add(latencyAt(window));
    if (steadiness.endWindow()) return window;
  }
  return null;
}

describe('a warm-up', () => {
  it('ends once latency and throughput are steady for six windows', () => {
    assert.equal(
      steadyAfter(() => 5),
      6,
    );
    assert.equal(
      steadyAfter((window) => (window < 10 ? 60 - 5 * window : 5)),
      15,
    );
    assert.equal(
      steadyAfter(
        () => 5,
        (window) => (window < 10 ? 9 * window : 100),
      ),
      15,
    );
  });

  it('continues while latency changes or nothing succeeds', () => {
    assert.equal(
      steadyAfter((window) => 100 - window * 3),
      null,
    );
    assert.equal(
      steadyAfter(
        () => 5,
        () => 0,
      ),
      null,
    );
  });
});
