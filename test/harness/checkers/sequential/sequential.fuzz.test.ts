import assert from 'node:assert/strict';
import { nodeBudget, unlimited } from '../../../../harness/checkers/budget.ts';
import { findingsOf } from '../../../../harness/checkers/causal/findings.ts';
import { readsFromOf } from '../../../../harness/checkers/readsFrom.ts';
import { coherenceViolations } from '../../../../harness/checkers/sequential/coherence.ts';
import { Search } from '../../../../harness/checkers/sequential/search.ts';
import { sequential } from '../../../../harness/checkers/sequential/sequential.ts';
import { specProblem } from '../../../../harness/checkers/sequential/specProblem.ts';
import { valueProblem } from '../../../../harness/checkers/sequential/valueProblem.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { casRegister } from '../../../../harness/specs/register.ts';
import { accessesOf, isSequential, type Access } from '../causal/definitions.ts';
import { sessionHistories } from '../causal/randomSessions.ts';
import { agreesOn } from '../fuzz.ts';

const shape = { operationsMax: 7, processesMax: 4, keysMax: 2, openOneIn: 6, withCas: true };

function holds(history: readonly Op[]): boolean | 'unknown' {
  return sequential(casRegister).check(History.of(history), unlimited).valid;
}

/** Replays an order: each operation must appear at most once, in session order, and see the current value. */
function assertLegal(search: Search, history: History): void {
  const { problem } = search;
  const values = new Map<string, unknown>();
  const position = problem.sessionStart.slice(0, problem.sessionCount);
  for (const id of search.order) {
    const session = problem.session[id] ?? 0;
    assert.equal(position[session], id);
    position[session] = id + 1;
    const { invocation, completion } = history.operation(problem.row[id] ?? 0);
    const { f, key = '', value } = invocation;
    const current = values.get(key) ?? null;
    if (f === 'read') assert.deepEqual(current, completion?.value);
    else if (f === 'write') values.set(key, value);
    else {
      const [from, to] = value as unknown as readonly [unknown, unknown];
      assert.deepEqual(current, from);
      values.set(key, to);
    }
  }
  for (const [session, at] of position.entries())
    for (let id = at; id < (problem.sessionStart[session + 1] ?? 0); id++)
      assert.equal(problem.isOptional[id], 1);
}

describe('sequential consistency agrees with its definition', () => {
  agreesOn('with unique values', sessionHistories(shape), (history) => {
    assert.equal(holds(history), isSequential(accessesOf(history)));
  });

  agreesOn('with repeated values', sessionHistories({ ...shape, withRepeats: true }), (history) => {
    assert.equal(holds(history), isSequential(accessesOf(history)));
  });

  agreesOn(
    'when the search is resumed repeatedly on small budgets',
    sessionHistories({ ...shape, withRepeats: true }),
    (history) => {
      const columns = History.of(history);
      const checker = sequential(casRegister);
      const verdicts = Array.from({ length: 40 }, (_, at) =>
        checker.check(columns, nodeBudget(2 ** (at / 2))),
      );
      const decided = new Set(verdicts.map(({ valid }) => valid).filter((valid) => valid !== 'unknown'));
      assert.deepEqual([...decided], [isSequential(accessesOf(history))]);
    },
  );

  agreesOn(
    'with many open operations, which the first search uses sparingly',
    sessionHistories({ ...shape, openOneIn: 2, withRepeats: true }),
    (history) => {
      const expected = isSequential(accessesOf(history));
      const sparing = new Search(specProblem(History.of(history), casRegister, undefined), {
        isSparing: true,
      });
      sparing.run(unlimited);
      assert.ok(sparing.status !== 'found' || expected);
      assert.equal(holds(history), expected);
    },
  );

  agreesOn('for each key, without a search', sessionHistories({ ...shape, openOneIn: 0 }), (history) => {
    const readsFrom = readsFromOf(History.of(history), casRegister, undefined);
    assert(readsFrom);
    const findings = findingsOf(readsFrom, unlimited);
    assert(findings);
    if (findings.isCyclic || readsFrom.thinAir.length > 0) return;
    const accesses = accessesOf(history);
    const keys = new Set(accesses.map(({ key }) => key));
    const ofKey = (key: string): Access[] => accesses.filter((access) => access.key === key);
    assert.equal(
      coherenceViolations(readsFrom).length === 0,
      [...keys].every((key) => isSequential(ofKey(key))),
    );
  });

  agreesOn(
    'every order that a search finds is legal',
    sessionHistories({ ...shape, operationsMax: 12 }),
    (history) => {
      const columns = History.of(history);
      const bySpec = new Search(specProblem(columns, casRegister, undefined));
      bySpec.run(nodeBudget(100_000));
      if (bySpec.status === 'found') assertLegal(bySpec, columns);
      const readsFrom = readsFromOf(columns, casRegister, undefined);
      assert(readsFrom);
      const findings = findingsOf(readsFrom, unlimited);
      if (!findings?.isConvergent || findings.initial.length > 0 || readsFrom.thinAir.length > 0) return;
      const byValue = new Search(valueProblem(findings));
      byValue.run(unlimited);
      if (byValue.status === 'found') assertLegal(byValue, columns);
      assert.equal(byValue.status, bySpec.status);
    },
  );
});
