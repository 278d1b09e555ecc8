/** Formats the results of a benchmark for the terminal: problems, the tables of `--verbose`, thresholds and regressions. */
import { styleText } from 'node:util';
import { stoppedByOneNode } from '../../../reports/bench/decision/profile.ts';
import { describeOutcome } from '../../../reports/bench/failureOutcome.ts';
import { predictionColumns, predictionRows } from '../../../reports/bench/predictions.ts';
import { toleranceTables } from '../../../reports/bench/toleranceTables.ts';
import { modeNames, viewOf, type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { listed, share, aligned } from '../../../reports/data/format.ts';
import type { Assessment } from '../../bench/assessment.ts';
import type { BenchResults, Measured, SubjectResults } from '../../contract/bench.ts';
import { defaultFailureProbability } from '../../../reports/bench/availability.ts';
import { worstNodeDown } from '../../../reports/bench/findings.ts';
import { regionLines } from './regions.ts';

/** What went wrong, and has to be said however short the output is. */
export function problemLines({ subjects: views, results }: BenchView): readonly string[] {
  const { subjects, isPartial } = results;
  const violationLines = views.flatMap(({ name, results: { sim, real } }) =>
    [sim, real].flatMap((measured) =>
      measured?.verdict.valid === false
        ? [styleText('red', `✗ ${name} violates its guarantee: ${measured.verdict.why ?? 'see the report'}`)]
        : [],
    ),
  );
  const unresponsiveLines = views.flatMap(({ name, results: { sim, real } }) => {
    const { verdict } = [sim, real].find((measured) => measured?.loads.length === 0) ?? {};
    return verdict ? [styleText('yellow', `? ${name}: ${verdict.why ?? 'did not respond'}`)] : [];
  });
  if (isPartial && subjects.every(({ sim, real }) => !sim && !real))
    return [styleText('yellow', 'stopped early, before anything was measured')];
  return [
    ...(isPartial ? [styleText('yellow', 'stopped early: these results are partial')] : []),
    ...violationLines,
    ...unresponsiveLines,
    ...disturbanceLines(subjects),
  ];
}

/** Several lines, without a trailing newline. */
export function benchSummary(results: BenchResults): string {
  const view = viewOf(results, {});
  const views = view.subjects;
  return [
    ...problemLines(view),
    ...tableLines(views, 'sim'),
    ...tableLines(views, 'real'),
    ...toleranceTables(views, results.failureProbability ?? defaultFailureProbability).flatMap(
      ({ caption, head, rows }) => table(caption, head, rows),
    ),
    ...regionLines(view),
    ...predictionLines(views),
  ].join('\n');
}

/** One line for each failed threshold and each regression. `subjectCount` is the number of subjects in the benchmark. */
export function assessmentLines(
  { thresholds, baseline }: Assessment,
  subjectCount: number,
): readonly string[] {
  const { missed = [], unmeasured = [] } = thresholds ?? {};
  const { regressions = [], added = [] } = baseline ?? {};
  const names = (subjects: readonly string[]): string =>
    subjects.length > 1 && subjects.length === subjectCount
      ? `all ${subjectCount} configurations`
      : listed(subjects);
  const failures = [...missed, ...regressions.map((one) => ({ ...one, threshold: 'regression' }))];
  const addedNames = listed(added.map(({ subject, mode }) => `${subject} ${modeNames[mode]}`));
  return [
    ...failures.map(({ threshold, subject, mode, found }) =>
      styleText('red', `✗ ${threshold}: ${subject}, ${modeNames[mode]}: ${found}`),
    ),
    ...unmeasured.map(({ threshold, subjects }) =>
      styleText('yellow', `? ${threshold}: no data or too few samples for ${names(subjects)}`),
    ),
    ...(thresholds && missed.length + unmeasured.length === 0 ? ['✓ all thresholds passed'] : []),
    ...(baseline && regressions.length === 0 ? ['✓ no regressions against the baseline'] : []),
    ...(added.length > 0 ? [styleText('yellow', `? not in the baseline: ${addedNames}`)] : []),
  ];
}

/** Nothing in the numbers themselves shows that the machine was busy. */
function disturbanceLines(subjects: readonly SubjectResults[]): readonly string[] {
  const runs = subjects.flatMap(({ real }) => (real?.loads ?? []).flatMap((load) => load.runs));
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  if (disturbed === 0) return [];
  const what = `the machine was busy during ${disturbed} of ${runs.length} runs`;
  return [styleText('yellow', `${what}, so their latencies are unreliable`)];
}

function tableLines(subjects: readonly SubjectView[], mode: 'sim' | 'real'): readonly string[] {
  const loads = subjects.flatMap(({ results }) => results[mode]?.loads[0] ?? []);
  // Short runs have too few samples for a p99.
  const hasP99 = loads.some(({ read, write }) => (read.response.at.p99 ?? write.response.at.p99) !== null);
  const tail = hasP99 ? 'p99' : 'p90';
  const rows = subjects.flatMap(({ name, results }) => {
    const measured = results[mode];
    return measured ? [[name, ...cellsOf(results, measured, tail)]] : [];
  });
  const head = ['', 'read ms', 'write ms', 'fresh', 'after 10 ms', 'one node down', 'linearizable'];
  return table(
    `${modeNames[mode]}: p50/${tail} latency, and the share of reads that see a write at once (fresh) or 10 ms later`,
    head,
    rows,
  );
}

function predictionLines(subjects: readonly SubjectView[]): readonly string[] {
  const rows = subjects.flatMap(({ name, results }) =>
    predictionRows(results).map((cells) => [name].concat(cells)),
  );
  return table(
    'real processes compared with the prediction from virtual time',
    ['', ...predictionColumns],
    rows,
  );
}

function table(
  title: string,
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  return rows.length === 0 ? [] : ['', title, ...aligned([head, ...rows], '  ').map((line) => `  ${line}`)];
}

function cellsOf(results: SubjectResults, measured: Measured, tail: 'p90' | 'p99'): readonly string[] {
  const {
    loads: [load],
    staleness,
    verdict,
  } = measured;
  if (load === undefined) return ['no response'];
  const down = worstNodeDown(measured);
  return [
    ...[load.read, load.write].map(({ response: { at } }) => `${rounded(at.p50)}/${rounded(at[tail])}`),
    ...[0, 10].map((ms) => share(staleness?.fresh.find(({ afterMs }) => afterMs === ms)?.fresh)),
    down ? describeOutcome(down, stoppedByOneNode(results, measured)) : '–',
    linearizableCell(verdict),
  ];
}

function linearizableCell({
  valid,
  linearizable,
}: Pick<Measured['verdict'], 'valid' | 'linearizable'>): string {
  if (valid === false) return '✗';
  if (linearizable === 'unknown') return '–';
  return linearizable ? 'yes' : 'no';
}

function rounded(ms: number | null): string {
  if (ms === null) return '–';
  return ms < 10 ? ms.toFixed(1) : String(Math.round(ms));
}
