import assert from 'node:assert/strict';
import { constants, deflateRawSync, gzipSync } from 'node:zlib';
import type { JsonObject } from '../../../harness/base/json.ts';
import { decoderOf, http } from '../../../harness/wire/decoding.ts';
import { Reassembly } from '../../../harness/wire/reassembly.ts';

type Burst = string | Buffer;

/** What the log shows of the server's bursts after one request. */
function logged(...bursts: readonly Burst[]): readonly (JsonObject | null)[] {
  const [decode, reassembly] = [decoderOf([http]), new Reassembly()];
  decode(Buffer.from('GET /sync HTTP/1.1\r\n\r\n'), 'client');
  return bursts
    .map((burst) => Buffer.from(burst))
    .map((bytes) => reassembly.refine(bytes, 'server', decode(bytes, 'server')));
}

function bodiesOf(...bursts: readonly Burst[]): readonly unknown[] {
  return logged(...bursts).flatMap((message) => message?.['body'] ?? []);
}

const names = { type: 'HTTP 200', request: 'GET /sync' };

describe('a streamed HTTP body in the message log', () => {
  const head = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n';

  it('has no framing, and its end is no message', () =>
    assert.deepEqual(logged(`${head}7\r\n{"a":1}\r\n`, '0\r\n\r\n'), [{ ...names, body: { a: 1 } }, null]));

  it('appears once, wherever it is split', () => {
    const chunks = '3;x=y\r\n{"a\r\n5\r\n":12}\r\n0\r\nSum: 1\r\n\r\n';
    const next = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok';
    for (let at = 0; at < chunks.length; at++)
      assert.deepEqual(bodiesOf(head + chunks.slice(0, at), chunks.slice(at), next), [{ a: 12 }, 'ok']);
  });

  it('keeps the text of a malformed chunk', () =>
    assert.match(JSON.stringify(logged(head, 'oops\r\n')), /oops/));

  it('is decompressed, unless it is damaged or huge', () => {
    const zipped = (body: Buffer): readonly unknown[] =>
      bodiesOf(`HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: ${body.length}\r\n\r\n`, body);
    assert.deepEqual(zipped(gzipSync('{"a":1}')), [{ a: 1 }]);
    assert.deepEqual(zipped(gzipSync('{"a":1}').subarray(3)), []);
    assert.deepEqual(zipped(gzipSync('a'.repeat(2e6))), []);
  });
});

describe('a WebSocket in the message log', () => {
  const head = 'HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n\r\n';
  const hex = (text: string): Buffer => Buffer.from(text, 'hex');

  it('has masked, split and fragmented messages, and no pings', () => {
    assert.deepEqual(bodiesOf(head, hex('818537fa21'), hex('3d7f9f4d5158')), ['Hello']);
    assert.deepEqual(bodiesOf(head, hex('010348656c'), hex('80026c6f')), ['Hello']);
    assert.deepEqual(bodiesOf(head, hex('817e0100'), 'a'.repeat(256)), ['a'.repeat(256)]);
    assert.equal(logged(head, hex('8900'))[1], null);
  });

  it('has compressed messages that refer to earlier ones', () => {
    const frame = (earlier: string): Buffer => {
      const options = { dictionary: Buffer.from(earlier), finishFlush: constants.Z_SYNC_FLUSH };
      const payload = deflateRawSync('Hello world', options).subarray(0, -4);
      return Buffer.from([0xc1, payload.length, ...payload]);
    };
    assert.deepEqual(bodiesOf(head, frame(''), frame('Hello world')), ['Hello world', 'Hello world']);
    assert.deepEqual(logged(head, hex('c102ffff'))[1], { type: '4 bytes' });
  });
});
