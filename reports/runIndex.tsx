/** The index of a folder of runs: a sortable table that links to their reports. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { ByLanguage, Language } from '../harness/contract/language.ts';
import type { Validity } from '../harness/contract/verdict.ts';
import { plural } from './data/format.ts';
import { truncated, visible } from './data/text.ts';
import { listScript } from '../harness/build/reportScripts.ts';
import { style } from './grade/style.ts';
import { documentOf } from './page/document.ts';

/** One stored run: an element of `ordeal runs --json`. */
export interface RunSummary {
  /** The name of the run's folder. */
  readonly name: string;
  /** Start time, in ISO 8601. */
  readonly time: string;
  /** Null if the run has no results, because it is still running or was killed. */
  readonly valid: Validity | null;
  /** The first reason why the run is not valid. */
  readonly reason: string | null;
  readonly target: string;
  /** The options that were set, as `name=value`. */
  readonly options: readonly string[];
  /** The guarantee that the model claims by default, if these options give it up and the run does not check it. */
  readonly givenUp: string | null;
  /** The planted bug, if any. */
  readonly bug: string | null;
  readonly runtime: 'process' | 'sim';
  readonly workload: string;
  /** Name of the directed test, if any. */
  readonly test: string | null;
  readonly faults: readonly string[];
  readonly seed: number;
  readonly hasReport: boolean;
}

const english = {
  title: 'Ordeal runs',
  summary: (runs: number, violations: number) => `${plural(runs, 'run')}, ${violations} with a violation`,
  headings: [
    'Time (UTC)',
    'Verdict',
    'Target',
    'Bug and options',
    'Runtime',
    'Workload or test',
    'Faults',
    'Seed',
    'Reason',
  ],
  verdicts: { false: '✗ violation', unknown: '? unknown', null: '– unfinished', true: '✓ valid' },
  givesUp: 'gives up',
  runtimes: { sim: 'simulated', process: 'processes' },
  bug: 'bug',
  none: 'none',
};

const texts: ByLanguage<typeof english> = {
  en: english,
  es: {
    title: 'Ejecuciones de Ordeal',
    summary: (runs, violations) =>
      `${runs} ${runs === 1 ? 'ejecución' : 'ejecuciones'}, ${violations} con alguna violación`,
    headings: [
      'Hora (UTC)',
      'Veredicto',
      'Sistema',
      'Error y opciones',
      'Entorno',
      'Carga o prueba',
      'Fallos',
      'Semilla',
      'Motivo',
    ],
    verdicts: { false: '✗ violación', unknown: '? desconocido', null: '– sin terminar', true: '✓ válida' },
    givesUp: 'renuncia a',
    runtimes: { sim: 'simulado', process: 'procesos' },
    bug: 'error',
    none: 'ninguno',
  },
};

export function isRunIndex(html: string): boolean {
  return Object.values(texts).some(({ title }) => html.includes(`<title>${title}</title>`));
}

/** `rank` puts the runs that need attention first. */
const verdicts = {
  false: { style: 'lost', rank: 3 },
  unknown: { style: 'open', rank: 2 },
  null: { style: '', rank: 1 },
  true: { style: 'full', rank: 0 },
} as const;

export function verdictLabel({ valid, givenUp }: RunSummary, language: Language = 'en'): string {
  const words = texts[language];
  const label = words.verdicts[`${valid}`];
  return valid === true && givenUp !== null ? `${label} (${words.givesUp} ${givenUp})` : label;
}

export function timeLabel({ time }: RunSummary): string {
  return time.slice(0, 19).replace('T', ' ');
}

const reasonStyle =
  'main{max-width:1700px}.matrix{width:100%}.matrix :is(td:not(:nth-child(2)),thead th,thead button){white-space:normal;overflow-wrap:normal}.matrix td:first-child{min-width:6.5rem}.matrix thead button{text-align:left}.matrix td:last-child{min-width:15rem}';

/** `runs` must be sorted newest first. */
export function renderRunIndex(runs: readonly RunSummary[], language: Language = 'en'): string {
  const words = texts[language];
  const violations = runs.filter(({ valid }) => valid === false).length;
  const body = renderToString(
    <main>
      <section>
        <h1>{words.summary(runs.length, violations)}</h1>
        <div class="scroll">
          <table class="matrix">
            <thead>
              <tr>
                {words.headings.map((heading, at) => (
                  <th key={heading} scope="col" aria-sort={at === 0 ? 'descending' : undefined}>
                    <button type="button">{heading}</button>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {runs.map((run) => (
                <Row key={run.name} run={run} language={language} />
              ))}
            </tbody>
          </table>
        </div>
      </section>
    </main>,
  );
  return documentOf({
    title: words.title,
    language,
    body,
    style: style + reasonStyle,
    ownScript: listScript(),
  });
}

function Row({ run, language }: { readonly run: RunSummary; readonly language: Language }): JSX.Element {
  const words = texts[language];
  const verdict = verdicts[`${run.valid}`];
  const reason = run.reason ?? '';
  return (
    <tr>
      <td data-value={Date.parse(run.time)}>
        <a href={`${encodeURIComponent(run.name)}/${run.hasReport ? 'report.html' : ''}`}>{timeLabel(run)}</a>
      </td>
      <td class={verdict.style} data-value={verdict.rank}>
        {verdictLabel(run, language)}
      </td>
      <td>{visible(run.target, 40)}</td>
      <td>
        {visible([...(run.bug === null ? [] : [`${words.bug} ${run.bug}`]), ...run.options].join(', '), 200)}
      </td>
      <td>{words.runtimes[run.runtime]}</td>
      <td>{visible(run.test ?? run.workload, 40)}</td>
      <td>{visible(run.faults.join(', ') || words.none, 60)}</td>
      <td data-value={run.seed}>{run.seed}</td>
      <td title={visible(reason, 400)}>
        {truncated(reason.replaceAll(/ \((?:process|cliente) [^)]*\)/g, ''), 90)}
      </td>
    </tr>
  );
}
