/** Describes the outcome of a Gossip Glomers challenge, for the terminal and the report. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Traffic } from '../../harness/contract/results.ts';

const texts: ByLanguage<Readonly<Record<'solved' | 'unsolved' | 'unmet', string>>> = {
  en: {
    solved: 'solved',
    unsolved: 'not solved',
    unmet: 'this run does not count, because the challenge requires',
  },
  es: {
    solved: 'resuelto',
    unsolved: 'no resuelto',
    unmet: 'esta ejecución no cuenta, porque el reto exige',
  },
};

export function challengeOutcome(
  { isSolved, unmet }: NonNullable<Traffic['challenge']>,
  language: Language = 'en',
): string {
  const words = texts[language];
  if (isSolved) return words.solved;
  return unmet === undefined ? words.unsolved : `${words.unmet} ${unmet.join(', ')}`;
}
