/**
 * Translates the histories of Jepsen's and Maelstrom's kafka workloads for the `log` spec. Each transaction is split
 * into sends and polls of a single log, and `logParts` records which of them belong together. The polls that follow a
 * rewind are the final polls.
 *
 * Source: jepsen.tests.kafka.
 */
import type { Json } from '../../base/json.ts';
import type { Op } from '../../contract/event.ts';
import type { LogPart } from '../columns/events.ts';
import { History, HistoryBuilder } from '../columns/history.ts';
import { noName } from '../columns/interner.ts';
import type { ConsumerMarks, HistoryRead } from './format.ts';
import { Consumer, type Part } from './logConsumer.ts';
import { isKafkaHistory, listOf, stepsOf, type LogStep } from './logOperations.ts';
import { freeProcesses } from './retiredProcesses.ts';
import { Unchecked } from './unchecked.ts';

/** Client operations other than sends and polls. None of them changes a log. */
const controlOps: ReadonlySet<string> = new Set(['assign', 'subscribe', 'crash', 'debug-topic-partitions']);

export interface SingleLogs {
  readonly history: History;
  /** The original index of each event. */
  readonly origin: readonly number[];
  /** `lineOf` takes an original index. */
  warningsFor(file: string, lineOf: (index: number) => number, isTimeless: boolean): string[];
  skipped(file: string, lineOf: (index: number) => number): Pick<HistoryRead, 'skipped'>;
}

interface Transaction {
  readonly steps: readonly LogStep[];
  readonly completion: Op | undefined;
}

const splitWarning =
  'operations were split into individual sends and polls, each on one log, so event numbers differ from those in the file';

/** The same history as operations on single logs; undefined for other workloads. O(events + polled messages). */
export function asLogs(given: History, marks?: ConsumerMarks): SingleLogs | undefined {
  if (!isKafkaHistory(given.events)) return undefined;
  const unchecked = new Unchecked();
  const transactions = new Map<number, Transaction>();
  for (const operation of given.pairs()) {
    const { invocation, completion } = operation;
    if (!controlOps.has(invocation.f))
      transactions.set(invocation.index, { steps: stepsOf(operation, unchecked), completion });
  }
  return {
    ...split(given, transactions, marks),
    skipped: (file, lineOf) => unchecked.skipped(file, lineOf),
    warningsFor: (file, lineOf, isTimeless) => {
      if (isTimeless) unchecked.add('transactions as a whole, because the file has no invocations');
      if (marks === undefined && given.events.fNames.find('assign') !== noName)
        unchecked.add('where polls resume after an assign, because only history.edn shows which ones rewind');
      return [`${file}: ${splitWarning}`, ...unchecked.warnings(file, lineOf)];
    },
  };
}

function split(
  given: History,
  transactions: ReadonlyMap<number, Transaction>,
  marks: ConsumerMarks | undefined,
): Pick<SingleLogs, 'history' | 'origin'> {
  const builder = new HistoryBuilder(given.length);
  const origin: number[] = [];
  const logParts: (LogPart | undefined)[] = [];
  const append = (op: Op, part?: LogPart): void => {
    const isRenumbered = part !== undefined && op.process !== part.process;
    builder.append(isRenumbered ? { ...op, processName: op.processName ?? String(part.process) } : op);
    origin.push(op.index);
    logParts.push(part);
  };
  const free = freeProcesses(given.events);
  const has = (f: string): boolean => given.events.fNames.find(f) !== noName;
  const subscribes = has('subscribe');
  // An assignment may start at the end of a log, and a poll without a result may have consumed anything.
  const followsAll = !subscribes && !has('assign') && [...transactions.values()].every(hasAllResults);
  const isCommitted = committedAmong(transactions);
  const finalReads = new Set<number>();
  const consumers = new Map<number, Consumer>();
  const inFlight = new Map<number, readonly (Part & { own: number; part: LogPart })[]>();
  for (const op of given.ops()) {
    const { process, type, index } = op;
    if (process === 'nemesis') {
      append(op);
      continue;
    }
    const consumer = consumers.get(process) ?? new Consumer(subscribes, marks);
    consumers.set(process, consumer);
    const transaction = transactions.get(index);
    if (transaction !== undefined) {
      const { steps, completion } = transaction;
      const outcome = completion?.type === 'ok' || completion?.type === 'fail' ? completion.type : 'info';
      const whole: LogPart = { transaction: index, process, outcome, followsAll };
      const hasOffsets = outcome === 'info' && isCommitted(transaction);
      const parts = consumer.partsOf(steps, completion).map((one, at) => ({
        ...one,
        own: at === 0 ? process : free(),
        part: hasOffsets && one.f === 'send' ? { ...whole, offset: one.output } : whole,
      }));
      inFlight.set(process, parts);
      for (const { f, key, input, own, part } of parts)
        append({ ...op, f, key, value: input, process: own }, part);
    } else if (type !== 'invoke') {
      if (controlOps.has(op.f)) consumer.control(op);
      for (const { f, key, input, output, own, part } of inFlight.get(process) ?? []) {
        if (f === 'poll' && consumer.hasRewound) finalReads.add(builder.length);
        // A poll must return only committed messages, however its own transaction ends.
        const ending = f === 'poll' ? 'ok' : type;
        append({ ...op, type: ending, f, key, value: ending === 'ok' ? output : input, process: own }, part);
      }
      inFlight.delete(process);
    }
  }
  const events = { ...builder.build().events, logParts, ...(finalReads.size > 0 && { finalReads }) };
  return { history: new History(events, given.reading), origin };
}

const hasAllResults = ({ steps }: Transaction): boolean =>
  steps.every((step) => step.f === 'send' || step.pages !== undefined);

/** A transaction that timed out has committed if a committed one polled a message that only it sent. */
function committedAmong(transactions: ReadonlyMap<number, Transaction>): (one: Transaction) => boolean {
  const nameOf = (key: string, message: Json): string => JSON.stringify([key, message]);
  const sentBy = ({ steps }: Transaction): string[] =>
    steps.flatMap((step) => (step.f === 'send' ? [nameOf(step.key, step.message)] : []));
  const sends = new Map<string, number>();
  const polled = new Set<string>();
  for (const transaction of transactions.values()) {
    for (const name of sentBy(transaction)) sends.set(name, (sends.get(name) ?? 0) + 1);
    if (transaction.completion?.type !== 'ok') continue;
    for (const step of transaction.steps)
      for (const [key, page] of Object.entries((step.f === 'poll' && step.pages) || {}))
        for (const pair of listOf(page)) polled.add(nameOf(key, listOf(pair)[1] ?? null));
  }
  return (one) => sentBy(one).some((name) => sends.get(name) === 1 && polled.has(name));
}
