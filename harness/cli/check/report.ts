/** The answer of `check` about one file, for people. */
import type { Guarantee } from '../../../nodes/kernel/model.ts';
import { plural } from '../../../reports/data/format.ts';
import { legible } from '../../../reports/data/text.ts';
import { en } from '../../../reports/story/en.ts';
import { explainRun } from '../../../reports/story/explanation.ts';
import { isKeyless, listed, reference } from '../../checkers/describe.ts';
import { stats } from '../../checkers/stats.ts';
import { stalenessInWords, withoutTimes } from '../../checkers/staleness/staleness.ts';
import type { Judgement } from '../../verdict/judgeHistory.ts';
import type { LevelsFound } from '../../verdict/strongest.ts';
import { nameOfAnomaly } from '../../contract/anomalyNames.ts';
import { implies } from '../../verdict/levels.ts';
import type { Operation } from '../../contract/event.ts';
import { withoutMiddle } from '../../specs/describe.ts';
import type { Output, SequentialSpec } from '../../specs/spec.ts';
import type { CheckInput } from '../../engine/check/input.ts';
import type { CheckedFile } from '../../engine/check/evaluate.ts';
import { operationsAt } from '../../history/operationsAt.ts';
import { drawingOf } from '../../../reports/drawing.ts';
import { explanationLines, marked } from '../summary.ts';
import type { Anomaly, Validity, Verdict } from '../../contract/verdict.ts';

const words = new Map<Validity, string>([
  [true, 'holds'],
  [false, 'is violated'],
  ['unknown', 'is undecided'],
]);

/** How many anomalies of a checker are printed. */
const shownMax = 5;
/** The last states that made sense before the operation that does not. */
const prefixShownMax = 4;
/** Of operations that are too many for a drawing. */
const listedMax = 12;
/** So many of them are the last ones, which the others contradict. */
const listedLast = 4;

/** The verdict alone, with the line end. */
export function verdictLine({ file, valid }: CheckedFile['row']): string {
  return legible(`${file}: ${valid === 'unknown' ? 'undecided' : valid ? 'valid' : 'violated'}\n`);
}

/** Several lines, with the last line end: the verdict on the file, and what it rests on. */
export function describeFile(checked: CheckedFile): string {
  const { file, spec, operations, milliseconds, valid, problem } = checked.row;
  const name = `${file} (${spec}, ${plural(operations, 'operation')}, ${milliseconds.toFixed(0)} ms)`;
  const reasons =
    problem === undefined
      ? reasonsOf(checked)
      : ['  not judged:', ...problem.explanation.split('\n').map((line) => `    ${line}`)];
  return `${marked(valid, legible(name))}\n${legible(reasons.join('\n'))}\n`;
}

function reasonsOf({ row, input, judgement, isStrongestRequested }: CheckedFile): readonly string[] {
  const { checkers, deciding, levels } = judgement;
  const lines = [...whatHappened(input, judgement)];
  const reported = new Set<string>();
  const verdicts = deciding.flatMap((name) => {
    const verdict = checkers.get(name);
    // That something happened goes without saying.
    return verdict === undefined || (name === stats.name && verdict.valid === true)
      ? []
      : [{ name, verdict }];
  });
  verdicts.sort((one, other) => weightOf(one.verdict) - weightOf(other.verdict));
  for (const { name, verdict } of verdicts) lines.push(...describeVerdict(name, verdict, input, reported));
  if (row.valid === false || isStrongestRequested)
    lines.push(...describeLevels(levels, isStrongestRequested));
  const staleness = checkers.get('staleness');
  if (staleness?.valid === true)
    lines.push(`  ${stalenessInWords(input.hasOwnUnit === true ? withoutTimes(staleness) : staleness)}`);
  return lines;
}

/** As the run itself told it. A history from elsewhere does not say what was done to which node. */
function whatHappened(
  { isOfRun = false, history, plan, model }: CheckInput,
  { valid, checkers }: Judgement,
): readonly string[] {
  if (!isOfRun || valid !== false) return [];
  const guarantee = { claimed: plan.levels, judged: plan.levels };
  const results = {
    valid,
    checkers: Object.fromEntries(checkers),
    guarantee,
    ...(model !== undefined && { model }),
  };
  const explanation = explainRun(en, [...history.ops()], results);
  return explanation === undefined ? [] : explanationLines(explanation);
}

