/** Lines that are recognised as repeats, against the same lines parsed in full. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readEdn } from '../../../../harness/history/formats/edn.ts';
import { sourceOf } from '../../../../harness/history/formats/utf8.ts';

const tails = [
  ':f :write, :value 1',
  ':f :write, :value "é"',
  ':f :cas, :value [1 2], :error :precondition, :current 0',
  ':f :txn, :value [[:write 1 2]]',
  ':f :read, :value 1, :final? true',
  ':f :write, :value 1, :node "n1"',
  ':f :write, :value 1, :key "x"',
  ':f :write, :value 1, :version 3',
  ':f :write, :value 1, :time 7',
  ':f :write, :value 1, :process 9',
  ':f :write, :value "}", :error 1',
  ':f :poll, :value 1, :seek-to-beginning? true',
];

function read(text: string, windowBytes?: number): unknown {
  const { history, warnings, consumerMarks, lineOf } = readEdn(
    'a',
    sourceOf(Buffer.from(text)),
    undefined,
    windowBytes,
  );
  const ops = [...history.ops()].map((op) => ({ ...op, line: lineOf?.(op.index) }));
  return { ops, warnings, consumerMarks, finalReads: history.events.finalReads };
}

describe('repeated lines of EDN', () => {
  it('give the events, marks and warnings of a full parse, in a window of any size', () => {
    const events = ['ok', 'fail', 'ok', 'info', 'fail', 'info'].flatMap((end, process) =>
      tails.flatMap((tail) => ['invoke', end].map((type) => `:type :${type}, :process ${process}, ${tail}`)),
    );
    for (const skipped of [Infinity, events.length - 24]) {
      const text = events
        .map((event, at) => `{:index ${at === skipped ? 0 : at}, :time ${3 * at}, ${event}}\n`)
        .join('');
      const expected = read(text.replaceAll('{:index', '{ :index'));
      for (const windowBytes of [undefined, 300]) assert.deepEqual(read(text, windowBytes), expected);
    }
  });

  it('agree with a full parse in any order', async () => {
    const operation = fc.tuple(fc.constantFrom(...tails), fc.constantFrom('ok', 'fail', 'info'), fc.nat(3));
    for (const operations of await fc.sample(fc.array(operation, { minLength: 40, maxLength: 80 }), {
      seed: 1,
      numRuns: 50,
    })) {
      const text = operations
        .flatMap(([tail, end, process]) =>
          ['invoke', end].map((type) => `:type :${type}, :process ${process}, ${tail}`),
        )
        .map((event, at) => `{:index ${at}, :time ${3 * at}, ${event}}\n`)
        .join('');
      assert.deepEqual(read(text, 500), read(text.replaceAll('{:index', '{ :index')));
    }
  });
});
