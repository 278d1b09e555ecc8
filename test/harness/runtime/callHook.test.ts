import assert from 'node:assert/strict';
import { callHook, HookOverdue } from '../../../harness/runtime/userCode.ts';

const never = (): Promise<never> => new Promise(() => undefined);

describe('callHook', () => {
  it('passes on what a hook returns or throws', async () => {
    const limits = { deadlineMs: 60_000 };
    assert.equal(await callHook('prepare', () => 1, limits), 1);
    assert.equal(await callHook('prepare', () => Promise.resolve(2), limits), 2);
    await assert.rejects(
      callHook('prepare', () => assert.fail('no disk'), limits),
      /no disk/,
    );
  });

  it('names a hook that never settles', async () => {
    await assert.rejects(callHook('prepare on n2', never, { deadlineMs: 300 }), (error) => {
      assert.ok(error instanceof HookOverdue);
      assert.equal(error.message, 'your prepare on n2 did not finish within 0.3 s');
      return true;
    });
  });

  it('stops waiting when the signal aborts, and starts no hook after that', async () => {
    const stop = new AbortController();
    const limits = { deadlineMs: 60_000, signal: stop.signal };
    const waiting = callHook('started on n1', never, limits);
    stop.abort();
    await assert.rejects(waiting, { name: 'Interrupted', message: /your started on n1/ });
    await assert.rejects(
      callHook('started on n2', () => assert.fail('called'), limits),
      { name: 'Interrupted' },
    );
  });
});
