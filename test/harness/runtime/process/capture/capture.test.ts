/** From bytes on the links to the lines of messages.jsonl. */
import assert from 'node:assert/strict';
import { closeSync, fstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fieldsOf, type Json } from '../../../../../harness/base/json.ts';
import type { NetworkLatency } from '../../../../../harness/contract/latency.ts';
import type { MessageRecord, Span } from '../../../../../harness/contract/messageRecord.ts';
import { schemaProblems } from '../../../../../harness/contract/schemas/validate.ts';
import { grpcProtocol } from '../../../../../harness/wire/grpcDecoding.ts';
import { encodeFrame, preface } from '../../../../../harness/wire/http2Frames.ts';
import {
  captureNowNs,
  CaptureWriter,
  createCaptureFile,
  type CaptureFile,
} from '../../../../../harness/runtime/process/capture/captureFile.ts';
import { ClientCapture } from '../../../../../harness/runtime/process/capture/clientCapture.ts';
import { excerptOf, type ExcerptOptions } from '../../../../../harness/runtime/process/capture/excerpt.ts';
import { framed } from '../../../../../harness/wire/grpcCall.ts';
import { eventually } from '../../../../eventually.ts';
import { a, b, httpRequest, httpResponse, LinkBench, RecordingServer } from '../links/linkBench.ts';

const secondNs = 1e9;

