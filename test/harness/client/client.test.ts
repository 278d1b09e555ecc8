/** The client: attempts, retries and redirects, and the completions that it records for them. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { ClientOperation, ClientResult } from '../../../harness/client/client.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { nodeId } from '../../../harness/base/ids.ts';
import {
  aborted,
  Bench,
  broken,
  fixedPrng,
  redirectTo,
  mismatch,
  n1,
  n2,
  n3,
  noLeader,
  read,
  rejections,
  refused,
  success,
  timeout,
  unavailable,
  unknown,
  write,
} from './clientBench.ts';

/**
 * What happens to an attempt. `lost`: it is executed, but the response is lost. `late`: it is executed much later.
 */
type AttemptCase = 'answered' | 'lost' | 'late' | 'never' | 'refused' | 'redirected' | 'unknown';

/**
 * Runs an operation and checks its completion. If it is executed, it either takes effect or fails its precondition.
 */
function isSound(plan: {
  fates: readonly AttemptCase[];
  effect: boolean;
  deduplicates: boolean;
  twice: number;
}): boolean {
  const prng = plan.twice < 0 ? fixedPrng(false) : fixedPrng(true, plan.twice);
  const bench = new Bench({ deduplicates: plan.deduplicates, prng });
  const outcomes = plan.fates.map((fate): WireOutcome => {
    if (fate === 'answered') return plan.effect ? success : mismatch;
    if (fate === 'refused') return refused;
    if (fate === 'redirected') return redirectTo(n2);
    return fate === 'unknown' ? unknown : timeout;
  });
  // The attempts are generated up front, so count only those that were made.
  const result = bench.play(write, outcomes);
  const made = plan.fates.slice(0, bench.sent.length);
  const wasExecuted = made.some((fate) => fate === 'answered' || fate === 'lost' || fate === 'late');
  if (result === 'waits' || result.type === 'info') return true;
  return result.type === 'ok' ? wasExecuted && plan.effect : !(wasExecuted && plan.effect);
}

/** The type of the completion after these outcomes. */
function completion(
  operation: ClientOperation,
  outcomes: readonly WireOutcome[],
  deduplicates = true,
): string {
  const result = new Bench({ deduplicates }).play(operation, outcomes);
  return result === 'waits' ? result : result.type;
}

