/** Steps that return a verdict instead of a state. */
import assert from 'node:assert/strict';
import { defineSpec, type SpecDefinition } from '../../../harness/specs/define.ts';
import { check } from '../../../harness/check/library.ts';
import type { Json } from '../../../harness/base/json.ts';

/** The result for a put of `written` followed by a get of `read`. */
function result(
  definition: Omit<SpecDefinition<Json>, 'name'>,
  written: Json,
  read: Json,
): ReturnType<typeof check> {
  return check(
    [
      { process: 0, type: 'invoke', f: 'put', value: written },
      { process: 0, type: 'ok', f: 'put', value: written },
      { process: 0, type: 'invoke', f: 'get', value: null },
      { process: 0, type: 'ok', f: 'get', value: read },
    ],
    { spec: defineSpec({ name: 'cell', ...definition }) },
  );
}

type Step = SpecDefinition<Json>['step'];
const sees = (output: Parameters<Step>[2], value: Json): boolean =>
  output === 'unknown' || output.value === value;

describe('a step that returns a verdict', () => {
  const mistakes: Readonly<Record<string, Step>> = {
    'a pair': (state, { f, value }, output) => (f === 'put' ? [true, value] : [sees(output, state), state]),
    false: (state, { f, value }, output) => (f === 'put' ? value : sees(output, state) && state),
  };
  for (const [name, step] of Object.entries(mistakes))
    it(`is reported if it is ${name}`, () => {
      for (const init of [0, null])
        for (const observers of [[], ['get']]) {
          const { valid, checkers } = result({ init, observers, step }, 1, 99);
          assert.equal(valid, 'unknown');
          assert.match(
            checkers['linearizable']?.reason ?? '',
            /must return the next state or 'inconsistent'/,
          );
        }
    });

  it('is not suspected where states are booleans or pairs', () => {
    const cell =
      (stored: (value: Json, state: Json) => Json, loaded: (state: Json) => Json): Step =>
      (state, { f, value }, output) =>
        f === 'put' ? stored(value, state) : sees(output, loaded(state)) ? state : 'inconsistent';
    const at =
      (index: number) =>
      (state: Json): Json =>
        (state as readonly Json[] | null)?.[index] ?? null;
    const specs: readonly (readonly [init: Json, step: Step, value: Json])[] = [
      [
        0,
        cell(
          (value) => value,
          (state) => state,
        ),
        false,
      ],
      [[false, 0], cell((value) => [true, value], at(1)), 1],
      [null, cell((value) => [true, value], at(1)), 1],
      [[], cell((value, state) => [value, state], at(0)), true],
    ];
    for (const [init, step, value] of specs) {
      assert.equal(result({ init, step, observers: ['get'] }, value, value).valid, true);
      assert.equal(result({ init, step, observers: ['get'] }, value, 99).valid, false);
    }
  });
});
