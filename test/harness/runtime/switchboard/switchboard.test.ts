import assert from 'node:assert/strict';
import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { openLink } from '../../../../harness/contract/runtime.ts';
import { RealTime } from '../../../../harness/runtime/process/links/realTime.ts';
import type { ClientResponse } from '../../../../harness/runtime/switchboard/message.ts';
import { attachProcess } from '../../../../harness/runtime/switchboard/pipes.ts';
import { Switchboard } from '../../../../harness/runtime/switchboard/switchboard.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { eventually } from '../../../eventually.ts';

interface Received {
  readonly src: string;
  readonly body: JsonObject;
}

describe('the switchboard', () => {
  const [n1, n2] = [nodeId(1), nodeId(2)];
  let received: Record<string, string[]> = {};
  let time = new RealTime(false);
  let board = new Switchboard({ prng: createPrng(1), time, latency: null });
  const attach = (node: typeof n1): void => {
    received[node] = [];
    board.attach(node, (line) => (received[node]?.push(line) ?? 0) > 0);
  };
  const last = (node: string): Received => JSON.parse(received[node]?.at(-1) ?? '{}') as Received;
  let lastId = 0;
  const send = (dest: typeof n1, body: JsonObject, timeoutMs: number): Promise<ClientResponse> =>
    board.request({ src: `c${dest.slice(1)}`, dest, body: { ...body, msg_id: ++lastId } }, timeoutMs);
  /** Responds to `init` as a node does. */
  const initialize = async (node: typeof n1): Promise<void> => {
    const pending = send(node, { type: 'init' }, 10_000);
    const { src, body } = JSON.parse(
      received[node]?.find((line) => line.includes('"init"')) ?? '{}',
    ) as Received;
    board.receive(
      node,
      JSON.stringify({ src: node, dest: src, body: { in_reply_to: body['msg_id'] ?? null } }),
    );
    await pending;
  };

  beforeEach(async () => {
    received = {};
    time = new RealTime(false);
    board = new Switchboard({ prng: createPrng(1), time, latency: null });
    attach(n1);
    attach(n2);
    await initialize(n1);
  });
  afterEach(() => time.stop());

  it('delivers init first, then the messages that arrived before it', async () => {
    board.receive(n1, '{"src":"n1","dest":"n2","body":{"type":"hello"}}');
    await new Promise((resolve) => setTimeout(resolve, 5));
    assert.deepEqual(received[n2], []);
    await initialize(n2);
    await eventually('the greeting', () => last(n2).body['type'] === 'hello');
  });

  it('forwards lines unchanged', async () => {
    await initialize(n2);
    const line = '{"dest":"n2","src":"c7","id":9,"body":{"id":9007199254740993,"one":1.0}}';
    board.receive(n1, line);
    await eventually('the line', () => received[n2]?.at(-1) === line);
  });

  it('continues after a bad line, and reports the first of each kind', () => {
    for (const line of [
      'hello',
      'again',
      '{"src":"n1","dest":"n9","body":{}}',
      '{"body":{}}',
      '{"dest":"n2"}',
    ])
      board.receive(n1, line);
    const { problems } = board.report();
    assert.deepEqual(
      Object.values(problems).map(({ count, first }) => [count, first]),
      [
        [2, 'n1 printed hello'],
        [1, 'n1 printed {"src":"n1","dest":"n9","body":{}}'],
        [1, 'n1 printed {"body":{}}'],
        [1, 'n1 printed {"dest":"n2"}'],
      ],
    );
  });

  it('responds to msg_id 0, and to a request without an id', () => {
    board.receive(
      n1,
      '{"src":"n1","dest":"lin-kv","body":{"type":"write","key":1,"value":12345678901234567890}}',
    );
    board.receive(n1, '{"src":"n1","dest":"lin-kv","body":{"type":"read","key":1,"msg_id":0}}');
    assert.match(received[n1]?.at(-1) ?? '', /"value":12345678901234567890,"in_reply_to":0/);
    assert.deepEqual((JSON.parse(received[n1]![1]!) as Received).body, {
      type: 'write_ok',
      in_reply_to: null,
    });
  });

  for (const [fields, code] of [
    [{}, 'message-without-src'],
    [{ src: '' }, 'message-without-src'],
    [{ src: 'n1', id: null }, 'message-with-extras'],
    [{ src: 'n1', time: 1 }, 'message-with-extras'],
    [{ src: 'c4', id: 7 }, undefined],
  ] as const)
    it(`delivers a message with ${JSON.stringify(fields)}, and notes whether Maelstrom would`, async () => {
      await initialize(n2);
      board.receive(n1, JSON.stringify({ ...fields, dest: n2, body: { type: 'hello' } }));
      await eventually('the greeting', () => last(n2).body['type'] === 'hello');
      assert.deepEqual(
        Object.values(board.report().problems).map(({ what, rejectedFrom }) => [what.code, rejectedFrom]),
        code === undefined ? [] : [[code, n1]],
      );
    });

  const valid = '{"src":"n2","dest":"n1","body":{}}';
  for (const [title, output, expected] of [
    ['accepts output that ends with a newline', `${valid}\n`, []],
    ['rejects an empty line, as Maelstrom does', `${valid}\n\n`, [['stdout-empty-line', n2]]],
    ['does not reject the half line of a killed node', `${valid}\n{"src":`, [['stdout-not-json', undefined]]],
  ] as const)
    it(title, async () => {
      const stdout = new PassThrough();
      attachProcess(board, n2, new PassThrough(), stdout);
      await once(stdout.end(output), 'end');
      assert.deepEqual(
        Object.values(board.report().problems).map(({ what, rejectedFrom }) => [what.code, rejectedFrom]),
        expected,
      );
    });

  it('partitions nodes from each other, but not from services', async () => {
    await initialize(n2);
    board.setRule(n1, n2, { ...openLink, mode: 'hold' });
    const before = received[n2]?.length;
    board.receive(n1, '{"src":"n1","dest":"n2","body":{"type":"late"}}');
    board.receive(n1, '{"src":"n1","dest":"lin-tso","body":{"type":"ts","msg_id":3}}');
    assert.equal(last(n1).body['type'], 'ts_ok');
    await eventually('the cut', () => board.report().traffic[0]?.held === 1);
    assert.equal(received[n2]?.length, before);
    board.setRule(n1, n2, openLink);
    await eventually('the held message', () => last(n2).body['type'] === 'late');
  });

  it('times out on missing responses, and fails at once for a node that has exited', async () => {
    assert.equal(await send(n1, { type: 'read' }, 5), null);
    board.attach(n1, () => null);
    void send(n1, { type: 'init' }, 5);
    assert.equal(await send(n1, { type: 'read' }, 60_000), 'refused');
  });

  it('matches a response by in_reply_to, even as a string, and reports one without it', async () => {
    const pending = send(n1, { type: 'read' }, 60_000);
    const id = JSON.stringify(last(n1).body['msg_id']);
    board.receive(n1, '{"src":"n1","dest":"c1","body":{"type":"read_ok"}}');
    board.receive(n1, `{"src":"n1","dest":"c1","body":{"type":"read_ok","in_reply_to":"${id}"}}`);
    assert.deepEqual(await pending, { body: { type: 'read_ok', in_reply_to: id } });
    assert.deepEqual(Object.keys(board.report().problems), ['a response to a client has no "in_reply_to"']);
  });

  it('delivers a response only to its addressee, and reports one that no client expects', async () => {
    const request = (src: string, id: number): Promise<ClientResponse> =>
      board.request({ src, dest: n1, body: { type: 'read', msg_id: id } }, 60_000);
    const respond = (dest: string, id: number, value: string): void =>
      board.receive(n1, JSON.stringify({ src: n1, dest, body: { in_reply_to: id, value } }));
    const responses = Promise.all([request('c7', 2), request('c8', 2)]);
    respond('c7', 1, 'late');
    assert.deepEqual(board.report().problems, {});
    respond('c9', 2, 'misaddressed');
    respond('c8', 2, 'for c8');
    respond('c7', 2, 'for c7');
    assert.deepEqual(await responses, [
      { body: { in_reply_to: 2, value: 'for c7' } },
      { body: { in_reply_to: 2, value: 'for c8' } },
    ]);
    assert.match(
      Object.keys(board.report().problems).join(),
      /^the "in_reply_to" of a response matches no request/,
    );
  });

  it('detects a message storm', async () => {
    await initialize(n2);
    const count = 50_000;
    for (let sent = 0; sent < count; sent++)
      board.receive(n1, '{"src":"n1","dest":"n2","body":{"type":"again"}}');
    assert.deepEqual(
      Object.entries(board.report().problems).map(([what, problem]) => [/storm/.test(what), problem.count]),
      [[true, count]],
    );
  });

  it('holds messages for nodes that start later', () => {
    const n3 = nodeId(3);
    void send(n2, { type: 'init', node_ids: [n1, n2, n3] }, 5);
    board.receive(n2, '{"dest":"n3","body":{"type":"early"}}');
    const read: string[] = [];
    board.attach(n3, (line) => read.push(line) > 0);
    void send(n3, { type: 'init' }, 5);
    assert.deepEqual(
      read.map((line) => (JSON.parse(line) as { body: { type: string } }).body.type),
      ['init', 'early'],
    );
  });
});
