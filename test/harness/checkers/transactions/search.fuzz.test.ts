/** Compares the search for a total order with a store that tries every interleaving of the transactions. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { analysisOf } from '../../../../harness/checkers/transactions/analysis.ts';
import {
  isolation,
  levelsRefutedBy,
  type IsolationLevel,
} from '../../../../harness/checkers/transactions/isolation.ts';
import type { AnomalyKind } from '../../../../harness/checkers/transactions/findings.ts';
import {
  footprintsOf,
  type Footprints,
} from '../../../../harness/checkers/transactions/search/footprints.ts';
import type { Part } from '../../../../harness/checkers/transactions/search/part.ts';
import { searchOrder } from '../../../../harness/checkers/transactions/search/search.ts';
import { smallestRefutation } from '../../../../harness/checkers/transactions/search/witness.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { rwRegister } from '../../../../harness/specs/txn.ts';
import { agreesOn } from '../fuzz.ts';
import { drawFrom, type Draw } from '../randomHistory.ts';
import { repetitiveHistory, smallHistory, tangle } from './blindWrites.ts';
import {
  noPrecedence,
  realtimePrecedence,
  sessionPrecedence,
  txnsOf,
  type Precedence,
  type Txn,
} from './bruteForce.ts';
import type { Micro } from './databases.ts';
import { hasOrder } from './everyOrder.ts';

const tape = fc.array(fc.nat({ max: 1 << 20 }), { minLength: 40, maxLength: 120 });
/** Three properties of six levels share two seconds of `npm test`. */
const runs = 250;

const precedences = { none: noPrecedence, process: sessionPrecedence, realtime: realtimePrecedence } as const;
const levels: readonly (readonly [IsolationLevel, boolean, keyof typeof precedences])[] = [
  ['serializable', false, 'none'],
  ['strong-session-serializable', false, 'process'],
  ['strict-serializable', false, 'realtime'],
  ['snapshot-isolation', true, 'none'],
  ['strong-session-snapshot-isolation', true, 'process'],
  ['strong-snapshot-isolation', true, 'realtime'],
];

/** Converts a part to standalone transactions. Each value is the number of its writer. */
function txnsOfPart(part: Part, { row, operations }: Footprints): Txn[] {
  return part.map(({ txn, reads, writes }) => {
    const at = row[txn] ?? 0;
    const end = operations.end[at] ?? 0;
    const isOk = end !== 0x7fffffff;
    const micros: Micro[] = [
      ...reads.map(({ key, from }): Micro => ['r', `k${key}`, from < 0 ? null : from]),
      ...writes.map((key): Micro => ['w', `k${key}`, txn]),
    ];
    return {
      id: txn,
      process: operations.process[at] ?? 0,
      start: operations.start[at] ?? 0,
      end: isOk ? end : Infinity,
      isOk,
      micros,
      value: null,
    };
  });
}

function assertAgrees(history: readonly Op[]): void {
  const columns = History.of(history);
  const txns = txnsOf(history);
  for (const [level, isSnapshot, order] of levels) {
    const before: Precedence = precedences[order];
    const expected = hasOrder(txns, isSnapshot, before);
    const { valid, anomalies, reason } = isolation(level, rwRegister).check(columns, unlimited);
    assert.equal(valid, expected, described(`${level} ${reason ?? ''}`, history));
    for (const { kind, explanation } of anomalies) {
      assert(levelsRefutedBy(kind as AnomalyKind).includes(level), `${kind} does not refute ${level}`);
      assert(explanation.length > 0);
    }
    const analysis = analysisOf(columns, 'registers', unlimited);
    if (expected || analysis.findings.kept.length > 0) continue;
    // The shrunk refutation must be a violation on its own.
    const whole = footprintsOf(analysis);
    const outcome = searchOrder(whole, { isSnapshot, order }, unlimited);
    assert(outcome !== 'unknown' && 'refutedBy' in outcome);
    const { part, promise } = smallestRefutation(whole, outcome.refutedBy, { isSnapshot, order }, unlimited);
    assert(!hasOrder(txnsOfPart(part, whole), promise.isSnapshot, precedences[promise.order]));
  }
}

/** Repeated values may make the result unknown, but any definite result must be correct. */
function assertSound(history: readonly Op[]): void {
  const columns = History.of(history);
  const txns = txnsOf(history);
  for (const [level, isSnapshot, order] of levels) {
    const { valid, reason } = isolation(level, rwRegister).check(columns, unlimited);
    if (valid === 'unknown') assert.match(reason ?? '', /was written twice|writes null/);
    else assert.equal(valid, hasOrder(txns, isSnapshot, precedences[order]), described(level, history));
  }
}

function described(level: string, history: readonly Op[]): string {
  const events = history.map(({ process, type, value }) => `p${process} ${type} ${JSON.stringify(value)}`);
  return [level, ...events].join('\n');
}

describe('transactions with blind writes against every order', () => {
  for (const [name, make] of Object.entries<(draw: Draw) => Op[]>({ smallHistory, tangle }))
    agreesOn(
      `${name}: all levels are decided exactly, and the witness is itself a violation`,
      tape,
      (numbers) => assertAgrees(make(drawFrom(numbers))),
      runs,
    );

  agreesOn(
    'repeated values: every definite verdict is correct',
    tape,
    (numbers) => assertSound(repetitiveHistory(drawFrom(numbers))),
    runs,
  );
});
