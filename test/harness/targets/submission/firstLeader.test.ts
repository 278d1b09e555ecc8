import assert from 'node:assert/strict';
import { keyValueProfile } from '../../../../harness/client/profiles/keyValue.ts';
import type { WireOutcome } from '../../../../harness/contract/runtime.ts';
import { awaitFirstLeader } from '../../../../harness/targets/submission/firstLeader.ts';
import type { Json } from '../../../../harness/base/json.ts';

const response = (status: number, body: Json): WireOutcome => ({ kind: 'answer', status, body });

/** The number of these outcomes that the wait consumes. */
async function probes(...outcomes: readonly WireOutcome[]): Promise<number> {
  let sent = 0;
  const client = {
    send: () => Promise.resolve(outcomes[sent++] ?? assert.fail('it kept waiting')),
    close: () => undefined,
  };
  await awaitFirstLeader(client, [{ host: '127.0.0.1', port: 1 }], keyValueProfile, () => false);
  return sent;
}

describe('waiting for the first election', () => {
  it('continues while nodes report that there is no leader', async () => {
    const redirect: WireOutcome = {
      kind: 'answer',
      status: 302,
      body: {},
      raw: { text: '', location: 'http:///leader' },
    };
    assert.equal(await probes(response(200, { status: 'ERROR: no leader' }), redirect, response(404, {})), 3);
  });

  it('continues while nodes fail without naming a leader', async () => {
    assert.equal(await probes(response(200, { success: false, leader_id: -1 }), response(404, {})), 2);
  });

  it('ends on any other error, which the run will report', async () => {
    for (const outcome of [
      response(500, { error: 'oops' }),
      response(200, { leader: 2 }),
      { kind: 'timeout' } as const,
    ])
      assert.equal(await probes(outcome), 1);
  });
});
