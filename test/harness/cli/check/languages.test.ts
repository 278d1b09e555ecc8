/** Records as Go, Python, Rust and Java write them by default, each against the same history written plainly. */
import assert from 'node:assert/strict';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import type { CheckFileOptions } from '../../../../harness/check/options.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fileIn } from './inProcess.ts';

interface Call {
  readonly op: 'get' | 'put' | 'cas';
  /** Written, or returned by a get. Absent if the get found nothing. */
  readonly value?: number | undefined;
  readonly expected?: number;
  readonly swapped?: boolean;
  readonly timedOut?: boolean;
}

const get = (value?: number): Call => ({ op: 'get', value });
const put = (value: number, timedOut = false): Call => ({ op: 'put', value, timedOut });
const cas = (expected: number, value: number, swapped: boolean): Call => ({
  op: 'cas',
  expected,
  value,
  swapped,
});

const histories: Readonly<Record<string, readonly [valid: boolean, ...Call[]]>> = {
  'a fresh read': [true, get(), put(1), put(2), get(2)],
  'a stale read': [false, put(1), put(2), get(1)],
  'a lost write': [false, put(1), get(1), get()],
  'a refused cas': [true, put(1), cas(1, 2, true), cas(1, 3, false), get(2)],
  'a refused cas that took effect': [false, put(1), cas(1, 2, true), cas(2, 3, false), get(3)],
  'only a refused cas': [true, put(1), cas(2, 3, false), get(1)],
  'two swaps of one value': [false, put(1), cas(1, 2, true), cas(1, 3, true), get(3)],
  'a timeout': [true, put(1), put(2, true), get(1)],
  'a zero': [true, put(1), get(1), put(0), get(0), cas(0, 2, true), cas(2, 3, true), get(3)],
  'a lost zero': [false, put(1), get(1), put(0), get()],
};

/** Go's `omitempty`. */
const omitted = (fields: object): object =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value));
const whole = (fields: object): object => fields;
const argument = ({ op, value }: Call): number | undefined => (op === 'get' ? undefined : value);
const result = ({ op, value }: Call): number | undefined => (op === 'get' ? value : undefined);
const asked = (call: Call): object => ({ key: 'x', value: argument(call), expected: call.expected });
const flat = (call: Call): object => ({
  op: call.op,
  ...asked(call),
  output: result(call) ?? null,
  swapped: call.swapped,
  error: call.timedOut ? 'timeout' : null,
});

type Writer = (call: Call, at: number) => object;
const times = (at: number, as = (time: number): unknown => time): object => ({
  start: as(2 * at + 1),
  end: as(2 * at + 2),
});
const timed =
  (as: (time: number) => unknown): Writer =>
  (call, at) => ({ ...flat(call), ...times(at, as) });
const rustResult: Writer = (call, at) => ({
  result: call.timedOut ? { Err: 'Timeout' } : { Ok: call.swapped ?? result(call) ?? null },
  ...times(at),
});
const twoDigits = (time: number): string => String(time).padStart(2, '0');

function porcupine(
  ofInput: typeof whole,
  ofOutput: typeof whole,
  { isEnum = false, flag = 'Swapped' } = {},
): Writer {
  return (call, at) => ({
    Input: ofInput({
      Op: isEnum ? ['get', 'put', 'cas'].indexOf(call.op) : call.op,
      Key: 'x',
      Value: argument(call) ?? 0,
      Expect: call.expected ?? 0,
    }),
    Output: ofOutput({
      Value: result(call) ?? 0,
      Found: result(call) !== undefined,
      [flag]: call.swapped ?? false,
      Unknown: call.timedOut ?? false,
    }),
    Call: 2 * at + 1,
    Return: 2 * at + 2,
  });
}

const noSwap = ['only a refused cas'];
const numbered = { mapping: { operations: { 0: 'get', 1: 'put', 2: 'cas' } } };

