/** Formats the results of a benchmark for the terminal: problems, the tables of `--verbose`, thresholds and regressions. */
import { styleText } from 'node:util';
import { stoppedByOneNode } from '../../decision/profile.ts';
import { describeOutcome } from '../../../reports/bench/failureOutcome.ts';
import { predictionColumnsIn, predictionRows } from '../../../reports/bench/predictions.ts';
import { toleranceTables } from '../../../reports/bench/toleranceTables.ts';
import { modeNames, viewOf, type BenchView, type SubjectView } from '../../../reports/bench/view.ts';
import { localized } from '../../contract/messages/index.ts';
import { listed, share, aligned } from '../../../reports/data/format.ts';
import type { Assessment, Uncompared } from '../../bench/index.ts';
import type { BenchResults, Measured, SubjectResults } from '../../contract/bench.ts';
import { failedShare, worstNodeDown } from '../../decision/findings.ts';
import type { Language } from '../../contract/language.ts';
import { kinds, msAt, responseOf, tailOf } from '../../../reports/bench/tail.ts';
import { regionLines } from './regions.ts';
import { roundedMs } from '../../../reports/bench/regionView.ts';
import { benchWords } from './words.ts';

/** What went wrong, and has to be said however short the output is. */
export function problemLines({ subjects: views, results, language }: BenchView): readonly string[] {
  const words = benchWords[language];
  const { subjects, isPartial } = results;
  const violationLines = views.flatMap(({ name, results: { sim, real } }) =>
    [sim, real].flatMap((measured) =>
      measured?.verdict.valid === false
        ? [styleText('red', words.violates(name, measured.verdict.why ?? words.seeTheReport))]
        : [],
    ),
  );
  const unresponsiveLines = views.flatMap(({ name, results: { sim, real } }) => {
    const { verdict } = [sim, real].find((measured) => measured?.loads.length === 0) ?? {};
    return verdict && verdict.valid !== false
      ? [styleText('yellow', `? ${name}: ${verdict.why ?? words.didNotRespond}`)]
      : [];
  });
  if (isPartial && subjects.every(({ sim, real }) => !sim && !real))
    return [styleText('yellow', words.nothingMeasured)];
  return [
    ...(isPartial ? [styleText('yellow', words.partial)] : []),
    ...violationLines,
    ...unresponsiveLines,
    ...disturbanceLines(subjects, language),
  ];
}

/** Several lines, without a trailing newline. */
export function benchSummary(results: BenchResults, language: Language = 'en'): string {
  const view = viewOf(localized(results, language), {}, language);
  const views = view.subjects;
  return [
    ...problemLines(view),
    ...tableLines(views, 'sim', language),
    ...tableLines(views, 'real', language),
    ...toleranceTables(views, results.failureProbability, language).flatMap(({ caption, head, rows }) =>
      table(caption, head, rows),
    ),
    ...regionLines(view),
    ...predictionLines(views, language),
  ].join('\n');
}

/** One line for each failed threshold and each regression. `subjectCount` is the number of subjects in the benchmark. */
export function assessmentLines(
  { thresholds, baseline }: Assessment,
  subjectCount: number,
  language: Language,
): readonly string[] {
  const words = benchWords[language];
  const { missed = [], unmeasured = [] } = thresholds ?? {};
  const { regressions = [], added = [], uncompared = [] } = baseline ?? {};
  const names = (subjects: readonly string[]): string =>
    subjects.length > 1 && subjects.length === subjectCount
      ? words.allConfigurations(subjectCount)
      : listed(subjects, language);
  const failures = [...missed, ...regressions.map((one) => ({ ...one, threshold: words.regression }))];
  const addedNames = listed(
    added.map(({ subject, mode }) => `${subject} ${modeNames[language][mode]}`),
    language,
  );
  return [
    ...failures.map(({ threshold, subject, mode, found }) =>
      styleText('red', `✗ ${threshold}: ${subject}, ${modeNames[language][mode]}: ${found}`),
    ),
    ...unmeasured.map(({ threshold, subjects, needsSaturation }) =>
      styleText('yellow', (needsSaturation ? words.notSaturated : words.noData)(threshold, names(subjects))),
    ),
    ...(thresholds && missed.length + unmeasured.length === 0 ? [words.allThresholdsPassed] : []),
    ...(baseline?.hasPassed ? [words.noRegressions] : []),
    ...(baseline?.hasPassed === false && regressions.length === 0
      ? [styleText('yellow', words.tooLittleCompared)]
      : []),
    ...uncomparedLines(uncompared, names, language),
    ...(added.length > 0 ? [styleText('yellow', words.notInBaseline(addedNames))] : []),
  ];
}

