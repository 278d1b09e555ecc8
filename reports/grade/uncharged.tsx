/** The violations for which no item takes points, in a student's report. */
import type { JSX } from 'preact';
import { textIn } from '../../harness/contract/grading.ts';
import { visible } from '../data/text.ts';
import { Advice } from '../panels/advice.tsx';
import { fittingHints } from './hints.ts';
import type { Uncharged } from './itemEvidence.ts';
import { Repeat } from './repeat.tsx';
import type { GradeWords } from './words.ts';

interface Wording {
  readonly words: GradeWords;
  readonly language: string;
}

/** A broken promise, with the title and the hints of the item that makes it. */
export function BesideLoss({ trial, item, words, language }: Wording & Uncharged): JSX.Element {
  const calls = (trial.advice?.[language] ?? []).filter(({ kind }) => kind === 'source');
  // Its run is not at hand, so a hint that needs a fault might not fit.
  const hints = fittingHints(item.hints ?? [], []).map((hint) => ({
    label: words.hints,
    text: textIn(hint, language),
  }));
  return (
    <div class="consequences">
      <h4>
        {words.evidence.sameMistake}: {visible(textIn(item.title, language))}
      </h4>
      <p class="explanation">{visible(textIn(trial.why ?? '', language), 1000)}</p>
      <Advice parts={[...calls, ...hints]} />
      <Repeat trial={trial} words={words} language={language} />
    </div>
  );
}

/** Those that stand beside no loss. */
export function WithoutLoss({
  uncharged,
  words,
  language,
}: Wording & { readonly uncharged: readonly Uncharged[] }): JSX.Element {
  const trials = uncharged.filter(({ loss }) => loss === undefined).map(({ trial }) => trial);
  return (
    <>
      {trials.map((trial) => (
        <section key={trial.repeat}>
          <h2>{words.evidence.uncharged}</h2>
          <p class="explanation">{visible(textIn(trial.why ?? '', language), 1000)}</p>
          <Repeat trial={trial} words={words} language={language} />
        </section>
      ))}
    </>
  );
}
