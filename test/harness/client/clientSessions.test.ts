/** Node choice and client state: sticky sessions, pinned operations and contexts. */
import assert from 'node:assert/strict';
import type { ClientOperation } from '../../../harness/client/client.ts';
import { contextKeysMax } from '../../../harness/contract/apiProfile.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import type { Json } from '../../../harness/base/json.ts';
import {
  response,
  Bench,
  redirectTo,
  mismatch,
  n1,
  n2,
  n3,
  read,
  refused,
  success,
  timeout,
  write,
} from './clientBench.ts';

/** The operation, addressed to the node that the client would choose. */
const next = (bench: Bench, operation: ClientOperation): ClientOperation => ({
  ...operation,
  node: bench.client.entryNode(operation.isObserver),
});

describe('a client with a sticky session', () => {
  it('follows one redirect to the leader, and then uses only that node', () => {
    const bench = new Bench({ sessions: 'one-node' });
    bench.play(next(bench, write), [redirectTo(n2), success]);
    bench.play(next(bench, read), [success]);
    bench.play(next(bench, read), [timeout]);
    bench.play(next(bench, write), [refused]);
    bench.play(next(bench, read), [success]);
    assert.deepEqual(bench.asked, [n1, n2, n2, n2, n2, n2]);
  });

  it('ends its session when that node names another leader, and goes there in the next one', () => {
    for (const operation of [read, write]) {
      const bench = new Bench({ sessions: 'one-node' });
      bench.play(next(bench, write), [success]);
      const sent = bench.play(next(bench, operation), [redirectTo(n3)]);
      assert(sent !== 'waits' && sent.type === 'fail' && sent.endsSession === true);
      bench.play(next(bench, operation), [success]);
      bench.play(next(bench, read), [success]);
      assert.deepEqual(bench.asked, [n1, n1, n3, n3]);
    }
  });

  it('does not retry an indeterminate write at another node, and completes it as info', () => {
    const bench = new Bench({ sessions: 'one-node' });
    bench.play(next(bench, write), [success]);
    const outcomes = [timeout, ...Array.from({ length: 60 }, () => redirectTo(n2))];
    const result = bench.play(next(bench, write), outcomes);
    assert(result !== 'waits' && result.type === 'info');
    assert(bench.asked.every((node) => node === n1));
    bench.play(next(bench, read), [success]);
    assert.equal(bench.asked.at(-1), n2, 'the next process is not bound');
  });

  it('reads only from its home node, but writes anywhere, if only reads are sticky', () => {
    const bench = new Bench({ sessions: 'reads-at-one-node' });
    bench.play(next(bench, write), [redirectTo(n2), success]);
    bench.play(next(bench, read), [timeout]);
    bench.play(next(bench, read), [refused]);
    const sent = bench.play(next(bench, read), [redirectTo(n3)]);
    assert(sent !== 'waits' && sent.type === 'fail' && sent.endsSession === undefined);
    bench.play(next(bench, write), [success]);
    assert.deepEqual(bench.asked, [n1, n2, n1, n1, n1, n2]);
  });
});

describe('an operation that is pinned to a node', () => {
  const pinned = (operation: ClientOperation): ClientOperation => ({
    ...operation,
    node: n2,
    isPinned: true,
  });

  it('does not follow a redirect', () => {
    const bench = new Bench();
    const result = bench.play(pinned(read), [redirectTo(n3)]);
    assert(result !== 'waits' && result.type === 'fail' && result.node === n2);
    assert.deepEqual(bench.asked, [n2]);
    bench.play(next(bench, read), [success]);
    assert.deepEqual(bench.asked, [n2, n1], 'other operations are routed as before');
  });

  it('is retried only at that node after an indeterminate attempt', () => {
    const bench = new Bench();
    const result = bench.play(pinned(write), [timeout, redirectTo(n1), success]);
    assert(result !== 'waits' && result.type === 'ok');
    assert.deepEqual(bench.asked, [n2, n2, n2]);
  });

  it('completes as info after a timeout, and as fail after a rejection', () => {
    const careful = new Bench({ deduplicates: false });
    const unclear = careful.play(pinned(write), [timeout]);
    assert(unclear !== 'waits' && unclear.type === 'info');
    const bench = new Bench();
    const decided = bench.play(pinned(write), [mismatch]);
    assert(decided !== 'waits' && decided.type === 'fail');
  });
});

describe('contexts', () => {
  const holding = (fields: { readonly [name: string]: Json }): WireOutcome =>
    response(200, { status: 'success', value: 1, ...fields });
  const put = (key: string, process = 4): ClientOperation => ({
    process,
    action: { kind: 'write', key, value: 1 },
    isObserver: false,
    node: n1,
  });
  const bodyOf = (bench: Bench): Json => bench.sent.at(-1)?.request.body ?? null;

  it('send the latest context of a key with requests for that key', () => {
    const bench = new Bench();
    bench.play(put('k'), [holding({ vector_clock: { 1: 1 } })]);
    bench.play(put('k'), [holding({ vector_clock: { 1: 2 } })]);
    assert.deepEqual(bodyOf(bench), { key: 'k', value: 1, vector_clock: { 1: 1 } });
    bench.play(put('other'), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'other', value: 1 });
    bench.play(put('k'), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'k', value: 1, vector_clock: { 1: 2 } });
  });

  it('send the session context with every request, to any node', () => {
    const bench = new Bench();
    bench.play(put('k'), [holding({ session: 's1' })]);
    bench.play({ ...read, node: n3 }, [holding({ session: 's2' })]);
    assert.equal(bench.sent.at(-1)?.request.path, '/get/k?session=s1');
    bench.play(put('other'), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'other', value: 1, session: 's2' });
  });

  it('belong to one process', () => {
    const bench = new Bench();
    bench.play(put('k'), [holding({ vector_clock: { 1: 1 }, session: 's' })]);
    bench.play(put('k', 14), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'k', value: 1 });
  });

  it('are also taken from a 404, and are evicted after many other keys', () => {
    const bench = new Bench();
    bench.play(read, [response(404, { error: 'deleted', vector_clock: { 2: 1 } })]);
    bench.play(put('k'), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'k', value: 1, vector_clock: { 2: 1 } });
    for (let at = 0; at < contextKeysMax; at++) bench.play(put(`k${at}`), [holding({ vector_clock: {} })]);
    bench.play(put('k'), [holding({})]);
    assert.deepEqual(bodyOf(bench), { key: 'k', value: 1 });
  });
});
