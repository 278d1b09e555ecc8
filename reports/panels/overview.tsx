/** Plots the whole run on a shared time axis: faults, leaders, violations, latencies and throughput. */
import type { JSX } from 'preact';
import type { FoundAnomaly } from '../data/anomalies.ts';
import type { FaultPlot } from '../data/faultPlots.ts';
import type { HistoryView } from '../data/view.ts';
import { windowsOf } from '../data/windows.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { FaultBands } from '../plots/faultBands.tsx';
import { stageOf } from '../plots/frame.tsx';
import { LatencyQuantiles } from '../plots/latencyQuantiles.tsx';
import { LatencyScatter } from '../plots/latencyScatter.tsx';
import { Leaders } from '../plots/leaders.tsx';
import { Throughput } from '../plots/throughput.tsx';
import { TimeAxis } from '../plots/timeAxis.tsx';
import { ViolationMarks } from '../plots/violationMarks.tsx';
import { detailedMax } from './violations.tsx';
import { plotWords } from '../plots/words.ts';

export function Overview({
  view,
  anomalies,
  faults,
  isOpen,
}: {
  readonly view: HistoryView;
  readonly anomalies: readonly FoundAnomaly[];
  readonly faults: ReadonlyMap<string, FaultPlot>;
  readonly isOpen: boolean;
}): JSX.Element {
  const words = useWords(plotWords);
  const violationsNs = anomalies.flatMap(({ timeNs }) => (timeNs === null ? [] : [timeNs])).slice(0, 100);
  const stage = stageOf(view, faults, violationsNs);
  const windows = windowsOf(view.operations, view.endNs);
  const kept = new Set(anomalies.slice(0, 50).flatMap(({ offending }) => offending));
  return (
    <Panel id="overview" title={words.title} gist={words.gist} isOpen={isOpen}>
      <p class="note zoom-note" id="zoom-note" hidden>
        {words.zoomKeys.map(([key, sign, name]) => (
          <button key={key} type="button" value={key} aria-label={name}>
            {sign}
          </button>
        ))}
        {words.zoom}
      </p>
      <div tabindex={0} role="group" aria-label={words.plots}>
        <div class="stack" id="stack">
          <FaultBands stage={stage} />
          <Leaders stage={stage} />
          <ViolationMarks stage={stage} anomalies={anomalies} detailed={detailedMax} />
          <LatencyScatter stage={stage} kept={kept} />
          <LatencyQuantiles stage={stage} windows={windows} />
          <Throughput stage={stage} windows={windows} />
          <TimeAxis stage={stage} />
        </div>
      </div>
    </Panel>
  );
}
