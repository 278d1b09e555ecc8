/** Says when a shrunk run still fails in the same way as the original. */
import { brokenPromiseIn, promiseCheckerName } from '../../checkers/promises/record.ts';
import type { Op } from '../../contract/event.ts';
import type { Trial } from './trial.ts';

/**
 * Null if nothing failed. Two crashes are alike only if their messages match, apart from numbers. One of a user's checkers may
 * report several mistakes, of which some follow from removing operations, so its wording must match too.
 */
export function signatureOf(
  { kind, explanation, isAbandoned }: Pick<Trial, 'kind' | 'explanation' | 'isAbandoned'>,
  history: readonly Op[],
  ownCheckers: readonly string[],
): string | null {
  if (isAbandoned) return 'abandoned';
  if (kind === promiseCheckerName && !ownCheckers.includes(kind))
    return `${kind}: ${brokenPromiseIn(history)?.rule}`;
  if (kind === 'crash') return crashMessageOf({ explanation });
  return kind !== null && ownCheckers.includes(kind) ? `${kind}: ${wordingOf(explanation, history)}` : kind;
}

/** What two crashes with one cause have in common. */
export function crashMessageOf({ explanation }: Pick<Trial, 'explanation'>): string {
  return explanation.replace(/\d+/g, '');
}

/** The distinct words of a message, without the numbers and values that it quotes, and without a plural's ending. */
function wordingOf(text: string, history: readonly Op[]): string {
  const values = history.filter(({ process }) => process !== 'nemesis').map(({ value }) => value);
  const quoted = new Set(wordsOf(JSON.stringify(values)));
  const words = wordsOf(text).filter((word) => !quoted.has(word) && !/\d/.test(word));
  return [...new Set(words.map((word) => word.replace(/s$/, '')))].join(' ');
}

function wordsOf(text: string): readonly string[] {
  return text.match(/[\p{L}\d]+/gu) ?? [];
}
