import assert from 'node:assert/strict';
import { readEdn } from '../../../../harness/history/formats/edn.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { sourceOf } from './source.ts';
import { read, assertRejected } from './readingEdn.ts';

/** Parses EDN text as the value of an operation. */
const valueOf = (text: string): Json | undefined =>
  read(`{:process 0, :type :invoke, :f :write, :value ${text}}`)[0]?.value;

describe('EDN values as JSON', () => {
  const cases: readonly (readonly [edn: string, json: Json])[] = [
    ['nil', null],
    ['true', true],
    ['false', false],
    ['0', 0],
    ['-0', 0],
    ['+7', 7],
    ['-12', -12],
    ['42N', 42],
    ['9007199254740991', 9007199254740991],
    // Integers beyond 2^53 are kept as text, because rounding could make two of them equal.
    ['9007199254740993', '9007199254740993N'],
    ['-123456789012345678901234567890N', '-123456789012345678901234567890N'],
    ['1.5', 1.5],
    ['-2.5e-3', -0.0025],
    ['1e400', '1e400'],
    ['1.25M', 1.25],
    ['0.12345678901234567890M', '0.12345678901234567890M'],
    ['22/7', '22/7'],
    ['0x1F', '0x1F'],
    ['##Inf', '##Inf'],
    [':timed-out', 'timed-out'],
    [':a.b/c', 'a.b/c'],
    ['symbol', 'symbol'],
    ['"x \\"y\\" \\\\ \\n \\t \\u00e9 \\101"', 'x "y" \\ \n \t é A'],
    ['"é 日本 😀"', 'é 日本 😀'],
    ['"two\nlines"', 'two\nlines'],
    ['\\a', 'a'],
    ['\\newline', '\n'],
    ['\\u0041', 'A'],
    ['\\(', '('],
    ['[1 2, 3]', [1, 2, 3]],
    ['(1 (2) [])', [1, [2], []]],
    // The elements of a set have no order, so equal sets are read as equal lists.
    ['#{3 1 2}', [1, 2, 3]],
    ['#{[2] :b nil}', ['b', [2], null]],
    ['{:a 1, "b" [2], 3 :c, [4] 5}', { a: 1, b: [2], 3: 'c', '[4]': 5 }],
    ['{}', {}],
    // Clojure prints {:user/id 1} like this.
    [
      '#:user{:id 1, :a/b 2, :_/c 3, "d" 4, 5 6, e 7, nil 8}',
      { 'user/id': 1, 'a/b': 2, c: 3, d: 4, 5: 6, 'user/e': 7, null: 8 },
    ],
    ['#:user {:id #:group{:id 1}}', { 'user/id': { 'group/id': 1 } }],
    ['#inst "2026-01-01T00:00:00Z"', '2026-01-01T00:00:00Z'],
    ['#jepsen.x.Y{:a #z/q [1]}', { a: [1] }],
    ['#object[java.lang.Thread 0x5a2b "Thread[1]"]', ['java.lang.Thread', '0x5a2b', 'Thread[1]']],
    ['[1 #_ 2 #_ #_ 3 4 5] ; and a comment', [1, 5]],
  ];
  for (const [edn, json] of cases)
    it(`${JSON.stringify(edn)} is ${JSON.stringify(json)}`, () =>
      assert.deepEqual(valueOf(`${edn}\n`), json));

  it('treats __proto__ as an ordinary field', () => {
    const value = valueOf('{:__proto__ {:polluted 1}}') as Record<string, Json>;
    assert.deepEqual(Object.keys(value), ['__proto__']);
    assert.equal(({} as Record<string, unknown>)['polluted'], undefined);
  });

  const malformed: readonly (readonly [edn: string, word: string])[] = [
    ['1x', "expected a number, found '1x'"],
    ['007', "found '007'"],
    ['"\\q"', 'valid escape sequences'],
    ['\\nonsense', 'expected a character'],
    ['{:a}', "a value after the key 'a'"],
    ['#:user{:id 1 :user/id 2}', "found 'user/id' twice"],
    ['#:user 1', 'a map after #:user'],
    ['[22/7 "22/7"]', 'expected 22/7 in one form, found it both as a number and as a string'],
    [
      '["9007199254740993N" 9007199254740993]',
      'expected 9007199254740993N in one form, found it both as a number and as a string',
    ],
    ['{:a 1 "a" 2}', "found 'a' twice"],
    ['#{1 1}', 'found 1 twice'],
    ['(1 2]', "found ']"],
    [': ', 'a keyword'],
    ['# x', 'a tag'],
    ['^:meta x', "found '^"],
    ['\x01', 'expected a value'],
    [`${'['.repeat(200)}${']'.repeat(200)}`, 'levels of nesting'],
    ['#_'.repeat(200), 'levels of nesting'],
  ];
  for (const [edn, word] of malformed)
    it(`rejects ${JSON.stringify(edn.slice(0, 20))} with a line number`, () =>
      assertRejected(`; a comment\n{:process 0, :type :invoke, :f :write, :value ${edn}}\n`, 2, word));

  it('rejects text that is not UTF-8', () => {
    const bytes = Buffer.from('{:process 0, :type :ok, :f :read, :value "\xff\xfe"}', 'latin1');
    assert.throws(() => readEdn('h.edn', sourceOf(bytes)), /h\.edn:1: expected UTF-8/);
  });
});

describe('values that are distinct in EDN but equal in JSON', () => {
  const event = (process: number | string, type: string, value: string): string =>
    `{:process ${process}, :type :${type}, :f :write, :value ${value}}\n`;

  for (const [one, other] of [
    ['{1 2}', '{"1" 2}'],
    ['{:a 2}', '{"a" 2}'],
    ['[{[1 2] 3}]', '[{"[1,2]" 3}]'],
    [':a', '"a"'],
    ['[1 :a]', '[1 a]'],
    ['\\a', '"a"'],
    ['[[:w :x :a]]', '[[:w :x "a"]]'],
    ['[[:w :x 1]]', '[[:w "x" 1]]'],
  ] as const)
    it(`rejects ${one} together with ${other}`, () => {
      assertRejected(
        event(0, 'invoke', one) + event(1, 'invoke', other),
        2,
        'which Ordeal cannot tell apart',
      );
      assertRejected(event(0, 'invoke', other) + event(0, 'ok', one), 2, 'found it both as');
    });

  it('ignores nemesis events, errors, and names in other positions', () => {
    const texts = [
      event(':nemesis', 'info', ':a'),
      event(':nemesis', 'info', '"a"'),
      event(0, 'invoke', '{:type "type"}'),
      event(0, 'info', ':type'),
      event(1, 'invoke', '[[:w :x "r"]]'),
      event(2, 'invoke', '[[:r :x nil]]'),
    ];
    assert.equal(readEdn('h.edn', sourceOf(Buffer.from(texts.join('')))).history.length, texts.length);
  });
});
