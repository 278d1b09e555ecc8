/** Shows the marks of a sample of pairs of mistakes. */
import type { Language } from '../../contract/language.ts';
import type { PairGrade, PairOptions, PairSample } from '../../grading/index.ts';
import { commandIn } from '../../text/commandIn.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { spelled } from '../spelling.ts';
import { calibrationWords } from './calibrationWords.ts';

export function pairSummary(
  { seed, pairs }: PairSample,
  { rubric = '', pairs: wanted }: Pick<PairOptions, 'rubric' | 'pairs'>,
  language: Language,
): string {
  const words = calibrationWords[language];
  const count = (outcome: PairGrade['outcome']): number =>
    pairs.filter((pair) => pair.outcome === outcome).length;
  const args = ['calibrate', '--rubric', rubric, '--pairs', `${wanted}`, '--seed', `${seed}`];
  return [
    ...pairs.map((pair) => words.pairs.marks(pair) + words.pairs.outcomes[pair.outcome]),
    '',
    words.pairs.counts(pairs.length, count('higher'), count('unknown')),
    words.mutants.repeat(commandIn(spelled(`npm run grade -- ${shellCommand(args)}`), language)),
    '',
  ].join('\n');
}
