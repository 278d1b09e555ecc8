/** Shows a sample of mutants: every diff in a dry run, and otherwise those that lost no point. */
import type { Language } from '../../contract/language.ts';
import type { MutantGrade, MutantOptions, MutantSample, SampledMutant } from '../../grading/index.ts';
import { commandIn } from '../../text/commandIn.ts';
import { shellCommand } from '../../text/shellQuote.ts';
import { spelled } from '../spelling.ts';
import { calibrationWords } from './calibrationWords.ts';

export function mutantSummary(
  { seed, possible, mutants }: MutantSample,
  { rubric = '', dryRun }: Pick<MutantOptions, 'rubric' | 'dryRun'>,
  language: Language,
): string {
  const words = calibrationWords[language].mutants;
  const command = (...args: readonly string[]): string =>
    commandIn(spelled(`npm run grade -- ${shellCommand(args)}`), language);
  const again = command(
    'calibrate',
    '--rubric',
    rubric,
    '--mutants',
    `${mutants.length}`,
    '--seed',
    `${seed}`,
  );
  const drawn = words.drawn(mutants.length, possible, seed);
  if (dryRun === true)
    return paragraphs([...mutants.map(({ name, diff }) => [name, diff]), [drawn, words.grade(again)]]);

  const having = (outcome: MutantGrade['outcome']): readonly SampledMutant[] =>
    mutants.filter(({ grade }) => grade?.outcome === outcome);
  const [caught, survivors, withheld] = [having('caught'), having('survived'), having('withheld')];
  const itemsOf = ({ grade }: SampledMutant): string => grade!.items.join(', ');
  const shown = (heading: string, { diff, grade }: SampledMutant): readonly string[] => [
    heading,
    diff,
    words.repeat(command(grade!.folder, '--rubric', rubric)),
  ];
  return paragraphs([
    caught.map((mutant) => words.caught(mutant.name, itemsOf(mutant))),
    ...withheld.map((mutant) => shown(words.withheld(mutant.name, itemsOf(mutant)), mutant)),
    ...survivors.map((mutant) => shown(words.survived(mutant.name), mutant)),
    [
      drawn,
      words.counts(caught.length, survivors.length, withheld.length),
      ...(survivors.length > 0 ? [words.advice] : []),
      words.repeat(again),
    ],
  ]);
}

function paragraphs(all: readonly (readonly string[])[]): string {
  const filled = all.filter((lines) => lines.length > 0);
  return `${filled.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}
