/** Notes that follow a count, and say what it leaves out. Each is empty if nothing was left out. */
import type { Results } from '../../harness/contract/results.ts';
import { count, plural } from './format.ts';

export function unjudgedReadsNote(checkers: Results['checkers']): string {
  const reads = checkers['staleness']?.stats['unjudgedReads'] ?? 0;
  return reads === 0 ? '' : ` (${count(reads)} more not judged)`;
}

/** Writes to a key without a final read cannot be counted as lost. */
export function unreadNote(checkers: Results['checkers']): string {
  const keys = checkers['no-lost-writes']?.stats['unread'] ?? 0;
  return keys === 0 ? '' : ` (not counting ${plural(keys, 'key')} without a final read)`;
}
