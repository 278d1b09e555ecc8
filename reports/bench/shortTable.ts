/** table.csv: one row for each configuration, with the few figures that a document needs. bench.csv has all of them. */
import type { Mode } from '../../harness/contract/bench.ts';
import { isLinearizable } from '../../harness/decision/choice.ts';
import { failedShare, wasLinearizable } from '../../harness/decision/findings.ts';
import { survivalOf } from '../../harness/decision/profile.ts';
import { csvLine, plainText } from '../../harness/text/spreadsheet.ts';
import { availabilityText } from '../data/availability.ts';
import { decimal, share } from '../data/format.ts';
import { familyOf } from './planes.ts';
import { kinds, msAt, responseOf, tailOf } from './tail.ts';
import type { BenchView, SubjectView } from './view.ts';
import { failureWords } from './words/failure.ts';
import { sourceWords, tableWords } from './words/table.ts';

type Column = readonly [heading: string, cell: (subject: SubjectView) => string | number | null | undefined];

/** Leaves out empty columns. Where the decimal mark is a comma, spreadsheets expect semicolons between cells. */
export function shortTable(view: BenchView): string {
  const { subjects, language } = view;
  const columns = columnsOf(view).filter(([, cell]) => subjects.some((one) => (cell(one) ?? '') !== ''));
  const rows = subjects.map((subject) => columns.map(([, cell]) => plainText(String(cell(subject) ?? ''))));
  const separator = decimal('.', language) === ',' ? ';' : ',';
  const lines = [columns.map(([heading]) => heading), ...rows].map((cells) => csvLine(cells, separator));
  // Spreadsheets need a byte order mark to detect UTF-8.
  return `\ufeff${lines.join('\r\n')}\r\n`;
}

function columnsOf(view: BenchView): readonly Column[] {
  const { language, mode } = view;
  const [words, sources] = [tableWords[language], sourceWords[language]];
  const quorum = (option: 'r' | 'w'): Column => [
    option,
    ({ results }) => results.subject.options[option] || null,
  ];
  const percentOf = (value: number | null | undefined): string | null =>
    typeof value === 'number' ? bare(share(value, language)) : null;
  return [
    [words.system, (subject) => (subject.results.subject.label ? subject.name : familyOf(subject))],
    [words.nodes, ({ results }) => results.subject.nodes],
    quorum('r'),
    quorum('w'),
    ...latencyColumns(view, 'sim'),
    ...latencyColumns(view, 'real'),
    [`${words.failed} (${sources[mode]})`, ({ load }) => percentOf((load && failedShare(load.all)) || null)],
    [`${words.fresh} (${sources[mode]})`, ({ measured }) => percentOf(measured?.staleness?.fresh[0]?.fresh)],
    [
      `${words.available} (${sources.computed})`,
      ({ down }) => (down === null ? null : bare(availabilityText(down, language))),
    ],
    [`${words.mayBeDown} (${sources.computed})`, (one) => (one.tolerance ? failuresOf(one) : null)],
    [`${words.mayBeDown} (${sources[mode]})`, (one) => (one.tolerance ? null : failuresOf(one))],
    [
      `${failureWords[language].outage}, ms (${sources[mode]})`,
      ({ measured }) => measured?.lostWrites?.outageMs?.toFixed(0),
    ],
    [
      `${failureWords[language].lostWrites} (${sources[mode]})`,
      ({ measured }) =>
        measured?.lostWrites && (measured.lostWrites.lost ?? failureWords[language].notTested),
    ],
    [words.linearizable, (subject) => linearizabilityOf(subject, view)],
    [words.recommended, ({ isRecommended }) => (isRecommended ? words.yes : null)],
  ];
}

function latencyColumns({ subjects, language }: BenchView, mode: Mode): readonly Column[] {
  const tail = tailOf(subjects.map(({ results }) => results[mode]));
  return kinds.flatMap((kind) =>
    [50, tail].map((percentile): Column => [
      `${tableWords[language].latency(kind, percentile)} (${sourceWords[language][mode]})`,
      ({ results }) => {
        const ms = msAt(responseOf(results[mode], kind), percentile);
        return ms === null ? null : decimal(ms.toFixed(2), language);
      },
    ]),
  );
}

/** Null if it was neither computed nor tested. */
export function failuresOf({ results, measured }: SubjectView): number | null {
  const survival = measured && survivalOf(results, measured);
  return survival === null || survival.isUntested ? null : survival.failures;
}

/** Runs without a violation prove nothing, so “yes” also takes the claim. */
function linearizabilityOf({ results, isBroken }: SubjectView, { language }: BenchView): string {
  const words = tableWords[language];
  if (isBroken) return words.violated;
  if (wasLinearizable(results) === false) return words.no;
  return isLinearizable(results) === true ? words.yes : words.unknown;
}

/** A percentage without its sign, for a column whose heading has it. */
export function bare(percentage: string): string {
  return percentage.replace(' %', '');
}
