/** The laws of sequential specs on which the search relies, for every spec. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { nameOfValue } from '../../../harness/specs/describe.ts';
import type { Output, SequentialSpec } from '../../../harness/specs/spec.ts';
import type { Json } from '../../../harness/base/json.ts';
import { behaviours, drawFrom } from '../checkers/randomHistory.ts';

describe('every sequential spec', () => {
  const tapes = fc.array(fc.nat(0xffff), { minLength: 30, maxLength: 40 });

  /** Calls `visit` with reachable states, each with an operation and its correct output. */
  function walk(
    behaviour: (typeof behaviours)[number],
    tape: readonly number[],
    visit: (state: unknown, asked: { f: string; value: Json }, output: Output, next: unknown) => void,
  ): void {
    const { spec } = behaviour;
    const draw = drawFrom(tape);
    let state = spec.init();
    for (let step = 1; step <= 8; step++) {
      const asked = behaviour.input(draw, step);
      const output = { value: behaviour.answer(state, asked) };
      const next = spec.step(state, asked, output);
      assert(next !== 'inconsistent', `${spec.describe(asked, output)} in ${spec.nameOf(state)}`);
      visit(state, asked, output, next);
      state = next;
    }
  }

  const holds = (
    law: string,
    check: (spec: SequentialSpec) => Parameters<typeof walk>[2],
    among = behaviours,
  ): void => {
    it(law, async () => {
      for (const behaviour of among)
        await fc.assert(
          fc.property(tapes, (tape) => walk(behaviour, tape, check(behaviour.spec))),
          { seed: 5, numRuns: 200 },
        );
    });
  };

  holds('does not mutate its states', (spec) => (state, asked, output) => {
    const before = JSON.stringify(state);
    spec.step(state, asked, output);
    spec.step(state, asked, 'unknown');
    assert.equal(JSON.stringify(state), before);
  });

  holds('has observers that never change the state', (spec) => (state, asked, _, next) => {
    if (!spec.observers.includes(asked.f)) return;
    assert.equal(spec.nameOf(next), spec.nameOf(state));
    assert.equal(spec.nameOf(spec.step(state, asked, 'unknown')), spec.nameOf(state));
  });

  holds(
    'applies the same state change when the output is unknown',
    (spec) => (state, asked, _, next) => {
      if (spec.nameOf(next) === spec.nameOf(state)) return;
      assert.equal(spec.nameOf(spec.step(state, asked, 'unknown')), spec.nameOf(next));
    },
    behaviours.filter(({ tells }) => !tells),
  );

  it('still allows a sequence when some outputs are unknown', async () => {
    for (const behaviour of behaviours)
      await fc.assert(
        fc.property(tapes, fc.array(fc.boolean(), { minLength: 8, maxLength: 8 }), (tape, isAnswered) => {
          const { spec } = behaviour;
          let [known, at] = [spec.init(), 0];
          walk(behaviour, tape, (state, asked, output, next) => {
            const hasEffect = !spec.observers.includes(asked.f) && spec.nameOf(state) !== spec.nameOf(next);
            const isTold = isAnswered[at++] === true || !hasEffect;
            known = spec.step(known, asked, isTold ? output : 'unknown');
            const what = `${spec.name}: ${spec.describe(asked, output)} in ${spec.nameOf(state)}`;
            assert.notEqual(known, 'inconsistent', what);
          });
        }),
        { seed: 5, numRuns: 200 },
      );
  });

  it('has footprints that match its steps, for every state and output', async () => {
    for (const behaviour of behaviours.filter(({ spec }) => spec.footprint !== undefined))
      await fc.assert(
        fc.property(tapes, (tape) => {
          const { spec } = behaviour;
          const states: unknown[] = [];
          const done: { asked: { f: string; value: Json }; output: Output }[] = [];
          walk(behaviour, tape, (state, asked, output) => {
            states.push(state);
            done.push({ asked, output }, { asked, output: 'unknown' });
          });
          for (const state of states)
            for (const { asked, output } of done) assertKept(spec, state, asked, output);
        }),
        { seed: 5, numRuns: 200 },
      );
  });

  /** Compares a step with the footprint of the operation. */
  function assertKept(
    spec: SequentialSpec,
    state: unknown,
    asked: { f: string; value: Json },
    output: Output,
  ): void {
    const print = spec.footprint?.(asked, output) ?? {};
    const name = spec.nameOf(state);
    const isNeeded = !('needs' in print) || spec.nameOf(print.needs) === name;
    const fits = isNeeded && !('avoids' in print && spec.nameOf(print.avoids) === name);
    const next = spec.step(state, asked, output);
    const what = `${spec.describe(asked, output)} in ${name}`;
    assert.equal(next !== 'inconsistent', fits, what);
    if (next === 'inconsistent') return;
    if (print.grows) assert(spec.pathOf?.(next).startsWith(spec.pathOf(state)), what);
    else assert.equal(spec.nameOf(next), 'leaves' in print ? spec.nameOf(print.leaves) : name, what);
  }

  it('gives two values the same name exactly if they are equal', async () => {
    const value = fc.jsonValue({ maxDepth: 2 }) as fc.Arbitrary<Json>;
    await fc.assert(
      fc.property(value, value, (a, b) => {
        let areEqual = true;
        try {
          assert.deepStrictEqual(JSON.parse(JSON.stringify(a)), JSON.parse(JSON.stringify(b)));
        } catch {
          areEqual = false;
        }
        assert.equal(nameOfValue(a) === nameOfValue(b), areEqual);
      }),
      { seed: 5, numRuns: 500 },
    );
  });
});
