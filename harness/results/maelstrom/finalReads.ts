/**
 * Maelstrom's final reads of a set or a counter. It leaves the nodes alone for a while, and then reads each of them once.
 * Ordeal goes on reading until they agree, which would forgive a node whose first response is stale. Pure.
 */
import type { RunConfig } from '../../contract/config.ts';
import { nsPerMs, operationsOf, type Op } from '../../contract/event.ts';
import { maelstromQuietMs } from '../../contract/maelstromRules.ts';
import { listOf, message, type Phrase } from '../../contract/messages/index.ts';
import type { Json } from '../../base/json.ts';
import { exactText } from '../../text/exactJson.ts';

/** Says what is wrong with a final read, if anything. */
type Judge = (read: Op) => Phrase | undefined;

export interface FinalReads {
  /** When the wait ended. */
  readonly startNs: number;
  /** The number of nodes that were read, and of those whose read was right. */
  readonly nodes: { readonly all: number; readonly right: number };
  /** The first read that lacks an acknowledged update, or has an impossible sum. */
  readonly wrong?: { readonly read: Op; readonly problem: Phrase };
}

/** Undefined unless the run waited as Maelstrom does, and a read then succeeded. */
export function finalReadsIn(history: readonly Op[], config: RunConfig): FinalReads | undefined {
  if (config.workload !== 'set' && config.workload !== 'counter') return undefined;
  const events = history.filter(({ process }) => process !== 'nemesis');
  const loadEndNs = config.timeLimitSeconds * 1000 * nsPerMs;
  const start = events.findIndex(
    ({ type, timeNs }, at) =>
      type === 'invoke' &&
      timeNs > loadEndNs &&
      at > 0 &&
      timeNs - events[at - 1]!.timeNs >= maelstromQuietMs * nsPerMs,
  );
  if (start < 0) return undefined;
  const reads = firstReadsIn(events.slice(start));
  if (reads.length === 0) return undefined;
  const startNs = events[start]!.timeNs;
  const judge = (config.workload === 'set' ? setJudge : counterJudge)(events.slice(0, start));
  const wrong = reads.flatMap((read) => {
    const problem = judge(read);
    return problem === undefined ? [] : [{ read, problem }];
  });
  const nodes = { all: reads.length, right: reads.length - wrong.length };
  return { startNs, nodes, ...(wrong[0] && { wrong: wrong[0] }) };
}

/** Each node's first successful read, before anything is written again. */
function firstReadsIn(events: readonly Op[]): readonly Op[] {
  const first = new Map<Op['node'], Op>();
  for (const event of events) {
    if (event.f === 'add') break;
    if (event.type === 'ok' && !first.has(event.node)) first.set(event.node, event);
  }
  return [...first.values()];
}

function additionsIn(load: readonly Op[]): readonly { readonly value: Json; readonly isOk: boolean }[] {
  return operationsOf(load)
    .filter(({ invocation }) => invocation.f === 'add')
    .map(({ invocation, completion }) => ({ value: invocation.value, isOk: completion?.type === 'ok' }));
}

function setJudge(load: readonly Op[]): Judge {
  const acknowledged = additionsIn(load).flatMap(({ value, isOk }) => (isOk ? [exactText(value)] : []));
  return ({ node = '', value }) => {
    const shown = new Set(
      Array.isArray(value) ? (value as readonly Json[]).map((one) => exactText(one)) : [],
    );
    const missing = acknowledged.filter((element) => !shown.has(element));
    if (missing.length === 0) return undefined;
    return message('maelstrom.missing-values', { node, values: listOf(missing, 'and') });
  };
}

/** Maelstrom's counter clients take every error for an unknown outcome, so any addition that failed may count. */
function counterJudge(load: readonly Op[]): Judge {
  const additions = additionsIn(load);
  const sum = additions.reduce((total, { value, isOk }) => total + (isOk ? Number(value) : 0), 0);
  const possible = new Set([sum]);
  for (const { value } of additions.filter(({ isOk }) => !isOk))
    for (const total of Array.from(possible)) possible.add(total + Number(value));
  return ({ node = '', value }) =>
    possible.has(value as number)
      ? undefined
      : message('maelstrom.wrong-sum', { node, value: exactText(value), sum });
}
