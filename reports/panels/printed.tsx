/** The most recent output of the nodes involved in a violation, in collapsed sections. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import { atSeconds } from '../data/format.ts';
import { visible } from '../data/text.ts';
import { withRoles, type HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { observationsOf } from '../story/witness.ts';

const headings: ByLanguage<(node: string, time: string) => string> = {
  en: (node, time) => `Output of ${node} up to ${time}`,
  es: (node, time) => `Salida de ${node} hasta los ${time}`,
};

const lineLengthMax = 300;

export function ViolationOutput({
  view,
  found,
}: {
  readonly view: HistoryView;
  readonly found: FoundAnomaly;
}): JSX.Element {
  const moments = observationsOf(found.diagnosis.witness)
    .slice(0, 2)
    .map(({ node, operation: { endNs } }) => ({ node, endNs }));
  return <NodeOutput view={view} moments={moments} />;
}

/** The output of each node up to the given time. */
export function NodeOutput({
  view,
  moments,
}: {
  readonly view: HistoryView;
  readonly moments: readonly { readonly node: string | undefined; readonly endNs: number }[];
}): JSX.Element {
  const heading = useWords(headings);
  const printed = moments.flatMap(({ node, endNs }) => {
    const lines = node === undefined ? undefined : view.printedBy?.(node, endNs);
    return lines === undefined ? [] : [{ node, endNs, lines }];
  });
  return (
    <>
      {printed.map(({ node = '', endNs, lines: { stdout, stderr } }) => (
        <details key={`${node} ${endNs}`}>
          <summary>{heading(withRoles(view, visible(node, 30)), atSeconds(endNs, view.language))}</summary>
          <Lines of="stdout" lines={stdout} />
          <Lines of="stderr" lines={stderr} />
        </details>
      ))}
    </>
  );
}

function Lines({
  of,
  lines,
}: {
  readonly of: string;
  readonly lines: readonly string[];
}): JSX.Element | null {
  return lines.length === 0 ? null : (
    <figure class="printed">
      <figcaption>{of}</figcaption>
      <pre>{lines.map((line) => visible(line, lineLengthMax)).join('\n')}</pre>
    </figure>
  );
}
