/** Explains a cycle: lists its transactions, and why each precedes the next. */
import { assumedEdge, meetingEdge, rwEdge, wrEdge, wwEdge } from './edges.ts';
import type { VersionPair } from './keyOrder.ts';
import { readMicro } from '../../history/columns/microScanner.ts';
import { orderStep, type Step } from './shortestCycle.ts';
import { noToken, type Transactions } from './transactions.ts';
import type { Analysis } from './analysis.ts';
import type { Anomaly } from '../../contract/verdict.ts';
import { dependencyOfStep, invocationOf } from './dependencies.ts';

type Explained = Pick<Anomaly, 'explanation' | 'transactions' | 'dependencies'>;

/** The middle of a longer cycle is elided. */
const stepsMax = 12;

/** `Let T1 = …, T2 = …. Then T1 < T2, because …; however, T2 < T1, because …: a contradiction.` */
export function explainCycle(analysis: Analysis, found: readonly Step[]): Explained {
  const steps = rotated(found);
  const shown = steps.length <= stepsMax ? steps : [...steps.slice(0, stepsMax - 1), ...steps.slice(-1)];
  const { who, name, transactions } = introduce(analysis, [
    ...new Set(shown.flatMap(({ from, to }) => [from, to])),
  ]);
  const omitted = shown.length < steps.length ? [`… (${steps.length} steps in all)`] : [];
  return {
    explanation: `${who} Then ${cycleText(analysis, shown, name, omitted)}: a contradiction.`,
    transactions,
    dependencies: steps.map((step) => dependencyOfStep(analysis, step)),
  };
}

/** The cycle that results from assuming an order for pairs of transactions whose order is unknown. */
export interface ExplainedCase {
  readonly assumed: readonly (readonly [first: number, second: number])[];
  readonly steps: readonly Step[];
}

/** `Let T1 = …, T2 = …, T3 = …. If T1 < T2, then …; however, …. If T2 < T1, then …; however, …. So there is no order.` */
export function explainCases(
  analysis: Analysis,
  txns: readonly number[],
  cases: readonly ExplainedCase[],
): Explained {
  const { who, name, transactions } = introduce(analysis, txns);
  const sentences = cases.map(({ assumed, steps }) => {
    const conditions = assumed.map(([first, second]) => `${name(first)} < ${name(second)}`);
    return ` If ${conditions.join(' and ')}, then ${consequence(analysis, steps, name)}.`;
  });
  const explanation = `${who}${sentences.join('')} So no order of these transactions explains their reads.`;
  return { explanation, transactions, dependencies: [] };
}

/** Lists the transactions when there are too many for a written proof. */
export function explainMany({ describer }: Analysis, txns: readonly number[]): string {
  const shown = txns.slice(0, stepsMax).map((txn) => describer.what(txn));
  const more = txns.length > shown.length ? ', …' : '';
  return `No order of these ${txns.length} transactions explains their reads: ${shown.join(', ')}${more}.`;
}

/** Explains a cycle without its assumed edges, which the caller has already stated. */
function consequence(analysis: Analysis, steps: readonly Step[], name: (txn: number) => string): string {
  const isAssumed = ({ edge }: Step): boolean =>
    edge !== orderStep && analysis.graph.kind[edge] === assumedEdge;
  const last = steps.findLastIndex(isAssumed);
  if (last < 0) return cycleText(analysis, rotated(steps), name);
  const others = [...steps.slice(last + 1), ...steps.slice(0, last)].filter((step) => !isAssumed(step));
  const [only] = others;
  if (!only) return 'these assumptions form a cycle';
  if (others.length > 1) return cycleText(analysis, others, name);
  return `${name(only.from)} < ${name(only.to)}, too, because ${reason(analysis, only, name)}`;
}

/** Introduces the transactions and names them T1, T2, …. */
function introduce(analysis: Analysis, txns: readonly number[]) {
  const name = (txn: number): string => `T${txns.indexOf(txn) + 1}`;
  const who = txns.map((txn) => `${name(txn)} = ${analysis.describer.what(txn)}`);
  return {
    who: `Let ${who.join(', ')}.`,
    name,
    transactions: txns.map((txn) => invocationOf(analysis, txn)),
  };
}

/** Explains why each transaction precedes the next, and the last precedes the first. */
function cycleText(
  analysis: Analysis,
  steps: readonly Step[],
  name: (txn: number) => string,
  omitted: readonly string[] = [],
): string {
  const reasons = steps.map(
    (step) => `${name(step.from)} < ${name(step.to)}, because ${reason(analysis, step, name)}`,
  );
  const last = reasons.pop() ?? '';
  return `${[...reasons, ...omitted].join('; ')}; however, ${last}`;
}

