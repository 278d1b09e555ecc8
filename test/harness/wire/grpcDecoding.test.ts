import assert from 'node:assert/strict';
import { rpcPath } from '../../../harness/contract/transport.ts';
import { grpcProtocol } from '../../../harness/wire/grpcDecoding.ts';
import { encodeFrame, preface } from '../../../harness/wire/http2Frames.ts';
import type { Header } from '../../../harness/wire/hpack.ts';
import { decoderOf, type Decoder } from '../../../harness/wire/decoding.ts';
import { framed } from '../../../harness/wire/grpcCall.ts';
import { kvMethods } from '../../../harness/wire/grpcMethods.ts';
import { loadService } from '../../../nodes/host/kvProto.ts';

const { Read } = loadService();
const settings = encodeFrame({ kind: 'settings', stream: 0, values: new Map(), isAck: false });
const headers = (stream: number, ...list: Header[]): Buffer =>
  encodeFrame({ kind: 'headers', stream, headers: list, isLast: false });
const data = (stream: number, message: Buffer): Buffer =>
  encodeFrame({ kind: 'data', stream, bytes: framed(message), isLast: false });
const call = (stream: number, path: string, message: Buffer): Buffer =>
  Buffer.concat([headers(stream, [':path', path]), data(stream, message)]);
const read = (stream: number): Buffer => call(stream, rpcPath('Read'), Read.requestSerialize({ key: 'k' }));
const request = { type: 'Read', body: { key: 'k' } };

/** After a handshake that the server starts. */
function connected(): Decoder {
  const decode = decoderOf([grpcProtocol(kvMethods())]);
  assert.equal(decode(settings, 'server'), null);
  assert.equal(decode(Buffer.concat([preface, settings]), 'client'), null);
  return decode;
}

describe('decoding gRPC for diagrams', () => {
  it('shows a response and its status as one message', () => {
    const decode = connected();
    assert.deepEqual(decode(read(1), 'client'), request);
    const response = [
      headers(1, [':status', '200']),
      data(1, Read.responseSerialize({ value: '7' })),
      headers(1, ['grpc-status', '0']),
    ];
    assert.deepEqual(decode(Buffer.concat(response), 'server'), {
      type: 'Read OK',
      request: 'Read',
      status: 'OK',
      body: { value: 7 },
    });
  });

  it('shows errors and cancellations, and every call of a burst', () => {
    const decode = connected();
    assert.deepEqual(decode(Buffer.concat([read(1), read(3)]), 'client'), { ...request, also: [request] });
    assert.deepEqual(decode(headers(3, ['grpc-status', '5'], ['grpc-message', 'no%20key']), 'server'), {
      type: 'Read NOT_FOUND',
      request: 'Read',
      status: 'NOT_FOUND',
      details: 'no key',
    });
    const cancel = (stream: number): Buffer => encodeFrame({ kind: 'reset', stream, code: 8 });
    assert.deepEqual(decode(cancel(1), 'client'), { type: 'Read cancelled', request: 'Read' });
    assert.equal(decode(cancel(3), 'client'), null);
  });

  it('shows a message with the burst that completes it', () => {
    const decode = connected();
    assert.equal(decode(read(1).subarray(0, -2), 'client'), null);
    assert.deepEqual(decode(read(1).subarray(-2), 'client'), request);
  });

  it('numbers the fields of an unknown method', () => {
    const message = Buffer.from('0a016b1007' + '1a020801' + '1a020802', 'hex');
    assert.deepEqual(connected()(call(1, '/raft.Peer/Append', message), 'client'), {
      type: 'Append',
      body: { 1: 'k', 2: 7, 3: [{ 1: 1 }, { 1: 2 }] },
    });
  });

  it('leaves other protocols alone, and survives malformed bytes', () => {
    assert.equal(grpcProtocol()(Buffer.from('GET / HTTP/1.1\r\n\r\n')), undefined);
    const decode = connected();
    assert.deepEqual(decode(call(1, rpcPath('Read'), Buffer.from([255])), 'client'), {
      type: 'Read',
      body: '1 bytes',
    });
    assert.deepEqual(decode(Buffer.from('000001010400000003ff', 'hex'), 'client'), { type: '10 bytes' });
  });
});
