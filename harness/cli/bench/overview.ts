/** What a benchmark prints by default: grids of quorum sizes, and a table of the configurations that are in none. */
import { survivalOf, type Survival } from '../../decision/profile.ts';
import { describePlacement } from '../../../reports/bench/deploymentText.ts';
import { failedShare, measuredMeanMs, protocolOf, wasLinearizable } from '../../decision/findings.ts';
import { describeLost, describeOutage } from '../../../reports/bench/failureOutcome.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { describeRegionLoss, standingsOf, type Standing } from '../../../reports/bench/standings.ts';
import { type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { availabilityText } from '../../../reports/data/availability.ts';
import { aligned, share } from '../../../reports/data/format.ts';
import { wrapped } from '../wrap.ts';
import type { ReferenceFigures } from '../../contract/bench.ts';
import type { Language } from '../../contract/language.ts';
import { chartWords } from '../../../reports/bench/words/chart.ts';
import { throughputNotes, throughputText } from '../../../reports/bench/throughput.ts';
import { realWords } from '../../../reports/bench/words/real.ts';
import { isCovered, planesOf } from '../../../reports/bench/planes.ts';
import { columnsMax, gridLines, percentileFigures, withReference } from './grids.ts';
import { benchWords } from './words.ts';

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

/** Adds lost writes and the outage. They take the place of the computed figures, if no row has any. */
function withLostWrites(
  columns: readonly Column[],
  shown: readonly Standing[],
  language: Language,
): readonly Column[] {
  const words = benchWords[language];
  if (!shown.some(({ subject }) => subject.measured?.lostWrites)) return columns;
  const lost: Column = [words.lost, ({ subject }) => describeLost(subject.measured?.lostWrites, language)];
  if (shown.some(({ subject }) => subject.tolerance)) return columns.toSpliced(-1, 0, lost);
  const outage: Column = [
    words.outage,
    ({ subject }) => describeOutage(subject.measured?.lostWrites, language),
  ];
  const computed = [words.disks, words.available, words.regionLost];
  return columns.filter(([heading]) => !computed.includes(heading)).toSpliced(-1, 0, outage, lost);
}

export function overviewLines(view: BenchView): readonly string[] {
  const { language, results } = view;
  const words = benchWords[language];
  const all = standingsOf(view).filter(({ subject }) => subject.measured);
  const planes = planesOf(view.subjects) ?? [];
  const inGrids = new Set(planes.flatMap(({ subjects }) => subjects));
  const inRealGrids = new Set(planes.flatMap((plane) => (isCovered(plane, 'real') ? plane.subjects : [])));
  // A grid has no room for a placement.
  const rows = all.filter(
    ({ subject }) => !inGrids.has(subject) || (results.search && subject.isRecommended),
  );
  const reference = referenceIn(view);
  const protocols = new Set([
    ...results.subjects.map(({ subject }) => protocolOf(subject)),
    reference?.protocol,
  ]);
  const footnotes = [
    ...(rows.some(({ subject }) => isMeasured(survivalIn(subject)))
      ? [words.notComputed(words.sources[view.mode])]
      : []),
    ...(rows.some(({ subject }) => subject.measured?.lostWrites) ? [words.aboutLost] : []),
    ...(planes.length > 0 ? [words.aboutGrids] : []),
    ...(reference && results.search === undefined ? [words.reference(reference.protocol)] : []),
    ...(protocols.has('one-round') ? [words.aboutOneRound] : []),
    ...(protocols.has('ABD') ? [words.aboutAbd] : []),
  ];
  return [
    ...planes.flatMap((plane) => gridLines(plane, view)),
    ...(rows.length > 0 ? tableOf(view, rows) : []),
    ...realLines(
      view,
      all.filter(({ subject }) => !inRealGrids.has(subject)),
    ),
    ...throughputLines(view),
    ...footnotes.flatMap((note) => wrapped(note, columnsMax).split('\n')),
  ];
}

function realLines(view: BenchView, rows: readonly Standing[]): readonly string[] {
  const shown = rows.filter(({ subject }) => subject.results.real?.loads.length);
  if (shown.length === 0) return [];
  const columns = percentileFigures(view).map(([heading, cell]): Column => [
    heading,
    ({ subject }) => cell(subject) ?? '–',
  ]);
  return [`${chartWords[view.language].real}:`, ...rowsOf(shown, columns).flat()];
}

export function throughputLines(view: BenchView): readonly string[] {
  const { language } = view;
  const rows = view.subjects.flatMap(({ name, results: { real } }) =>
    real?.capacity ? [[name, throughputText(real.capacity, language)]] : [],
  );
  if (rows.length === 0) return [];
  const notes = throughputNotes(view).flatMap((note) => wrapped(note, columnsMax).split('\n'));
  return [`${chartWords[language].real}, ${realWords[language].maxRate}:`, ...aligned(rows), ...notes, ''];
}

function tableOf(
  { results, subjects, mode, language }: BenchView,
  shown: readonly Standing[],
): readonly string[] {
  const words = benchWords[language];
  if (results.search === undefined) {
    const inOrder = [...shown].sort((a, b) => subjects.indexOf(a.subject) - subjects.indexOf(b.subject));
    const isCompared = referenceIn({ subjects }) !== undefined;
    const source = words.sources[mode];
    const hasComputed = !isCompared && shown.some(({ subject }) => subject.tolerance);
    const title = !hasComputed ? words.comparedOverview(source) : words.overview(source, source);
    const columns = isCompared ? comparedColumnsIn(language) : localColumnsIn(language);
    return [
      ...wrapped(title, columnsMax).split('\n'),
      ...rowsOf(inOrder, withFailed(withLostWrites(columns, shown, language), shown, language)).flat(),
    ];
  }
  const [head, ...rows] = figuresOf(
    shown,
    withFailed(withLostWrites(regionalColumnsIn(language), shown, language), shown, language),
  ).map((line) => `    ${line}`);
  const placed = shown.flatMap(({ subject }, at) => {
    const title = wrapped(
      `${subject.name}: ${describePlacement(subject.results.subject, language)}`,
      columnsMax,
    );
    return title.split('\n').concat(rows[at]!);
  });
  const methods = shown.flatMap(({ profile }) => {
    if (profile === undefined) return [];
    return words.sources[profile.isComputed ? 'computed' : mode];
  });
  const method = [...new Set(methods)].join(words.or) || words.sources[mode];
  const title = words.overview(words.sources[mode], method);
  return [...wrapped(title, columnsMax).split('\n'), head!, ...placed];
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
