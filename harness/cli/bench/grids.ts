/** Prints a plane of quorum sizes as grids of r against w: one for each figure, in rows by where the figures come from. */
import { styleText } from 'node:util';
import { isCovered, subjectAt, titleOf, type Plane } from '../../../reports/bench/planes.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { bare, failuresOf } from '../../../reports/bench/shortTable.ts';
import { kinds, msAt, responseOf, tailOf } from '../../../reports/bench/tail.ts';
import type { BenchView, SubjectView } from '../../../reports/bench/view.ts';
import { failureWords } from '../../../reports/bench/words/failure.ts';
import { sourceWords, tableWords } from '../../../reports/bench/words/table.ts';
import { availabilityText } from '../../../reports/data/availability.ts';
import { aligned, share } from '../../../reports/data/format.ts';
import type { Mode } from '../../contract/bench.ts';
import { isLinearizable } from '../../decision/choice.ts';
import { failedShare } from '../../decision/findings.ts';
import { benchWords } from './words.ts';

export const columnsMax = 80;
const gap = '   ';

/** Null stands for a figure that a subject does not have. A grid without any is left out. */
type Figure = readonly [heading: string, cell: (subject: SubjectView) => string | null];

export function gridLines(plane: Plane, view: BenchView): readonly string[] {
  const { language } = view;
  const sources = sourceWords[language];
  const width = Math.max(...Object.values(sources).map(({ length }) => length));
  const band = (source: keyof typeof sources, figures: readonly Figure[]): readonly string[] => {
    const labels = [sources[source].padEnd(width), '', ...plane.rs.map((r) => `r=${r}`)];
    const grids = figures.filter(([, cell]) => plane.subjects.some((one) => cell(one) !== null));
    return sideBySide(
      labels.map((label) => label.padStart(width)),
      grids.map((figure) => gridOf(plane, figure)),
    );
  };
  return [
    styleText('bold', titleOf(plane, language)),
    ...band('sim', observedFigures(view, 'sim')),
    ...(view.mode === 'real' || isCovered(plane, 'real') ? band('real', observedFigures(view, 'real')) : []),
    ...band('computed', computedFigures(view)),
    '',
  ];
}

/** Lines of equal length. */
function gridOf(plane: Plane, [heading, cell]: Figure): readonly string[] {
  const rows = plane.rs.map((r) =>
    plane.ws.map((w) => {
      const subject = subjectAt(plane, r, w);
      return (subject && cell(subject)) ?? '–';
    }),
  );
  const lines = [heading, ...aligned([plane.ws.map((w) => `w=${w}`), ...rows], ' ', () => true)];
  const width = Math.max(...lines.map(({ length }) => length));
  return lines.map((line) => line.padEnd(width));
}

/** A grid that does not fit starts a new row of grids. */
function sideBySide(labels: readonly string[], grids: readonly (readonly string[])[]): readonly string[] {
  const rows: (readonly string[])[] = [];
  for (const grid of grids) {
    const after = (left: readonly string[]): string[] => left.map((line, at) => line + gap + grid[at]);
    const last = rows.at(-1);
    if (last && after(last)[0]!.length <= columnsMax) rows[rows.length - 1] = after(last);
    else rows.push(after(labels));
  }
  return rows.flat().map((line) => line.trimEnd());
}

/** The primary mode has all figures. Real processes that follow a simulation add their latencies. */
function observedFigures(view: BenchView, mode: Mode): readonly Figure[] {
  const { language } = view;
  const [words, headings] = [benchWords[language], tableWords[language]];
  const percent = (value: number): string => bare(share(value, language));
  const latencies = mode === 'sim' ? meanFigures(view) : percentileFigures(view);
  const failed: Figure = [
    headings.failed,
    ({ results }) => {
      const [load] = results[mode]?.loads ?? [];
      const part = load && failedShare(load.all);
      return part ? percent(part) : null;
    },
  ];
  if (mode !== view.mode) return [...latencies, failed];
  const fresh = ({ results, measured, isBroken }: SubjectView): string | null => {
    if (isBroken) return '✗';
    const own = measured?.staleness?.fresh[0]?.fresh;
    const text = isLinearizable(results) === true ? words.lin : own === undefined ? null : percent(own);
    return text && withReference(text, measured?.reference && percent(measured.reference.fresh));
  };
  return [
    ...latencies,
    [headings.fresh, fresh],
    [failureWords[language].lostWrites, ({ measured }) => measured?.lostWrites?.lost?.toString() ?? null],
    failed,
    [headings.mayBeDown, (one) => (one.tolerance ? null : (failuresOf(one)?.toString() ?? null))],
  ];
}

function meanFigures({ language }: BenchView): readonly Figure[] {
  return kinds.map((kind) => [
    benchWords[language].meanOf(kind),
    ({ results: { sim } }) => {
      const theirs = sim?.reference && roundedMs(sim.reference[`${kind}Ms`], language);
      return sim ? withReference(roundedMs(responseOf(sim, kind)?.meanMs ?? null, language), theirs) : null;
    },
  ]);
}

/** Of real processes, where one pause of the machine moves a mean. */
export function percentileFigures({ subjects, language }: BenchView): readonly Figure[] {
  const tail = tailOf(subjects.map(({ results }) => results.real));
  return kinds.flatMap((kind) =>
    [50, tail].map((percentile): Figure => [
      tableWords[language].latency(kind, percentile),
      ({ results }) => {
        const ms = msAt(responseOf(results.real, kind), percentile);
        return ms === null ? null : roundedMs(ms, language);
      },
    ]),
  );
}

function computedFigures({ language }: BenchView): readonly Figure[] {
  const headings = tableWords[language];
  return [
    [headings.available, ({ down }) => (down === null ? null : bare(availabilityText(down, language)))],
    [headings.mayBeDown, (one) => (one.tolerance && failuresOf(one))?.toString() ?? null],
  ];
}

export function withReference(own: string, theirs: string | undefined): string {
  return theirs === undefined ? own : `${own} (${theirs})`;
}