/** Each form, the histories that it cannot tell from others, and the options that it needs. */
const forms: Readonly<Record<string, readonly [Writer, unknown?: readonly string[], CheckFileOptions?]>> = {
  'a plain table': [timed((time) => time)],
  'Go structs': [porcupine(whole, whole)],
  'Go structs with Ok for a swap': [porcupine(whole, whole, { flag: 'Ok' })],
  'Go structs with omitempty': [porcupine(omitted, omitted), [...noSwap, 'a lost zero']],
  'Go responses with omitempty': [porcupine(whole, omitted), [...noSwap, 'a zero', 'a lost zero']],
  'Go structs with omitempty, and Succeeded for a swap': [
    porcupine(omitted, omitted, { flag: 'Succeeded' }),
    [...noSwap, 'a refused cas that took effect', 'a lost zero'],
  ],
  'Go requests with omitempty': [porcupine(omitted, whole), ['a zero', 'a lost zero']],
  'Go enums': [porcupine(whole, whole, { isEnum: true }), [], numbered],
  'Go enums with omitempty': [
    porcupine(omitted, omitted, { isEnum: true }),
    [...noSwap, 'a lost zero'],
    numbered,
  ],
  'Go rows whose ok is left out when false': [
    (call, at) => ({ ...flat(call), error: undefined, ...omitted({ ok: !call.timedOut }), ...times(at) }),
  ],
  "PostgreSQL's t and f": [
    (call, at) => ({ ...flat(call), swapped: { true: 't', false: 'f' }[`${call.swapped}`], ...times(at) }),
  ],
  "Go's time.Time": [timed((time) => `2026-01-01T10:00:00.0000000${twoDigits(time)}+01:00`)],
  "Go's time.Duration as text": [timed((time) => `1m${time}.5s`)],
  "Python's time.time()": [timed((time) => 1_767_261_600.25 + time / 8)],
  "Python's str(datetime)": [timed((time) => `2026-01-01 10:00:00.0000${twoDigits(time)}`)],
  "Python's str(timedelta)": [timed((time) => `0:00:${twoDigits(time)}`)],
  "Python's dataclasses": [
    (call, at) => ({
      request: { op: call.op, key: 'x', value: argument(call) ?? null, expected: call.expected ?? null },
      response: {
        value: result(call) ?? null,
        swapped: call.swapped ?? null,
        error: call.timedOut ? 'TimeoutError()' : null,
      },
      ...times(at),
    }),
  ],
  "Rust's enums and Result": [
    (call, at) => ({
      op: { [{ get: 'Get', put: 'Put', cas: 'Cas' }[call.op]]: asked(call) },
      ...rustResult(call, at),
    }),
  ],
  "Rust's unit and tuple variants": [
    (call, at) => ({
      op: { get: 'Read', put: { Write: call.value }, cas: { Cas: [call.expected, call.value] } }[call.op],
      ...rustResult(call, at),
    }),
  ],
  "Rust's internally tagged enums": [
    (call, at) => ({ op: { type: call.op, ...asked(call) }, ...rustResult(call, at) }),
    ['a refused cas that took effect'],
  ],
  "Rust's Result beside plain fields": [
    (call, at) => ({ op: call.op, ...asked(call), ...rustResult(call, at) }),
  ],
  "Rust's Duration": [timed((time) => ({ secs: time >> 1, nanos: time % 2 }))],
  "Rust's SystemTime": [timed((time) => ({ secs_since_epoch: 1_767_261_600, nanos_since_epoch: time }))],
  "Java's enums, without nulls": [
    (call, at) => ({
      request: { type: call.op.toUpperCase(), ...asked(call) },
      response: { value: result(call), swapped: call.swapped, status: call.timedOut ? 'TIMEOUT' : 'OK' },
      ...times(at),
    }),
    ['a lost zero'],
  ],
  "Java's Instant": [timed((time) => ({ seconds: 1_767_261_600, nanos: time }))],
};

