import assert from 'node:assert/strict';
import { fieldsOf, type Json } from '../../../../harness/base/json.ts';
import { attemptOutcome, type AttemptOutcome } from '../../../../harness/client/outcome.ts';
import { toWire } from '../../../../harness/client/profile.ts';
import type { Action } from '../../../../harness/contract/action.ts';
import type { SupervisorClient } from '../../../../harness/runtime/process/supervisorClient.ts';
import { profileOf } from '../../../../harness/targets/maelstrom/asSystem.ts';
import { dialects } from '../../../../harness/targets/maelstrom/dialects.ts';
import { MaelstromNodes } from '../../../../harness/targets/maelstrom/maelstromNodes.ts';

describe('the response of a Maelstrom node', () => {
  /** The outcome that a client derives from this response to this action. */
  async function outcomeOf(workload: string, action: Action, response: Json): Promise<AttemptOutcome> {
    const dialect = dialects.find(({ name }) => name === workload);
    assert.ok(dialect);
    const reply = response === null || response === 'refused' ? response : { body: response };
    const supervisor = { order: () => Promise.resolve(reply) } as unknown as SupervisorClient;
    const nodes = new MaelstromNodes(supervisor, dialect, '');
    const profile = profileOf(dialect);
    const outcome = await nodes.send({ host: 'n1', port: 0 }, toWire(profile, action), 1);
    return attemptOutcome(profile, action, outcome);
  }

  const read: Action = { kind: 'elements', key: 'k' };

  it('is converted to the result that the workload expects', async () => {
    const response = { type: 'read_ok', messages: [2, 1, 2] };
    assert.deepEqual(await outcomeOf('broadcast', read, response), { kind: 'ok', result: [2, 1] });
  });

  for (const [response, error] of [
    [{ type: 'ok' }, '500 expected a response of type "read_ok", got "ok"'],
    [{ type: 'read_ok', value: [1] }, '200 with error: read_ok has no "messages" field'],
    [{ type: 'read_ok', messages: 7 }, '200 with error: read_ok has an invalid "messages": 7'],
    [{ type: 'error', text: 'oh' }, '500 error with code null: oh'],
    [{ type: 'error', code: 1001 }, '500 error with code 1001'],
    [null, 'timeout'],
  ] as const)
    it(`has an unknown outcome: ${JSON.stringify(response)}`, async () => {
      assert.deepEqual(await outcomeOf('broadcast', read, response), { kind: 'unclear', error });
    });

  it('has an unknown outcome if the result has the wrong type', async () => {
    const offset = { type: 'send_ok', offset: '3' };
    assert.deepEqual(await outcomeOf('kafka', { kind: 'send', key: 'k1', message: 1 }, offset), {
      kind: 'unclear',
      error: '200 without the result; its "result" is "3"',
    });
  });

  it('reveals no data if a peer was not found or the process has exited', async () => {
    const notFound = { type: 'error', code: 1, text: 'no leader' };
    const outcomes = [await outcomeOf('lin-kv', { kind: 'read', key: 'k1' }, notFound)];
    outcomes.push(await outcomeOf('lin-kv', { kind: 'read', key: 'k1' }, 'refused'));
    assert.deepEqual(
      outcomes.map((outcome) => fieldsOf(outcome as unknown as Json)['error']),
      ['503 node-not-found: no leader', 'connection refused'],
    );
  });

  it('is requested with 0 instead of null as the expected value of a cas', async () => {
    const dialect = dialects.find(({ name }) => name === 'lin-kv');
    assert.ok(dialect);
    const requests: unknown[] = [];
    const order = ({ request }: { readonly request: { readonly body: Json } }): Promise<null> => {
      requests.push(request.body);
      return Promise.resolve(null);
    };
    const nodes = new MaelstromNodes({ order } as unknown as SupervisorClient, dialect, '');
    const action = { kind: 'cas', key: 'k3', from: null, to: 1 } as const;
    await nodes.send({ host: 'n0', port: 0 }, toWire(profileOf(dialect), action), 1);
    assert.deepEqual(requests, [{ type: 'cas', key: 3, from: 0, to: 1, msg_id: 1 }]);
  });

  it('with error code 20 is a failure outside lin-kv', async () => {
    const missing = { type: 'error', code: 20 };
    const listing: Action = { kind: 'committed', key: 'k1' };
    assert.equal((await outcomeOf('kafka', listing, missing)).kind, 'noEffect');
    assert.equal((await outcomeOf('g-counter', { kind: 'count', key: 'k' }, missing)).kind, 'noEffect');
  });

  it('with error code 20 is read as a missing key', async () => {
    const missing = { type: 'error', code: 20, text: 'no k1' };
    assert.deepEqual(await outcomeOf('lin-kv', { kind: 'read', key: 'k1' }, missing), {
      kind: 'ok',
      result: null,
    });
  });
});
