/** The text that `check` prints for one file. */
import { dirname } from 'node:path';
import type { Guarantee } from '../../contract/guarantee.ts';
import { failoverLines } from '../../../reports/data/failover.ts';
import { legible } from '../../../reports/data/text.ts';
import { languages } from '../../../reports/story/languages.ts';
import { isMaelstromRule } from '../../contract/maelstromRules.ts';
import type { Language } from '../../contract/language.ts';
import { localized, phraseIn } from '../../contract/messages/index.ts';
import { stats } from '../../results/evidence/successes.ts';
import { summarizeStaleness, withoutTimes } from '../../checkers/staleness/staleness.ts';
import { withCodedAnomalies } from '../../verdict/codedAnomalies.ts';
import type { LevelsFound } from '../../verdict/strongest.ts';
import { nameOfAnomaly } from '../../contract/anomalyNames.ts';
import { implies } from '../../verdict/levels.ts';
import { elideMiddle } from '../../specs/describe.ts';
import type { CheckInput } from '../../check/input.ts';
import type { CheckedFile } from '../../check/evaluate.ts';
import { operationsAt } from '../../history/operationsAt.ts';
import { drawingOf } from '../../../reports/drawing.ts';
import { listCounterexample } from './counterexample.ts';
import { explainStored } from '../../engine/explainStored.ts';
import { explanationLines, marked } from '../summary.ts';
import type { Anomaly, Verdict } from '../../contract/verdict.ts';
import { sharedWords } from '../words.ts';
import { checkWords } from './words.ts';

/** What the anomalies of one file are described with. */
interface Context {
  readonly input: CheckInput;
  readonly language: Language;
  /** A drawing that is wider becomes a list. */
  readonly columns: number;
  /** The explanations and drawings shown so far, because the same operations can violate two levels. */
  readonly printed: Set<string>;
}

/** How many anomalies of a checker are printed. */
const shownMax = 5;
/** How many steps of the longest valid prefix are printed. */
const prefixShownMax = 4;

/** The line that `--brief` prints. Scripts match its three words, so they are the same in every language. */
export function verdictLine({ file, valid }: CheckedFile['row']): string {
  return legible(`${file}: ${valid === 'unknown' ? 'undecided' : valid ? 'valid' : 'violated'}\n`);
}

/** The verdict for a file and the evidence for it. */
export function describeFile(checked: CheckedFile, language: Language = 'en', columns = Infinity): string {
  return headlineOf(checked, language) + evidenceOf(checked, language, columns);
}

/** Reads no anomaly, so it does not wait for their explanations. */
export function headlineOf({ row }: CheckedFile, language: Language): string {
  const { file, spec, operations, milliseconds, valid, gaps = [] } = row;
  const name = `${file} (${spec}, ${sharedWords[language].operations(operations)}, ${milliseconds.toFixed(0)} ms)`;
  const [gap] = valid === 'unknown' ? localized(gaps, language) : [];
  return `${marked(valid, legible(gap === undefined ? name : `${name}: ${gap.text}`))}\n`;
}

export function evidenceOf(given: CheckedFile, language: Language, columns: number): string {
  const words = checkWords[language];
  const checked = { ...given, row: localized(given.row, language) };
  const { problem } = checked.row;
  const reasons =
    problem === undefined
      ? reasonsOf(checked, language, columns)
      : [`  ${words.notChecked}:`, ...problem.explanation.split('\n').map((line) => `    ${line}`)];
  return `${legible(reasons.join('\n'))}\n`;
}

/** How a table was read. Operations and statuses are listed only if they were renamed. */
function describeTable(
  { mapping, ignoredColumns, outcomes }: NonNullable<CheckedFile['row']['table']>,
  language: Language,
): string[] {
  const { columns = {}, operations = {}, statuses = {}, flags = {}, nulls = [], timeUnit } = mapping;
  const changes = (names: Readonly<Record<string, string>>): string[] =>
    Object.entries(names).flatMap(([from, to]) => (from === to ? [] : [`${from} → ${to}`]));
  const words = checkWords[language].table;
  const parts = {
    [words.columns]: Object.entries(columns).map(([role, name]) =>
      role === name ? role : `${role}=${name}`,
    ),
    [words.operations]: changes(operations),
    [words.statuses]: changes(statuses),
    [words.flags]: Object.entries(flags).flatMap(([name, meanings]) =>
      changes(meanings).map((one) => `${name} ${one}`),
    ),
    null: nulls.map((token) => JSON.stringify(token)),
    [words.timeUnit]: timeUnit === undefined ? [] : [timeUnit],
    [words.ignored]: ignoredColumns,
    [words.outcomes]: Object.entries(outcomes).map(([outcome, count]) => `${count} ${outcome}`),
  };
  const shown = Object.entries(parts).filter(([, items]) => items.length > 0);
  return shown.map(
    ([name, items], at) =>
      `  ${at === 0 ? words.readAs : ' '.repeat(words.readAs.length)} ${name}: ${items.join(', ')}`,
  );
}

