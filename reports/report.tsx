/**
 * The report of a run: history, verdicts and configuration in, one self-contained HTML page out. Pure: the same run gives
 * the same bytes. Each panel is a file in panels/, each plot one in plots/; data/ derives what they show.
 */
import { renderToString } from 'preact-render-to-string';
import { describeTarget } from '../harness/contract/target.ts';
import { anomaliesOf } from './data/anomalies.ts';
import { columnsOf } from './data/columns.ts';
import { faultPlotsOf } from './data/faultPlots.ts';
import { visible } from './data/text.ts';
import { viewOf, type ReportInput } from './data/view.ts';
import { documentOf } from './page/document.ts';
import { Navigation } from './page/navigation.tsx';
import { SlowestOperation } from './messages/panel.tsx';
import { Faults } from './panels/faults.tsx';
import { Checks } from './panels/checks.tsx';
import { EnvironmentPanel } from './panels/environment.tsx';
import { Guide } from './panels/guide.tsx';
import { Overview } from './panels/overview.tsx';
import { headline, VerdictHeader } from './panels/verdict.tsx';
import { Violations } from './panels/violations.tsx';
import { Patterns } from './plots/patterns.tsx';
import { en } from './story/en.ts';
import { explainFirst } from './story/explanation.ts';

export type { Environment, ReportInput } from './data/view.ts';

/** Renders the page. About a second for a hundred thousand operations; below two megabytes. */
export function renderReport(input: ReportInput): string {
  const view = viewOf(input);
  const { config, results } = view;
  const anomalies = anomaliesOf(view);
  const explanation = results.valid === false ? explainFirst(en, results, anomalies) : undefined;
  const faults = faultPlotsOf([
    ...Object.keys(results.faults).map((name) => visible(name, 40)),
    ...view.bands.map(({ fault }) => fault),
  ]);
  // Metrics mean nothing if the program could not be tested.
  const isChecked = results.problem === undefined;
  const body = renderToString(
    <>
      <Patterns faults={[...faults.values()]} />
      <Navigation
        valid={results.valid}
        headline={headline({ view, explanation })}
        hasViolations={anomalies.length > 0}
        isChecked={isChecked}
      />
      <main>
        <VerdictHeader view={view} explanation={explanation} />
        <Violations view={view} anomalies={anomalies} faults={faults} />
        {isChecked && (
          <>
            {anomalies.length === 0 && <SlowestOperation view={view} faults={faults} />}
            <Overview view={view} anomalies={anomalies} faults={faults} />
            <Checks view={view} anomalies={anomalies} />
            <Faults view={view} faults={faults} />
          </>
        )}
        <EnvironmentPanel view={view} />
        {isChecked && <Guide />}
      </main>
    </>,
  );
  const title = `${headline({ view, explanation })} · ${describeTarget(config).name} · ${config.workload} · seed ${config.seed}`;
  return documentOf({ title: visible(title), body, columns: columnsOf(view.operations) });
}
