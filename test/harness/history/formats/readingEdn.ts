/** Reads strings as EDN histories, and checks the error messages for malformed ones. */
import assert from 'node:assert/strict';
import { readEdn } from '../../../../harness/history/formats/edn.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import { sourceOf } from './source.ts';

export const read = (text: string): readonly Op[] => [...readEdn('h.edn', sourceOf(text)).history.ops()];

/** Asserts that the text is rejected with this line number and these words. */
export function assertRejected(text: string, line: number, ...words: (string | RegExp)[]): void {
  assert.throws(
    () => readEdn('h.edn', sourceOf(text)),
    (error: unknown) => {
      assert.ok(error instanceof HistoryFileError, String(error));
      assert.ok(error.message.startsWith(`h.edn:${line}: expected `), error.message);
      for (const word of words)
        assert.ok(
          typeof word === 'string' ? error.message.includes(word) : word.test(error.message),
          error.message,
        );
      return true;
    },
  );
}
