import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { defaultReading, type Reading } from '../../../../harness/history/columns/events.ts';
import { History, HistoryBuilder } from '../../../../harness/history/columns/history.ts';
import { falseId, nullId } from '../../../../harness/history/columns/interner.ts';
import {
  failOutcome,
  never,
  noEvent,
  okOutcome,
  openOutcome,
} from '../../../../harness/history/columns/operations.ts';
import { MalformedHistory, operationsOf, type Op, type OpType } from '../../../../harness/contract/event.ts';
import type { NodeId } from '../../../../harness/base/ids.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { agreesOn } from '../../checkers/fuzz.ts';

/** Events in arbitrary order, often with extreme process numbers. */
const events: fc.Arbitrary<Op[]> = fc
  .array(
    fc.record(
      {
        timeNs: fc.double({ min: 0, noNaN: true, noDefaultInfinity: true }),
        process: fc.constantFrom(0, 1, 7, 2 ** 30, 2 ** 31, 2 ** 32 - 1, 2 ** 53, 'nemesis' as const),
        type: fc.constantFrom<OpType>('invoke', 'ok', 'fail', 'info'),
        f: fc.constantFrom('read', 'write', 'cas', ''),
        value: fc.jsonValue({ stringUnit: 'binary' }) as fc.Arbitrary<Json>,
        key: fc.string(),
        error: fc.constantFrom('timeout', '', 'reset'),
        node: fc.constantFrom('n1', 'n2') as fc.Arbitrary<NodeId>,
      },
      { requiredKeys: ['timeNs', 'process', 'type', 'f', 'value'] },
    ),
    { maxLength: 12 },
  )
  .map((rows) => rows.map((row, index) => ({ index, ...(JSON.parse(JSON.stringify(row)) as typeof row) })));

/** Events in which each process alternates between invocations and completions. */
const wellFormed = events.map((ops) => {
  const open = new Set<unknown>();
  return ops.map((op): Op => {
    if (op.process === 'nemesis') return { ...op, type: 'info' };
    const wasOpen = open.delete(op.process);
    if (!wasOpen) open.add(op.process);
    return { ...op, type: wasOpen ? (op.type === 'invoke' ? 'ok' : op.type) : 'invoke' };
  });
});

function pairing(act: () => unknown): unknown {
  try {
    return act();
  } catch (error) {
    if (error instanceof MalformedHistory) return { index: error.index, message: error.message };
    throw error;
  }
}

