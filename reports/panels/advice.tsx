/** The rows under a violation: the likely cause, the fix, the situation, the faults, and what the guarantee requires. */
import type { JSX } from 'preact';
import { rowsOf, type Explanation } from '../../harness/contract/explanation.ts';
import { rowLengthMax, visible } from '../data/text.ts';

export function Advice({
  explanation,
}: {
  readonly explanation: Pick<Explanation, 'rows' | 'situation' | 'faults' | 'definition'>;
}): JSX.Element {
  const { definition } = explanation;
  return (
    <dl class="advice">
      {[...rowsOf(explanation), ...(definition ? [definition] : [])].map(({ label, text }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{visible(text, rowLengthMax)}</dd>
        </div>
      ))}
    </dl>
  );
}
