/** What a run can say that keeps it from passing, although it proves no violation (results/evidence/doubts.ts). */
import type { Message, Phrase } from './messages/index.ts';

export const doubtCodes: readonly string[] = [
  'catch-up-unproven',
  'catch-up-without-writes',
  'catch-up-unfinished',
  'catch-up-reads-unfinished',
  'catch-up-reads-failed',
  'may-be-left-behind',
  'unless-compacted',
  'failure-under-skew',
];

export function isDoubt(phrase: Phrase): phrase is Message {
  return typeof phrase !== 'string' && doubtCodes.includes(phrase.code);
}
