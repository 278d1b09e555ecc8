/**
 * Lost log messages: acknowledged, but skipped by the final polls at every node. A poll covers the offsets from its
 * start to the last one it returns, and an empty poll covers all offsets from its start. If no final poll covers a
 * message, the result is unknown, unless an earlier poll returned it.
 */
import type { Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { okOutcome } from '../../history/columns/operations.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Offset } from '../../specs/offsets.ts';
import { describeValue } from '../../specs/describe.ts';
import type { Budget } from '../checker.ts';
import { describeOperation } from '../describe.ts';
import { budgetUsedUp } from '../conclude.ts';
import type { Findings, KeysChecked } from './findings.ts';
import { ascending, logOf, partOf, positionOf, type Poll, type Send } from './logs.ts';
import { isMarkedFinal, quiescenceOf } from './quiescence.ts';
import { checkEachKey, nodeOf } from './rows.ts';
import { silenceReason, silentNodes } from './silence.ts';

/** Checks every log. O(n log n) in operations and polled messages. */
export function findLostMessages(
  history: History,
  budget: Budget,
  spec: SequentialSpec,
  findings: Findings,
): KeysChecked {
  return checkEachKey(history, spec, (rows) => checkLog(history, rows, budget, spec, findings));
}

function checkLog(
  history: History,
  rows: Int32Array,
  budget: Budget,
  spec: SequentialSpec,
  findings: Findings,
): boolean | Phrase {
  const log = logOf(history, rows);
  if (typeof log === 'string') return log;
  if (!budget.spend(log.polls.reduce((sum, { page }) => sum + page.length, 0))) return budgetUsedUp;
  const { finalReads } = quiescenceOf(history, rows, spec);
  const marked = finalReads.filter((row) => isMarkedFinal(history, row));
  const isFinal = new Set(marked.length > 0 ? marked : finalReads);
  // Marked polls continue until every message was seen, so it does not matter which node served them.
  const replicaOf = (row: number): number => (marked.length > 0 ? 0 : nodeOf(history, row));
  const final = log.polls.filter(({ row }) => isFinal.has(row));
  const seen = messagesIn(log.polls.filter(({ row }) => partOf(history, row)?.outcome !== 'fail'));
  // A Kafka consumer may lag, so its last poll proves a loss only if it is marked, or if nobody saw the message.
  const mayLag = history.events.logParts !== undefined && marked.length === 0;
  const left = mayLag ? seen : messagesIn(final);
  const shown = messagesIn(mayLag ? log.polls : []);
  const missing = log.sends
    .filter(({ row }) => history.operations.outcome[row] === okOutcome)
    .filter((send): send is SendWithOffset => send.offset !== null && !left.has(send.message))
    .sort((one, other) => ascending(one.offset, other.offset));
  const offsets = missing.map(({ offset }) => offset);
  const nodes = new Set(final.map(({ row }) => replicaOf(row)));
  const coverage = [...nodes].map((node) =>
    coveringPolls(
      final.filter(({ row }) => replicaOf(row) === node),
      offsets,
    ),
  );
  const silent = missing.length === 0 || marked.length > 0 ? [] : silentNodes(history, rows, spec);
  missing.forEach((send, at) => {
    const covering = coverage.map((of) => of[at]).filter((poll) => poll !== undefined);
    const name = describeValue(history.events.values.get(send.message));
    const [first, ...rest] = covering.map(({ row }) => row);
    if (first === undefined || covering.length < coverage.length || shown.has(send.message)) {
      if (covering.length > 0 || !seen.has(send.message))
        findings.markUnknown(
          `${describeOperation(history.operation(send.row))} was acknowledged, but the final polls did not reach its offset ${send.offset}: keep polling until there are no new messages`,
        );
    } else if (silent.length > 0) findings.markUnknown(silenceReason(silent));
    else
      findings.add('lost-write', [send.row, first, ...rest], (sent, poll, ...others) => {
        const all = others.length === 0 ? '' : '; the final polls at all other nodes also lack it';
        return `${sent} was acknowledged with offset ${send.offset}, but after the last update, ${poll} is missing ${name}${all}`;
      });
  });
  return final.length > 0;
}

type SendWithOffset = Send & { readonly offset: Offset };

const messagesIn = (polls: readonly Poll[]): ReadonlySet<number> =>
  new Set(polls.flatMap(({ page }) => page.map(([, message]) => message)));

/** Per position in `offsets` (ascending): the last poll that covers it, if any. */
function coveringPolls(polls: readonly Poll[], offsets: readonly Offset[]): readonly (Poll | undefined)[] {
  const covering = offsets.map((): Poll | undefined => undefined);
  /** Union-find links that lead to the next uncovered position. */
  const next = Int32Array.from({ length: offsets.length + 1 }, (_, at) => at);
  const free = (from: number): number => {
    let at = from;
    while (next[at] !== at) at = next[at] = next[next[at] ?? 0] ?? 0;
    return at;
  };
  for (const poll of polls.toReversed()) {
    const from = poll.from ?? poll.page[0]?.[0];
    if (from === undefined) continue;
    const last = poll.page.at(-1)?.[0] ?? Infinity;
    for (
      let at = free(positionOf(offsets, from));
      (offsets[at] ?? Infinity) <= last && at < offsets.length;
      at = free(at)
    ) {
      covering[at] = poll;
      next[at] = at + 1;
    }
  }
  return covering;
}
