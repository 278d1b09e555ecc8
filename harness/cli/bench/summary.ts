/** Formats the results of a benchmark for the terminal: recommendations, a compact table, thresholds and regressions. */
import { styleText } from 'node:util';
import { at, planesOf } from '../../../reports/bench/planes.ts';
import { modeNames, viewOf, type SubjectView } from '../../../reports/bench/view.ts';
import { listed, percent, aligned } from '../../../reports/data/format.ts';
import type { Assessment } from '../../bench/assessment.ts';
import type { BenchResults, Measured, SubjectResults } from '../../contract/bench.ts';

/** The table shows the share of fresh reads this long after a write. */
const freshAfterMs = 10;

/** Several lines, without a trailing newline. */
export function benchSummary(results: BenchResults): string {
  const { answers, subjects, isPartial } = results;
  const { subjects: views } = viewOf(results, {});
  const broken = subjects.flatMap(({ subject, sim, real }) =>
    [sim, real].flatMap((measured) =>
      measured?.verdict.valid === false
        ? [
            styleText(
              'red',
              `✗ ${subject.name} violates its guarantee: ${measured.verdict.why ?? 'see the report'}`,
            ),
          ]
        : [],
    ),
  );
  const silent = subjects.flatMap(({ subject, sim, real }) => {
    const { verdict } = [sim, real].find((measured) => measured?.loads.length === 0) ?? {};
    return verdict ? [styleText('yellow', `? ${subject.name}: ${verdict.why ?? 'did not respond'}`)] : [];
  });
  if (isPartial && subjects.every(({ sim, real }) => !sim && !real))
    return styleText('yellow', 'stopped early, before anything was measured');
  return [
    ...(isPartial ? [styleText('yellow', 'stopped early: these results are partial')] : []),
    ...answers.map(({ sentence }) => styleText('bold', sentence)),
    ...broken,
    ...silent,
    ...tableLines(views, 'sim'),
    ...tableLines(views, 'real'),
    ...disturbance(subjects),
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
function disturbance(subjects: readonly SubjectResults[]): readonly string[] {
  const runs = subjects.flatMap(({ real }) => (real?.loads ?? []).flatMap((load) => load.runs));
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  if (disturbed === 0) return [];
  const what = `the machine was busy during ${disturbed} of ${runs.length} runs`;
  return [styleText('yellow', `${what}, so their latencies are unreliable`)];
}

function tableLines(all: readonly SubjectView[], mode: 'sim' | 'real'): readonly string[] {
  const subjects = all.filter(({ results }) => results[mode] !== undefined);
  if (subjects.length === 0) return [];
  const cellOf = (subject: SubjectView | undefined): string => (subject ? cell(subject.results[mode]) : '');
  const planes = mode === 'sim' ? planesOf(subjects) : null;
  const rows =
    planes?.flatMap((plane) => [
      [plane.name || (subjects[0]?.results.subject.model ?? ''), ...plane.ws.map((w) => `w=${w}`)],
      ...plane.rs.map((r) => [`r=${r}`, ...plane.ws.map((w) => cellOf(at(plane, r, w)))]),
    ]) ?? subjects.map((subject) => [subject.results.subject.name, cellOf(subject)]);
  return [
    '',
    `${modeNames[mode]}: p50/p99 latency, fresh reads ${freshAfterMs} ms after a write, ✓ if linearizable`,
    ...aligned(rows, '   ').map((line) => `  ${line}`),
  ];
}

/** One subject in about twenty characters. */
function cell(measured: Measured | undefined): string {
  if (measured?.loads.length === 0) return 'no response';
  const { p50, p99 } = measured?.loads[0]?.all.response.at ?? {};
  const { fresh } = measured?.staleness?.fresh.find(({ afterMs }) => afterMs === freshAfterMs) ?? {};
  const verdict = measured?.verdict;
  const mark = verdict?.valid === false ? '✗' : verdict?.linearizable === true ? '✓' : '';
  const share = fresh === undefined ? '' : percent(fresh, 1);
  return [`${rounded(p50)}/${rounded(p99)} ms`, share, mark].filter((part) => part !== '').join(' ');
}

function rounded(ms: number | null | undefined): string {
  if (ms === null || ms === undefined) return '–';
  return ms < 10 ? ms.toFixed(1) : String(Math.round(ms));
}
