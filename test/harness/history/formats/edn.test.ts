import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readEdn } from '../../../../harness/history/formats/edn.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { sourceOf } from './source.ts';
import { read, assertRejected } from './readingEdn.ts';

/** Process, type, operation, key and value. */
const brief = (ops: readonly Op[]): unknown[] =>
  ops.map(({ process, type, f, key, value }) =>
    key === undefined ? [process, type, f, value] : [process, type, f, key, value],
  );

describe('EDN histories', () => {
  const expected = [
    [0, 'invoke', 'write', 1],
    ['nemesis', 'info', 'start', 'halves'],
    [0, 'ok', 'write', 1],
    [1, 'invoke', 'read', null],
    [1, 'info', 'read', null],
  ];
  const maps = [
    '{:process 0, :type :invoke, :f :write, :value 1}',
    '{:process :nemesis, :type :info, :f :start, :value :halves}',
    '{:process 0, :type :ok, :f :write, :value 1, :exception {:via [{:type Foo}]}}',
    '{:type :invoke :f :read :process 1 :value nil}',
    '{:type :info :f :read :process 1 :error [:timeout "10 s"]}',
  ];
  const tuples = [
    '[0 :invoke :write 1]',
    '[:nemesis :info :start :halves]',
    '[0 :ok :write 1]',
    '[1 :invoke :read nil]',
    '(1 :info :read)',
  ];
  for (const [form, text] of [
    ['bare maps', maps.join('\n')],
    ['maps on one line', maps.join(' ')],
    ['types in capitals', maps.join('\n').replaceAll(':ok', ':OK').replaceAll(':invoke', ':INVOKE')],
    ['types that are strings', maps.join('\n').replace(':type :ok', ':type "ok"')],
    ['one vector', `[${maps.join('\n ')}]\n`],
    ['one list', `; a list\n(${maps.join(', ')}\n)`],
    ['tagged maps', maps.map((map) => `#jepsen.history.Op${map}`).join('\n')],
    ['a tagged vector', `#jepsen.history/History [${maps.join('\n')}]`],
    ['bare tuples', tuples.join('\n')],
    ['tuples in a vector', `[${tuples.join('\n')}]`],
  ] as const)
    it(`reads ${form}`, () => assert.deepEqual(brief(read(text)), expected));

  it('reads the same history for any chunk and window size', async () => {
    const text = `[${maps.join('\n  ')} ; the end\n]`.replace('1}', '"é\\n\\"日本"}');
    const whole = read(text);
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 16, max: 300 }), (piece, window) => {
        const parts = readEdn('h.edn', sourceOf(text, piece), undefined, window);
        assert.deepEqual([...parts.history.ops()], whole);
        assert.deepEqual(
          [0, 1, 2, 3, 4].map((index) => parts.lineOf?.(index)),
          [1, 2, 3, 4, 5],
        );
      }),
      { seed: 3, numRuns: 200 },
    );
  });

  it('rewinds repeatedly within nested forms', () => {
    const text = '{:process 0, :type :invoke, :f :add, :value {:a [[(#{1})]]}}\n'.repeat(150);
    const { history } = readEdn('h.edn', sourceOf(text, 3), undefined, 16);
    assert.equal(history.length, 150);
    assert.deepEqual(history.op(149).value, { a: [[[[1]]]] });
  });

  it('counts line breaks inside strings', () =>
    assertRejected('{:process 0, :type :ok, :f :add, :value "a\n\\n\nb"}\n:x', 4, "found ':x'"));

  it('reads every event of a keyword process as a nemesis info event', () => {
    assert.deepEqual(brief(read('[:nemesis :invoke :start nil] [:nemesis-2 :ok :stop 1]')), [
      ['nemesis', 'info', 'start', null],
      ['nemesis', 'info', 'stop', 1],
    ]);
  });

  it('reads nothing from an empty file, an empty vector, a comment', () => {
    for (const text of ['', ' \n', '[]', '( )', '; nothing', '#_ {:a 1}']) assert.deepEqual(read(text), []);
  });

  it('keeps times, nodes and errors of any form; a missing time defaults to the position', () => {
    const [first, second] = read(
      '{:process 0 :type :invoke :f :read :time 123456 :node :n1}\n' +
        '{:process 0 :type :fail :f :read :error [:no-leader {:id 1}]}',
    );
    assert.deepEqual([first?.timeNs, first?.node, second?.timeNs], [123456, 'n1', 1]);
    assert.equal(second?.error, '["no-leader",{"id":1}]');
  });

  it('numbers events by position, and warns if the file has other indices', () => {
    const { history, warnings } = readEdn(
      'h.edn',
      sourceOf('{:index 10 :process 0 :type :invoke :f :read}\n{:index 11 :process 0 :type :ok :f :read}'),
    );
    assert.deepEqual(
      [...history.ops()].map(({ index }) => index),
      [0, 1],
    );
    assert.match(warnings.join(), /numbered from 0/);
  });

  it('reads a list of micro-operations as a transaction, whatever its :f', () => {
    const text =
      '{:type :invoke, :value [[:append 1 2] [:r 1 nil]]}\n' +
      '{:type :ok, :value [[:append 1 2] [:r 1 [1 2]]]}\n' +
      '{:process 3, :type :invoke, :f :read, :value [[:read :x nil] [:write :y 2]]}';
    assert.deepEqual(
      brief(read(text)),
      [
        [
          0,
          'invoke',
          'txn',
          [
            ['append', 1, 2],
            ['r', 1, null],
          ],
        ],
        [
          0,
          'ok',
          'txn',
          [
            ['append', 1, 2],
            ['r', 1, [1, 2]],
          ],
        ],
        [
          3,
          'invoke',
          'txn',
          [
            ['r', 'x', null],
            ['w', 'y', 2],
          ],
        ],
      ].map(([process, ...rest]) => [process === 0 ? 4 : process, ...rest]),
    );
  });

  it('gives a process that continues after an info a new, higher number', () => {
    const { history, warnings } = readEdn(
      'h.edn',
      sourceOf(
        [
          '[1 :invoke :write 1]',
          '[1 :info :write 1]',
          '[7 :invoke :read nil]',
          '[1 :invoke :read nil]',
          '[1 :ok :read 1]',
          '[1 :invoke :write 2]',
          '[1 :info :write 2]',
          '[1 :invoke :write 3]',
        ].join('\n'),
      ),
    );
    assert.deepEqual(
      [...history.ops()].map(({ process }) => process),
      [1, 1, 7, 8, 8, 8, 8, 9],
    );
    assert.match(warnings.join(), /for example, process 1\)/);
    assert.equal(history.operations.length, 5);
  });

  it('preserves very large process numbers', () => {
    assert.deepEqual(brief(read('[9007199254740991 :invoke :read nil]')), [
      [9007199254740991, 'invoke', 'read', null],
    ]);
  });
});