/** What is wrong comes first, then what is open. */
function weightOf({ valid }: Verdict): number {
  return valid === false ? 0 : valid === 'unknown' ? 1 : 2;
}

/**
 * What is left where something is violated. Levels that stay undecided are told where somebody asks for all of them, or
 * where one might be stronger than what held: that nobody read at two nodes is no news to who asks something else.
 */
function describeLevels({ verdicts, ...found }: LevelsFound, isRequested: boolean): string[] {
  const { strongestHeld, violated, undecided } = found;
  if (violated.length + undecided.length + strongestHeld.length < 2) return [];
  const open = undecided.filter(
    (level) =>
      isRequested || strongestHeld.length === 0 || strongestHeld.some((held) => implies(level, held)),
  );
  const byReason = new Map<string, Guarantee[]>();
  for (const level of open) {
    const reason = verdicts.get(level)?.reason ?? 'the budget was used up before';
    byReason.set(reason, [...(byReason.get(reason) ?? []), level]);
  }
  return [
    `  strongest that held: ${strongestHeld.length > 0 ? strongestHeld.join(', ') : 'none'}`,
    ...[...byReason].map(([reason, levels]) => `  undecided: ${listed(levels, 'and')}: ${reason}`),
  ];
}

/** `told` are the explanations and drawings that stand above already: two levels may fall to the same operations. */
function describeVerdict(name: string, verdict: Verdict, input: CheckInput, reported: Set<string>): string[] {
  const { valid, reason, anomalies } = verdict;
  const fresh = anomalies.filter(({ explanation }) => !reported.has(explanation));
  for (const { explanation } of anomalies) reported.add(explanation);
  const shown = fresh.slice(0, shownMax);
  const more = fresh.length - shown.length;
  return [
    `  ${name} ${words.get(valid)}${reason === undefined ? '' : `: ${reason}`}`,
    ...shown.flatMap((anomaly) => describeAnomaly(anomaly, verdict, input, reported)),
    ...(more > 0 ? [`    … and ${more} more; --json prints all`] : []),
  ];
}

function describeAnomaly(
  anomaly: Anomaly,
  { heldUntil }: Verdict,
  input: CheckInput,
  reported: Set<string>,
): string[] {
  const { kind, explanation, prefix = [], minimal } = anomaly;
  const shown = prefix.slice(-prefixShownMax).map(({ op, state }) => `op ${op} → ${withoutMiddle(state)}`);
  const earlier = prefix.length > shown.length ? '… ' : '';
  return [
    `    ${nameOfAnomaly(kind)}: ${explanation.replaceAll('\n', '\n    ')}`,
    ...(shown.length === 0
      ? []
      : [
          `      longest order that fits (${plural(prefix.length, 'operation')}): ${earlier}${shown.join(', ')}`,
        ]),
    ...(shown.length > 0 || heldUntil === undefined || heldUntil < 0
      ? []
      : [`      it held until op ${heldUntil}`]),
    ...(minimal === undefined ? [] : describeMinimal(minimal, input, reported)),
  ];
}

function describeMinimal(
  minimal: readonly number[],
  { history, spec }: CheckInput,
  reported: Set<string>,
): string[] {
  // Anomalies of one transaction are shown by the same few operations.
  const name = minimal.join();
  if (reported.has(name)) return [];
  reported.add(name);
  const operations = operationsAt(history, minimal);
  const drawn = drawingOf(operations, spec);
  if (drawn) return ['      the operations that suffice:', ...drawn.map((line) => `        ${line}`)];
  const lines = operations.map((operation) => `        ${inWords(operation, spec)}`);
  const more = lines.length - listedMax;
  return [
    `      the ${lines.length} operations that suffice:`,
    ...(more > 0
      ? [...lines.slice(0, -listedLast - more), `        … ${more} more`, ...lines.slice(-listedLast)]
      : lines),
  ];
}

function inWords(operation: Operation, spec: SequentialSpec): string {
  const { invocation, completion } = operation;
  const { f, value, key, process } = invocation;
  const output: Output = completion?.type === 'ok' ? { value: completion.value } : 'unknown';
  const what = spec.describe({ f, value }, output);
  const on = isKeyless(invocation) ? '' : `${withoutMiddle(String(key))}: `;
  return `p${process}  ${on}${what} (${reference(operation)})`;
}
