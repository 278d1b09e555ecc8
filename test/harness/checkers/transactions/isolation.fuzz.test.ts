import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import {
  isolation,
  isolationLevels,
  levelsRefutedBy,
  type IsolationLevel,
} from '../../../../harness/checkers/transactions/isolation.ts';
import type { AnomalyKind } from '../../../../harness/checkers/transactions/findings.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { listAppend, rwRegister } from '../../../../harness/specs/txn.ts';
import { agreesOn } from '../fuzz.ts';
import { drawFrom } from '../randomHistory.ts';
import {
  avoids,
  noPrecedence,
  realtimePrecedence,
  sessionPrecedence,
  txnsOf,
  type Precedence,
  type Txn,
} from './bruteForce.ts';
import { hasOrder } from './everyOrder.ts';
import { record, corrupted, type Isolation } from './databases.ts';
import type { Op } from '../../../../harness/contract/event.ts';

const isolations: readonly Isolation[] = ['locking', 'snapshot', 'committed', 'uncommitted', 'arbitrary'];
/** Kept low, because three properties run in `npm test`. */
const runs = 400;
const tape = fc.array(fc.nat({ max: 1 << 20 }), { minLength: 40, maxLength: 160 });

function smallHistory(
  numbers: readonly number[],
  held: 'lists' | 'registers',
  readsBeforeWrites: boolean,
): Op[] {
  const draw = drawFrom(numbers);
  const isolated = isolations[draw(isolations.length)] ?? 'locking';
  const shape = {
    held,
    transactions: 2 + draw(4),
    processes: 2 + draw(3),
    keys: 1 + draw(2),
    micros: 3,
    crashOneIn: draw(2) * 5,
    failOneIn: draw(2) * 5,
    processesGoOn: draw(2) === 1,
    readsBeforeWrites,
  };
  return corrupted(record(isolated, shape, draw), draw, draw(3));
}

const orders: Readonly<Partial<Record<IsolationLevel, Precedence>>> = {
  'snapshot-isolation': noPrecedence,
  serializable: noPrecedence,
  'strong-session-snapshot-isolation': sessionPrecedence,
  'strong-session-serializable': sessionPrecedence,
  'strong-snapshot-isolation': realtimePrecedence,
  'strict-serializable': realtimePrecedence,
};

/** The oracle's result for a level, or undefined if it would take too long. */
function oracle(level: IsolationLevel, txns: readonly Txn[]): boolean | undefined {
  const before = orders[level] ?? noPrecedence;
  const writers = txns.filter(({ micros }) => micros.some(([f]) => f !== 'r'));
  switch (level) {
    case 'read-uncommitted':
      return undefined;
    case 'read-committed':
      return writers.length > 4 ? undefined : avoids('G1', txns);
    case 'repeatable-read':
      return writers.length > 4 ? undefined : avoids('G2-item', txns);
    case 'snapshot-isolation':
    case 'strong-session-snapshot-isolation':
    case 'strong-snapshot-isolation':
      return hasOrder(txns, true, before);
    default:
      return hasOrder(txns, false, before);
  }
}

function verdicts(history: readonly Op[], held: 'lists' | 'registers'): Map<IsolationLevel, boolean> {
  const columns = History.of(history);
  const spec = held === 'lists' ? listAppend : rwRegister;
  return new Map(
    isolationLevels.map((level) => {
      const { valid, anomalies, reason } = isolation(level, spec).check(columns, unlimited);
      assert.notEqual(valid, 'unknown', reason);
      assert.equal(valid, anomalies.length === 0);
      for (const { kind, ops, explanation } of anomalies) {
        assert(levelsRefutedBy(kind as AnomalyKind).includes(level), `${kind} does not refute ${level}`);
        assert(ops.length > 0 && explanation.length > 0);
      }
      return [level, valid === true] as const;
    }),
  );
}

function failureMessage(level: IsolationLevel, what: string, history: readonly Op[]): string {
  const events = history.map(({ process, type, value }) => `p${process} ${type} ${JSON.stringify(value)}`);
  return [`${level} ${what}`, ...events].join('\n');
}

describe('isolation levels against their definitions', () => {
  agreesOn(
    'read uncommitted is violated only if it still is after every open transaction has failed',
    tape,
    (numbers) => {
      const history = smallHistory(numbers, 'lists', false);
      const failed = history.map((op): Op => (op.type === 'info' ? { ...op, type: 'fail' } : op));
      const holds = (ops: readonly Op[]) =>
        isolation('read-uncommitted', listAppend).check(History.of(ops), unlimited).valid;
      if (holds(failed) === true)
        assert.equal(holds(history), true, failureMessage('read-uncommitted', 'may hold', history));
    },
    runs,
  );

  for (const [held, readsBeforeWrites] of [
    ['lists', false],
    ['registers', false],
    ['registers', true],
  ] as const)
    agreesOn(
      `${held}${readsBeforeWrites ? ', every write after a read of its key' : ''}: all levels are decided exactly`,
      tape,
      (numbers) => {
        const history = smallHistory(numbers, held, readsBeforeWrites);
        const txns = txnsOf(history);
        for (const [level, valid] of verdicts(history, held)) {
          const expected = oracle(level, txns);
          if (expected === undefined) continue;
          const what = expected ? 'holds, but was rejected' : 'does not hold, but was accepted';
          assert.equal(valid, expected, failureMessage(level, what, history));
        }
      },
      runs,
    );
});
