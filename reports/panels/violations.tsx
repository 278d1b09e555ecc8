/** The violations: the first in full, a few more collapsed, and the rest as a list. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, capitalised, count, plural } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { anomalyName } from '../story/explanation.ts';
import { ExplorerLink, Violation } from './violation.tsx';

/** Maximum number of anomalies that get a diagram, and that are listed at all. */
export const detailedMax = 5;
const listedMax = 50;

interface ViolationsProps {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Violations({ view, anomalies, faults }: ViolationsProps): JSX.Element | null {
  if (anomalies.length === 0) return null;
  const others = anomalies.slice(detailedMax, listedMax);
  return (
    <section id="violations">
      <h2>Violations</h2>
      {anomalies.length > detailedMax && (
        <p class="note">
          Showing {detailedMax} of {count(anomalies.length)} violations, the most informative first.
        </p>
      )}
      {anomalies.slice(0, detailedMax).map((found) => (
        <details key={found.number} class="violation" open={found.number === 1}>
          <summary>
            <h3>
              <span class="violation-number">{found.number}</span> <Heading view={view} found={found} />
            </h3>
          </summary>
          <Violation view={view} found={found} faults={faults} />
        </details>
      ))}
      {others.length > 0 && (
        <details>
          <summary>{plural(anomalies.length - detailedMax, 'more violation')}</summary>
          <ol start={detailedMax + 1}>
            {others.map((found) => (
              <li key={found.number}>
                <Heading view={view} found={found} />: {visible(found.anomaly.explanation, 300)}{' '}
                <ExplorerLink found={found} />
              </li>
            ))}
          </ol>
          {anomalies.length > listedMax && (
            <p class="note">
              Showing {listedMax} of {count(anomalies.length)}; the JSON results have the rest.
            </p>
          )}
        </details>
      )}
    </section>
  );
}

function Heading({ view, found }: { readonly view: HistoryView; readonly found: FoundAnomaly }): JSX.Element {
  const { anomaly, timeNs } = found;
  return (
    <>
      <b>{visible(capitalised(anomalyName(found)), 60)}</b>
      {anomaly.key !== undefined && <> on key {visible(anomaly.key, 60)}</>}
      {view.isTimed && timeNs !== null && <> at {atSeconds(timeNs)}</>}
    </>
  );
}
