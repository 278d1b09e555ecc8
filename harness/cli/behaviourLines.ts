/** How the system behaved in a run, for its summary: a row for each kind of operation, and what its errors mean for the verdict. */
import { behaviourWords } from '../../reports/behaviour/words.ts';
import { aligned, count, milliseconds } from '../../reports/data/format.ts';
import { shortErrorText } from '../../reports/data/outcomes.ts';
import { truncated } from '../../reports/data/text.ts';
import type { Language } from '../contract/language.ts';
import type { KindReport, Results } from '../contract/results.ts';
import type { Validity } from '../contract/verdict.ts';
import { summaryWords } from './summaryWords.ts';

/** The report has the rest. */
const rowsMax = 6;
const errorsMax = 2;
const kindLengthMax = 20;
const errorLengthMax = 50;

export function behaviourLines(results: Results, language: Language): readonly string[] {
  const { byKind = [], operations, mismatches = 0, checkers } = results;
  // The few operations of a directed test have no percentiles, and many of them are meant to fail.
  if (byKind.length === 0 || 'expectations' in checkers) {
    // Results without the table count only the refusals of a cas.
    const refused = byKind.length === 0 ? mismatches : byKind.reduce((sum, row) => sum + row.refused, 0);
    return [`  ${outcomesText({ ...operations, refused, fail: operations.fail - refused }, language)}`];
  }
  const hasFaults = Object.values(results.faults).some(({ injected }) => injected > 0);
  const missesTarget = (results.traffic?.missed ?? []).length > 0;
  return kindLines(byKind, { valid: results.valid, hasFaults, missesTarget }, language);
}

/** The rows of a campaign have no latencies. */
type Row = Pick<KindReport, 'kind' | 'errors'> &
  Outcomes &
  Partial<Pick<KindReport, 'medianMs' | 'p99Ms'>> & {
    readonly longestOutage: { readonly ms: number } | null;
  };

interface Circumstances {
  readonly valid: Validity;
  readonly hasFaults: boolean;
  /** A challenge's target, which may be that every operation succeeds. */
  readonly missesTarget?: boolean;
  /** Its seeds draw how long nodes take to start and how bad the network is, whichever faults they have. */
  readonly isCampaign?: boolean;
}

export function kindLines(rows: readonly Row[], run: Circumstances, language: Language): readonly string[] {
  return [
    ...tableLines(rows, language),
    ...legendLines(rows, language),
    ...errorLines(run, rows, language),
  ].map((line) => `  ${line}`);
}

type Outcomes = Pick<KindReport, 'ok' | 'refused' | 'fail' | 'info'>;

function outcomesIn(rows: readonly Outcomes[]): readonly (keyof Outcomes)[] {
  const hasRefusals = rows.some(({ refused }) => refused > 0);
  return hasRefusals ? ['ok', 'refused', 'fail', 'info'] : ['ok', 'fail', 'info'];
}

function outcomesText(outcomes: Outcomes, language: Language): string {
  const { columns } = behaviourWords[language];
  return outcomesIn([outcomes])
    .map((outcome) => `${count(outcomes[outcome], language)} ${columns[outcome]}`)
    .join(', ');
}

function tableLines(rows: readonly Row[], language: Language): readonly string[] {
  const { columns, none } = behaviourWords[language];
  const outcomes = outcomesIn(rows);
  const latencies = rows.some((row) => 'medianMs' in row) ? (['median', 'p99'] as const) : [];
  const headings = (['kind', ...outcomes, ...latencies, 'outage'] as const).map((name) => columns[name]);
  const cellsOf = (row: Row): readonly string[] => [
    truncated(row.kind, kindLengthMax),
    ...outcomes.map((outcome) => count(row[outcome], language)),
    ...latencies.map((name) => milliseconds(row[`${name}Ms`] ?? null, language)),
    row.longestOutage === null ? none : milliseconds(row.longestOutage.ms, language),
  ];
  const lines = aligned([headings, ...rows.slice(0, rowsMax).map(cellsOf)], '  ', (column) => column > 0);
  return rows.length > rowsMax ? [...lines, summaryWords[language].moreKinds(rows.length - rowsMax)] : lines;
}

/** Explains the columns that count something. */
function legendLines(rows: readonly Row[], language: Language): readonly string[] {
  const { columns } = behaviourWords[language];
  const meanings = (['refused', 'fail', 'info'] as const)
    .filter((outcome) => rows.some((row) => row[outcome] > 0))
    .map((outcome) => `${columns[outcome]}: ${summaryWords[language].meanings[outcome]}`);
  return meanings.length === 0 ? [] : [`(${meanings.join('; ')})`];
}

function errorLines(
  { valid, hasFaults, missesTarget = false, isCampaign = false }: Circumstances,
  rows: readonly Row[],
  language: Language,
): readonly string[] {
  const words = summaryWords[language];
  const totals = new Map<string, number>();
  for (const { error, count: times } of rows.flatMap(({ errors }) => errors)) {
    const text = shortErrorText(error, language);
    totals.set(text, (totals.get(text) ?? 0) + times);
  }
  const commonest = [...totals]
    .sort(([, one], [, other]) => other - one)
    .slice(0, errorsMax)
    .map(([error]) => `"${truncated(error, errorLengthMax)}"`);
  const isAllowed = valid === true && !missesTarget;
  if (commonest.length === 0)
    return isAllowed && rows.some(({ longestOutage }) => longestOutage !== null)
      ? [words.outagesAllowed]
      : [];
  const withoutFaults = isCampaign ? words.errorsWithoutFaults : words.errorsUnexplained;
  const meaning = hasFaults ? words.errorsAllowed : withoutFaults;
  return [`${isAllowed ? meaning : words.errors}: ${commonest.join(', ')}`];
}
