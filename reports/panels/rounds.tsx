/** The rounds of a simulated run, as a numbered list. */
import type { JSX } from 'preact';
import { roundSentences } from '../data/rounds.ts';
import type { HistoryView } from '../data/view.ts';

export function Rounds({
  view: { history, results, trace },
}: {
  readonly view: HistoryView;
}): JSX.Element | null {
  const sentences = trace === undefined ? [] : roundSentences([...history], results.internalFailure?.timeNs);
  return sentences.length === 0 ? null : (
    <section id="rounds">
      <h2>Rounds</h2>
      <ol>
        {sentences.map((sentence, index) => (
          <li key={index}>{sentence}</li>
        ))}
      </ol>
      <p class="note">
        Each round connects the nodes that it names first, and may end after only a few messages. Ordeal also
        writes a key of its own, “probe…”, to see whether they serve.
      </p>
    </section>
  );
}
