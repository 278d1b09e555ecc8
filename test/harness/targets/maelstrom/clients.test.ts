import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { Json, JsonObject } from '../../../../harness/base/json.ts';
import { toWire } from '../../../../harness/client/profile.ts';
import { quotationOf } from '../../../../harness/client/refusals.ts';
import type { Action } from '../../../../harness/contract/action.ts';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { profileOf } from '../../../../harness/targets/maelstrom/asSystem.ts';
import { MaelstromClients, type Call } from '../../../../harness/targets/maelstrom/clients.ts';
import { dialects } from '../../../../harness/targets/maelstrom/dialects.ts';

const [n0, n1] = [nodeId(0), nodeId(1)];
const clientsOf = (workload: string, perNode: number): MaelstromClients =>
  new MaelstromClients(dialects.find(({ name }) => name === workload) ?? assert.fail(), perNode);
const sender = ({ request }: Call): string => `${request.src}/${request.body.msg_id}`;

describe("Maelstrom's clients", () => {
  const generate = { method: 'POST', path: '/generate' } as const;

  it('stay with one node, take turns, and each count msg_id from 1', () => {
    const clients = clientsOf('unique-ids', 2);
    const senders = [n0, n0, n1, n0, n0, n1].map((node) => {
      const call = clients.call(node, generate);
      call.finish(null);
      return sender(call);
    });
    assert.deepEqual(senders, ['c0/1', 'c1/1', 'c2/1', 'c0/2', 'c1/2', 'c3/1']);
  });

  it('have one request in flight at a time, and do not reuse the client that sent init', () => {
    const clients = clientsOf('unique-ids', 1);
    assert.equal(clients.setUp(n0, { type: 'init' }).src, 'c0');
    assert.deepEqual([clients.call(n0, generate), clients.call(n0, generate)].map(sender), ['c1/1', 'c2/1']);
  });
});

describe("Maelstrom's log consumers", () => {
  let clients: MaelstromClients;
  beforeEach(() => (clients = clientsOf('kafka', 1)));

  /** The offsets that were requested. */
  function poll(key: string, offset: number, msgs: JsonObject, node = n0): Json | undefined {
    const call = clients.call(node, { method: 'POST', path: '/poll', body: { key, offset } });
    call.finish({ body: { type: 'poll_ok', msgs } });
    return call.request.body['offsets'];
  }

  it('poll several logs at once, at offsets that the node has reached', () => {
    assert.deepEqual(poll('k1', 0, { 1: [[4, 'a']] }), { 1: 0 });
    assert.deepEqual(poll('k2', 0, { 2: [[0, 'b']] }), { 2: 0 });
    assert.deepEqual(poll('k2', 1, {}, n1), { 2: 1 });
    assert.deepEqual(poll('k2', 1, {}), { 1: 5, 2: 1 });
  });

  it('poll a log alone after an empty page, which other logs may have caused', () => {
    poll('k1', 0, {});
    poll('k2', 0, { 2: [[0, 'b']] });
    assert.deepEqual(poll('k2', 1, { 1: [[0, 'a']] }), { 1: 0, 2: 1 });
    assert.deepEqual(poll('k2', 1, {}), { 2: 1 });
  });

  it('check the pages of the other logs too', () => {
    const warningsOf = (page: Json): readonly string[] => {
      clients = clientsOf('kafka', 1);
      for (const [offset, message] of ['a', 'b', 'c', 'unanswered'].entries()) {
        const call = clients.call(n0, { method: 'POST', path: '/send', body: { key: 'k1', message } });
        call.finish(offset < 3 ? { body: { type: 'send_ok', offset } } : null);
      }
      poll('k1', 0, { 1: [[0, 'a']] });
      poll('k2', 0, { 2: [[0, 'x']] });
      assert.deepEqual(poll('k2', 1, { 1: page }), { 1: 1, 2: 1 });
      return clients.otherPages.warnings.map(inEnglish);
    };
    const [a, b, c] = [
      [0, 'a'],
      [1, 'b'],
      [2, 'c'],
    ] as const;
    for (const page of [[], [b], [b, c], [b, c, [7, 'unanswered']]]) assert.deepEqual(warningsOf(page), []);
    for (const page of [[a, b], [b, b], [c, b], [[1, 'c']], [b, c, [3, 'x']]])
      assert.equal(warningsOf(page).length, 1, JSON.stringify(page));
    assert.match(
      warningsOf([c])[0]!,
      /n0 returned \[\[2,"c"]] for log 1 from offset 1, .* \[\[1,"b"],\[2,"c"]]/,
    );
  });

  it('list the committed offsets of the last four logs and their own, as a new client', () => {
    for (const key of ['k1', 'k2', 'k3', 'k4', 'k5']) poll(key, 0, {});
    const call = clients.call(n0, { method: 'POST', path: '/list_committed_offsets', body: { key: 'k9' } });
    assert.deepEqual([sender(call), call.request.body['keys']], ['c1/1', ['2', '3', '4', '5', '9']]);
  });
});

describe("a Maelstrom program's refusal", () => {
  it('is quoted without a status', () => {
    const dialect = dialects.find(({ name }) => name === 'lin-kv')!;
    const cas: Action = { kind: 'cas', key: 'k1', from: 1, to: 2 };
    const profile = profileOf(dialect);
    const call = new MaelstromClients(dialect, 1).call(nodeId(0), toWire(profile, cas));
    const outcome = call.finish({ body: { type: 'error', code: 22 } });
    assert.equal(outcome.kind === 'answer' && quotationOf(profile, cas, outcome), 'precondition-failed');
  });
});
