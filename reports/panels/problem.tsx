/**
 * Shows why the program could not be tested: the requests that it did not handle, or its output if it failed to
 * start. For a violation that rests on an assumption, it shows how to state that.
 */
import type { JSX } from 'preact';
import { isAssumed } from '../../harness/contract/results.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';

const lineLengthMax = 1000;

/** Its proof, and in further lines what to add to the manifest. */
export function assumedViolation(results: HistoryView['results']): string | undefined {
  if (!isAssumed(results)) return undefined;
  return Object.values(results.checkers).find(({ reason, anomalies }) => reason && anomalies.length > 0)
    ?.reason;
}

/** The first line is already in the header. */
export function ProblemText({ view: { results } }: { readonly view: HistoryView }): JSX.Element | null {
  const [, ...lines] = (results.problem?.explanation ?? assumedViolation(results))?.split('\n') ?? [];
  return lines.length === 0 ? null : (
    <figure class="printed problem">
      <pre>{lines.map((line) => visible(line, lineLengthMax)).join('\n')}</pre>
    </figure>
  );
}
