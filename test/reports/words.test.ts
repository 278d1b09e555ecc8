import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Op } from '../../harness/contract/event.ts';
import { describeOperation, labelOf } from '../../reports/data/describe.ts';
import { duration, percent, words } from '../../reports/data/format.ts';
import { truncated, headline, legible, visible } from '../../reports/data/text.ts';

const parameters = { seed: 20260101, numRuns: 200 };

const unseen = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Cn}\p{Co}]/u;

describe('visible text', () => {
  it('is truncated between characters, and has no count of the rest in diagrams', () => {
    assert.equal(truncated('abc', 3), 'abc');
    assert.equal(truncated('abcd', 3), 'abc…');
    assert.equal(truncated('ab😀d', 3), 'ab…');
    assert.equal(visible('abcd', 3), 'abc… (+1)');
  });

  it('has the first line of a message as headline, plus the second after a colon', () => {
    assert.equal(headline('it does not start\nsee its log'), 'it does not start');
    assert.equal(headline('submission.json:\n  has no run\n  has no name'), 'submission.json: has no run');
  });

  it('keeps newlines and tabs for a terminal, and escapes other invisible characters', async () => {
    const text = 'a\tb\r\nc\u001b[2J\u009b31m\u202e\r\u007f';
    assert.equal(legible(text), 'a\tb\nc\\u{1b}[2J\\u{9b}31m\\u{202e}\\u{d}\\u{7f}');
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (any) => !unseen.test(legible(any).replace(/[\n\t]/g, ''))),
      parameters,
    );
  });

  it('has only visible characters, for any input', async () => {
    await fc.assert(
      fc.property(
        fc.uint16Array({ maxLength: 60 }).map((units) => String.fromCharCode(...units)),
        fc.integer({ min: 1, max: 60 }),
        (text, lengthMax) => {
          assert.doesNotMatch(visible(text, lengthMax), unseen);
        },
      ),
      parameters,
    );
  });

  it('leaves ordinary text as it is', () =>
    assert.equal(visible('naïve 東京 🙂 "a" <b>'), 'naïve 東京 🙂 "a" <b>'));

  it('cuts between characters, never inside one', () => assert.equal(visible('a🙂b', 2), 'a… (+3)'));
});

describe('descriptions of operations', () => {
  const op = (type: Op['type'], f: string, value: Op['value']): Op => ({
    index: 0,
    timeNs: 0,
    process: 0,
    type,
    f,
    value,
  });

  it('show the input, the output and the outcome', () => {
    const sale = { producto_id: 'p0', cantidad: 3, region: 'EU-WEST' };
    const shelf = { producto_id: 'p0', region: 'EU-WEST' };
    const transfer = { from: 'a0', to: 'a1', amount: 5 };
    const cases = [
      ['read → 3', op('invoke', 'read', null), op('ok', 'read', 3)],
      ['read ✕', op('invoke', 'read', null), op('fail', 'read', null)],
      ['write 5', op('invoke', 'write', 5), op('ok', 'write', 5)],
      ['write 5 ?', op('invoke', 'write', 5), op('info', 'write', 5)],
      ['cas 1 → 2', op('invoke', 'cas', [1, 2]), op('ok', 'cas', [1, 2])],
      ['txn r x → 1', op('invoke', 'txn', [['r', 'x', null]]), op('ok', 'txn', [['r', 'x', 1]])],
      ['txn r x ?', op('invoke', 'txn', [['r', 'x', null]]), op('info', 'txn', [['r', 'x', null]])],
      ['txn {} ✕', op('invoke', 'txn', {}), op('fail', 'txn', {})],
      ['sell 3 of p0 in EU-WEST', op('invoke', 'sell', sale), op('ok', 'sell', sale)],
      ['sell 3 of p0 in EU-WEST → false', op('invoke', 'sell', sale), op('ok', 'sell', false)],
      ['read p0 in EU-WEST → 7', op('invoke', 'read', shelf), op('ok', 'read', { ...shelf, cantidad: 7 })],
      ['read p0', op('invoke', 'read', { producto_id: 'p0' }), op('ok', 'read', null)],
      ['transfer 5 from a0 to a1 ✕', op('invoke', 'transfer', transfer), op('fail', 'transfer', transfer)],
      ['read → {a0: 20, a1: null}', op('invoke', 'read', null), op('ok', 'read', { a0: 20, a1: null })],
      ['add 5 → 12', op('invoke', 'add', 5), op('ok', 'add', 12)],
    ] as const;
    for (const [expected, invocation, completion] of cases)
      assert.equal(describeOperation({ invocation, completion }), expected);
    assert.equal(describeOperation({ invocation: op('invoke', 'write', 5) }), 'write 5 ?');
  });

  it('compact objects in diagram labels', () => {
    const [invocation, completion] = [op('invoke', 'read', null), op('ok', 'read', { a0: 20, a1: 13 })];
    assert.equal(labelOf({ invocation, completion }, 40), 'read → a0:20 a1:13');
  });

  it('elide the middle of long lists in diagram labels', () => {
    const list = [3, 15, 14, 18, 19, 13, 12, 16];
    const [invocation, completion] = [
      op('invoke', 'txn', [['r', 'x', null]]),
      op('ok', 'txn', [['r', 'x', list]]),
    ];
    assert.equal(labelOf({ invocation, completion }, 40), 'r x → [3,15,14,…,13,12,16]');
    assert.equal(labelOf({ invocation, completion }, 12), 'r x → [3,15,…');
  });
});

describe('formatters', () => {
  it('keep two or three digits of a duration', () => {
    const cases = { '840 µs': 84e4, '3.2 ms': 3.2e6, '1.25 s': 1.25e9, '2 min 5 s': 125e9, '100 ms': 1e8 };
    for (const [expected, ns] of Object.entries(cases)) assert.equal(duration(ns), expected);
  });

  it('never round a percentage to 0 % or 100 %', () => {
    assert.deepEqual(
      [percent(0, 10), percent(1, 1e6), percent(999_999, 1e6), percent(10, 10), percent(1, 0)],
      ['0 %', '< 0.1 %', '> 99.9 %', '100 %', '–'],
    );
  });

  it('turn identifiers into words', () =>
    assert.deepEqual(
      ['ageP99Ms', 'deltaMs', 'leastK', 'searchNodes', 'leader-changes', 'memoryGiB', 'read ok'].map(words),
      ['age p99 ms', 'delta ms', 'least k', 'search nodes', 'leader changes', 'memory GiB', 'read ok'],
    ));
});
