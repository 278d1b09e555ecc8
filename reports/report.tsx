/**
 * Renders a history and its verdicts as one self-contained HTML page. Rendering is pure: the same input gives the
 * same bytes. Panels are in panels/, plots in plots/, the first picture in behaviour/, and data/ derives the values that they show.
 */
import type { ComponentChildren } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { ByLanguage } from '../harness/contract/language.ts';
import { isAssumed } from '../harness/contract/results.ts';
import { describeTarget } from '../harness/contract/target.ts';
import { behaviourStyle } from './behaviour/style.ts';
import { anomaliesOf } from './data/anomalies.ts';
import { faultPlotsOf, type FaultPlot } from './data/faultPlots.ts';
import { visible } from './data/text.ts';
import { isShortRun, statesOf, viewOf, type HistoryView, type ReportInput } from './data/view.ts';
import { pack } from './explorer/pack.ts';
import { Explorer } from './explorer/panel.tsx';
import { explorerStyle } from './explorer/style.ts';
import { runScript } from '../harness/build/reportScripts.ts';
import { documentOf } from './page/document.ts';
import { PageLanguage } from './page/language.ts';
import { Navigation, type Sections } from './page/navigation.tsx';
import { style } from './page/style.ts';
import { slowestStory, violationStory } from './messages/panel.tsx';
import { storyStyle } from './messages/style.ts';
import { nodeStateStyle } from './state/nodeState.tsx';
import { Nodes, nodesStyle } from './state/panel.tsx';
import { Faults } from './panels/faults.tsx';
import { Checks } from './panels/checks.tsx';
import { EnvironmentPanel } from './panels/environment.tsx';
import type { FactProps } from './panels/fact.tsx';
import { Guide } from './panels/guide.tsx';
import { Logs } from './panels/logs.tsx';
import { Rounds } from './panels/rounds.tsx';
import { Overview } from './panels/overview.tsx';
import { runFacts } from './panels/runFacts.ts';
import { headline, VerdictHeader } from './panels/verdict.tsx';
import { Counterexample } from './panels/violation.tsx';
import { Violations } from './panels/violations.tsx';
import { Patterns } from './plots/patterns.tsx';
import { explainFirst } from './story/explanation.ts';
import { languages } from './story/languages.ts';

const seedWord: ByLanguage<string> = { en: 'seed', es: 'semilla' };

export type { Environment, ReportInput } from './data/view.ts';

/** Renders the report of a run. */
export function renderReport(input: ReportInput): string {
  const view = viewOf(input);
  const { config, results, nodeFiles = [], language = 'en' } = view;
  const hasLogs = nodeFiles.some(({ files }) => files.length > 0);
  return renderPage(view, {
    title: `${describeTarget(config).name} · ${config.workload} · ${seedWord[language]} ${config.seed}`,
    facts: runFacts(view),
    hasLogs,
    plannedFaults: Object.keys(results.faults),
    runPanels: (faults) => (
      <>
        {results.problem === undefined && <Faults view={view} faults={faults} />}
        {hasLogs && <Logs view={view} />}
        <EnvironmentPanel view={view} />
      </>
    ),
  });
}

/** Page content that depends on where the history came from. */
interface Source {
  readonly title: string;
  readonly facts: readonly FactProps[];
  readonly hasLogs?: boolean;
  readonly plannedFaults?: readonly string[];
  readonly runPanels?: (faults: ReadonlyMap<string, FaultPlot>) => ComponentChildren;
}

export function renderPage(
  view: HistoryView,
  { title, facts, hasLogs = false, plannedFaults = [], runPanels }: Source,
): string {
  const { results, language = 'en' } = view;
  const anomalies = anomaliesOf(view);
  const explanation =
    results.valid === false ? explainFirst(languages[language], results, anomalies, view) : undefined;
  const faults = faultPlotsOf(
    [...plannedFaults.map((name) => visible(name, 40)), ...view.bands.map(({ fault }) => fault)],
    language,
  );
  // Metrics are meaningless if the program could not be tested.
  const isChecked = results.problem === undefined;
  const isRun = runPanels !== undefined;
  const isViolated = anomalies.length > 0 || results.internalFailure !== undefined;
  const leading = explanation?.checkers.length || isAssumed(results) ? anomalies[0] : undefined;
  const violationNs = leading?.timeNs ?? results.internalFailure?.timeNs;
  const story = isViolated ? violationStory(view, anomalies[0], faults) : null;
  const slowest = isChecked && !isViolated ? slowestStory(view, faults) : null;
  const sections = sectionsOf(
    view,
    { violations: anomalies.length > 0, story: story !== null, logs: hasLogs },
    isRun,
  );
  const body = renderToString(
    <PageLanguage.Provider value={language}>
      <Patterns faults={[...faults.values()]} />
      <Navigation valid={results.valid} headline={headline({ view, explanation })} sections={sections} />
      <main>
        <VerdictHeader {...{ view, explanation, facts, isRun, title, violationNs }}>
          {leading && <Counterexample view={view} found={leading} faults={faults} />}
        </VerdictHeader>
        <Rounds view={view} />
        {story}
        <Violations view={view} leading={leading} anomalies={anomalies} faults={faults} />
        {sections.overview && (
          <Overview view={view} anomalies={anomalies} faults={faults} isOpen={!isViolated} />
        )}
        {sections.nodes && <Nodes view={view} />}
        {isChecked && (
          <>
            <Explorer view={view} hasCycle={anomalies.some(({ anomaly }) => anomaly.dependencies?.length)} />
            {slowest}
            <Checks view={view} anomalies={anomalies} />
          </>
        )}
        {runPanels?.(faults)}
        {isChecked && <Guide sections={sections} />}
      </main>
    </PageLanguage.Provider>,
  );
  return documentOf({
    title: visible(`${headline({ view, explanation })} · ${title}`),
    body,
    language,
    style:
      style +
      behaviourStyle +
      explorerStyle +
      nodeStateStyle +
      nodesStyle +
      (story || slowest ? storyStyle : ''),
    ownScript: runScript(),
    ...(isChecked && { packed: pack({ view, anomalies, faults }) }),
  });
}

/** Whether the page has each section. */
function sectionsOf(
  view: HistoryView,
  known: Pick<Sections, 'violations' | 'story' | 'logs'>,
  isRun: boolean,
): Sections {
  const isChecked = view.results.problem === undefined;
  return {
    ...known,
    nodes: statesOf(view).length > 0,
    history: isChecked,
    overview: isChecked && view.isTimed && !isShortRun(view),
    checks: isChecked,
    faults: isChecked && isRun,
    environment: isRun,
    guide: isChecked,
  };
}
