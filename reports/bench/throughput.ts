/** The throughput of real processes, for the terminal and the page. It is ranked only where the repetitions leave no doubt. */
import type { Capacity } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import { count } from '../data/format.ts';
import { listNames } from './listNames.ts';
import type { BenchView } from './view.ts';
import { realWords } from './words/real.ts';

/** `3,100 (2,900 … 3,300)` */
export function throughputText(
  { perSecond, isSaturated, repetitions = [] }: Capacity,
  language: Language,
): string {
  const figure = `${isSaturated ? '' : '≥ '}${count(perSecond, language)}`;
  if (repetitions.length < 2) return figure;
  return `${figure} (${count(Math.min(...repetitions), language)} … ${count(Math.max(...repetitions), language)})`;
}

/** What may be concluded from the figures, and what set their limit. */
export function throughputNotes({ subjects, language }: BenchView): readonly string[] {
  const words = realWords[language];
  const measured = subjects.flatMap(({ name, results: { subject, real } }) =>
    real?.capacity ? [{ name, id: subject.name, ...real.capacity }] : [],
  );
  const ranks = measured.flatMap(({ name, fasterThan = [] }) => {
    const slower = measured.filter(({ id }) => fasterThan.includes(id));
    return slower.length === 0 ? [] : [words.servesMore(name, listNames(slower, language))];
  });
  const rankedPairs = measured.flatMap(({ fasterThan = [] }) => fasterThan).length;
  const isOpen = rankedPairs < (measured.length * (measured.length - 1)) / 2;
  const limited = measured.filter(({ isLimitedByCores }) => isLimitedByCores);
  const failedSteps = measured.reduce((sum, capacity) => sum + (capacity.failedSteps ?? 0), 0);
  return [
    ...ranks,
    ...(isOpen ? [ranks.length === 0 ? words.unranked : words.othersUnranked] : []),
    ...(limited.length > 0 ? [words.limitedByCores(listNames(limited, language))] : []),
    ...(failedSteps > 0 ? [words.failedSteps(failedSteps)] : []),
  ];
}