describe('a client', () => {
  it('completes a write as ok, fail or info after one attempt if it cannot be retried', () => {
    const cases: [WireOutcome, string][] = [
      [success, 'ok'],
      [mismatch, 'fail'],
      [aborted, 'fail'],
      [unavailable, 'fail'],
      [noLeader, 'fail'],
      [refused, 'fail'],
      [unknown, 'info'],
      [timeout, 'info'],
      [broken, 'info'],
    ];
    for (const [outcome, expected] of cases) {
      assert.equal(completion(write, [outcome], false), expected, JSON.stringify(outcome));
      assert.equal(new Bench({ deduplicates: false }).play(write, [outcome]) === 'waits', false);
    }
  });

  it('fails an indeterminate read without retrying it', () => {
    for (const outcome of [timeout, broken, unknown, refused, unavailable]) {
      const bench = new Bench();
      const result = bench.play(read, [outcome]);
      assert.equal(result !== 'waits' && result.type, 'fail');
      assert.equal(bench.sent.length, 1);
    }
    assert.equal(completion(read, [success]), 'ok');
  });

  it('gives each write its own Request-Id if the system deduplicates, and reads none', () => {
    const bench = new Bench();
    bench.play(write, [success]);
    bench.play(read, [success]);
    bench.play(write, [success]);
    assert.deepEqual(
      bench.sent.map(({ request }) => request.requestId),
      ['4/1', undefined, '4/2'],
    );
    const plain = new Bench({ deduplicates: false });
    plain.play(write, [timeout]);
    assert.deepEqual(
      plain.sent.map(({ request }) => request.requestId),
      [undefined],
    );
  });

  it('after an indeterminate attempt, ends a write only on success or a decided rejection', () => {
    for (const unclear of [timeout, broken, unknown]) {
      assert.equal(completion(write, [unclear, success]), 'ok');
      assert.equal(completion(write, [unclear, mismatch]), 'fail');
      // Rejections prove nothing about the first attempt, which may still take effect.
      for (const rejection of rejections) {
        assert.equal(completion(write, [unclear, rejection]), 'waits');
        assert.equal(completion(write, [unclear, rejection, rejection, success]), 'ok');
      }
    }
  });

  it('completes a write that is still indeterminate at its deadline as info, never fail', () => {
    for (const rejection of [refused, unavailable, noLeader, timeout]) {
      const bench = new Bench();
      const result = bench.play(write, [timeout, ...Array.from({ length: 300 }, () => rejection)]);
      assert.equal(result !== 'waits' && result.type, 'info');
      assert(bench.nowNs > 2.5e9 && bench.nowNs < 3.5e9, `after ${bench.nowNs / 1e6} ms`);
      assert.deepEqual([...new Set(bench.sent.map(({ request }) => request.requestId))], ['4/1']);
    }
  });

  it('follows a redirect even without deduplication, and remembers the leader', () => {
    const bench = new Bench({ deduplicates: false });
    const result = bench.play(write, [redirectTo(n3), success]);
    assert.deepEqual(result, { type: 'ok', result: null, node: n3 });
    assert.deepEqual(bench.asked, [n1, n3]);
    assert.equal(bench.client.entryNode(false), n3);
    assert.equal(bench.client.entryNode(true), n1, 'reads may be served by another node');
  });

  it('resets the redirect limit on each retry', () => {
    const bench = new Bench();
    const loop = Array.from({ length: 4 }, (_, at) => redirectTo(at % 2 === 0 ? n2 : n1));
    bench.play(write, [timeout, ...loop, ...loop]);
    const retries = bench.counted.filter((probe) => probe === 'retries').length;
    assert.equal(
      bench.counted.filter((probe) => probe === 'redirects').length,
      6,
      `after ${retries} retries`,
    );
  });

  it('treats any 404 as a missing key only from a node that has served such a read', () => {
    const bench = new Bench();
    const pageNotFound: WireOutcome = { kind: 'answer', status: 404, body: undefined };
    const typeOf = (operation: ClientOperation, outcome: WireOutcome): string => {
      const result = bench.play(operation, [outcome]);
      return result === 'waits' ? result : result.type;
    };
    assert.equal(typeOf(read, pageNotFound), 'fail');
    assert.equal(typeOf(read, success), 'ok');
    assert.equal(typeOf(read, pageNotFound), 'ok');
    assert.equal(typeOf({ ...read, node: n2 }, pageNotFound), 'fail');
  });

  it('gives no attempt more time than its operation has left', () => {
    const bench = new Bench();
    bench.client.invoke(write, 0);
    let ended: ClientResult | null = null;
    for (let at = 0; ended === null; at++) {
      bench.nowNs += Number(bench.sent[at]?.timeoutMs) * 1e6;
      ended = bench.client.onOutcome(at, timeout, bench.nowNs);
      while (ended === null && bench.sent.length <= at + 1) {
        bench.nowNs = Number(bench.client.timerNs);
        ended = bench.client.onTimer(bench.nowNs);
      }
    }
    assert(bench.nowNs <= 3.2e9, `${bench.nowNs / 1e6} ms`);
    assert(Number(bench.sent.at(-1)?.timeoutMs) < 1000);
  });

  it('gives up on a redirect loop', () => {
    const bench = new Bench({ deduplicates: false });
    const loop = Array.from({ length: 20 }, (_, at) => redirectTo(at % 2 === 0 ? n2 : n1));
    const result = bench.play(write, loop);
    assert.equal(result !== 'waits' && result.type, 'fail');
    assert.equal(bench.sent.length, 4);
  });

  it('ignores a leader that is not a node of the cluster, or the node itself', () => {
    for (const hint of [nodeId(9), n1]) assert.equal(completion(write, [redirectTo(hint)], false), 'fail');
  });

  it('falls back to its home node when the remembered node fails, then tries the others', () => {
    const bench = new Bench();
    bench.play(write, [redirectTo(n3), success]);
    bench.play({ ...write, node: n3 }, [refused]);
    assert.equal(bench.client.entryNode(false), n1);
    bench.play(write, [refused]);
    assert.equal(bench.client.entryNode(false), n2);
  });

  it('backs off before completing a failed operation, to avoid a tight loop', () => {
    const bench = new Bench();
    for (let round = 0; round < 20; round++) bench.play(write, [refused]);
    assert(bench.nowNs > 2e9, `20 refused operations took ${bench.nowNs / 1e6} ms`);
  });

  it('times out if the runtime never delivers an outcome', () => {
    const bench = new Bench();
    bench.client.invoke(read, 0);
    assert.equal(bench.client.timerNs, 1500e6);
    assert.equal(bench.client.onTimer(1500e6), null);
    assert.equal(bench.client.onTimer(1505e6)?.type, 'fail');
  });

  it('is sound: fail means that no attempt took or will take effect, and ok that one did', async () => {
    const fate = fc.constantFrom<AttemptCase>(
      'answered',
      'lost',
      'late',
      'never',
      'refused',
      'redirected',
      'unknown',
    );
    const plan = fc.record({
      fates: fc.array(fate, { minLength: 1, maxLength: 12 }),
      effect: fc.boolean(),
      deduplicates: fc.boolean(),
      twice: fc.constantFrom(-1, 0, 1, 2),
    });
    await fc.assert(fc.property(plan, isSound), { seed: 1, numRuns: 3000 });
  });

  describe('deliberate duplicates of writes', () => {
    const together = { prng: fixedPrng(true, 0) };

    it('sent together: the first definite outcome counts', () => {
      assert.equal(completionTwice([success]), 'ok');
      assert.equal(completionTwice([mismatch]), 'fail');
      assert.equal(completionTwice([timeout, success]), 'ok');
      assert.equal(completionTwice([refused, mismatch]), 'fail');
      assert.equal(completionTwice([refused, refused]), 'fail');
      assert.equal(completionTwice([refused]), 'waits');
      assert.equal(completionTwice([refused, timeout]), 'waits');
      assert.equal(completionTwice([timeout, refused]), 'waits');
    });

    it('sent together: a failed attempt decides nothing while the other is in flight', () => {
      for (const first of [refused, unavailable, timeout, redirectTo(n2)]) {
        const bench = new Bench(together);
        bench.client.invoke(write, 0);
        assert.equal(bench.client.onOutcome(0, first, 10e6), null);
        assert.equal(bench.sent.length, 2, 'no third attempt');
        assert(Number(bench.client.timerNs) > 1000e6, 'it waits for the other one');
        assert.equal(bench.client.onOutcome(1, success, 900e6)?.type, 'ok');
      }
    });

    function completionTwice(outcomes: readonly WireOutcome[]): string {
      const bench = new Bench(together);
      const result = bench.play(write, outcomes);
      assert.equal(bench.sent[0]?.request, bench.sent[1]?.request);
      return result === 'waits' ? result : result.type;
    }

    it('sent after the acknowledgement: the id is reused and the outcome is ignored', () => {
      const bench = new Bench({ prng: fixedPrng(true, 1) });
      assert.equal(bench.play(write, [success]) !== 'waits', true);
      assert.equal(bench.sent.length, 2);
      assert.equal(bench.sent[0]?.request, bench.sent[1]?.request);
      assert.equal(bench.client.onOutcome(1, timeout, bench.nowNs), null);
      assert.equal(bench.client.timerNs, null);
    });

    it('sent late: the duplicate follows the acknowledgement of the next write', () => {
      const bench = new Bench({ prng: fixedPrng(true, 2) });
      bench.play(write, [success]);
      assert.equal(bench.sent.length, 1);
      bench.play(write, [success]);
      assert.deepEqual(
        bench.sent.map(({ request }) => request.requestId),
        ['4/1', '4/2', '4/1'],
      );
    });

    it('are not sent after a failed write, or to a system that does not deduplicate', () => {
      const failed = new Bench({ prng: fixedPrng(true, 1) });
      failed.play(write, [mismatch]);
      assert.equal(failed.sent.length, 1);
      const plain = new Bench({ deduplicates: false, prng: fixedPrng(true, 1) });
      plain.play(write, [success]);
      assert.equal(plain.sent.length, 1);
    });
  });
});
