/** Classifies each element of a set by its fate, and explains the anomalies. */
import { garbageRead } from '../explain.ts';
import type { History } from '../../history/columns/history.ts';
import { never } from '../../history/columns/operations.ts';
import { describeBriefly } from './responses.ts';
import { isMarkedFinal } from './quiescence.ts';
import { noRow } from './rows.ts';
import type { Findings } from './findings.ts';
import type { Latencies } from './latencies.ts';
import type { ElementFacts } from './elementFacts.ts';

export interface SetRules {
  /** Whether a read must contain every element that was known before it started. */
  readonly linearizable?: boolean;
  /** Whether an unacknowledged add may be read and then rolled back. Only `no-lost-writes` allows this. */
  readonly mayRollBack?: boolean;
}

/** Counts over all sets of a history. */
export interface Tally {
  attempts: number;
  stable: number;
  stale: number;
  removed: number;
  /** Elements that were known before the last read and are absent from it, but are not certainly lost. */
  missing: number;
  neverRead: number;
  /** Time from when an element became known to the last read that missed it. */
  readonly stableLatencies: Latencies;
  /** Time from when a lost element became known to the last read that contained it. */
  readonly lostLatencies: Latencies;
}

/** Checks every element. For a linearizable set, the last read is decisive. O(elements). */
export function reportElements(
  history: History,
  facts: ElementFacts,
  findings: Findings,
  tally: Tally,
  rules: SetRules,
): void {
  for (let id = facts.elements.size - 1; id >= facts.length; id--)
    reportPhantom(facts, findings, facts.strangers[id - facts.length] ?? 0, id);
  for (let id = 0; id < facts.length; id++) {
    const twice = facts.listedTwiceRow[id] ?? noRow;
    if (twice !== noRow) reportTwice(facts, findings, twice, id);
    if (reportUnadded(history, facts, findings, id) || facts.adds[id] === 0) continue;
    tally.attempts++;
    if (facts.removeRow[id] !== noRow) {
      tally.removed++;
      reportResurrected(history, facts, findings, id, rules.linearizable === true);
    } else reportKept(history, facts, findings, tally, id, rules);
  }
}

const nameOf = ({ elements }: ElementFacts, id: number): string => describeBriefly(elements.get(id));

function reportTwice(facts: ElementFacts, findings: Findings, row: number, id: number): void {
  findings.add('duplicate', [row], (read) => `${read} contains ${nameOf(facts, id)} more than once`);
}

function reportPhantom(facts: ElementFacts, findings: Findings, row: number, id: number): void {
  findings.add(
    'phantom',
    [row],
    (read) => `${read} saw ${nameOf(facts, id)}, but ${garbageRead('added', nameOf(facts, id))}`,
  );
}

/** Reports an element that was read before it can have been added. Returns whether it was. */
function reportUnadded(
  { operations }: History,
  facts: ElementFacts,
  findings: Findings,
  id: number,
): boolean {
  const shown = facts.firstSeenRow[id] ?? noRow;
  const shownAt = operations.end[shown] ?? never;
  if (shown === noRow || shownAt >= (facts.addedFrom[id] ?? never)) return false;
  const failed = facts.failedRow[id] ?? noRow;
  if (failed === noRow || (operations.start[failed] ?? never) > shownAt)
    reportPhantom(facts, findings, shown, id);
  else
    findings.add(
      'aborted-read',
      [shown, failed],
      (read, add) => `${read} saw ${nameOf(facts, id)}, but ${add} failed`,
    );
  return true;
}

/** Reports an element that was added once and certainly removed, but is still in the last read. */
function reportResurrected(
  { operations }: History,
  facts: ElementFacts,
  findings: Findings,
  id: number,
  isLinearizable: boolean,
): void {
  const removed = facts.removedRow[id] ?? noRow;
  const shown = facts.lastSeenRow[id] ?? noRow;
  if (removed === noRow || shown === noRow || facts.adds[id] !== 1) return;
  const isAfter = (operations.start[shown] ?? 0) > (operations.end[removed] ?? never);
  const isShownByAll =
    facts.lastFinalRows.length > 0 && facts.finalReadCount[id] === facts.lastFinalRows.length;
  if (!isAfter || (facts.lastMissedRow[id] ?? noRow) > shown || !(isLinearizable || isShownByAll)) return;
  findings.add(
    'resurrected',
    [removed, shown],
    (remove, read) =>
      `${remove} removed ${nameOf(facts, id)}, which was added only once, ` +
      `but ${read} and all later reads contain it`,
  );
}

/** Classifies an element that was never removed: stable, lost, missing, or not yet read. */
function reportKept(
  history: History,
  facts: ElementFacts,
  findings: Findings,
  tally: Tally,
  id: number,
  { linearizable: isLinearizable = false, mayRollBack = false }: SetRules,
): void {
  const { operations, events } = history;
  const shown = facts.lastSeenRow[id] ?? noRow;
  const missed = facts.lastMissedRow[id] ?? noRow;
  const knownAt = Math.min(
    facts.ackedAt[id] ?? never,
    operations.end[facts.firstSeenRow[id] ?? noRow] ?? never,
  );
  const timeOf = (index: number): number => events.timeNs[Math.max(0, index)] ?? 0;
  const missedAt = missed === noRow ? -1 : (operations.start[missed] ?? 0);
  const isMissedKnown = missed !== noRow && missedAt > knownAt;
  if (shown > missed) {
    tally.stable++;
    tally.stableLatencies.add(timeOf(knownAt), timeOf(isMissedKnown ? missedAt : knownAt));
    if (!isMissedKnown) return;
    tally.stale++;
    if (isLinearizable) reportMissed('stale', facts, findings, id, knownAt);
  } else if (!isMissedKnown || (mayRollBack && facts.ackedAt[id] === never)) tally.neverRead++;
  else if (
    isLinearizable ||
    (facts.lastFinalRows.length > 0 && facts.finalReadCount[id] === 0) ||
    isMarkedFinal(history, missed)
  ) {
    tally.lostLatencies.add(timeOf(knownAt), shown === noRow ? 0 : timeOf(operations.start[shown] ?? 0));
    reportMissed('lost', facts, findings, id, knownAt);
  } else tally.missing++;
}

/** Reports a read that misses an element that was known before it started. */
function reportMissed(
  kind: 'lost' | 'stale',
  facts: ElementFacts,
  findings: Findings,
  id: number,
  knownAt: number,
): void {
  const missed = facts.lastMissedRow[id] ?? noRow;
  const first = facts.firstSeenRow[id] ?? noRow;
  const name = nameOf(facts, id);
  const end = kind === 'lost' ? ', and no later read contains it' : '';
  if (knownAt === -1) {
    findings.add(kind, [missed], (read) => `${name} was in the initial set, but ${read} is missing it${end}`);
    return;
  }
  if (facts.ackedAt[id] === knownAt)
    findings.add(
      kind,
      [missed, facts.ackedRow[id] ?? noRow],
      (read, add) => `${add} was acknowledged, but ${read} is missing ${name}${end}`,
    );
  else
    findings.add(
      kind,
      [missed, facts.addRow[id] ?? noRow, first],
      (read, add, earlier) =>
        `${earlier} contained ${name}, added by ${add}, but the later ${read} is missing it${end}`,
    );
}
