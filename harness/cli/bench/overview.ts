/** The table that a benchmark prints by default: as many rows and columns as fit a small terminal. */
import { describePlacement } from '../../../reports/bench/deploymentText.ts';
import { isBroken, stoppedBy, wasLinearizable, worstNodeDown } from '../../../reports/bench/findings.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { describeRegionLoss, standingsOf, type Standing } from '../../../reports/bench/standings.ts';
import { modeNames, type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { availabilityText } from '../../../reports/data/availability.ts';
import { aligned, share } from '../../../reports/data/format.ts';
import { wrapped } from '../wrap.ts';
import { linearizableCell } from './summary.ts';

export const columnsMax = 80;
const rowsMin = 4;

type Column = readonly [heading: string, cell: (standing: Standing) => string];

const lastColumns: readonly Column[] = [
  ['available', ({ subject: { down } }) => (down === null ? '–' : availabilityText(down))],
  ['linearizable', ({ subject }) => describeVerdict(subject)],
];

const localColumns: readonly Column[] = [
  ['read', ({ subject }) => roundedMs(subject.load?.read.response.at.p50 ?? null)],
  ['write', ({ subject }) => roundedMs(subject.load?.write.response.at.p50 ?? null)],
  ['fresh', ({ subject }) => share(subject.measured?.staleness?.fresh[0]?.fresh)],
  ['node down', ({ subject }) => describeNodeDown(subject)],
  ...lastColumns,
];

const regionalColumns: readonly Column[] = [
  ['read', ({ profile }) => roundedMs(profile?.readMs ?? null)],
  ['write', ({ profile }) => roundedMs(profile?.writeMs ?? null)],
  ['mean', ({ profile }) => roundedMs(profile?.meanMs ?? null)],
  ['region lost', ({ subject }) => describeRegionLoss(subject)],
  ...lastColumns,
];

/** Leaves out the least suitable subjects if there would be more than `linesMax` lines. */
export function overviewLines(view: BenchView, linesMax: number): readonly string[] {
  const all = standingsOf(view).filter(({ subject }) => subject.measured);
  if (all.length === 0) return [];
  for (let rows = Math.min(all.length, Math.max(rowsMin, linesMax)); ; rows--) {
    const omitted =
      rows < all.length ? [`… and ${all.length - rows} more: see the report, or add --verbose`] : [];
    const lines = [...tableOf(view, all.slice(0, rows)), ...omitted];
    if (lines.length <= linesMax || rows <= rowsMin) return lines;
  }
}

function tableOf({ results, subjects, mode }: BenchView, shown: readonly Standing[]): readonly string[] {
  if (results.search === undefined) {
    const inOrder = [...shown].sort((a, b) => subjects.indexOf(a.subject) - subjects.indexOf(b.subject));
    const title = `Median ms ${modeNames[mode]}, and reads that see a write at once (fresh):`;
    return [title, ...rowsOf(inOrder, localColumns).flat()];
  }
  const [head = [], ...rows] = rowsOf(shown, regionalColumns);
  const placed = shown.flatMap(({ subject }, at) => {
    const placement = wrapped(`  ${describePlacement(subject.results.subject)}`, columnsMax);
    return (rows[at] ?? []).concat(placement.split('\n'));
  });
  const methods = shown.flatMap(({ profile }) => {
    if (profile === undefined) return [];
    return profile.isComputed ? 'by formula' : modeNames[mode];
  });
  const method = [...new Set(methods)].join(' or ') || modeNames[mode];
  return [`Mean latency in ms, ${method}:`, ...head, ...placed];
}

/** The lines of the heading and of each row. A name that leaves no room for the figures gets its own line. */
function rowsOf(shown: readonly Standing[], columns: readonly Column[]): readonly (readonly string[])[] {
  const names = ['', ...shown.map(({ subject }) => subject.name)];
  const figures = aligned([
    columns.map(([heading]) => heading),
    ...shown.map((standing) => columns.map(([, cell]) => cell(standing))),
  ]);
  const room = columnsMax - 2 - Math.max(...figures.map(({ length }) => length));
  const width = Math.min(room, Math.max(...names.map(({ length }) => length)));
  return names.map((name, at) =>
    name.length > width
      ? [name, `${' '.repeat(width)}  ${figures[at]}`]
      : [`${name.padEnd(width)}  ${figures[at]}`],
  );
}

function describeNodeDown({ measured }: SubjectView): string {
  const down = measured && worstNodeDown(measured);
  if (!down) return '–';
  const [first, second] = stoppedBy(down);
  if (first === undefined) return 'survives';
  return `${second ? 'both' : first} fail`;
}

function describeVerdict({ results }: SubjectView): string {
  return linearizableCell({ valid: !isBroken(results), linearizable: wasLinearizable(results) });
}
