/** Read atomic and causal consistency of transactions against every order of commits. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import { visibility, visibilityLevels } from '../../../../harness/checkers/transactions/visibility/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { listAppend, rwRegister } from '../../../../harness/specs/txn.ts';
import { agreesOn } from '../fuzz.ts';
import { drawFrom } from '../randomHistory.ts';
import { smallHistory, tangle } from './blindWrites.ts';
import { txnsOf } from './bruteForce.ts';
import { record, corrupted, type Isolation } from './databases.ts';
import { hasCommitOrder } from './everyCommitOrder.ts';
import { hasListOrder } from './everyListOrder.ts';

const tape = fc.array(fc.nat({ max: 1 << 20 }), { minLength: 40, maxLength: 120 });

describe('visibility levels against every commit order', () => {
  for (const [name, make] of Object.entries({ smallHistory, tangle }))
    agreesOn(
      `${name}: all levels are decided exactly`,
      tape,
      (numbers) => {
        const history = make(drawFrom(numbers));
        for (const level of visibilityLevels) {
          const { valid, anomalies } = visibility(level, rwRegister).check(History.of(history), unlimited);
          const expected = hasCommitOrder(txnsOf(history), level === 'transactional-causal');
          const events = history.map(
            ({ process, type, value }) => `p${process} ${type} ${JSON.stringify(value)}`,
          );
          const explanations = anomalies.map(({ kind, explanation }) => `${kind}: ${explanation}`);
          assert.equal(valid, expected, [level, ...events, ...explanations].join('\n'));
          for (const { ops, explanation } of anomalies) assert(ops.length > 0 && explanation.length > 0);
        }
      },
      300,
    );

  const isolations: readonly Isolation[] = ['locking', 'snapshot', 'committed', 'arbitrary'];
  agreesOn(
    'lists: all levels are decided exactly, except where definitions disagree',
    tape,
    (numbers) => {
      const draw = drawFrom(numbers);
      const shape = {
        held: 'lists',
        transactions: 2 + draw(5),
        processes: 2 + draw(3),
        keys: 1 + draw(3),
        micros: 4,
        crashOneIn: draw(2) * 5,
        failOneIn: draw(2) * 5,
        processesGoOn: draw(2) === 1,
      } as const;
      const history = corrupted(record(isolations[draw(4)] ?? 'locking', shape, draw), draw, draw(3));
      for (const level of visibilityLevels) {
        const isCausal = level === 'transactional-causal';
        const { valid, anomalies } = visibility(level, listAppend).check(History.of(history), unlimited);
        const [whole, last] = [false, true].map((isLastOnly) =>
          hasListOrder(txnsOf(history), { isCausal, isLastOnly }),
        );
        const expected = whole || (!isCausal && last ? 'unknown' : false);
        const events = history.map(
          ({ process, type, value }) => `p${process} ${type} ${JSON.stringify(value)}`,
        );
        const explanations = anomalies.map(({ kind, explanation }) => `${kind}: ${explanation}`);
        assert.equal(valid, expected, [level, ...events, ...explanations].join('\n'));
      }
    },
    400,
  );
});
