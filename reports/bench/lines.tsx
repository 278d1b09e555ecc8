/** Charts with one line per subject. No two lines of a chart share both colour and dash pattern, up to 36 lines. */
import { line } from 'd3-shape';
import type { ComponentChildren, JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import { spreadLabels, Chart, plotHeight, plotWidth, type Tick } from './chart.tsx';
import { sizeOf, type Plane } from './planes.ts';
import type { SubjectView } from './view.ts';
import { chartWords } from './words/chart.ts';

export interface Line {
  readonly subject: SubjectView;
  readonly points: readonly (readonly [x: number, y: number])[];
}

/** The subjects that share a chart. */
export interface LineGroup {
  /** Suffixes for the id and the title of the chart. */
  readonly id: string;
  readonly title: string;
  /** Their names omit the part that is in the title. */
  readonly subjects: readonly SubjectView[];
  readonly classOf: (subject: SubjectView) => string;
}

/** The style sheet has this many colours, and as many dash patterns. */
export const lineStyles = 6;

function classes(colour: number, dashes: number): string {
  return `colour-${colour % lineStyles} dashes-${dashes % lineStyles}`;
}

export function lineGroupOf(subjects: readonly SubjectView[]): LineGroup {
  const classOf = (subject: SubjectView): string => {
    const at = subjects.indexOf(subject);
    return classes(at, at + Math.floor(at / lineStyles));
  };
  return { id: '', title: '', subjects, classOf };
}

/** One group per plane, in which the colour shows r and the dash pattern w; without planes, a single group. */
export function lineGroupsOf(
  all: readonly SubjectView[],
  planes: readonly Plane[] | null,
  language: Language,
): readonly LineGroup[] {
  if (planes === null) return [lineGroupOf(all)];
  return planes.map(labelledPart).map(({ name, rs, ws, subjects, isPart }, at) => ({
    id: at === 0 ? '' : `-${at + 1}`,
    title: (name === '' ? '' : `: ${name}`) + (isPart ? chartWords[language].selectedQuorums : ''),
    subjects: subjects.map((one) =>
      name === '' ? one : { ...one, name: `r=${sizeOf(one, 'r')} w=${sizeOf(one, 'w')}` },
    ),
    classOf: (one) => classes(rs.indexOf(sizeOf(one, 'r') ?? 0), ws.indexOf(sizeOf(one, 'w') ?? 0)),
  }));
}

/** Of a plane with too many lines to label: quorums of one, a majority and all, and the highlighted subjects. */
function labelledPart(plane: Plane): Plane & { readonly isPart: boolean } {
  const { n, rs, ws } = plane;
  if (plane.subjects.length <= labelsMax) return { ...plane, isPart: false };
  const isTypical = (size: number | null, swept: readonly number[]): boolean =>
    size === swept[0] || size === Math.floor(n / 2) + 1 || size === swept.at(-1);
  const subjects = plane.subjects.filter(
    (one) => rank(one) > 0 || (isTypical(sizeOf(one, 'r'), rs) && isTypical(sizeOf(one, 'w'), ws)),
  );
  const kept = (option: 'r' | 'w', sizes: readonly number[]): number[] =>
    sizes.filter((size) => subjects.some((one) => sizeOf(one, option) === size));
  return { ...plane, rs: kept('r', rs), ws: kept('w', ws), subjects, isPart: true };
}

/** The number of labels that fit vertically. */
const labelsMax = 16;
/** A name is preceded by a sample of its line. */
const sampleWidth = 26;
/** For the label at the end of a line: the bounds on its length in letters, and the approximate width of a letter. */
const lettersMin = 8;
const lettersMax = 24;
const letterWidth = 8;

/** The width left for the lines after reserving room for the labels. */
export function linesWidth(subjects: readonly SubjectView[]): number {
  const longest = Math.max(lettersMin, ...subjects.map((subject) => labelOf(subject).length));
  return plotWidth - 12 - sampleWidth - letterWidth * Math.min(lettersMax, longest);
}

function labelOf({ isBroken, name }: SubjectView): string {
  return `${isBroken ? '✗ ' : ''}${name}`;
}

export function Lines(props: {
  readonly id: string;
  readonly title: string;
  readonly description: string;
  readonly xName: string;
  readonly group: LineGroup;
  readonly lines: readonly Line[];
  readonly x: (value: number) => number;
  readonly y: (value: number) => number;
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  /** Drawn on top of the lines. */
  readonly children?: ComponentChildren;
}): JSX.Element {
  const { group, lines, x, y, children, id, title, ...frame } = props;
  const path = line<readonly [number, number]>()
    .x(([value]) => x(value))
    .y(([, value]) => y(value))
    .digits(1);
  const drawn = lines.filter(({ points }) => points.length > 0);
  // Highlighted lines are drawn last, on top.
  const ordered = drawn.toSorted((a, b) => rank(a.subject) - rank(b.subject));
  const labelled = drawn.filter(({ subject }) => drawn.length <= labelsMax || rank(subject) > 0);
  const labels = labelled.map(({ subject, points }) => ({
    y: y(points.at(-1)?.[1] ?? 0),
    text: labelOf(subject),
    className: `${group.classOf(subject)} ${markClassOf(subject)}`,
  }));
  const labelsX = linesWidth(lines.map(({ subject }) => subject)) + 8;
  return (
    <Chart {...frame} id={id + group.id} title={title + group.title}>
      {ordered.map(({ subject, points }) => (
        <path
          key={subject.name}
          class={`line ${group.classOf(subject)} ${markClassOf(subject)}`}
          d={path([...points]) ?? ''}
        >
          <title>{subject.name}</title>
        </path>
      ))}
      {children}
      {spreadLabels(labels, plotHeight).map(({ y: at, text, className }) => (
        <g key={text}>
          <path class={`line ${className}`} d={`M${labelsX} ${Math.round(at)}h${sampleWidth}`} />
          <text class={`line-name ${className}`} x={labelsX + sampleWidth + 4} y={Math.round(at) + 4}>
            {text.length > lettersMax ? `${text.slice(0, lettersMax - 1)}…` : text}
          </text>
        </g>
      ))}
    </Chart>
  );
}

function rank(subject: SubjectView): number {
  return Number(subject.isRecommended) + (subject.isBroken ? 1 : 0);
}

/** The CSS class of a subject's marks: `broken`, the recommendation that it won, or `other`. */
export function markClassOf(subject: SubjectView): string {
  if (subject.isBroken) return 'broken';
  return subject.isRecommended ? 'recommended' : 'other';
}
