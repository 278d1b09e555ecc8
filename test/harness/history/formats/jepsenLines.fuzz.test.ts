import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readJepsenText } from '../../../../harness/history/formats/jepsenText.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import { sourceOf } from './source.ts';

const values = ['nil', '0', '7', '-1', '[1 2]', '[1 nil]', '[3 [nil 2]]', '[1 2 3]', '"a"', ':timed-out'];
const operation = fc.record({
  f: fc.constantFrom('read', 'write', 'cas'),
  input: fc.constantFrom(...values),
  type: fc.constantFrom('ok', 'fail', 'info'),
  output: fc.constantFrom(...values),
});

/** The warnings and events, or the reason for rejecting the text. */
function eventsOf(text: string): unknown {
  try {
    const { history, lineOf, warnings } = readJepsenText('history.txt', sourceOf(text));
    return [warnings, Array.from({ length: history.length }, (_, at) => [history.op(at), lineOf?.(at)])];
  } catch (error) {
    if (error instanceof HistoryFileError) return error.message;
    throw error;
  }
}

describe('the lines of a Jepsen log', () => {
  it('mean the same whether they are read directly or as EDN', async () => {
    const agree = fc.property(
      fc.array(operation),
      fc.constantFrom('\n', '\r\n', '\n\n'),
      (operations, end) => {
        const lines = operations.flatMap(({ f, input, type, output }, process) => [
          `${process}\t:invoke\t:${f}\t${input}`,
          `${process} :${type} :${f} ${output}`,
        ]);
        // A comma is whitespace in EDN, and keeps a line from being plain.
        assert.deepEqual(eventsOf(lines.join(end)), eventsOf(lines.map((line) => `${line},`).join(end)));
      },
    );
    await fc.assert(agree, { seed: 1, numRuns: 500 });
  });

  it('may be longer than the buffer', () => {
    const value = 'x'.repeat(300_000);
    const text = `0 :invoke :write "${value}"\n1 :invoke :read nil\n1 :ok :read "y"`;
    const { history } = readJepsenText('history.txt', sourceOf(text));
    assert.deepEqual(
      [0, 1, 2].map((at) => history.op(at).value),
      [value, null, 'y'],
    );
  });
});
