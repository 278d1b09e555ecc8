/** Renders bench.json as one self-contained HTML page. A pure function. Only the controls need JavaScript. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { BenchResults } from '../../harness/contract/bench.ts';
import { localized } from '../../harness/contract/messages/index.ts';
import { visible } from '../data/text.ts';
import type { Environment } from '../data/view.ts';
import { benchScript } from '../../harness/build/reportScripts.ts';
import { documentOf } from '../page/document.ts';
import type { Language } from '../../harness/contract/language.ts';
import { headline } from './recommendations.tsx';
import { counterexampleStyle } from './counterexamples.tsx';
import { BenchPage, type BenchData } from './page.tsx';
import { referenceStyle } from './reference.tsx';
import { regionsStyle } from './regions.tsx';
import { standalone } from './standalone.ts';
import { initialState } from './state.ts';
import { style } from './style.ts';
import { viewOf } from './view.ts';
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
  // A problem quotes the program's output. The page does not show that, so it must not carry it.
  const { problem: _, ...shown } = results;
  const data: BenchData = { results: localized(shown, language), environment, language, isRunning };
  const main = renderToString(
    <main>
      <BenchPage data={data} state={initialState} />
    </main>,
  );
  const title = visible(
    pageWords[language].withSeed(headline(viewOf(data.results, {}, language)), results.seed),
  );
  return documentOf({
    title,
    language,
    body: renderToString(<SectionLinks main={main} language={language} />) + main,
    style: style + regionsStyle + counterexampleStyle + referenceStyle,
    packed: Buffer.from(JSON.stringify(data)),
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
    controls: words.yourNeeds,
    reference: words.referenceLink,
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
function SectionLinks({
  main,
  language,
}: {
  readonly main: string;
  readonly language: Language;
}): JSX.Element {
  const words = pageWords[language];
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
