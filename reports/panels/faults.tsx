/** The effect of each fault. A pass means little if no fault took effect while clients were active. */
import type { JSX } from 'preact';
import type { FaultReport } from '../../harness/contract/results.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import { progressDuring, progressWithoutFaults, type Progress } from '../data/faultEffects.ts';
import { count, duration, percent, undoneText } from '../data/format.ts';
import { paragraphs, visible } from '../data/text.ts';
import type { ReportView } from '../data/view.ts';
import { Swatch } from '../plots/patterns.tsx';
import { Stats } from './checks.tsx';

interface FaultsProps {
  readonly view: ReportView;
  readonly faults: ReadonlyMap<string, FaultPlot>;
}

export function Faults({ view, faults }: FaultsProps): JSX.Element {
  const { results } = view;
  const quiet = progressWithoutFaults(view);
  return (
    <section id="faults">
      <h2>Faults</h2>
      {results.warnings.map((warning, at) => (
        <p key={at} class="warning">
          <b>⚠ </b>
          {paragraphs(warning).join(' ')}
        </p>
      ))}
      {Object.keys(results.faults).length === 0 ? (
        <p class="note">No faults were injected, so this run says nothing about partitions or crashes.</p>
      ) : (
        <FaultTable view={view} faults={faults} quiet={quiet} />
      )}
      <h3>Event counts</h3>
      {Object.keys(results.probes).length === 0 ? (
        <p class="note">No events were counted.</p>
      ) : (
        <Stats stats={results.probes} />
      )}
    </section>
  );
}

const columns = [
  'fault',
  'took effect',
  'injected',
  'no target',
  'hit the leader',
  'time active',
  'ok per second',
  'failed or unknown',
];

function FaultTable({ view, faults, quiet }: FaultsProps & { readonly quiet: Progress }): JSX.Element {
  return (
    <div class="scroll" tabindex={0} role="group" aria-label="Table of faults">
      <table class="figures">
        <thead>
          <tr>
            {columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(view.results.faults).map(([name, report]) => (
            <FaultRow
              key={name}
              view={view}
              name={name}
              report={report}
              plot={faults.get(visible(name, 40))}
            />
          ))}
          <tr>
            <th scope="row">no fault active</th>
            <td>–</td>
            <td>–</td>
            <td>–</td>
            <td>–</td>
            <td>{duration(quiet.activeNs)}</td>
            <td>{count(quiet.okPerSecond)}</td>
            <td>{percent(quiet.notOkRatio, 1)}</td>
          </tr>
        </tbody>
      </table>
      <p class="note">
        “No fault active” starts at the first success, and includes the recovery after each fault.
      </p>
    </div>
  );
}

function FaultRow({
  view,
  name,
  report,
  plot,
}: {
  readonly view: ReportView;
  readonly name: string;
  readonly report: FaultReport;
  readonly plot: FaultPlot | undefined;
}): JSX.Element {
  const during = progressDuring(
    view,
    view.bands.filter(({ fault }) => fault === visible(name, 40)),
  );
  const measured = during.activeNs > 0;
  return (
    <tr>
      <th scope="row">
        {plot && <Swatch fault={plot} />} {visible(name, 40)}
      </th>
      <td class={report.effective ? 'good' : 'attention'}>
        {report.effective ? '✓ yes' : '⚠ no'}
        {report.undoneBytes !== undefined && `: ${undoneText(report.undoneBytes, report.writes)}`}
      </td>
      <td>{count(report.injected)}</td>
      <td>{count(report.unavailable)}</td>
      <td>
        {count(report.leaderHit)}
        {report.leaderUnknown !== undefined && ` (${count(report.leaderUnknown)} unknown)`}
      </td>
      <td>{duration(report.activeMs * 1e6)}</td>
      <td>{measured ? count(during.okPerSecond) : '–'}</td>
      <td>{measured ? percent(during.notOkRatio, 1) : '–'}</td>
    </tr>
  );
}
