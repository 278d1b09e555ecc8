/** The table that a benchmark prints by default: as many rows and columns as fit a small terminal. */
import { survivalOf, type Survival } from '../../decision/profile.ts';
import { describePlacement } from '../../../reports/bench/deploymentText.ts';
import { failedShare, measuredMeanMs, wasLinearizable } from '../../decision/findings.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { describeRegionLoss, standingsOf, type Standing } from '../../../reports/bench/standings.ts';
import { modeNames, type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { availabilityText } from '../../../reports/data/availability.ts';
import { aligned, share } from '../../../reports/data/format.ts';
import { wrapped } from '../wrap.ts';
import type { ReferenceFigures } from '../../contract/bench.ts';
import type { Language } from '../../contract/language.ts';
import { benchWords } from './words.ts';

export const columnsMax = 80;
const rowsMin = 3;

type Column = readonly [heading: string, cell: (standing: Standing) => string];

/** The latencies are those that were ranked. A subject that took no part has its measured ones. */
function localColumnsIn(language: Language): readonly Column[] {
  const words = benchWords[language];
  return [
    [
      words.read,
      ({ profile, subject }) => roundedMs(profile?.readMs ?? measuredMs(subject, 'read'), language),
    ],
    [
      words.write,
      ({ profile, subject }) => roundedMs(profile?.writeMs ?? measuredMs(subject, 'write'), language),
    ],
    [
      words.mean,
      ({ profile, subject }) => roundedMs(profile?.meanMs ?? measuredMs(subject, 'all'), language),
    ],
    [words.down, ({ subject }) => describeFailures(survivalIn(subject))],
    [words.disks, ({ subject }) => String(subject.tolerance?.lostDisks ?? '–')],
    [words.available, ({ subject: { down } }) => (down === null ? '–' : availabilityText(down, language))],
    [words.consistency, ({ subject }) => describeConsistency(subject, language)],
  ];
}

/** A program's disks and availability are not known, which leaves room for the reference model's figures. */
function comparedColumnsIn(language: Language): readonly Column[] {
  const words = benchWords[language];
  const beside = (kind: 'read' | 'write'): Column => [
    words[kind],
    ({ subject }) => {
      const theirs = subject.measured?.reference?.[`${kind}Ms`];
      return withReference(
        roundedMs(measuredMs(subject, kind), language),
        theirs === undefined ? undefined : roundedMs(theirs, language),
      );
    },
  ];
  const consistency = ({ subject }: Standing): string => {
    const theirs = subject.measured?.reference?.fresh;
    return withReference(
      describeConsistency(subject, language),
      theirs === undefined ? undefined : share(theirs, language),
    );
  };
  return [
    beside('read'),
    beside('write'),
    [words.down, ({ subject }) => describeFailures(survivalIn(subject))],
    [words.consistency, consistency],
  ];
}

function withReference(own: string, theirs: string | undefined): string {
  return theirs === undefined ? own : `${own} (${theirs})`;
}

function referenceIn({ subjects }: Pick<BenchView, 'subjects'>): ReferenceFigures | undefined {
  return subjects.find(({ measured }) => measured?.reference)?.measured?.reference;
}

function regionalColumnsIn(language: Language): readonly Column[] {
  return localColumnsIn(language).toSpliced(-2, 0, [
    benchWords[language].regionLost,
    ({ subject }) => describeRegionLoss(subject, language),
  ]);
}

/** Adds the share of operations that failed without a fault, if any did. Latencies cover only the others. */
function withFailed(
  columns: readonly Column[],
  shown: readonly Standing[],
  language: Language,
): readonly Column[] {
  const failedOf = ({ subject: { load } }: Standing): number | null => load && failedShare(load.all);
  if (!shown.some(failedOf)) return columns;
  return columns.toSpliced(-1, 0, [
    benchWords[language].failed,
    (standing) => share(failedOf(standing), language),
  ]);
}

/** Leaves out the least suitable subjects if there would be more than `linesMax` lines. */
export function overviewLines(view: BenchView, linesMax: number): readonly string[] {
  const { language } = view;
  const words = benchWords[language];
  const all = standingsOf(view).filter(({ subject }) => subject.measured);
  if (all.length === 0) return [];
  const reference = referenceIn(view);
  const namesAbd = reference?.protocol === 'ABD' || all.some(({ subject }) => subject.name.includes('ABD '));
  const footnote = [
    ...(all.some(({ subject }) => isMeasured(survivalIn(subject))) ? [words.asMeasured] : []),
    ...(reference && view.results.search === undefined ? [words.reference(reference.protocol)] : []),
    ...(namesAbd ? [words.aboutAbd] : []),
  ];
  for (let rows = Math.min(all.length, Math.max(rowsMin, linesMax)); ; rows--) {
    const omitted = rows < all.length ? [words.moreRows(all.length - rows)] : [];
    const lines = [...tableOf(view, all.slice(0, rows)), ...footnote, ...omitted];
    if (lines.length <= linesMax || rows <= rowsMin) return lines;
  }
}

function tableOf(
  { results, subjects, mode, language }: BenchView,
  shown: readonly Standing[],
): readonly string[] {
  const words = benchWords[language];
  if (results.search === undefined) {
    const inOrder = [...shown].sort((a, b) => subjects.indexOf(a.subject) - subjects.indexOf(b.subject));
    const isCompared = referenceIn({ subjects }) !== undefined;
    const title = (isCompared ? words.comparedOverview : words.overview)(modeNames[language][mode]);
    const columns = isCompared ? comparedColumnsIn(language) : localColumnsIn(language);
    return [
      ...wrapped(title, columnsMax).split('\n'),
      ...rowsOf(inOrder, withFailed(columns, shown, language)).flat(),
    ];
  }
  const [head, ...rows] = figuresOf(shown, withFailed(regionalColumnsIn(language), shown, language)).map(
    (line) => `    ${line}`,
  );
  const placed = shown.flatMap(({ subject }, at) => {
    const title = wrapped(
      `${subject.name}: ${describePlacement(subject.results.subject, language)}`,
      columnsMax,
    );
    return title.split('\n').concat(rows[at]!);
  });
  const methods = shown.flatMap(({ profile }) => {
    if (profile === undefined) return [];
    return profile.isComputed ? words.byFormula : modeNames[language][mode];
  });
  const method = [...new Set(methods)].join(words.or) || modeNames[language][mode];
  return [...wrapped(words.overview(method), columnsMax).split('\n'), head!, ...placed];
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

function measuredMs({ measured }: SubjectView, kind: 'read' | 'write' | 'all'): number | null {
  return measured && measuredMeanMs(kind, measured);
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
function describeConsistency({ results, measured, isBroken }: SubjectView, language: Language): string {
  const words = benchWords[language];
  if (isBroken) return words.violated;
  if (wasLinearizable(results) === true) return words.linearizable;
  const fresh = measured?.staleness?.fresh[0]?.fresh;
  return fresh === undefined ? '–' : words.freshShare(share(fresh, language));
}
