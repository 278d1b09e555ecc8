/** The number of lost writes in words, which claim nothing about the writes that could not be checked. */
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { RunMetrics } from '../../harness/contract/results.ts';
import { count } from './format.ts';

interface Texts {
  readonly none: string;
  readonly noneChecked: (checked: string, all: string) => string;
  readonly atLeast: (lost: string, all: string) => string;
}

const texts: ByLanguage<Texts> = {
  en: {
    none: 'none',
    noneChecked: (checked, all) =>
      `none found (the final reads confirm ${checked} of ${all}; the rest, mostly overwritten, cannot be checked)`,
    atLeast: (lost, all) => `at least ${lost} of ${all}`,
  },
  es: {
    none: 'ninguna',
    noneChecked: (checked, all) =>
      `no se encontró ninguna (las lecturas finales confirman ${checked} de ${all}; las demás, en su mayoría sobrescritas, no se pueden comprobar)`,
    atLeast: (lost, all) => `al menos ${lost} de ${all}`,
  },
};

export function lostWritesText(lost: number, writes: RunMetrics['writes'], language: Language): string {
  const words = texts[language];
  if (writes === undefined || writes.kept + lost >= writes.acknowledged)
    return lost === 0 ? words.none : count(lost, language);
  const all = count(writes.acknowledged, language);
  return lost === 0
    ? words.noneChecked(count(writes.kept, language), all)
    : words.atLeast(count(lost, language), all);
}
