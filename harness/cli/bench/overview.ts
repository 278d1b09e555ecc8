/** The table that a benchmark prints by default: as many rows and columns as fit a small terminal. */
import { survivalOf, type Survival } from '../../../reports/bench/decision/profile.ts';
import { describePlacement } from '../../../reports/bench/deploymentText.ts';
import { wasLinearizable } from '../../../reports/bench/findings.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { describeRegionLoss, standingsOf, type Standing } from '../../../reports/bench/standings.ts';
import { modeNames, type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { availabilityText } from '../../../reports/data/availability.ts';
import { aligned, share } from '../../../reports/data/format.ts';
import { wrapped } from '../wrap.ts';

export const columnsMax = 80;
const rowsMin = 3;

type Column = readonly [heading: string, cell: (standing: Standing) => string];

/** The latencies are those that were ranked. A subject that took no part has its measured ones. */
const localColumns: readonly Column[] = [
  ['read', ({ profile, subject }) => roundedMs(profile?.readMs ?? measuredMs(subject, 'read'))],
  ['write', ({ profile, subject }) => roundedMs(profile?.writeMs ?? measuredMs(subject, 'write'))],
  ['mean', ({ profile, subject }) => roundedMs(profile?.meanMs ?? measuredMs(subject, 'all'))],
  ['down', ({ subject }) => describeFailures(survivalIn(subject))],
  ['disks', ({ subject }) => String(survivalIn(subject)?.tolerance?.lostDisks ?? '–')],
  ['available', ({ subject: { down } }) => (down === null ? '–' : availabilityText(down))],
  ['consistency', ({ subject }) => describeConsistency(subject)],
];

const regionalColumns = localColumns.toSpliced(-2, 0, [
  'region lost',
  ({ subject }) => describeRegionLoss(subject),
]);

const legend = 'nodes that may be down, and disks that may be lost:';

/** Leaves out the least suitable subjects if there would be more than `linesMax` lines. */
export function overviewLines(view: BenchView, linesMax: number): readonly string[] {
  const all = standingsOf(view).filter(({ subject }) => subject.measured);
  if (all.length === 0) return [];
  const footnote = all.some(({ subject }) => isMeasured(survivalIn(subject))) ? ['* as measured'] : [];
  for (let rows = Math.min(all.length, Math.max(rowsMin, linesMax)); ; rows--) {
    const omitted =
      rows < all.length ? [`… and ${all.length - rows} more: see the report, or add --verbose`] : [];
    const lines = [...tableOf(view, all.slice(0, rows)), ...footnote, ...omitted];
    if (lines.length <= linesMax || rows <= rowsMin) return lines;
  }
}

function tableOf({ results, subjects, mode }: BenchView, shown: readonly Standing[]): readonly string[] {
  if (results.search === undefined) {
    const inOrder = [...shown].sort((a, b) => subjects.indexOf(a.subject) - subjects.indexOf(b.subject));
    const title = `Mean ms ${modeNames[mode]}; ${legend}`;
    return [title, ...rowsOf(inOrder, localColumns).flat()];
  }
  const [head, ...rows] = figuresOf(shown, regionalColumns).map((line) => `    ${line}`);
  const placed = shown.flatMap(({ subject }, at) => {
    const title = wrapped(`${subject.name}: ${describePlacement(subject.results.subject)}`, columnsMax);
    return title.split('\n').concat(rows[at]!);
  });
  const methods = shown.flatMap(({ profile }) => {
    if (profile === undefined) return [];
    return profile.isComputed ? 'by formula' : modeNames[mode];
  });
  const method = [...new Set(methods)].join(' or ') || modeNames[mode];
  return [...wrapped(`Mean ms ${method}; ${legend}`, columnsMax).split('\n'), head!, ...placed];
}

/** The lines of the heading and of each row. A name that leaves no room for the figures gets its own line. */
function rowsOf(shown: readonly Standing[], columns: readonly Column[]): readonly (readonly string[])[] {
  const names = ['', ...shown.map(({ subject }) => subject.name)];
  const figures = figuresOf(shown, columns);
  const room = columnsMax - 2 - Math.max(...figures.map(({ length }) => length));
  const width = Math.min(room, Math.max(...names.map(({ length }) => length)));
  return names.map((name, at) =>
    name.length > width
      ? [name, `${' '.repeat(width)}  ${figures[at]}`]
      : [`${name.padEnd(width)}  ${figures[at]}`],
  );
}

function figuresOf(shown: readonly Standing[], columns: readonly Column[]): readonly string[] {
  return aligned([
    columns.map(([heading]) => heading),
    ...shown.map((standing) => columns.map(([, cell]) => cell(standing))),
  ]);
}

function measuredMs({ load }: SubjectView, kind: 'read' | 'write' | 'all'): number | null {
  return load?.[kind].response.meanMs ?? null;
}

function survivalIn({ results, measured }: SubjectView): Survival | null {
  return measured && survivalOf(results, measured);
}

function isMeasured(survival: Survival | null): boolean {
  return survival?.tolerance === null && !survival.isUntested;
}

function describeFailures(survival: Survival | null): string {
  if (survival === null || survival.isUntested) return '–';
  return `${survival.failures}${isMeasured(survival) ? '*' : ''}`;
}

/** Short of linearizability, the share of reads that see a write at once. */
function describeConsistency({ results, measured, isBroken }: SubjectView): string {
  if (isBroken) return '✗ violated';
  if (wasLinearizable(results) === true) return 'linearizable';
  const fresh = measured?.staleness?.fresh[0]?.fresh;
  return fresh === undefined ? '–' : `${share(fresh)} fresh`;
}
