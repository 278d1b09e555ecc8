/**
 * Checks sets element by element (Jepsen's `set-full`). An element is *known* once its add is acknowledged or a read
 * returns it. It is stable if the last read contains it, and also stale if a read that started after it was known
 * missed it. An element that was known before the last read started and is absent from that read is lost if the set
 * is linearizable. Otherwise reads may lag, so it is lost only if the last final read at every node misses it. Until
 * then it is merely missing, and the result is unknown.
 *
 * Beyond Jepsen's checker, this one finds elements that were never added (phantoms), elements added only by failed
 * operations, and duplicates, and it supports removes. A removed element is expected to be missing, so it is never
 * lost or stale. But if an element was added only once and a remove certainly found it, the removal is permanent, and
 * the element is resurrected if it reappears at the end.
 */
import { isPhrase, message, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { Json } from '../../base/json.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import type { Budget, Checker } from '../checker.ts';
import { counted } from '../describe.ts';
import { storedData } from '../evidence.ts';
import { traceElements } from './traceElements.ts';
import type { Findings } from './findings.ts';
import { Latencies } from './latencies.ts';
import { objectChecker, type Stats } from './objectChecker.ts';
import { rowsByKey } from './rows.ts';
import { reportElements, type SetRules, type Tally } from './setReport.ts';
import type { ElementFacts } from './elementFacts.ts';

export interface SetOptions extends SetRules {
  /** The elements before the first operation. */
  readonly initial?: Json;
}

/** Checks sets with add, remove and read operations. Roughly O(elements read). */
export function setFull(spec: SequentialSpec, options: SetOptions = {}): Checker {
  return objectChecker(
    { name: 'set-full', evidence: storedData, meaning: message('checks-set-full'), requires: spec },
    (history, findings, budget) => check(history, findings, budget, spec, options),
  );
}

function check(
  history: History,
  findings: Findings,
  budget: Budget,
  spec: SequentialSpec,
  options: SetOptions,
): Stats {
  const tally: Tally = {
    attempts: 0,
    stable: 0,
    stale: 0,
    removed: 0,
    missing: 0,
    neverRead: 0,
    stableLatencies: new Latencies(),
    lostLatencies: new Latencies(),
  };
  for (const rows of rowsByKey(history, spec)) {
    const facts: ElementFacts | Phrase = traceElements(history, rows, spec, budget, options.initial ?? null);
    if (isPhrase(facts)) findings.markUnknown(facts);
    else reportElements(history, facts, findings, tally, options);
  }
  if (tally.missing > 0) findings.markUnknown(missingReason(tally.missing));
  if (tally.stable + tally.removed === 0) findings.markUnknown(message('no-elements'));
  return {
    attempts: tally.attempts,
    stable: tally.stable,
    stale: tally.stale,
    removed: tally.removed,
    missing: tally.missing,
    neverRead: tally.neverRead,
    lost: findings.count('lost'),
    resurrected: findings.count('resurrected'),
    phantom: findings.count('phantom'),
    duplicated: findings.count('duplicate'),
    abortedReads: findings.count('aborted-read'),
    ...tally.stableLatencies.stats('stableLatencyMs'),
    ...tally.lostLatencies.stats('lostLatencyMs'),
  };
}

const missingReason = (count: number): string =>
  `the last read is missing ${counted(count, 'added element')}, which may only be replication lag; to find out, end the test with a read at every node`;
