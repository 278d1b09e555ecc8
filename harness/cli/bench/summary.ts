/** The results of a benchmark for a terminal: the two answers, and a compact table of what was compared. */
import { styleText } from 'node:util';
import { at, planesOf } from '../../../reports/bench/planes.ts';
import { modeNames, viewOf, type SubjectView } from '../../../reports/bench/view.ts';
import { listed, percent } from '../../../reports/data/format.ts';
import type { Assessment } from '../../bench/assessment.ts';
import type { BenchResults, Measured, SubjectResults } from '../../contract/bench.ts';

/** How fresh reads are is told for this long after a write. */
const freshAfterMs = 10;

/** Several lines, without the last line end. */
export function benchSummary(results: BenchResults): string {
  const { answers, subjects, isPartial } = results;
  const { subjects: views } = viewOf(results, {});
  const broken = subjects.flatMap(({ subject, sim, real }) =>
    [sim, real].flatMap((measured) =>
      measured?.verdict.valid === false
        ? [
            styleText(
              'red',
              `✗ ${subject.name} breaks what it claims: ${measured.verdict.why ?? 'see the report'}`,
            ),
          ]
        : [],
    ),
  );
  const silent = subjects.flatMap(({ subject, sim, real }) => {
    const { verdict } = [sim, real].find((measured) => measured?.loads.length === 0) ?? {};
    return verdict ? [styleText('yellow', `? ${subject.name}: ${verdict.why ?? 'answered nothing'}`)] : [];
  });
  if (isPartial && subjects.every(({ sim, real }) => !sim && !real))
    return styleText('yellow', 'ended early, before there was anything to compare');
  return [
    ...(isPartial ? [styleText('yellow', 'ended early: this is what was measured until then')] : []),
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
    subjects.length > 1 && subjects.length === subjectCount ? `all ${subjectCount}` : listed(subjects);
  const failures = [
    ...missed,
    ...regressions.map((one) => ({ ...one, threshold: 'worse than the baseline' })),
  ];
  const addedNames = listed(added.map(({ subject, mode }) => `${subject} ${modeNames[mode]}`));
  return [
    ...failures.map(({ threshold, subject, mode, found }) =>
      styleText('red', `✗ ${threshold}: ${subject}, ${modeNames[mode]}: ${found}`),
    ),
    ...unmeasured.map(({ threshold, subjects }) =>
      styleText('yellow', `? ${threshold}: not measured, or too seldom to say, of ${names(subjects)}`),
    ),
    ...(thresholds && missed.length + unmeasured.length === 0 ? ['✓ no threshold was missed'] : []),
    ...(baseline && regressions.length === 0 ? ['✓ nothing got worse since the baseline'] : []),
    ...(added.length > 0 ? [styleText('yellow', `? not in the baseline: ${addedNames}`)] : []),
  ];
}

/** Figures of a busy machine look like any others. */
function disturbance(subjects: readonly SubjectResults[]): readonly string[] {
  const runs = subjects.flatMap(({ real }) => (real?.loads ?? []).flatMap((load) => load.runs));
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  if (disturbed === 0) return [];
  const what = `the machine was busy with something else during ${disturbed} of ${runs.length} runs`;
  return [styleText('yellow', `${what}: they say more about it than about the systems`)];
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
    `${modeNames[mode]}: p50/p99 of all operations, and reads that are fresh ${freshAfterMs} ms after a write; ✓ linearizable`,
    ...aligned(rows),
  ];
}

/** What one subject did, in some twenty characters. */
function cell(measured: Measured | undefined): string {
  if (measured?.loads.length === 0) return 'no answers';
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

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widths: number[] = [];
  for (const row of rows)
    for (const [column, text] of row.entries()) widths[column] = Math.max(widths[column] ?? 0, text.length);
  return rows.map((row) =>
    `  ${row.map((text, column) => text.padEnd(widths[column] ?? 0)).join('   ')}`.trimEnd(),
  );
}
