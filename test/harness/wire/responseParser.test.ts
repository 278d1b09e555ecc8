import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { responseBytesMax, ResponseParser, type Parsed } from '../../../harness/wire/responseParser.ts';

/** Feeds bytes in pieces that end at `cuts`. Returns the first result, or null if there is none. */
function feed(parser: ResponseParser, bytes: Buffer, cuts: readonly number[] = []): Parsed {
  const ends = [...cuts.map((cut) => cut % (bytes.length + 1)), bytes.length].sort((a, b) => a - b);
  let from = 0;
  let parsed: Parsed = null;
  for (const end of ends) {
    if (end > from && parsed === null) parsed = parser.push(bytes.subarray(from, end));
    from = Math.max(from, end);
  }
  return parsed;
}

const sized = (body: string): string =>
  `HTTP/1.1 200 OK\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`;
const chunked = (pieces: readonly string[]): string =>
  'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n' +
  pieces.map((piece) => `${Buffer.byteLength(piece).toString(16)};x=y\r\n${piece}\r\n`).join('') +
  '0\r\nTrailer: x\r\n\r\n';

describe('parsing a response', () => {
  it('gives the same result however the bytes are split: by length, chunked, after interim responses', async () => {
    const text = fc.string({ maxLength: 200, unit: 'grapheme' });
    const response = fc.oneof(
      text.map((body) => ({ body, wire: sized(body) })),
      fc
        .array(
          text.filter((piece) => piece !== ''),
          { maxLength: 4 },
        )
        .map((pieces) => ({ body: pieces.join(''), wire: chunked(pieces) })),
    );
    const interim = fc.constantFrom(
      '',
      'HTTP/1.1 100 Continue\r\n\r\n',
      'HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\n',
    );
    await fc.assert(
      fc.property(
        response,
        interim,
        fc.array(fc.nat(), { maxLength: 10 }),
        ({ body, wire }, before, cuts) => {
          const parser = new ResponseParser();
          const expected = { status: 200, body, next: 'unsaid' };
          assert.deepEqual(feed(parser, Buffer.from(before + wire), cuts), expected);
          assert.deepEqual(feed(parser, Buffer.from(sized('next'))), { ...expected, body: 'next' });
        },
      ),
      { seed: 1, numRuns: 500 },
    );
  });

  it('copies a partial response, so the caller may reuse its buffer', () => {
    const parser = new ResponseParser();
    const wire = Buffer.from(sized('abcdef'));
    const piece = Buffer.from(wire.subarray(0, -3));
    assert.equal(parser.push(piece), null);
    piece.fill(0);
    assert.deepEqual(parser.push(wire.subarray(-3)), { status: 200, body: 'abcdef', next: 'unsaid' });
  });

  it('reads until the connection closes if the response has no length', () => {
    const parser = new ResponseParser();
    assert.equal(feed(parser, Buffer.from('HTTP/1.0 200 OK\r\n\r\n{"a"')), null);
    assert.equal(feed(parser, Buffer.from(':1}')), null);
    assert.deepEqual(parser.end(), { status: 200, body: '{"a":1}', next: 'close' });
  });

  it('accepts lines that end in a bare LF', () => {
    const wire = Buffer.from('HTTP/1.1 200 OK\nContent-Length: 4\n\n\n\n{}');
    const expected = { status: 200, body: '\n\n{}', next: 'unsaid' };
    assert.deepEqual(feed(new ResponseParser(), wire), expected);
    for (let cut = 1; cut < wire.length; cut++)
      assert.deepEqual(feed(new ResponseParser(), wire, [cut]), expected);
  });

  it('identifies another protocol from the bytes received', () => {
    const settings = Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]);
    for (const [bytes, malformed] of [
      [settings, 'an HTTP/2 response'],
      [Buffer.from('+OK\r\n'), 'not an HTTP response'],
      [Buffer.from('HTTP/1.1 200'), 'the connection closed before a complete response'],
    ] as const) {
      const parser = new ResponseParser();
      assert.equal(feed(parser, bytes), null);
      assert.deepEqual(parser.end(), { malformed });
    }
  });

  it('treats 204 and 304 as having no body', () => {
    for (const status of [204, 304])
      assert.deepEqual(feed(new ResponseParser(), Buffer.from(`HTTP/1.1 ${status} X\r\n\r\n`)), {
        status,
        body: '',
        next: 'unsaid',
      });
  });

  it('does not reuse a connection that the node closes or sends extra bytes on', () => {
    const head = 'HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n';
    for (const wire of [head, sized('') + 'more', 'HTTP/1.0 200 OK\r\nContent-Length: 0\r\n\r\n']) {
      const parsed = feed(new ResponseParser(), Buffer.from(wire));
      assert.ok(parsed !== null && 'next' in parsed && parsed.next === 'close');
    }
  });

  for (const [name, wire] of [
    ['a response that is not HTTP', 'hello\r\n\r\n'],
    ['contradictory lengths', 'HTTP/1.1 200 OK\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\n'],
    [
      'both a length and an encoding',
      'HTTP/1.1 200 OK\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n',
    ],
    ['a chunk without a size', 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nxyz\r\n'],
    ['a chunk longer than its size', 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nabcd\r\n'],
    ['an oversized header', `HTTP/1.1 200 OK\r\nX: ${'x'.repeat(70_000)}`],
    ['a body beyond the limit', `HTTP/1.1 200 OK\r\nContent-Length: ${responseBytesMax + 1}\r\n\r\n`],
  ] as const) {
    it(`rejects ${name}`, () => {
      const parsed = feed(new ResponseParser(), Buffer.from(wire));
      assert.ok(parsed !== null && 'malformed' in parsed);
    });
  }

  it('rejects an endless response', () => {
    const parser = new ResponseParser();
    const piece = Buffer.alloc(512 * 1024, 'x');
    let parsed: Parsed = parser.push(Buffer.from('HTTP/1.1 200 OK\r\n\r\n'));
    for (let count = 0; count < 20 && parsed === null; count++) parsed = parser.push(piece);
    assert.ok(parsed !== null && 'malformed' in parsed);
  });

  it('reports a response truncated by the end of the connection', () => {
    const parser = new ResponseParser();
    parser.push(Buffer.from(sized('abc').slice(0, -1)));
    assert.ok('malformed' in (parser.end() ?? {}));
  });
});