describe('keys inside values', () => {
  it('are extracted if every read is invoked with [key nil]', () => {
    const text =
      '[0 :invoke :read [:x nil]] [0 :ok :read [:x 5]] [1 :invoke :cas [7 [5 6]]] [:nemesis :info :start [1 2]] [1 :fail :cas [7 [5 6]]]';
    assert.deepEqual(brief(read(text)), [
      [0, 'invoke', 'read', 'x', null],
      [0, 'ok', 'read', 'x', 5],
      [1, 'invoke', 'cas', '7', [5, 6]],
      ['nemesis', 'info', 'start', [1, 2]],
      [1, 'fail', 'cas', '7', [5, 6]],
    ]);
  });

  it('are extracted if they are paired with a transaction, or tagged as a tuple', () => {
    assert.deepEqual(brief(read('[0 :invoke :txn [3 [[:r 1 nil]]]]')), [
      [0, 'invoke', 'txn', '3', [['r', 1, null]]],
    ]);
    assert.deepEqual(brief(read('[0 :invoke :write #jepsen.independent/tuple [3 4]]')), [
      [0, 'invoke', 'write', '3', 4],
    ]);
  });

  it('are extracted if another operation is invoked with [key nil]', () => {
    assert.deepEqual(brief(read('[0 :invoke :acquire [7 nil]] [1 :invoke :enqueue [8 5]]')), [
      [0, 'invoke', 'acquire', '7', null],
      [1, 'invoke', 'enqueue', '8', 5],
    ]);
  });

  it('are not extracted without evidence, or if one invocation does not fit', () => {
    assert.deepEqual(brief(read('[0 :invoke :cas [1 2]]')), [[0, 'invoke', 'cas', [1, 2]]]);
    assert.deepEqual(brief(read('[0 :invoke :cas [1 nil]]')), [[0, 'invoke', 'cas', [1, null]]]);
    const asked = '[0 :invoke :enqueue [1 nil]] [1 :invoke :read [1 2]]';
    assert.ok(brief(read(asked)).every((op) => (op as unknown[]).length === 4));
    const mixed =
      '{:type :invoke :process 0 :f :write :key :x :value [:x 1]} {:type :invoke :process 1 :f :write :value [2 3]}';
    assert.deepEqual(brief(read(mixed)), [
      [0, 'invoke', 'write', 'x', ['x', 1]],
      [1, 'invoke', 'write', [2, 3]],
    ]);
    assert.deepEqual(brief(read('[0 :invoke :write [1 2]] [1 :invoke :read nil]')), [
      [0, 'invoke', 'write', [1, 2]],
      [1, 'invoke', 'read', null],
    ]);
  });

  it('must be in every ok completion once they are extracted', () => {
    refusedSplit(
      '[0 :invoke :read [1 nil]]\n[0 :ok :read 5]',
      /h\.edn:2: expected \[key value\] like the other values in this history, found 5/,
    );
  });

  function refusedSplit(text: string, message: RegExp): void {
    assert.throws(() => readEdn('h.edn', sourceOf(text)), message);
  }
});

