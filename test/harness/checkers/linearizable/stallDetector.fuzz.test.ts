import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { StallDetector } from '../../../../harness/checkers/linearizable/stallDetector.ts';
import { partsOf } from '../../../../harness/checkers/linearizable/parts.ts';
import { between } from '../../../../harness/checkers/linearizable/problem.ts';
import { Search } from '../../../../harness/checkers/linearizable/search.ts';
import { searchOf } from '../../../../harness/checkers/linearizable/searchOf.ts';
import { registerHistory } from '../../../../harness/selfbench/checkers/registerHistory.ts';
import { nodeBudget } from '../../../../harness/checkers/budget.ts';
import { linearizable } from '../../../../harness/checkers/linearizable/linearizable.ts';
import { withTimeouts } from '../../../../harness/selfbench/checkers/timeouts.ts';
import { withCorruptedRead } from '../../../../harness/selfbench/checkers/corruptRead.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { casRegister } from '../../../../harness/specs/register.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';
import { agreesOn } from '../fuzz.ts';
import { behaviours, correctHistory, drawFrom, corrupted, type HistoryShape } from '../randomHistory.ts';

const whole = { wordsLeft: 1 << 26 };

function newSearch(history: History, spec: SequentialSpec = casRegister): Search {
  return searchOf(history, partsOf(history, spec).rowsOf(0), spec, undefined, { ...whole });
}

function finished(search: Search): Search {
  while (search.status === 'searching') search.run(1_000);
  return search;
}

describe('refuting a search from its last operations', () => {
  const shape: HistoryShape = { operations: 18, processes: 4, keys: 1, crashOneIn: 8, failOneIn: 10 };
  const few = behaviours.filter(({ spec }) => ['cas-register', 'register', 'lock'].includes(spec.name));
  const seen = { refuted: 0, possible: 0 };
  for (const [at, behaviour] of few.entries())
    agreesOn(
      `implies that the full search fails too (${behaviour.spec.name}, workload ${at})`,
      fc.tuple(fc.array(fc.nat(0xffff), { minLength: 220, maxLength: 260 }), fc.nat(0xffff)),
      ([tape, cutAt]) => {
        const draw = drawFrom(tape);
        const corruptions = 1 + draw(6);
        const history = History.of(corrupted(correctHistory(behaviour, draw, shape), draw, corruptions));
        if (partsOf(history, behaviour.spec).count === 0) return;
        const search = finished(newSearch(history, behaviour.spec));
        const { window, problem, automaton } = search;
        if (window.count < 2) return;
        // Pick two completions, and check whether the operations between them can reach the later one.
        const cut = 1 + (cutAt % (window.count - 1));
        const last = cut + ((cutAt >>> 5) % (window.count - cut));
        const since = window.end[cut - 1] ?? 0;
        const part = between(problem, since, window.end[last] ?? 0);
        const near = (reusesOpen: boolean): Search =>
          finished(new Search(automaton, part, { ...whole }, { limit: last + 1 - cut, since, reusesOpen }));
        if ([false, true].every((reusesOpen) => near(reusesOpen).status === 'linearizable')) seen.possible++;
        else {
          seen.refuted++;
          const until = finished(new Search(automaton, problem, { ...whole }, { limit: last + 1 }));
          assert.equal(until.status, 'not-linearizable', JSON.stringify({ cut, last }));
        }
      },
      400,
    );
  it('succeeds on some generated histories and fails on others', () => {
    assert(seen.refuted > 0 && seen.possible > 0, JSON.stringify(seen));
  });
});

describe('a stuck search', () => {
  const longHistory = (seed: number): History =>
    registerHistory({ operations: 4_000, clients: 8, keys: 1, values: 5, seed });

  /** Runs a search with stall detection. */
  function watched(search: Search): Search {
    const detector = new StallDetector(search);
    while (search.status === 'searching') {
      search.run(64);
      if (search.status === 'searching') detector.poll();
    }
    return search;
  }

  it('is refuted in less than half the nodes, at the same completion', () => {
    for (let seed = 1; seed <= 6; seed++) {
      const history = withCorruptedRead(longHistory(seed));
      const exhaustive = finished(newSearch(history));
      const search = watched(newSearch(history));
      assert.equal(exhaustive.status, 'not-linearizable');
      assert.equal(search.status, 'not-linearizable');
      assert.equal(search.farthest, exhaustive.farthest);
      assert(search.nodes * 2 < exhaustive.nodes, `${search.nodes} of ${exhaustive.nodes}`);
    }
  });

  it('is refuted soon although many timeouts came before', () => {
    const load = { operations: 30_000, clients: 10, keys: 1, values: 5, seed: 1 };
    const history = withCorruptedRead(registerHistory(load), withTimeouts);
    assert.equal(linearizable(casRegister).check(history, nodeBudget(300_000)).valid, false);
  });

  it('is never refuted if the history is linearizable', () => {
    for (let seed = 1; seed <= 3; seed++)
      assert.equal(watched(newSearch(longHistory(seed))).status, 'linearizable');
  });
});
