import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  responseParser,
  frameBytesMax,
  requestParser,
  type Frame,
  type FrameParser,
} from '../../../harness/wire/frameParser.ts';

/** Feeds `text` in pieces that end at `cuts`. */
function feed(parser: FrameParser, bytes: Buffer, cuts: readonly number[]): Frame[] {
  const ends = [...new Set([...cuts.map((cut) => cut % (bytes.length + 1)), bytes.length])].sort(
    (a, b) => a - b,
  );
  let from = 0;
  return ends.flatMap((end) => {
    const frames = end > from ? parser.push(bytes.subarray(from, end)) : [];
    from = end;
    return frames;
  });
}

const texts = (frames: readonly Frame[]): string[] => frames.map(({ bytes }) => bytes.toString());
const post = (body: string): string =>
  `POST /p HTTP/1.1\r\ncontent-LENGTH: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
const get = 'GET /k HTTP/1.1\r\nHost: x\r\n\r\n';

describe('the frame parser', () => {
  it('finds the same messages however the bytes are split', async () => {
    const message = fc.oneof(fc.constant(get), fc.string({ maxLength: 300, unit: 'grapheme' }).map(post));
    await fc.assert(
      fc.property(
        fc.array(message, { maxLength: 6 }),
        fc.array(fc.nat(), { maxLength: 12 }),
        (messages, cuts) => {
          const frames = feed(requestParser(), Buffer.from(messages.join('')), cuts);
          assert.deepEqual(texts(frames), messages);
          assert.ok(frames.every(({ opaque }) => !opaque));
        },
      ),
      { seed: 1, numRuns: 300 },
    );
  });

  it('never loses, adds or reorders a byte, even in a stream that is not HTTP', async () => {
    const piece = fc.oneof(
      fc.constantFrom(
        get,
        post('abc'),
        '\r\n\r\n',
        'HTTP/1.1 200 OK\r\n\r\n',
        'POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n',
      ),
      fc.string({ maxLength: 40 }),
    );
    await fc.assert(
      fc.property(
        fc.array(piece),
        fc.array(fc.nat(), { maxLength: 12 }),
        fc.boolean(),
        (pieces, cuts, isRequest) => {
          const parser = isRequest ? requestParser() : responseParser(() => 'GET');
          const bytes = Buffer.from(pieces.join(''));
          const frames = [...feed(parser, bytes, cuts), ...parser.becomeOpaque()];
          assert.equal(Buffer.concat(frames.map((frame) => frame.bytes)).compare(bytes), 0);
        },
      ),
      { seed: 2, numRuns: 500 },
    );
  });

  for (const [name, head] of [
    ['a chunked body', 'POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n'],
    ['two different lengths', 'POST / HTTP/1.1\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n'],
    [
      'both a length and an encoding',
      'POST / HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n',
    ],
    ['an invalid length', 'POST / HTTP/1.1\r\nContent-Length: -1\r\n\r\n'],
    ['a body too large to buffer', `POST / HTTP/1.1\r\nContent-Length: ${frameBytesMax + 1}\r\n\r\n`],
    [
      'a body that waits for 100 Continue',
      'PUT / HTTP/1.1\r\nexpect: 100-Continue\r\nContent-Length: 9\r\n\r\n',
    ],
    ['a tunnel', 'CONNECT x:1 HTTP/1.1\r\n\r\n'],
    ['another protocol', 'PRI * HTTP/2.0\r\n\r\n'],
    ['an oversized header', `GET /${'x'.repeat(70_000)}`],
    ['the first bytes of something else', 'hello\n'],
    ['a line in capitals', 'VOTE 3 1\n'],
    ['a line that begins like a request', 'PUT /k1 5\r\n'],
    ['an unterminated line in capitals', 'PUT k1'],
    ['non-HTTP line endings', 'GET / HTTP/1.1\n'],
  ] as const) {
    it(`turns opaque at ${name}, and passes the bytes through`, () => {
      const parser = requestParser();
      const frames = feed(parser, Buffer.from(get + head), []);
      assert.equal(parser.opaque, true);
      assert.deepEqual(texts(frames).join(''), get + head);
      assert.deepEqual(texts(parser.push(Buffer.from('rest'))), ['rest']);
    });
  }

  it('expects no body in interim, 204 and 304 responses, or in responses to HEAD', () => {
    const methods = ['HEAD', 'GET', 'GET', 'POST'];
    const messages = [
      'HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n',
      'HTTP/1.1 204 No Content\r\n\r\n',
      'HTTP/1.1 304 Not Modified\r\nContent-Length: 5\r\n\r\n',
      'HTTP/1.1 100 Continue\r\n\r\n',
      'HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\n{}',
    ];
    const parser = responseParser(() => methods.shift());
    assert.deepEqual(texts(parser.push(Buffer.from(messages.join('')))), messages);
    assert.equal(parser.opaque, false);
  });

  it('turns opaque at a protocol switch, and at a response without a length', () => {
    for (const head of [
      'HTTP/1.1 101 Switching Protocols\r\nUpgrade: x\r\n\r\n',
      'HTTP/1.0 200 OK\r\n\r\n',
    ]) {
      const parser = responseParser(() => 'GET');
      parser.push(Buffer.from(head));
      assert.equal(parser.opaque, true);
    }
  });

  it('passes on responses with non-HTTP line endings', () => {
    const parser = responseParser(() => 'GET');
    assert.deepEqual(texts(parser.push(Buffer.from('HTTP/1.1 200 OK\n'))), ['HTTP/1.1 200 OK\n']);
  });

  it('frames a request that only offers an upgrade', () => {
    const offer = 'GET / HTTP/1.1\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n';
    const parser = requestParser();
    assert.deepEqual(texts(parser.push(Buffer.from(offer + get))), [offer, get]);
  });
});