describe('a columnar history', () => {
  agreesOn('returns the events that it was built from', events, (ops) => {
    const history = History.of(ops);
    assert.equal(history.length, ops.length);
    assert.deepEqual([...history.ops()], ops);
  });

  agreesOn('pairs invocations with completions as operationsOf does', events, (ops) => {
    assert.deepEqual(
      pairing(() => [...History.of(ops).pairs()]),
      pairing(() => operationsOf(ops)),
    );
  });

  agreesOn('pairs well-formed histories', wellFormed, (ops) => {
    const history = History.of(ops);
    assert.deepEqual([...history.pairs()], operationsOf(ops));
    const { length, start, end, outcome, completion } = history.operations;
    for (let row = 0; row < length; row++) {
      const type = completion[row] === noEvent ? undefined : history.op(completion[row] ?? 0).type;
      assert.equal(outcome[row], type === 'ok' ? okOutcome : type === 'fail' ? failOutcome : openOutcome);
      assert.equal(end[row], outcome[row] === openOutcome ? never : completion[row]);
      assert.ok(row === 0 || (start[row] ?? 0) > (start[row - 1] ?? 0));
    }
  });

  agreesOn(
    'keeps all events when it is restricted to some operations',
    fc.tuple(wellFormed, fc.func(fc.boolean())),
    ([ops, isTaken]) => {
      const history = History.of(ops);
      const rows = Int32Array.from([...history.pairs()].keys()).filter((row) => isTaken(row));
      const part = history.restrictedTo(rows);
      assert.deepEqual(
        [...part.pairs()],
        [...rows].map((row) => history.operation(row)),
      );
      assert.deepEqual([...part.ops()], ops);
    },
  );

  it('as of an event, hides later successes but keeps later failures', () => {
    const asked = { f: 'read', timeNs: 0, value: null };
    const { operations } = History.of([
      { ...asked, index: 0, process: 0, type: 'invoke' },
      { ...asked, index: 1, process: 1, type: 'invoke' },
      { ...asked, index: 2, process: 2, type: 'invoke' },
      { ...asked, index: 3, process: 0, type: 'ok', value: 5 },
      { ...asked, index: 4, process: 1, type: 'ok', value: 6 },
      { ...asked, index: 5, process: 2, type: 'fail' },
    ]).at(3);
    assert.deepEqual([...operations.outcome], [okOutcome, openOutcome, failOutcome]);
    assert.deepEqual([...operations.end], [3, never, 5]);
    assert.deepEqual([...operations.completion], [3, 4, 5]);
    assert.equal(operations.output[1], nullId);
  });

  it('throws for an index that is out of range', () => {
    const history = History.of([]);
    assert.throws(() => history.op(0), RangeError);
    assert.throws(() => history.op(-1), RangeError);
    assert.throws(() => history.op(NaN), RangeError);
  });

  it('grows beyond its initial capacity', () => {
    const builder = new HistoryBuilder(1);
    const f = builder.fNames.idOf('write');
    for (let index = 0; index < 5000; index++)
      builder.appendIds(0, index, f, -1, builder.values.idOf(index), index);
    const history = builder.build();
    assert.deepEqual(history.op(4999), {
      index: 4999,
      timeNs: 4999,
      process: 4999,
      type: 'invoke',
      f: 'write',
      value: 4999,
    });
    assert.equal(history.operations.length, 5000);
  });

  it('finds the error of each event, even if most have none', () => {
    const ops = Array.from({ length: 100 }, (_, index): Op => ({
      index,
      timeNs: 0,
      process: 'nemesis',
      type: 'info',
      f: 'kill',
      value: null,
      ...(index % 7 === 3 ? { error: `error ${index % 2}` } : {}),
    }));
    assert.deepEqual([...History.of(ops).ops()], ops);
  });
});

describe('the interpretation of responses', () => {
  const rows: readonly (readonly [f: string, type: OpType, answer: Json])[] = [
    ['read', 'ok', null],
    ['get', 'ok', null],
    ['read', 'ok', 3],
    ['cas', 'ok', true],
    ['cas', 'fail', null],
    ['write', 'fail', null],
    ['write', 'ok', null],
    ['read', 'fail', null],
  ];
  const ops = rows.flatMap(([f, type, value], at): Op[] => [
    { index: 2 * at, timeNs: 0, process: 0, type: 'invoke', f, value: 1 },
    { index: 2 * at + 1, timeNs: 0, process: 0, type, f, value },
  ]);
  const outcomes = (reading: Partial<Reading>): string[] => {
    const { outcome, output } = History.of(ops, { ...defaultReading, ...reading }).operations;
    const answers = new Map([
      [nullId, 'null'],
      [falseId, 'false'],
    ]);
    return [...outcome].map((each, row) =>
      each === okOutcome
        ? `ok ${answers.get(output[row] ?? 0) ?? 'some'}`
        : each === failOutcome
          ? 'fail'
          : 'open',
    );
  };
  const usual = ['ok null', 'ok null', 'ok some', 'ok some', 'fail', 'fail', 'ok null', 'fail'];

  it('is literal by default', () => {
    assert.deepEqual(outcomes({}), usual);
  });

  it('a nil read that carries no information counts as failed', () => {
    assert.deepEqual(outcomes({ nilRead: 'unknown' }), usual.with(0, 'fail').with(1, 'fail'));
  });

  it('the same history can be read in several ways', () => {
    const history = History.of(ops);
    const other = history.readAs({ nilRead: 'unknown', failedCas: 'drop' });
    assert.equal(other.operations.outcome[0], failOutcome);
    assert.equal(history.operations.outcome[0], okOutcome);
    assert.equal(history.readAs({ ...defaultReading }), history);
  });

  it('with constrain, a failed cas counts as one that returned false', () => {
    assert.deepEqual(outcomes({ failedCas: 'constrain' }), usual.with(4, 'ok false'));
  });
});