function reasonsOf(checked: CheckedFile, language: Language, columns: number): readonly string[] {
  const { row, input, outcome } = checked;
  const words = checkWords[language];
  const isStrongestRequested = input.options.guarantee === 'strongest';
  const { checkers, deciding, levels } = outcome;
  const explanation = runExplanationLines(checked, language);
  const gaps = row.valid === 'unknown' ? (row.gaps ?? []).map(({ text }) => text) : [];
  // The first gap is in the headline.
  const lines = gaps.slice(1).map((text) => `  ${text}`);
  if (row.valid === 'unknown' && input.plan.nothing !== undefined)
    lines.push(`  ${phraseIn(input.plan.nothing, language)}`);
  const context = { input, language, columns, printed: new Set<string>() };
  // English needs no messages, and making them explains every anomaly.
  const described = language === 'en' ? checkers : withCodedAnomalies(outcome);
  const verdicts = deciding.flatMap((name) => {
    const verdict = localized(described.get(name), language);
    // The stats checker is only worth mentioning when it fails.
    return verdict === undefined || (name === stats.name && verdict.valid === true)
      ? []
      : [{ name, verdict }];
  });
  verdicts.sort((one, other) => sortRank(one.verdict) - sortRank(other.verdict));
  for (const { name, verdict } of verdicts) {
    // The explanation of a run replaces the checkers' proofs, and so does the reason why one is in doubt.
    const isExplained = explanation.length > 0 || verdict.valid === 'unknown';
    if (
      name === 'mutual-exclusion' &&
      verdict.valid === true &&
      row.valid === false &&
      'held' in verdict.stats
    )
      lines.push(`  ${name} ${words.lockHolds}`);
    else if (gaps.includes(verdict.reason ?? ''))
      lines.push(`  ${name} ${words.verdicts[`${verdict.valid}`]}`);
    else lines.push(...describeVerdict(name, isExplained ? { ...verdict, anomalies: [] } : verdict, context));
  }
  lines.splice(verdicts.filter(({ verdict }) => verdict.valid === false).length, 0, ...explanation);
  if (row.internalFailure !== undefined) {
    const how = isMaelstromRule(row.internalFailure.kind) ? words.brokeRule : words.failedInside;
    lines.unshift(`  ${how} (${row.reasons[0]})`);
  }
  if (outcome.valid === false || isStrongestRequested)
    lines.push(...describeLevels(levels, isStrongestRequested, language));
  const staleness = checkers.get('staleness');
  // After a pass, it is measured only for a report.
  if (staleness?.valid === true && outcome.valid !== true)
    lines.push(
      `  ${summarizeStaleness(input.recording.hasUnknownUnit === true ? withoutTimes(staleness) : staleness, language)}`,
    );
  lines.push(...failoverLines(row, language));
  return row.table ? [...lines, ...describeTable(row.table, language)] : lines;
}

/** The run's own explanation. Histories from other tools do not record faults. */
function runExplanationLines(
  { input, outcome, account }: CheckedFile,
  language: Language,
): readonly string[] {
  const { recording, history, plan } = input;
  const { valid, checkers } = outcome;
  const words = checkWords[language];
  const { run } = recording.source;
  if (run === undefined || valid !== false) return [];
  const guarantee = { claimed: run.claim.guarantees, judged: plan.levels };
  const results = {
    ...account,
    valid,
    checkers: Object.fromEntries(checkers),
    guarantee,
    model: run.model,
  };
  const explanation = explainStored(
    languages[language],
    dirname(recording.source.file),
    [...history.ops()],
    results,
  );
  if (explanation === undefined) return [];
  const more = `  ${words.moreViolations(explanation.others)}`;
  return [...explanationLines(explanation), ...(explanation.others > 0 ? [more] : [])];
}