/** Subjects that lack the same figures for the same reason share a line. */
function uncomparedLines(
  all: readonly Uncompared[],
  names: (subjects: readonly string[]) => string,
  language: Language,
): readonly string[] {
  const words = benchWords[language];
  const subjectsByText = new Map<string, Set<string>>();
  for (const { subject, mode, reason } of all) {
    const alike = all.filter((one) => one.subject === subject && one.mode === mode && one.reason === reason);
    const figures = [...new Set(alike.map(({ figure }) => figure))].join(', ');
    const why = reason === 'samples' ? words.tooFewSamples : words.otherMethod;
    const text = `${modeNames[language][mode]}: ${figures} (${why})`;
    subjectsByText.set(text, (subjectsByText.get(text) ?? new Set<string>()).add(subject));
  }
  return [...subjectsByText].map(([text, subjects]) =>
    styleText('yellow', words.notCompared(names([...subjects]), text)),
  );
}

/** Nothing in the numbers themselves shows that the machine was busy. */
function disturbanceLines(subjects: readonly SubjectResults[], language: Language): readonly string[] {
  const words = benchWords[language];
  const runs = subjects.flatMap(({ real }) => (real?.loads ?? []).flatMap((load) => load.runs));
  const disturbed = runs.filter(({ isDisturbed }) => isDisturbed).length;
  if (disturbed === 0) return [];
  const what = words.busy(disturbed, runs.length);
  return [styleText('yellow', words.unreliable(what))];
}

function tableLines(
  subjects: readonly SubjectView[],
  mode: 'sim' | 'real',
  language: Language,
): readonly string[] {
  const words = benchWords[language];
  const loads = subjects.flatMap(({ results }) => results[mode]?.loads[0] ?? []);
  const hasFailed = loads.some(({ all }) => all.errors + all.dropped > 0);
  const tail = tailOf(subjects.map(({ results }) => results[mode]));
  const rows = subjects.flatMap(({ name, results }) => {
    const measured = results[mode];
    const [load] = measured?.loads ?? [];
    const failed = hasFailed && load ? [share(failedShare(load.all), language)] : [];
    return measured ? [[name, ...cellsOf(results, measured, tail, language), ...failed]] : [];
  });
  const head = [
    '',
    words.readMs,
    words.writeMs,
    words.fresh,
    words.after10Ms,
    words.oneNodeDown,
    words.linearizable,
    ...(hasFailed ? [words.failed] : []),
  ];
  return table(words.percentiles(modeNames[language][mode], `p${tail}`), head, rows);
}

function predictionLines(subjects: readonly SubjectView[], language: Language): readonly string[] {
  const rows = subjects.flatMap(({ name, results }) =>
    predictionRows(results, language).map((cells) => [name].concat(cells)),
  );
  return table(benchWords[language].predictions, ['', ...predictionColumnsIn(language)], rows);
}

function table(
  title: string,
  head: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  return rows.length === 0 ? [] : ['', title, ...aligned([head, ...rows], '  ').map((line) => `  ${line}`)];
}

function cellsOf(
  results: SubjectResults,
  measured: Measured,
  tail: number,
  language: Language,
): readonly string[] {
  const {
    loads: [load],
    staleness,
    verdict,
  } = measured;
  if (load === undefined) return [benchWords[language].noResponse];
  const down = worstNodeDown(measured);
  return [
    ...kinds.map((kind) =>
      [50, tail]
        .map((percentile) => roundedMs(msAt(responseOf(measured, kind), percentile), language))
        .join('/'),
    ),
    ...[0, 10].map((ms) => share(staleness?.fresh.find(({ afterMs }) => afterMs === ms)?.fresh, language)),
    down ? describeOutcome(down, language, stoppedByOneNode(results, measured)) : '–',
    linearizableCell(verdict, language),
  ];
}

function linearizableCell(
  { valid, linearizable }: Pick<Measured['verdict'], 'valid' | 'linearizable'>,
  language: Language,
): string {
  const words = benchWords[language];
  if (valid === false) return '✗';
  if (linearizable === 'unknown') return '–';
  return linearizable ? words.yes : words.no;
}