describe('malformed EDN histories are rejected with a line number', () => {
  const good = '{:process 0, :type :invoke, :f :read, :value nil}';
  const cases: readonly (readonly [name: string, text: string, line: number, word: string | RegExp])[] = [
    [
      'an unterminated vector',
      `[${good}\n${good}\n`,
      1,
      "']' to close the history, found the end of the file",
    ],
    [
      'an unterminated operation',
      `[${good}\n {:process 0`,
      2,
      'the rest of the operation, found the end of the file',
    ],
    ['an unterminated string', `${good}\n{:process 0 :f "x`, 2, 'found the end of the file'],
    ['something after the end', `[${good}]\n\n${good}`, 3, 'nothing after the end of the history'],
    ['an extra closing bracket', `${good}\n]`, 2, 'expected an operation, a map like {:process 0'],
    ['a number instead of an operation', `${good}\n5`, 2, "found '5'"],
    ['no type', '{:process 0 :f :read}', 1, 'an operation with a :type'],
    ['no operation', '{:process 0 :type :ok}', 1, 'an operation with an :f'],
    [
      'an unknown type',
      `${good}\n{:process 0\n :type :done}`,
      3,
      "a type (:invoke, :ok, :fail or :info), found ':done}'",
    ],
    ['an unknown type as a string', '{:type "done"}', 1, 'found \'"done"}\''],
    ['a process that is a string', '{:process "zero"}', 1, 'a non-negative integer or a keyword'],
    ['a process below 0', '{:process -1}', 1, "found '-1}'"],
    ['a process that is not an integer', '{:process 1.5}', 1, "found '1.5}'"],
    ['an f that is a number', '{:f 3}', 1, 'an operation name in :f'],
    ['a key without a value', '{:process 0 :type}', 1, 'a value for the last key'],
    ['a tuple that is too long', '[0 :invoke :read nil 5]', 1, "found an extra element: '5]'"],
    ['a tuple that is too short', '[0 :invoke]', 1, /expected a value, found '\]'/],
    ['binary', '{\x00\x01', 1, 'expected'],
  ];
  for (const [name, text, line, word] of cases) it(name, () => assertRejected(text, line, word));
});
