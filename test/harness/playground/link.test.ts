/** Links are untrusted input. */
import assert from 'node:assert/strict';
import { deflateSync } from 'node:zlib';
import { createPrng } from '../../../harness/base/prng.ts';
import { sessionLimits, type TimedMove } from '../../../harness/campaign/session/session.ts';
import { decodeSession, encodeSession } from '../../../harness/playground/link.ts';
import { Playground } from '../../../harness/playground/playground.ts';

const setup = { model: 'raft', nodes: 3, set: [], seed: 1 };
const kill = { atUs: 5000, kind: 'kill', node: 'n1' };
const session = { setup, moves: [kill], endUs: 10_000 };

const packed = (text: string): string => deflateSync(text).toString('base64url');
const linkWith = (changes: object): string => packed(JSON.stringify({ version: 1, ...session, ...changes }));
const assertRefused = (link: string, message: RegExp): Promise<void> =>
  assert.rejects(async () => new Playground(await decodeSession(link)), { name: 'UsageError', message });

describe('a link', () => {
  it('yields only the fields of a session', async () => {
    const link = linkWith({ more: 1, setup: { ...setup, submission: '.' }, moves: [{ ...kill, key: 'x' }] });
    assert.deepEqual(await decodeSession(link), session);
  });

  it('holds the largest session', async () => {
    const largest = { ...setup, nodes: sessionLimits.nodes, set: ['proxy=on'] };
    const { all } = new Playground({ setup: largest }).run.roster;
    const prng = createPrng(1);
    const moves = Array.from({ length: sessionLimits.moves }, (): TimedMove => ({
      atUs: prng.int(1e8, sessionLimits.timeUs),
      kind: 'heal',
      between: [prng.shuffle(all), prng.shuffle(all)],
    })).sort((a, b) => a.atUs - b.atUs);
    const full = { setup: largest, moves, endUs: sessionLimits.timeUs };
    assert.deepEqual(await decodeSession(await encodeSession(full)), full);
  });

  it('is refused if it is cut short or altered', async () => {
    const link = linkWith({});
    for (let at = 0; at < link.length - 1; at++) await assertRefused(link.slice(0, at), /damaged/);
    for (const text of [`${link.slice(0, 40)}AAAA${link.slice(44)}`, '<é>', packed('{')])
      await assertRefused(text, /damaged/);
  });

  it('is refused if it is too long, or unpacks to too much', async () => {
    await assertRefused('A'.repeat(100_001), /has more than/);
    await assertRefused(packed(' '.repeat(20e6)), /unpacks to more than/);
  });

  it('is refused if it is not a session of this version', async () => {
    for (const text of ['null', '{"version":2}', '['.repeat(1e5) + ']'.repeat(1e5)])
      await assertRefused(packed(text), /another version/);
  });

  it('is refused, with the cause, for a wrong setup', async () => {
    for (const [change, cause] of [
      [{ nodes: 0 }, /number of nodes/],
      [{ nodes: sessionLimits.nodes + 1 }, /number of nodes/],
      [{ seed: 0.5 }, /seed/],
      [{ model: '<b>' }, /must be a word/],
      [{ model: 'constructor' }, /model/],
      [{ bug: '__proto__' }, /bug/],
      [{ guarantee: 'toString' }, /guarantee/],
      [{ workload: 'bank' }, /workload/],
      [{ set: ['machine=sql'] }, /option machine/],
      [{ set: ['__proto__=1'] }, /option/],
      [{ model: 'quorum', set: ['r=4'] }, /\br\b/],
    ] as const)
      await assertRefused(linkWith({ setup: { ...setup, ...change } }), cause);
  });

  it('is refused, with the cause, for wrong moves', async () => {
    await assertRefused(linkWith({ endUs: sessionLimits.timeUs + 1 }), /the end/);
    await assertRefused(linkWith({ moves: Array(sessionLimits.moves + 1).fill(kill) }), /at most 2000/);
    for (const [change, cause] of [
      [{ atUs: 4999 }, /time of move 2/],
      [{ atUs: 10_001 }, /time of move 2/],
      [{ kind: 'dance' }, /unknown kind/],
      [{ node: 'n4' }, /names n4/],
      [{ kind: 'read', key: 'z' }, /key of move 2/],
      [{ kind: 'cut', between: [['n1']] }, /group of move 2/],
      [{ kind: 'drop', message: 0 }, /message of move 2/],
    ] as const)
      await assertRefused(linkWith({ moves: [kill, { ...kill, ...change }] }), cause);
  });
});
