/** The index of a folder of runs: a sortable table that links to their reports. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Validity } from '../harness/contract/verdict.ts';
import { plural } from './data/format.ts';
import { truncated, visible } from './data/text.ts';
import { sorting } from './grade/sorting.ts';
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

export const indexTitle = 'Ordeal runs';

/** `rank` puts the runs that need attention first. */
const verdicts = {
  false: { label: '✗ violation', style: 'lost', rank: 3 },
  unknown: { label: '? unknown', style: 'open', rank: 2 },
  null: { label: '– unfinished', style: '', rank: 1 },
  true: { label: '✓ valid', style: 'full', rank: 0 },
} as const;

export function verdictLabel({ valid }: RunSummary): string {
  return verdicts[`${valid}`].label;
}

export function timeLabel({ time }: RunSummary): string {
  return time.slice(0, 19).replace('T', ' ');
}

const headings = [
  'Time (UTC)',
  'Verdict',
  'Target',
  'Bug and options',
  'Runtime',
  'Workload or test',
  'Faults',
  'Seed',
  'Reason',
];
const reasonStyle =
  'main{max-width:1700px}.matrix{width:100%}.matrix :is(td:not(:nth-child(2)),thead th,thead button){white-space:normal;overflow-wrap:normal}.matrix td:first-child{min-width:6.5rem}.matrix thead button{text-align:left}.matrix td:last-child{min-width:15rem}';

/** `runs` must be sorted newest first. */
export function renderRunIndex(runs: readonly RunSummary[]): string {
  const violations = runs.filter(({ valid }) => valid === false).length;
  const body = renderToString(
    <main>
      <section>
        <h1>
          {plural(runs.length, 'run')}, {violations} with a violation
        </h1>
        <div class="scroll">
          <table class="matrix">
            <thead>
              <tr>
                {headings.map((heading, at) => (
                  <th key={heading} scope="col" aria-sort={at === 0 ? 'descending' : undefined}>
                    <button type="button">{heading}</button>
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {runs.map((run) => (
                <Row key={run.name} run={run} />
              ))}
            </tbody>
          </table>
        </div>
      </section>
    </main>,
  );
  return documentOf({ title: indexTitle, body, style: style + reasonStyle, ownScript: sorting });
}

function Row({ run }: { readonly run: RunSummary }): JSX.Element {
  const verdict = verdicts[`${run.valid}`];
  const reason = run.reason ?? '';
  return (
    <tr>
      <td data-value={Date.parse(run.time)}>
        <a href={`${encodeURIComponent(run.name)}/${run.hasReport ? 'report.html' : ''}`}>{timeLabel(run)}</a>
      </td>
      <td class={verdict.style} data-value={verdict.rank}>
        {verdict.label}
      </td>
      <td>{visible(run.target, 40)}</td>
      <td>{visible([...(run.bug === null ? [] : [`bug ${run.bug}`]), ...run.options].join(', '), 200)}</td>
      <td>{run.runtime === 'sim' ? 'simulated' : 'processes'}</td>
      <td>{visible(run.test ?? run.workload, 40)}</td>
      <td>{visible(run.faults.join(', ') || 'none', 60)}</td>
      <td data-value={run.seed}>{run.seed}</td>
      <td title={visible(reason, 400)}>{truncated(reason.replaceAll(/ \(process [^)]*\)/g, ''), 90)}</td>
    </tr>
  );
}
