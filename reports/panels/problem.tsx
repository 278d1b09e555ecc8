/**
 * Shows why the program could not be tested: the requests that it did not handle, or its output if it failed to
 * start. For a stall, it shows the nodes' states and the messages that kept repeating, and for an executable's crash, its
 * cause and stack.
 */
import type { JSX } from 'preact';
import { stallKind } from '../../harness/contract/results.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';

const lineLengthMax = 1000;

/** The first line is already in the header. */
export function ProblemText({ view: { results } }: { readonly view: HistoryView }): JSX.Element | null {
  const { problem, internalFailure: failure } = results;
  const detailed = failure?.kind === stallKind || failure?.crash ? failure : undefined;
  const [, ...lines] = (problem ?? detailed)?.explanation.split('\n') ?? [];
  return lines.length === 0 ? null : (
    <figure class="printed problem">
      <pre>{lines.map((line) => visible(line, lineLengthMax)).join('\n')}</pre>
    </figure>
  );
}
