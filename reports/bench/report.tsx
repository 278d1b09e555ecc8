/**
 * Renders bench.json as one self-contained HTML page. A pure function. Only the controls need JavaScript.
 * Each section has its own file.
 */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { BenchResults } from '../../harness/contract/bench.ts';
import { visible } from '../data/text.ts';
import type { Environment } from '../data/view.ts';
import { benchScript } from '../../harness/build/reportScripts.ts';
import { documentOf } from '../page/document.ts';
import type { Language } from '../../harness/contract/language.ts';
import { Recommendations, headline } from './recommendations.tsx';
import { Capacity } from './capacity.tsx';
import { counterexampleStyle } from './counterexamples.tsx';
import { Controls } from './decision/controls.tsx';
import { decisionOf } from './decision/data.ts';
import { Failures } from './failures.tsx';
import { MetricsTable } from './metricsTable.tsx';
import { Freshness } from './freshness.tsx';
import { lineGroupsOf } from './lines.tsx';
import { LostWritesChart } from './lostWrites.tsx';
import { Method } from './method.tsx';
import { PercentileCurves } from './percentiles.tsx';
import { Planes } from './plane.tsx';
import { planesOf } from './planes.ts';
import { RealProcesses } from './real.tsx';
import { Reference, referenceStyle } from './reference.tsx';
import { Regions, regionsStyle } from './regions.tsx';
import { QuorumLatencies } from './quorumLatency.tsx';
import { viewsBySize } from './sizes.ts';
import { standalone } from './standalone.ts';
import { Scaling } from './scaling.tsx';
import { style } from './style.ts';
import { Tradeoff } from './tradeoff.tsx';
import { Verdicts } from './verdicts.tsx';
import { Versions } from './versions.tsx';
import { viewOf } from './view.ts';
import { Panel } from '../page/panel.tsx';
import { Deployments } from './deployments.tsx';
import { PageLanguage, useLanguage, useWords } from '../page/language.ts';
import { pageWords } from './words/page.ts';

export interface PageOptions {
  /** The results are partial because more will follow. */
  readonly isRunning?: boolean;
  readonly language?: Language;
}

/** `environment` is a table of facts in display order. */
export function renderBench(
  results: BenchResults,
  environment: Environment,
  { isRunning = false, language = 'en' }: PageOptions = {},
): string {
  const words = pageWords[language];
  const view = viewOf(results, environment, language);
  const planes = planesOf(view.subjects);
  const groups = lineGroupsOf(view, planes);
  const sizes = viewsBySize(view);
  const decisions = sizes.map(decisionOf);
  const rendered = (part: JSX.Element): string =>
    renderToString(<PageLanguage.Provider value={language}>{part}</PageLanguage.Provider>);
  const main = rendered(
    <main>
      <Recommendations view={view} isRunning={isRunning} />
      <Reference subjects={view.subjects} />
      {/* A pruned grid may lack the best size for other requirements. */}
      {decisions.flatMap(({ profiles }) => profiles).length > 1 && !results.isGridPruned && (
        <Controls view={view} decisions={decisions} />
      )}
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
    </main>,
  );
  const title = visible(words.withSeed(headline(view), results.seed));
  return documentOf({
    title,
    language,
    body: rendered(<SectionLinks main={main} />) + main,
    style: style + regionsStyle + counterexampleStyle + referenceStyle,
    packed: Buffer.from(JSON.stringify(decisions)),
    ownScript: benchScript(),
  });
}

/** Every chart of a page from `renderBench`, as an SVG file by its name. */
export function plotsOf(page: string): ReadonlyMap<string, string> {
  const charts = page.matchAll(/<svg class="plot chart" id="([\w-]+)".*?<\/svg>/gs);
  return new Map([...charts].map(([markup, id]) => [`${id}.svg`, standalone(markup)]));
}

function sectionNamesIn(language: Language): Readonly<Record<string, string>> {
  const words = pageWords[language];
  return {
    answers: words.recommendation,
    reference: words.referenceLink,
    controls: words.yourNeeds,
    latency: words.latency,
    deployments: words.deployments,
    plane: words.configurations,
    figures: words.configurations,
    charts: words.latencyAndFreshness,
    regions: words.regions,
    versions: words.staleness,
    scaling: words.scaling,
    real: words.realProcesses,
    failures: words.failures,
    capacity: words.throughput,
    verdicts: words.guarantees,
    method: words.method,
  };
}

/** Links to the sections that are present on this page. */
function SectionLinks({ main }: { readonly main: string }): JSX.Element {
  const language = useLanguage();
  const words = useWords(pageWords);
  return (
    <nav aria-label={words.sections}>
      {Object.entries(sectionNamesIn(language))
        .filter(([id]) => main.includes(` id="${id}"`))
        .map(([id, name]) => (
          <a key={id} href={`#${id}`}>
            {name}
          </a>
        ))}
    </nav>
  );
}
