import assert from 'node:assert/strict';
import { createPrng, type Prng } from '../../../harness/base/prng.ts';
import { BinaryKinds } from '../../../harness/wire/binaryKinds.ts';

interface Sent {
  readonly from: number;
  readonly to: number;
  readonly type: number;
  readonly term: number;
  readonly payloadBytes: number;
}

const types = { vote: 3, granted: 4, append: 1, accepted: 2 };

/** Three nodes lead in turn. Each sends heartbeats, and some entries. */
function conversation(prng: Prng): readonly Sent[] {
  const sent: Sent[] = [];
  for (let term = 1; term <= 20; term++) {
    const leader = 1 + (term % 3);
    const exchange = (request: number, response: number, payloadBytes: number): void => {
      for (const peer of [1, 2, 3].filter((node) => node !== leader)) {
        sent.push({ from: leader, to: peer, type: request, term, payloadBytes });
        sent.push({ from: peer, to: leader, type: response, term, payloadBytes: 0 });
      }
    };
    exchange(types.vote, types.granted, 0);
    for (let beat = 0; beat < 10; beat++)
      exchange(types.append, types.accepted, beat > 2 && prng.chance(0.3) ? prng.int(30, 300) : 0);
  }
  return sent;
}

function word(value: number, bytes: number, order: 'LE' | 'BE'): Buffer {
  const buffer = Buffer.alloc(bytes);
  buffer[`writeUInt${order}`](value, 0, bytes);
  return buffer;
}

/** What precedes the type. */
const prefixes: Readonly<Record<string, (message: Sent, length: number, prng: Prng) => Buffer>> = {
  nothing: () => Buffer.alloc(0),
  'a magic number': () => Buffer.from('\xcaRFT', 'latin1'),
  'a little-endian length': (_, length) => word(length, 4, 'LE'),
  'a big-endian length': (_, length) => word(length, 2, 'BE'),
  "the sender's id": ({ from }) => word(from, 2, 'LE'),
  'a checksum': (_, __, prng) => word(prng.int(0, 2 ** 32), 4, 'LE'),
};

describe('the kinds of binary messages', () => {
  for (const [name, prefixOf] of Object.entries(prefixes))
    it(`follow the type and the payload, and not the term, if the type comes after ${name}`, () => {
      const prng = createPrng(name);
      const kinds = new BinaryKinds('request');
      const learnt = conversation(prng).map((message) => {
        const { from, to, type, term, payloadBytes } = message;
        const body = Buffer.concat([
          Buffer.of(type),
          word(term, 6, 'LE'),
          Buffer.alloc(20 + payloadBytes, 7),
        ]);
        const bytes = Buffer.concat([prefixOf(message, body.length, prng), body]);
        return { ...message, kind: kinds.kindOf(`${from}>${to}`, bytes) };
      });
      for (const { type, payloadBytes, kind } of learnt.filter(({ term }) => term > 1))
        assert.equal(kind, `request 0x0${type}${payloadBytes > 0 ? ' long' : ''}`);
    });

  it('stay few if the bytes are random', () => {
    const prng = createPrng('random');
    const kinds = new BinaryKinds('datagram');
    const learnt = Array.from({ length: 500 }, () =>
      kinds.kindOf('1>2', Buffer.from(Array.from({ length: 40 }, () => prng.int(0, 256)))),
    );
    assert.deepEqual(new Set(learnt.slice(50)), new Set(['datagram']));
  });
});
