/** What a directed test recorded about a request, as parts of a sentence. Each is empty if nothing was recorded. */
import type { Language } from '../../harness/contract/language.ts';
import { message, phraseIn } from '../../harness/contract/messages/index.ts';
import { storedPhrase } from '../../harness/contract/messages/stored.ts';
import { visible } from '../data/text.ts';
import type { Observation } from './witness.ts';

/** As in ` (level QUORUM, w=3)`. */
export function levelOf({ operation: { expected, operation } }: Observation, language: Language): string {
  if (expected?.level === undefined) return '';
  const level = expected.level && visible(expected.level, 20);
  const parts = [phraseIn(message('promise.request-level', { level }), language)];
  if (expected.quorum !== undefined)
    parts.push(`${operation.invocation.f === 'read' ? 'r' : 'w'}=${expected.quorum}`);
  return ` (${parts.join(', ')})`;
}

/** Why the test expected another outcome, after the words of `lead`. */
export function reasonOf({ operation: { expected } }: Observation, lead: string, language: Language): string {
  if (!expected?.since) return '';
  return `${lead} ${visible(phraseIn(storedPhrase(expected.since), language), 300)}`;
}

/** The value that a read had to return, if only one would do. */
export function awaitedBy({ operation: { expected } }: Observation): Observation['value'] | undefined {
  return expected?.bound === undefined ? expected?.value : undefined;
}
