/**
 * All sections of the benchmark page, as a function of the results and the page's state. The stored page has the initial
 * state, and its script (browser/benchMain.ts) renders it again for any other. Each section has its own file.
 */
import type { JSX } from 'preact';
import type { BenchResults } from '../../harness/contract/bench.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Requirements } from '../../harness/decision/requirements.ts';
import type { Environment } from '../data/view.ts';
import { PageLanguage } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { Capacity } from './capacity.tsx';
import { answerOf } from './decision/answer.ts';
import { chosenIn, Controls, controlsOf } from './decision/controls.tsx';
import { decisionOf } from './decision/data.ts';
import { Deployments } from './deployments.tsx';
import { Failures } from './failures.tsx';
import { Freshness } from './freshness.tsx';
import { lineGroupsOf } from './lines.tsx';
import { LostWritesChart } from './lostWrites.tsx';
import { Method } from './method.tsx';
import { MetricsTable } from './metricsTable.tsx';
import { PercentileCurves } from './percentiles.tsx';
import { Planes } from './plane.tsx';
import { planesOf } from './planes.ts';
import { QuorumLatencies } from './quorumLatency.tsx';
import { RealProcesses } from './real.tsx';
import { Recommendations } from './recommendations.tsx';
import { Reference } from './reference.tsx';
import { Regions } from './regions.tsx';
import { Scaling } from './scaling.tsx';
import { viewsBySize } from './sizes.ts';
import { PageDecisions, PageState, type BenchState } from './state.ts';
import { Tradeoff } from './tradeoff.tsx';
import { Verdicts } from './verdicts.tsx';
import { Versions } from './versions.tsx';
import { viewOf, type BenchView } from './view.ts';
import { pageWords } from './words/page.ts';

/** Plain data, which the page carries for its script. */
export interface BenchData {
  /** Already `localized`. */
  readonly results: BenchResults;
  readonly environment: Environment;
  readonly language: Language;
  readonly isRunning: boolean;
}

export function BenchPage({
  data,
  state,
}: {
  readonly data: BenchData;
  readonly state: BenchState;
}): JSX.Element {
  const controls = controlsOf(viewOf(data.results, data.environment, data.language));
  const view = viewUnder(controls ? chosenIn(state.fields, controls) : {}, data);
  return (
    <PageLanguage.Provider value={data.language}>
      <PageState.Provider value={state}>
        <PageDecisions.Provider value={viewsBySize(view).map(decisionOf)}>
          <Recommendations view={view} isRunning={data.isRunning}>
            {controls && <Controls view={view} controls={controls} />}
          </Recommendations>
          <Sections view={view} />
        </PageDecisions.Provider>
      </PageState.Provider>
    </PageLanguage.Provider>
  );
}

/** Every star and band on the page marks what the answers at its top recommend. */
function viewUnder(chosen: Partial<Requirements>, { results, environment, language }: BenchData): BenchView {
  const { failureProbability = results.failureProbability } = chosen;
  const view = {
    ...viewOf({ ...results, failureProbability }, environment, language),
    ...(Object.keys(chosen).length > 0 && { chosen }),
  };
  const best = viewsBySize(view).map((one) => answerOf(decisionOf(one), language).best?.name);
  return {
    ...view,
    subjects: view.subjects.map((one) => ({ ...one, isRecommended: best.includes(one.name) })),
  };
}

function Sections({ view }: { readonly view: BenchView }): JSX.Element {
  const { results, language } = view;
  const words = pageWords[language];
  const planes = planesOf(view.subjects);
  const groups = lineGroupsOf(view, planes);
  const sizes = viewsBySize(view);
  return (
    <>
      <Reference subjects={view.subjects} />
      {planes && <QuorumLatencies view={view} planes={planes} />}
      <Deployments view={view} hasGrid={planes !== null} />
      {planes ? (
        <Planes view={view} planes={planes} />
      ) : (
        <Panel id="figures" title={words.allConfigurations} isOpen={!results.search}>
          <MetricsTable view={view} />
        </Panel>
      )}
      {view.subjects.some(({ measured }) => measured) && (
        <Panel id="charts" title={words.latencyAndFreshness} isOpen={planes === null && !results.search}>
          <div class="columns">
            {sizes.map((one) => (
              <LostWritesChart key={one.size?.count} view={one} />
            ))}
            <PercentileCurves groups={groups} />
            {groups.map((group) => (
              <Freshness key={group.id} group={group} />
            ))}
            {sizes.map((one) => (
              <Tradeoff key={one.size?.count} view={one} />
            ))}
          </div>
        </Panel>
      )}
      <Regions view={view} />
      <Versions subjects={view.subjects} />
      <Scaling subjects={view.subjects} />
      <RealProcesses view={view} />
      <Failures subjects={view.subjects} failureProbability={results.failureProbability} />
      <Capacity view={view} />
      <Verdicts subjects={view.subjects} />
      <Method view={view} />
    </>
  );
}