/** Violations first, then unknown results. */
function sortRank({ valid }: Verdict): number {
  return valid === false ? 0 : valid === 'unknown' ? 1 : 2;
}

/**
 * The levels that still hold. An unknown level is listed only if all levels were requested, or if it is stronger than
 * one that holds.
 */
function describeLevels(
  { verdicts, ...found }: LevelsFound,
  isRequested: boolean,
  language: Language,
): string[] {
  const words = checkWords[language];
  const { strongestHeld, violated, undecided } = found;
  if (violated.length + undecided.length + strongestHeld.length < 2) return [];
  const unknown = undecided.filter(
    (level) =>
      isRequested || strongestHeld.length === 0 || strongestHeld.some((held) => implies(level, held)),
  );
  const byReason = new Map<string, Guarantee[]>();
  for (const level of unknown) {
    const reason =
      localized(verdicts.get(level), language)?.reason ?? (isRequested ? words.noBudget : words.notRequested);
    byReason.set(reason, [...(byReason.get(reason) ?? []), level]);
  }
  return [
    `  ${sharedWords[language].strongestHeld}: ${strongestHeld.length > 0 ? strongestHeld.join(', ') : words.none}`,
    ...[...byReason].map(([reason, levels]) => `  ${words.unknownFor(levels)}: ${reason}`),
  ];
}

function describeVerdict(name: string, verdict: Verdict, context: Context): string[] {
  const { language, printed } = context;
  const words = checkWords[language];
  const { valid, reason, anomalies } = verdict;
  const fresh = anomalies.filter(({ explanation }) => !printed.has(explanation));
  for (const { explanation } of anomalies) printed.add(explanation);
  const shown = fresh.slice(0, shownMax);
  const more = fresh.length - shown.length;
  return [
    `  ${name} ${words.verdicts[`${valid}`]}${reason === undefined ? '' : `: ${reason.replaceAll('\n', '\n    ')}`}`,
    ...shown.flatMap((anomaly) => describeAnomaly(anomaly, verdict, context)),
    ...(more > 0 ? [`    ${words.moreAnomalies(more)}`] : []),
  ];
}

function describeAnomaly(anomaly: Anomaly, { heldUntil }: Verdict, context: Context): string[] {
  const { language } = context;
  const words = checkWords[language];
  const { kind, explanation, prefix = [], prefixOmitted = 0, minimal } = anomaly;
  const shown = prefix.slice(-prefixShownMax).map(({ op, state }) => `op ${op} → ${elideMiddle(state)}`);
  const earlier = prefix.length > shown.length ? '… ' : '';
  return [
    `    ${nameOfAnomaly(kind, language)}: ${explanation.replaceAll('\n', '\n    ')}`,
    ...(shown.length === 0
      ? []
      : [
          `      ${words.validOrder} (${sharedWords[language].operations(prefixOmitted + prefix.length)}): ${earlier}${shown.join(', ')}`,
        ]),
    ...(shown.length > 0 || heldUntil === undefined || heldUntil < 0
      ? []
      : [`      ${words.validUpTo} ${heldUntil}`]),
    ...(minimal === undefined ? [] : describeMinimal(minimal, anomaly.ops, context)),
  ];
}

function describeMinimal(
  minimal: readonly number[],
  proof: readonly number[],
  { input: { history, spec }, language, columns, printed }: Context,
): string[] {
  const words = checkWords[language];
  // Several anomalies can share one counterexample.
  const name = minimal.join();
  if (printed.has(name)) return [];
  printed.add(name);
  const operations = operationsAt(history, minimal);
  const indent = ' '.repeat(8);
  const drawing = drawingOf(operations, spec, columns - indent.length);
  if (drawing) return [`      ${words.minimal}:`, ...drawing.map((line) => indent + line)];
  const lines = listCounterexample(operations, operationsAt(history, proof), spec, language);
  return [
    `      ${words.minimal} (${sharedWords[language].operations(operations.length)}):`,
    ...lines.map((line) => indent + line),
  ];
}
