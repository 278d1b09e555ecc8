/** The glossary at the end of the report, for readers who have only this page. */
import type { JSX } from 'preact';

/** A term with a `section` is listed only if the page has that section. */
const entries: readonly (readonly [term: string, meaning: string, section?: string])[] = [
  [
    'No violation found',
    'The recorded history passed every check. This is evidence, not proof: another seed or another fault may still expose a violation.',
  ],
  [
    'Unknown',
    'A check ran out of time, or the history gave it nothing to check. The reason appears next to the check. Unknown is never a pass.',
  ],
  ['ok', 'The operation took effect and returned the result shown.'],
  [
    'fail',
    'The operation did not take effect: the node rejected it, or it was a read that timed out or got an error.',
  ],
  [
    'info',
    'The outcome is unknown, for example after a timeout. The operation may take effect at any later time, or never, so the client continues under a new process number.',
  ],
  [
    'process',
    'A client that performs one operation at a time. In diagrams, the name after an operation is the node that received it.',
  ],
  ['ops 12–15', 'One operation, invoked at index 12 of the history and completed at index 15.'],
  [
    'linearization',
    'An order of a key’s operations that respects real time and explains every result. It is drawn as a line of green points. If there is no such order, the line follows the longest valid prefix and ends at the operation that cannot come next.',
  ],
  [
    'minimal counterexample',
    'A few operations that fail the same check on their own. It is the smallest such set that Ordeal found.',
  ],
  [
    'implied by, requires',
    'Guarantees form a hierarchy. A linearizable history is also sequential, so one check can decide several guarantees.',
  ],
  [
    'latency plot',
    'Each mark is one operation, placed by its start time and its latency (logarithmic scale). Shaded areas are active faults.',
    'overview',
  ],
  ['took effect (faults)', 'The fault changed the state of the cluster while clients were active.', 'faults'],
];

export function Guide({ sections }: { readonly sections: Readonly<Record<string, boolean>> }): JSX.Element {
  return (
    <section id="guide">
      <h2>Glossary</h2>
      <dl class="guide">
        {entries
          .filter(([, , section = 'guide']) => sections[section])
          .map(([term, meaning]) => (
            <div key={term}>
              <dt>{term}</dt>
              <dd>{meaning}</dd>
            </div>
          ))}
      </dl>
    </section>
  );
}
