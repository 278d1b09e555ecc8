/** Recognises English sentences in output that should be Spanish. */
import assert from 'node:assert/strict';

/** Common words, unless they are part of a name, a flag or a path. */
const english =
  /(?<![\p{L}\w./-])(the|of|and|was|were|is|not|with|after|at|to|from|in|seeds?|failed|returned|report|warning)(?![\p{L}\w./-])/iu;

export function assertSpanish(text: string): void {
  assert.deepEqual(
    text.split('\n').filter((line) => english.test(line)),
    [],
  );
}