/** Rotates the cycle to start at the earliest-invoked transaction. */
function rotated(steps: readonly Step[]): readonly Step[] {
  let first = 0;
  for (let at = 1; at < steps.length; at++)
    if ((steps[at]?.from ?? 0) < (steps[first]?.from ?? 0)) first = at;
  return [...steps.slice(first), ...steps.slice(0, first)];
}

function reason(analysis: Analysis, step: Step, name: (txn: number) => string): string {
  const { graph, describer, found } = analysis;
  const { from, to, edge } = step;
  if (edge === orderStep) return orderReason(analysis, from, to, name);
  const micro = graph.micro[edge] ?? 0;
  switch (graph.kind[edge]) {
    case wrEdge:
      return `${name(to)} observed ${name(from)}'s ${describer.write(micro)}`;
    case wwEdge: {
      const before = describer.element(found.replacedBy(micro, from));
      const ordering = `${name(to)}'s ${describer.write(micro)} came after ${name(from)}'s ${analysis.txns.dialect === 'registers' ? 'write' : 'append'} of ${before}`;
      return `${ordering}${evidenceText(analysis, step)}`;
    }
    case rwEdge:
    case meetingEdge: {
      const read = readOf(analysis, from, micro);
      const saw = `${name(from)} read ${describer.key(micro)} as ${describer.read(read)}`;
      return `${saw}, ${rwReason(analysis, read, micro, name(to))}${evidenceText(analysis, step)}`;
    }
    default:
      return 'the values that they read and wrote require this order';
  }
}

/**
 * The transactions that establish the order of a step's two versions, if it follows only from session or real-time
 * order.
 */
export function evidenceOf(analysis: Analysis, { from, edge }: Step): VersionPair | undefined {
  const { graph, found } = analysis;
  if (edge === orderStep || found.evidence === undefined) return undefined;
  const write = graph.micro[edge] ?? 0;
  if (graph.kind[edge] === wrEdge) return undefined;
  const isOverwrite = graph.kind[edge] === wwEdge;
  return found.evidence(isOverwrite ? found.replacedBy(write, from) : readOf(analysis, from, write), write);
}

function evidenceText(analysis: Analysis, step: Step): string {
  const pair = evidenceOf(analysis, step);
  if (!pair) return '';
  const { describer } = analysis;
  return `, since ${describer.who(pair.before)} accessed the older value before ${describer.who(pair.after)} accessed the newer one`;
}

/** Explains why a read must precede a write. */
function rwReason(analysis: Analysis, read: number, write: number, writer: string): string {
  const { txns, describer } = analysis;
  if (txns.dialect !== 'registers') return `without ${writer}'s append of ${describer.element(write)}`;
  const replaced = txns.token[firstAccess(txns, write)];
  if (replaced !== txns.token[read] || firstAccess(txns, write) === write)
    return `before ${writer} wrote ${describer.element(write)} to it`;
  return `which ${writer} also read and then overwrote with ${describer.element(write)}`;
}

/** The first access to the same key in the same transaction. */
function firstAccess({ earlier }: Transactions, micro: number): number {
  let first = micro;
  for (let at = earlier[micro] ?? -1; at >= 0; at = earlier[at] ?? -1) first = at;
  return first;
}

/**
 * The read in `txn` that justifies an rw edge to `write`: for lists the shortest, for registers the read of the
 * overwritten value.
 */
function readOf({ txns }: Analysis, txn: number, write: number): number {
  const { kind, key, earlier, listStart, listEnd, token, dialect } = txns;
  const replaced = token[earlier[write] ?? -1] ?? noToken;
  const length = (micro: number): number => (listEnd[micro] ?? 0) - (listStart[micro] ?? 0);
  let best = -1;
  for (let micro = txns.firstMicro[txn] ?? 0; micro < (txns.firstMicro[txn + 1] ?? 0); micro++) {
    if (kind[micro] !== readMicro || key[micro] !== key[write]) continue;
    const isBetter = dialect === 'registers' ? token[micro] === replaced : length(micro) < length(best);
    if (best < 0 || isBetter) best = micro;
  }
  return Math.max(0, best);
}

function orderReason(
  { txns, describer }: Analysis,
  from: number,
  to: number,
  name: (txn: number) => string,
): string {
  const { process, completion, start } = txns.history.operations;
  if (process[from] === process[to])
    return `process ${describer.process(from)} executed ${name(from)} before ${name(to)}`;
  return `${name(from)} completed (op ${completion[from]}) before ${name(to)} was invoked (op ${start[to]})`;
}
