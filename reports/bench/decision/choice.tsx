/** The answer at the top of the page, with its four metrics and its plot. */
import type { JSX } from 'preact';
import { downtimeText } from '../../data/availability.ts';
import { milliseconds, share } from '../../data/format.ts';
import { useLanguage, useWords } from '../../page/language.ts';
import { controlWords } from '../words/control.ts';
import { answerOf, type DecisionData } from './answer.ts';
import { AvailabilityChart } from './availabilityChart.tsx';
import type { PricedProfile } from '../../../harness/decision/ranking.ts';
import { downOf, type Requirements } from '../../../harness/decision/requirements.ts';

export function Choice({ data }: { readonly data: DecisionData }): JSX.Element {
  const language = useLanguage();
  const requirements = data.initial;
  const { best, sentence, basis, notes } = answerOf(data, language);
  return (
    <div class="columns">
      <article class={best ? 'answer found' : 'answer'} aria-live="polite">
        <p class="sentence">
          {best && <strong>{best.name}</strong>}
          {withNonBreakingSpaces(sentence.slice(best?.name.length))}
        </p>
        {best && <KeyMetrics best={best} requirements={requirements} />}
        <ul>
          {notes.map((note) => (
            <li key={note}>{withNonBreakingSpaces(note)}</li>
          ))}
        </ul>
        {basis && <p class="note">{basis}</p>}
      </article>
      <AvailabilityChart data={data} requirements={requirements} best={best?.name} />
    </div>
  );
}

function KeyMetrics(props: {
  readonly best: PricedProfile;
  readonly requirements: Requirements;
}): JSX.Element {
  const language = useLanguage();
  const words = useWords(controlWords);
  const { best, requirements } = props;
  const down = downOf(best, requirements);
  const metrics = [
    [words.meanLatency, milliseconds(best.meanMs, language)],
    [words.freshReads, share(best.freshAtOnce, language)],
    [words.downAYear, down === null ? '–' : downtimeText(down, language)],
    [words.lostDisksSurvived, best.tolerance?.lostDisks ?? '–'],
  ] as const;
  return (
    <dl class="key-metrics">
      {metrics.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Prevents line breaks between a number and its unit. */
export function withNonBreakingSpaces(text: string): string {
  return text.replace(/(\d) (?=[mµ]s|%)/g, '$1\u00a0');
}