describe('check on the records of other languages', () => {
  const folder = temporaryFolder();
  const rowOf = (rows: readonly object[], options?: CheckFileOptions): ReturnType<typeof checkFile>['row'] =>
    checkFile(fileIn(folder(), 'a.jsonl', rows.map((row) => `${JSON.stringify(row)}\n`).join('')), options)
      .row;

  for (const [form, [write, unknown = [], options]] of Object.entries(forms))
    it(`reads ${form}`, () => {
      for (const [name, [valid, ...calls]] of Object.entries(histories)) {
        const row = rowOf(
          calls.map((call, at) => ({ client: at, ...write(call, at) })),
          options,
        );
        assert.equal(row.valid, unknown.includes(name) ? 'unknown' : valid, name);
        if (row.valid === 'unknown') assert.match(row.reasons.join(), /--mapping|record true or false/, name);
      }
    });

  const nested = (...calls: readonly (readonly [object, object])[]): object[] =>
    calls.map(([Input, Output], at) => ({ ClientId: at, Input, Output, Call: 2 * at, Return: 2 * at + 1 }));

  it('accuses no flat table whose flag is false in every row', () => {
    const rows = (...calls: readonly object[]): object[] =>
      calls.map((call, at) => ({ client: at, key: 'x', ...times(at), ...call }));
    const lost = { op: 'put', value: 2, error: 'timeout' };
    const omitsAll = rows(lost, { op: 'cas', expected: 1, value: 3 }, { op: 'get' });
    const findsNothing = rows(
      lost,
      { op: 'cas', expected: 0, value: 1, swapped: false },
      { op: 'get', output: 0, found: false },
    );
    assert.deepEqual([rowOf(omitsAll).valid, rowOf(findsNothing).valid], ['unknown', 'unknown']);
  });

  it('asks whether a flag of any name that is always false is the result of a cas', () => {
    const rows = (read: number, elsewhere?: false): object[] =>
      [
        { op: 'put', value: 1, won: elsewhere },
        { op: 'cas', expected: read === 3 ? 1 : 2, value: 3, won: false },
        { op: 'get', output: read, won: elsewhere },
      ].map((call, at) => ({ client: at, key: 'x', status: 'ok', ...times(at), ...call }));
    const refused = { mapping: { flags: { won: { false: 'refused' } } } } as const;
    for (const history of [rows(1), rows(1, false), rows(3), rows(3, false)])
      assert.match(rowOf(history).reasons.join(), /false in column 'won'/);
    assert.deepEqual(
      [rows(1), rows(1, false), rows(3)].map((history) => rowOf(history, refused).valid),
      [true, true, false],
    );
  });

  it('reads a column beside a cas by the rows that succeeded, however it spells false', () => {
    const validOf = (swap: object, read: number, ...cells: readonly unknown[]) =>
      rowOf(
        [
          { op: 'put', value: 1, status: 'ok' },
          { op: 'cas', expected: 1, value: 3, status: 'ok' },
          { op: 'cas', ...swap },
          { op: 'get', output: read, status: 'ok' },
        ].map((call, at) => ({ client: at, key: 'x', extra: cells[at], ...times(at), ...call })),
      ).valid;
    const lost = { expected: 8, value: 9, status: 'timeout' };
    assert.equal(validOf({ expected: 3, value: 4, status: 'ok' }, 4, 'f', 't', 'f', 'f'), 'unknown');
    assert.equal(validOf(lost, 3, false, false, true, false), 'unknown');
    assert.equal(validOf(lost, 1, 0, 0, 0, 0), false);
  });

  it('takes `present` for the result of contains, but not of a cas', () => {
    const absent = nested([{ Op: 'add', Value: 1 }, {}], [{ Op: 'contains', Value: 1 }, { Present: false }]);
    assert.match(rowOf(absent).reasons.join(), /false in column 'Output\.Present'/);
    const refused = { mapping: { flags: { 'Output.Present': { false: 'refused' } } } } as const;
    assert.equal(rowOf(absent, refused).valid, false);
    const swapped = nested(
      [{ Op: 'put', Value: 1 }, { Present: false }],
      [
        { Op: 'cas', Expect: 1, Value: 2 },
        { Value: true, Present: false },
      ],
      [{ Op: 'get' }, { Value: 2, Present: true }],
    );
    assert.equal(rowOf(swapped).valid, true);
  });

  it('neither accuses nor passes a read of 0 that is not `present`', () => {
    const calls = [
      { op: 'get', output: 0, present: false },
      { op: 'put', value: 0, present: false },
    ];
    for (const order of [calls, calls.toReversed()]) {
      const rows = order.map((call, at) => ({ client: at, key: 'x', ...times(at), ...call }));
      assert.match(rowOf(rows, { initial: null }).reasons.join(), /false in column 'present'/);
    }
  });

  it('makes a column of every nested field', () => {
    const rows = nested(
      [{ Op: 'put', Table: 'a', Key: 'k', Value: 1, Start: 9 }, { Term: 1 }],
      [{ Op: 'put', Table: 'b', Key: 'k', Value: 2 }, {}],
      [{ Op: 'get', Table: 'a', Key: 'k' }, { Value: 1 }],
    );
    const { valid, reasons, table } = rowOf(rows);
    assert.deepEqual(
      [valid, table?.ignoredColumns.toSorted()],
      ['unknown', ['Input.Start', 'Output.Term', 'Table']],
    );
    assert.match(reasons.join(), /key=Table\+key/);
    assert.equal(rowOf(rows, { columns: { key: 'Table+Key' } }).valid, true);
    assert.throws(() => rowOf(rows, { columns: { key: 'Table+Id' } }), /no column 'Id'/);
  });

  it('keeps the fields beside a nested request', () => {
    const rows = [
      { op: { type: 'put' }, key: 'a', value: 1 },
      { op: { type: 'put' }, key: 'b', value: 2 },
      { op: { type: 'get' }, key: 'a', result: 1 },
    ].map((row, at) => ({ client: 0, ...row, ...times(at) }));
    assert.equal(rowOf(rows).valid, true);
    assert.equal(rowOf(rows.with(2, { ...rows[2]!, result: 2 } as (typeof rows)[2])).valid, false);
  });

  it('prefers a nested field to one of the same role, and names the other', () => {
    const rows = nested(
      [{ Op: 'put', Key: 'x', Value: 1 }, {}],
      [{ Op: 'put', Key: 'x', Value: 2 }, { Err: 'timeout' }],
      [{ Op: 'get', Key: 'x' }, { Value: 1 }],
    ).map((row, at) => ({ ...row, error: null, key: `retry-${at}` }));
    const { valid, warnings } = rowOf(rows);
    assert.equal(valid, true);
    assert.match(warnings.join(), /not checked: the field 'key'/);
  });

  it('does not take a value for a request, if --columns names the operation', () => {
    const rows = [1, 2, 1].map((a, at) => ({ what: at < 2 ? 'write' : 'read', value: { a }, ...times(at) }));
    assert.equal(rowOf(rows, { columns: { f: 'what' } }).valid, false);
  });

  it('suggests the column that holds written values as the result', () => {
    const rows = nested([{ Op: 'put', Value: 'a' }, {}], [{ Op: 'get' }, { Present: true, Read: 'a' }]);
    assert.throws(() => rowOf(rows), /--columns output=Output\.Read\./);
    assert.equal(rowOf(rows, { columns: { output: 'Output.Read' } }).valid, true);
  });

  it('does not take a cas without `swapped` for a success, among events', () => {
    const rows = [put(1), cas(1, 2, true), cas(1, 3, false), get(2)].flatMap(
      ({ op: f, expected, value, swapped }) => {
        const event = { process: 0, f, value: f === 'cas' ? [expected, value] : value };
        return [
          { ...event, type: 'invoke', ...(f === 'get' && { value: null }) },
          { ...event, type: 'ok', ...omitted({ swapped }) },
        ];
      },
    );
    assert.match(rowOf(rows).reasons.join(), /--mapping/);
    assert.equal(rowOf(rows, { mapping: { flags: { swapped: { false: 'refused' } } } }).valid, true);
  });
});
