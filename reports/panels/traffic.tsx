/** The metrics of Maelstrom runs, and whether a challenge is solved. */
import type { JSX } from 'preact';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Results } from '../../harness/contract/results.ts';
import { challengeOutcome } from '../data/challenge.ts';
import { count, decimal } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { useLanguage } from '../page/language.ts';
import type { FactProps } from './fact.tsx';

const texts: ByLanguage<Readonly<Record<'challenge' | 'messages' | 'spread' | 'max', string>>> = {
  en: {
    challenge: 'Challenge',
    messages: 'messages per operation',
    spread: 'median time to reach all nodes',
    max: 'max',
  },
  es: {
    challenge: 'Reto',
    messages: 'mensajes por operación',
    spread: 'mediana del tiempo hasta llegar a todos los nodos',
    max: 'máximo',
  },
};

/** States the challenge's outcome and lists the missed thresholds. */
export function Challenge({
  results: { traffic },
}: {
  readonly results: Pick<Results, 'traffic'>;
}): JSX.Element | null {
  const language = useLanguage();
  const { challenge, missed = [] } = traffic ?? {};
  if (challenge === undefined && missed.length === 0) return null;
  return (
    <p class="lead">
      {challenge !== undefined && (
        <b>{`${texts[language].challenge} ${challenge.name}, ${challenge.title}: ${challengeOutcome(challenge, language)}. `}</b>
      )}
      {missed.map((miss) => `${visible(miss)}. `)}
    </p>
  );
}

/** Availability is left out, because the table of operations shows it. */
export function trafficFacts(
  { traffic }: Pick<Results, 'traffic'>,
  language: Language,
): readonly FactProps[] {
  const words = texts[language];
  const { messagesPerOperation = null, spreadMs = null } = traffic ?? {};
  const ms = (time: number): string => `${count(time, language)} ms`;
  return [
    ...(messagesPerOperation === null
      ? []
      : [{ name: words.messages, value: decimal(messagesPerOperation.toFixed(1), language) }]),
    ...(spreadMs === null
      ? []
      : [
          {
            name: words.spread,
            value: ms(spreadMs.median),
            more: `${words.max} ${ms(spreadMs.max)}`,
          },
        ]),
  ];
}