describe('the message log of a real run', () => {
  let folder: string;
  let links: CaptureFile;
  let clients: CaptureFile;
  let writer: CaptureWriter;
  let startedNs: number;
  let bench: LinkBench | undefined;

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-capture-'));
    [links, clients] = [createCaptureFile(folder), createCaptureFile(folder)];
    writer = new CaptureWriter(links);
    startedNs = captureNowNs();
    bench = undefined;
  });
  afterEach(() => {
    bench?.close();
    writer.close();
    for (const { descriptor } of [links, clients]) closeSync(descriptor);
    rmSync(folder, { recursive: true });
  });

  const open = async (server?: RecordingServer, latency?: NetworkLatency): Promise<LinkBench> =>
    (bench = await new LinkBench(server, latency, writer).open());

  async function logged(
    options: Partial<ExcerptOptions> = {},
  ): Promise<{ text: string; records: MessageRecord[]; complete: readonly Span[] }> {
    writer.close();
    const { lines, complete } = await excerptOf({
      ...{ links, clients, startedNs, bytesMax: 1e6, hasBatches: false, distanceOf: () => 0 },
      protocols: () => Promise.resolve([grpcProtocol()]),
      ...options,
    });
    const records = lines.map((line) => JSON.parse(line) as MessageRecord);
    for (const record of records) assert.deepEqual(schemaProblems('message', record), []);
    assert.deepEqual(schemaProblems('coverage', { complete }), []);
    assert.deepEqual(
      records,
      records.toSorted((one, other) => one.timeNs - other.timeNs),
    );
    return { text: lines.join(''), records, complete };
  }

  const fates = (records: readonly MessageRecord[]): readonly Json[] =>
    records.map(({ from, fate, message }) => [from, fate, fieldsOf(message)['body'] ?? message]);
  const covers = (spans: readonly Span[], timeNs: number): boolean =>
    spans.some(({ fromNs, toNs }) => fromNs <= timeNs && timeNs <= toNs);

  /** Captures bytes that arrive at once, on a clock that starts at 0. */
  function arrive(connection: number, form: 'http' | 'chunk', bytes: Buffer | string, timeNs: number): void {
    startedNs = 0;
    writer.note('arrived', writer.sent(connection, 'client', form, bytes, timeNs), timeNs);
  }

  it('has HTTP requests and responses, and leaves no file behind', async () => {
    const client = (await open()).client();
    client.post('{"k":1}', '/sync');
    await eventually('the response', () => client.answers().length === 1);
    const { records, complete } = await logged();
    assert.deepEqual(
      records.map(({ from, to, message }) => [from, to, message]),
      [
        [a, b, { type: 'POST /sync', body: { k: 1 } }],
        [b, a, { type: 'HTTP 200', request: 'POST /sync', body: { k: 1 } }],
      ],
    );
    assert(complete.length === 1 && records.every(({ timeNs }) => covers(complete, timeNs)));
    assert.deepEqual(readdirSync(folder), []);
  });

  it('tells what faults did', async () => {
    const link = await open(new RecordingServer(() => null));
    await link.rule(a, { mode: 'hold' });
    const client = link.client();
    client.post('1');
    await eventually('the hold', () => link.traffic(a).held === 1);
    await link.rule(a, { duplicateRatio: 1 });
    await eventually('both copies', () => link.server.requests.length === 2);
    await link.rule(a, { mode: 'drop' });
    client.post('2');
    await eventually('the drop', () => link.traffic(a).dropped === 1);
    const { records } = await logged();
    assert.deepEqual(fates(records), [
      [a, 'held', 1],
      [a, 'arrived', 1],
      [a, 'arrived', 1],
      [a, 'dropped', 2],
    ]);
    assert.equal(new Set(records.slice(0, 3).map(({ sentNs }) => sentNs)).size, 1);
  });

  it('does not let a message arrive at a node that is down', async () => {
    const link = await open();
    link.server.close();
    const client = link.client();
    client.post('1');
    await eventually('the reset', () => client.state !== 'open');
    assert.deepEqual(fates((await logged()).records), [[a, 'dropped', 1]]);
  });

  for (const latency of [
    undefined,
    {
      name: 'test',
      places: ['here'],
      between: { here: { here: { write: { kind: 'constant', ms: 1 }, other: { kind: 'constant', ms: 1 } } } },
    } satisfies NetworkLatency,
  ])
    it(`splits and labels the batches of reference nodes, ${latency ? 'with' : 'without'} latencies`, async () => {
      const link = await open(new RecordingServer(() => httpResponse('{"messages":[]}')), latency);
      for (const node of [a, b]) link.mesh.registerNode(node, () => false);
      const messages = [{ type: 'ping' }, { type: 'pong' }];
      link.client().post(JSON.stringify({ from: a, messages }), '/peer');
      const options = { hasBatches: true, labelOf: (message: Json) => `a ${JSON.stringify(message)}` };
      // The capture is flushed twice a second.
      const count = async (): Promise<number> =>
        (
          await excerptOf({
            ...options,
            links,
            clients,
            startedNs,
            bytesMax: 1e6,
            distanceOf: () => 0,
            protocols: () => Promise.resolve([]),
          })
        ).lines.length;
      await eventually('both messages', async () => (await count()) === 2);
      const { records } = await logged(options);
      assert.deepEqual(
        records.map(({ message, fate, label }) => [message, fate, label]),
        messages.map((message) => [message, 'arrived', `a ${JSON.stringify(message)}`]),
      );
      assert.equal(new Set(records.map(({ sentNs }) => sentNs)).size, 2);
    });

  it('decodes a gRPC connection that was opened before the run', async () => {
    const connection = writer.opened(a, b);
    const settings = encodeFrame({ kind: 'settings', stream: 0, values: new Map(), isAck: false });
    const head = encodeFrame({ kind: 'headers', stream: 1, headers: [[':path', '/S/Put']], isLast: false });
    arrive(connection, 'chunk', Buffer.concat([preface, settings, head]), -secondNs);
    const bytes = framed(Buffer.from([8, 17]));
    arrive(connection, 'chunk', encodeFrame({ kind: 'data', stream: 1, bytes, isLast: true }), secondNs);
    assert.deepEqual(
      (await logged()).records.map(({ message }) => message),
      [{ type: 'Put', body: { 1: 17 } }],
    );
  });

  it('leaves out credentials, however a message is split', async () => {
    const request = `POST http://ann:hunter2@n2/p HTTP/1.1\r\nX-Key: hunter2\r\nContent-Length: 32\r\n\r\n{"to":"http://bo:hunter2@n3/at"}`;
    arrive(writer.opened(a, b), 'http', request, 1);
    for (let cut = request.indexOf('\n') + 1; cut < request.indexOf('{'); cut++) {
      const connection = writer.opened(a, b);
      for (const part of [request.slice(0, cut), request.slice(cut)]) arrive(connection, 'chunk', part, cut);
    }
    arrive(writer.opened(a, b), 'chunk', 'CONNECT\nAuthorization: hunter2\nCookie: hunter2\n', 999);
    const { text, records } = await logged();
    assert.doesNotMatch(text, /hunter2/);
    assert.deepEqual(records[0]?.message, { type: 'POST http://n2/p', body: { to: 'http://n3/at' } });
  });

  it('is not complete where a message is binary, cut or too large', async () => {
    const bodies = ['7', 'x'.repeat(3000), JSON.stringify('x'.repeat(200_000)), 'x'.repeat(2e6), 'OK'];
    for (const [at, body] of bodies.entries())
      arrive(writer.opened(a, b), 'http', httpRequest(body), (at + 1) * secondNs);
    arrive(writer.opened(a, b), 'chunk', Buffer.from([8, 17]), 6 * secondNs);
    const gzipped = Buffer.from('POST /p HTTP/1.1\r\nContent-Length: 1\r\n\r\n\xff', 'latin1');
    arrive(writer.opened(a, b), 'http', gzipped, 7 * secondNs);
    const { text, records, complete } = await logged();
    assert.deepEqual(
      records.map(({ timeNs }) => covers(complete, timeNs)),
      [true, false, false, false, true, false, false],
    );
    assert.deepEqual(records[5]?.message, { type: '2 bytes' });
    assert(text.length < 140_000);
  });

  it('keeps the times that matter within its limit, and says which are complete', async () => {
    const connection = writer.opened(a, b);
    const timesNs = Array.from({ length: 2000 }, (_, at) => (at * secondNs) / 100);
    for (const timeNs of timesNs) arrive(connection, 'http', httpRequest('1'), timeNs);
    // The labels make the lines longer than expected.
    const { text, records, complete } = await logged({
      bytesMax: 30_000,
      distanceOf: (timeNs) => Math.abs(timeNs - 12 * secondNs),
      labelOf: () => 'long '.repeat(100),
    });
    assert(text.length > 25_000 && Buffer.byteLength(text) <= 30_000, `${text.length} characters`);
    assert(covers(complete, 12 * secondNs));
    assert.deepEqual(
      records.map(({ timeNs }) => timeNs),
      timesNs.filter((timeNs) => covers(complete, timeNs)),
    );
  });

  it('is complete only until the capture is full', async () => {
    writer.close();
    writer = new CaptureWriter(links, 300_000);
    const connection = writer.opened(a, b);
    for (let at = 1; at <= 100; at++)
      arrive(connection, 'http', httpRequest(`"${'x'.repeat(10_000)}"`), at * secondNs);
    const { records, complete } = await logged();
    assert(records.length > 0 && fstatSync(links.descriptor).size <= 300_000);
    assert.deepEqual(complete, [{ fromNs: 0, toNs: records.length * secondNs }]);
  });

  it('gives its space back if the disk cannot be shown to have room', async () => {
    writer.close();
    writer = new CaptureWriter({ ...links, folder: join(folder, 'gone') });
    arrive(writer.opened(a, b), 'http', httpRequest('1'), 1);
    assert.deepEqual(await logged(), { text: '', records: [], complete: [] });
    assert.equal(fstatSync(links.descriptor).size, 0);
  });

  it("has the clients' bodies, and is nowhere complete if nothing crossed the links", async () => {
    const capture = new ClientCapture(clients);
    const read = { method: 'GET', path: '/get/k' } as const;
    capture.request(3, a, 'http', read)({ kind: 'answer', status: 200, body: { vector_clock: { 1: 2 } } });
    capture.request(4, b, 'grpc', { method: 'POST', path: '/kv.Kv/Put', body: 5 })({ kind: 'refused' });
    capture.close();
    const { records, complete } = await logged();
    assert.deepEqual(
      records.map(({ from, to, fate, message }) => [from, to, fate, message]),
      [
        ['c3', a, 'arrived', { type: 'GET /get/k' }],
        [a, 'c3', 'arrived', { type: 'HTTP 200', request: 'GET /get/k', body: { vector_clock: { 1: 2 } } }],
        ['c4', b, 'dropped', { type: 'Put', body: 5 }],
      ],
    );
    assert.deepEqual(complete, []);
  });
});
