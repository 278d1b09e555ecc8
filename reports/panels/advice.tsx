/** The rows of an explanation: the likely cause, the fix, the faults, and what the guarantee requires. */
import type { JSX } from 'preact';
import type { Explanation } from '../../harness/contract/explanation.ts';
import { visible } from '../data/text.ts';

export function Advice({
  explanation: { rows, faults, definition },
}: {
  readonly explanation: Explanation;
}): JSX.Element {
  return (
    <dl class="advice">
      {[...rows, faults ?? [], definition ?? []].flat().map(({ label, text }) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{visible(text, 600)}</dd>
        </div>
      ))}
    </dl>
  );
}
