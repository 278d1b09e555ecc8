/** Histories passed as data: which events are accepted or rejected, and which values are equal. */
import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { check } from '../../../harness/check/library.ts';
import { History } from '../../../harness/history/columns/history.ts';
import type { EventInput, HistoryInput } from '../../../harness/history/eventInput.ts';
import { MalformedHistory, type Op } from '../../../harness/contract/event.ts';
import type { Json } from '../../../harness/base/json.ts';
import { parseDrawing } from '../checkers/notation.ts';

const drawn = (drawing: string): readonly Op[] => parseDrawing(drawing).history;

const stale = drawn('p0  |- x: write 1 -|  |- x: write 2 -|  |- x: read -> 1 -|');
const fine = drawn('p0  |- x: write 1 -|  |- x: read -> 1 -|  |- x: read -x');

describe('a history passed as data', () => {
  it('accepts events, JSON Lines, columns, and events without optional fields', () => {
    const lines = stale.map((op) => JSON.stringify(op)).join('\n');
    const bare = stale.map(({ process, type, f, key, value }): EventInput => ({
      process,
      type,
      f,
      ...(key !== undefined && { key }),
      ...(value !== null && { value }),
    }));
    const resultOf = (history: HistoryInput): unknown => {
      const { checkers, ...result } = check(history, { spec: 'register' });
      return [result, checkers['linearizable']];
    };
    for (const history of [lines, `${lines}\n`, bare, History.of(stale), new Set(bare)])
      assert.deepEqual(resultOf(history), resultOf(stale));
  });

  it('never confuses distinct values, and rejects values that are not JSON', () => {
    /** Writes the value, writes the other, and then reads the first. */
    const isStale = (value: unknown, other: unknown): boolean => {
      const operation = (f: string, input: unknown, output: unknown): readonly object[] => [
        { process: 0, type: 'invoke', f, value: input },
        { process: 0, type: 'ok', f, value: output },
      ];
      const events = [
        ...operation('write', value, value),
        ...operation('write', other, other),
        ...operation('read', null, value),
      ];
      return check(events as unknown as readonly EventInput[], { spec: 'register' }).valid === false;
    };
    class Point {
      readonly x: number;
      constructor(x: number) {
        this.x = x;
      }
    }
    class Hidden {
      readonly #x: number;
      constructor(x: number) {
        this.#x = x;
      }
      get x(): number {
        return this.#x;
      }
    }
    class HalfHidden extends Hidden {
      readonly kind = 'half';
    }
    class Amount extends HalfHidden {
      toJSON(): unknown {
        return { amount: this.x };
      }
    }
    for (const [value, other] of [
      [new Amount(1), new Amount(2)],
      [2n ** 60n, 2n ** 60n + 1n],
      [2n ** 60n + 1n, `${2n ** 60n + 1n}N`],
      [[1n], ['1']],
      [new Point(1), new Point(2)],
      [{ a: 1 }, { b: 1 }],
      ['\ud800', '\ud801'],
      [JSON.parse('{"__proto__":1}'), {}],
      [Object.assign(Object.create(null), { a: 1 }), {}],
    ])
      assert(isStale(value, other), inspect([value, other]));
    for (const [value, other] of [
      [1n, 1],
      [0, -0],
      [
        { a: 1, b: 2 },
        { b: 2, a: 1, c: undefined },
      ],
    ])
      assert(!isStale(value, other));
    for (const [value, problem] of [
      [new Date(0), 'a Date, which is not JSON; use date.toISOString() instead'],
      [new Map([[1, 2]]), 'a Map, which is not JSON; use [...map] or Object.fromEntries(map) instead'],
      [{ seen: new Set([1]) }, 'a Set, which is not JSON; use [...set] instead'],
      [new Uint8Array([1]), 'a Uint8Array, which is not JSON; use Array.from(value) instead'],
      [Buffer.from('a'), 'a Buffer'],
      [new Error('a'), 'an Error'],
      [/a/, 'a RegExp'],
      [new Hidden(1), 'a Hidden'],
      [new HalfHidden(1), 'a HalfHidden'],
      [{ [Symbol('a')]: 1 }, 'an Object'],
      [Object.create({ a: 1 }), 'an Object'],
      [Object.assign([1], { version: 1 }), 'an array with extra properties'],
      [[undefined], 'undefined in an array'],
      [() => 1, 'a function'],
      [Symbol('a'), 'a symbol'],
      [[NaN], 'NaN'],
    ] as const)
      assert.throws(
        () => isStale(value, 1),
        (error) =>
          error instanceof MalformedHistory &&
          error.message.startsWith(`event 0: the value contains ${problem}`),
      );
    const cycle: unknown[] = [];
    cycle.push(cycle);
    assert.throws(
      () => isStale(cycle, 1),
      /event 0: the value is nested deeper than 256 levels, or is circular/,
    );
  });

  it('keeps every digit of numbers in JSON Lines', () => {
    const lines = [9007199254740992n, 9007199254740993n].flatMap((value) =>
      ['invoke', 'ok'].map((type) => `{"process":0,"type":"${type}","f":"write","value":${value}}`),
    );
    const read = ['{"process":0,"type":"invoke","f":"read"}', lines[1]?.replace('write', 'read')];
    assert.equal(check([...lines, ...read].join('\n'), { spec: 'register' }).valid, false);
    assert.throws(
      () => check('{"process":0,"process":1}', { spec: 'register' }),
      /duplicate field "process"/,
    );
  });

  const invoke = { process: 0, type: 'invoke', f: 'read' };
  it('accepts completions that omit their key', () => {
    const events = [
      { process: 0, type: 'invoke', f: 'write', key: 'x', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
    ] as const;
    assert.equal(check(events, { spec: 'register' }).valid, true);
  });

  it('requires the completion of a transaction to match its invocation', () => {
    const read = ['r', 'x', null];
    const validity = (input: Json, output: Json): unknown =>
      check(
        [
          { process: 0, type: 'invoke', f: 'txn', value: input },
          { process: 0, type: 'ok', f: 'txn', value: output },
        ],
        { spec: 'rw-register' },
      ).valid;
    const write = ['w', 'x', 1];
    assert.equal(validity([write, read], [write, ['r', 'x', 1]]), true);
    assert.equal(validity(null, [write]), true);
    for (const [input, output, found] of [
      [[read], [write], /process 0 invoked \["r","x",null\] but completed \["w","x",1\]/],
      [[read], [['r', 'y', null]], /completed \["r","y",null\]/],
      [[write], [['w', 'x', 2]], /completed \["w","x",2\]/],
      [[write, read], [write], /completed nothing \(operation 2/],
      [[write], [write, read], /invoked nothing/],
    ] as const)
      assert.throws(() => validity(input, output), found);
  });

  for (const [name, events, message] of [
    ['two operations of a process in flight', [invoke, invoke], /process 0 invokes an operation before/],
    [
      'a completion without an invocation',
      [{ ...invoke, type: 'ok' }],
      /completes an operation that it never invoked/,
    ],
    [
      'a completion of another operation',
      [invoke, { ...invoke, type: 'ok', f: 'write' }],
      /process 0 invoked 'read' but completed 'write'/,
    ],
    [
      'a completion of another key',
      [
        { ...invoke, key: 'x' },
        { ...invoke, type: 'ok', key: 'y' },
      ],
      /process 0 invoked an operation on key 'x' but completed it on key 'y'/,
    ],
    [
      'an operation that is not in the spec',
      [{ ...invoke, f: 'pop' }],
      /event 0: register has no operation 'pop'; its operations are/,
    ],
    [
      'completions on several keys whose invocations have none',
      [invoke, { ...invoke, type: 'ok', key: 'x' }, invoke, { ...invoke, type: 'ok', key: 'y' }],
      /process 0 completed an operation on key 'y' that it invoked without a key/,
    ],
    [
      'a key in a completion alone, if another invocation has one',
      [invoke, { ...invoke, type: 'ok', key: 'x' }, { ...invoke, key: 'x' }],
      /process 0 completed an operation on key 'x' that it invoked without a key/,
    ],
    ['a history that is not a list', 7, /history must be an array of events, .*, not 7/],
    ['an event that is not an object', ['read'], /event 0: expected an object, found 'read'/],
    [
      'an invalid process',
      [{ ...invoke, process: 1.5 }],
      /event 0: process must be a non-negative integer or "nemesis", not 1.5/,
    ],
    [
      'an invalid type',
      [{ ...invoke, type: 'done' }],
      /type must be one of invoke, ok, fail, info, not 'done'/,
    ],
    ['an f that is not a string', [{ ...invoke, f: 7 }], /f must be the name of the operation, not 7/],
    ['a key that is not a string', [{ ...invoke, key: 7 }], /key must be a string, not 7/],
    ['a time that is not a number', [{ ...invoke, timeNs: '1' }], /timeNs must be a number, not '1'/],
    [
      'a nemesis event that is not info',
      [{ ...invoke, process: 'nemesis', type: 'ok' }],
      /nemesis events must have type info/,
    ],
    ['events out of order', [{ ...invoke, index: 1 }], /its index is 1: events are missing/],
    [
      'values that are not JSON',
      [{ ...invoke, value: Infinity }],
      /event 0: the value contains Infinity, which is not JSON/,
    ],
    ['lines that are not JSON', '{"process":', /event 0 is not JSON: '{"process":'/],
  ] as const)
    it(`rejects ${name}`, () => {
      assert.throws(
        () => check(events as unknown as readonly EventInput[], { spec: 'register' }),
        (error) => error instanceof MalformedHistory && message.test(error.message),
      );
    });

  it('rejects unknown fields that were probably meant as the value or the key', () => {
    const misspelt = (fields: object): unknown =>
      check([{ process: 0, type: 'invoke', f: 'write', ...fields }], { spec: 'register' });
    assert.throws(() => misspelt({ val: 1 }), /event 0: unknown field 'val'; did you mean 'value'/);
    assert.throws(() => misspelt({ type: 'ok', f: 'read', result: 1 }), /unknown field 'result'/);
    assert.doesNotThrow(() =>
      check(
        fine.map((op) => ({ ...op, response: 'OK' })),
        { spec: 'register' },
      ),
    );
    assert.throws(() => misspelt({ value: 1, k: 'x' }), /unknown field 'k'; did you mean 'key'/);
    assert.throws(
      () => check('[{"process":0}]', { spec: 'register' }),
      /a JSON array; pass one event per line/,
    );
  });
});
