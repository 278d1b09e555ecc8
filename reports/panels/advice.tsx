/** The rows under a violation: the likely cause, the fix, the situation, the faults, and what the guarantee requires. */
import type { JSX } from 'preact';
import { rowsOf, type Explanation, type Row } from '../../harness/contract/explanation.ts';
import { rowLengthMax, visible } from '../data/text.ts';
import { languages } from '../story/languages.ts';

/** More steps than this are hard to follow in a sentence. */
const inlineStepsMax = 8;

export function Advice({
  explanation,
}: {
  readonly explanation: Pick<Explanation, 'rows' | 'situation' | 'faults' | 'lostWrite' | 'definition'>;
}): JSX.Element {
  const { definition } = explanation;
  return (
    <dl class="advice">
      {[...rowsOf(explanation), ...(definition ? [definition] : [])].map(({ label, text }) => (
        <AdviceRow key={label} label={label} text={text} />
      ))}
    </dl>
  );
}

export function AdviceRow({ label, text }: Row): JSX.Element {
  const [lead, ...steps] = splitAtSteps({ label, text: visible(text, rowLengthMax) });
  return (
    <div>
      <dt>{label}</dt>
      <dd>
        {lead}
        {steps.length > 0 && (
          <ol>
            {steps.map((step, at) => (
              <li key={at}>{step}</li>
            ))}
          </ol>
        )}
      </dd>
    </div>
  );
}

/** Takes a long test's steps out of its sentence, which is all that a gradebook stores. Any other row stays whole. */
function splitAtSteps({ label, text }: Row): readonly [lead: string, ...steps: string[]] {
  const sentences = Object.values(languages).find(({ labels }) => labels.test === label);
  const heading = sentences && `${sentences.labels.steps}: `;
  if (heading === undefined || !text.includes(heading)) return [text];
  const start = text.indexOf(heading) + heading.length;
  const steps = text.slice(start).split('; ');
  return steps.length > inlineStepsMax ? [text.slice(0, start), ...steps] : [text];
}
