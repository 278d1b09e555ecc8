/** The violations: the first in full, a few more collapsed, and the rest as a list. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { atSeconds, capitalised, count, plural, pluralEs } from '../data/format.ts';
import { visible } from '../data/text.ts';
import type { HistoryView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { anomalyName } from '../story/explanation.ts';
import { ExplorerLink, Violation } from './violation.tsx';

/** Maximum number of anomalies that get a diagram, and that are listed at all. */
export const detailedMax = 5;
const listedMax = 50;

const english = {
  title: 'Violations',
  detailed: (all: string) => `Showing ${detailedMax} of ${all} violations, the most informative first.`,
  listed: (all: string) => `Showing ${listedMax} of ${all}; the JSON results have the rest.`,
  more: (number: number) => plural(number, 'more violation'),
  onKey: 'on key',
  at: 'at',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Violaciones',
    detailed: (all) => `Se muestran ${detailedMax} de ${all} violaciones, primero las más reveladoras.`,
    listed: (all) => `Se muestran ${listedMax} de ${all}; las demás están en los resultados JSON.`,
    more: (number) => `${pluralEs(number, 'violación', 'violaciones')} más`,
    onKey: 'en la clave',
    at: 'a los',
  },
};

interface ViolationsProps {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  /** The one that the header shows. */
  readonly leading: FoundAnomaly | undefined;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Violations({ view, anomalies, leading, faults }: ViolationsProps): JSX.Element | null {
  const words = useWords(texts);
  if (anomalies.length === 0) return null;
  const all = count(anomalies.length, view.language);
  const others = anomalies.slice(detailedMax, listedMax);
  return (
    <Panel id="violations" title={words.title} gist={all}>
      {anomalies.length > detailedMax && <p class="note">{words.detailed(all)}</p>}
      {anomalies.slice(0, detailedMax).map((found) => (
        <details key={found.number} class="violation" open={found.number === 1}>
          <summary>
            <h3>
              <span class="violation-number">{found.number}</span> <Heading view={view} found={found} />
            </h3>
          </summary>
          <Violation view={view} found={found} faults={faults} isLeading={found === leading} />
        </details>
      ))}
      {others.length > 0 && (
        <details>
          <summary>{words.more(anomalies.length - detailedMax)}</summary>
          <ol start={detailedMax + 1}>
            {others.map((found) => (
              <li key={found.number}>
                <Heading view={view} found={found} />: {visible(found.anomaly.explanation, 300)}{' '}
                <ExplorerLink found={found} />
              </li>
            ))}
          </ol>
          {anomalies.length > listedMax && <p class="note">{words.listed(all)}</p>}
        </details>
      )}
    </Panel>
  );
}

function Heading({ view, found }: { readonly view: HistoryView; readonly found: FoundAnomaly }): JSX.Element {
  const words = useWords(texts);
  const { anomaly, timeNs } = found;
  return (
    <>
      <b>{visible(capitalised(anomalyName(found, view.language)), 60)}</b>
      {anomaly.key !== undefined && (
        <>
          {' '}
          {words.onKey} {visible(anomaly.key, 60)}
        </>
      )}
      {view.isTimed && timeNs !== null && (
        <>
          {' '}
          {words.at} {atSeconds(timeNs, view.language)}
        </>
      )}
    </>
  );
}
