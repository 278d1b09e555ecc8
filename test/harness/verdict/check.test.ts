import assert from 'node:assert/strict';
import { check } from '../../../harness/check/library.ts';
import { CheckError, type CheckOptions } from '../../../harness/verdict/check.ts';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import type { UserChecker } from '../../../harness/checkers/checker.ts';
import type { EventInput } from '../../../harness/history/eventInput.ts';
import { readHistory } from '../../../harness/check/library.ts';
import { type Op } from '../../../harness/contract/event.ts';
import { specs } from '../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import { defineSpec } from '../../../harness/specs/define.ts';
import type { Json } from '../../../harness/base/json.ts';
import { parseDrawing } from '../checkers/notation.ts';

const drawn = (drawing: string): readonly Op[] => parseDrawing(drawing).history;

const stale = drawn('p0  |- x: write 1 -|  |- x: write 2 -|  |- x: read -> 1 -|');
const fine = drawn('p0  |- x: write 1 -|  |- x: read -> 1 -|  |- x: read -x');

const never: UserChecker = {
  name: 'never',
  meaning: '',
  check: () => ({ valid: 'unknown', anomalies: [], reason: 'who knows', stats: {} }),
};

describe('check', () => {
  it('reports a valid history and the levels that held', () => {
    const { valid, operations, levels, anomalies } = check(fine, { spec: 'register' });
    assert.deepEqual([valid, operations, anomalies], [true, { ok: 2, fail: 1, info: 0 }, []]);
    assert.deepEqual(levels, {
      held: ['linearizable'],
      violated: [],
      undecided: [],
      strongestHeld: ['linearizable'],
    });
  });

  it('reports a violation with a minimal sub-history', () => {
    const { valid, levels, anomalies } = check(stale, { spec: 'register', guarantee: 'linearizable' });
    assert.deepEqual([valid, levels.violated], [false, ['linearizable']]);
    const [{ checker, kind, minimal } = { checker: '', kind: '', minimal: [] }] = anomalies;
    assert.deepEqual([checker, kind, minimal], ['linearizable', 'non-linearizable', [0, 1, 2, 3, 4, 5]]);
  });

  it('measures staleness after a violation, and its age only if events have times', () => {
    const stats = check(stale, { spec: 'register' }).checkers['staleness']?.stats;
    assert.deepEqual([stats?.['staleReads'], stats?.['leastK']], [1, 2]);
    assert((stats?.['ageMaxMs'] ?? 0) > 0);
    const untimed = stale.map(({ process, type, f, key = 'x', value }) => ({ process, type, f, key, value }));
    assert.equal(check(untimed, { spec: 'register' }).checkers['staleness']?.stats['ageMaxMs'], undefined);
    assert.equal(check(fine, { spec: 'register' }).checkers['staleness'], undefined);
  });

  it('finds the strongest levels that hold, only on request', () => {
    const { valid, levels } = check(stale, { spec: 'register', guarantee: 'strongest' });
    assert.equal(valid, false);
    assert(levels.violated.includes('linearizable'));
    assert(levels.held.length + levels.violated.length + levels.undecided.length > 5);
    assert.deepEqual(check(stale, { spec: 'register' }).levels.violated, ['linearizable']);
  });

  it('checks several levels at once', () => {
    const guarantee = ['linearizable', 'strict-serializable'] as const;
    const { levels, checkers } = check(fine, { spec: 'register', guarantee });
    assert.deepEqual(new Set(levels.held), new Set(guarantee));
    for (const level of guarantee) assert.equal(checkers[level]?.valid, true);
  });

  it('accepts an initial value, nilRead and failedCas', () => {
    const first = drawn('p0  |- x: read -> 7 -|');
    assert.equal(check(first, { spec: 'register' }).valid, false);
    assert.equal(check(first, { spec: 'register', initial: 7 }).valid, true);
    assert.throws(
      () => check([], { spec: 'unique-ids', initial: 7 }),
      /CheckError: unique-ids always starts empty/,
    );
    assert.throws(() => check([], { spec: 'set', initial: 7 }), /CheckError: invalid initial value for set/);
    const nothing = drawn('p0  |- x: write 1 -|  |- x: read -> null -|  |- x: read -> 1 -|');
    assert.equal(check(nothing, { spec: 'register' }).valid, false);
    assert.equal(check(nothing, { spec: 'register', nilRead: 'unknown' }).valid, true);
    const mismatch = drawn('p0  |- x: write 1 -|  |- x: cas [1, 2] -x');
    assert.equal(check(mismatch, { spec: 'cas-register' }).valid, true);
    assert.equal(check(mismatch, { spec: 'cas-register', failedCas: 'constrain' }).valid, false);
  });

  it('rejects unknown options, and suggests the closest', () => {
    const spelt = (options: object): unknown => check(fine, { spec: 'register', ...options });
    assert.throws(
      () => spelt({ guarentee: 'pram' }),
      /CheckError: unknown option 'guarentee'; did you mean guarantee\?/,
    );
    assert.throws(
      () => spelt({ depth: 1 }),
      /unknown option 'depth'; the options are spec, guarantee, initial, writeOrder, budget/,
    );
    assert.throws(() => spelt({ ownWrites: 'no' }), /ownWrites must be seen or unseen, not 'no'/);
    assert.doesNotThrow(() => spelt({ depth: undefined, nilRead: undefined }));
    assert.throws(() => readHistory('a.jsonl', { fromat: 'edn' } as object), /did you mean format/);
  });

  it('accepts a custom spec', () => {
    const spec: SequentialSpec<boolean> = {
      name: 'flag',
      meaning: 'a flag that is raised once',
      operations: [
        { f: 'raise', invoked: 'null', answered: 'null' },
        { f: 'look', invoked: 'null', answered: 'true or false' },
      ],
      init: () => false,
      step: (state, { f }, output) => {
        if (f === 'raise') return true;
        return output === 'unknown' || output.value === state ? state : 'inconsistent';
      },
      nameOf: String,
      byKey: true,
      observers: ['look'],
      describe: ({ f }) => f,
    };
    assert.equal(check(drawn('p0  |- raise -|  |- look -> true -|'), { spec }).valid, true);
    assert.equal(check(drawn('p0  |- raise -|  |- look -> false -|'), { spec }).valid, false);
  });

  it('accepts a spec created by defineSpec', () => {
    const spec = defineSpec<readonly Json[]>({
      name: 'stack',
      init: [],
      step: (state, { f, value }, output) => {
        if (f === 'push') return [...state, value];
        if (f !== 'pop') throw new TypeError(`a stack has no operation ${f}`);
        return output === 'unknown' || output.value === (state.at(-1) ?? null)
          ? state.slice(0, -1)
          : 'inconsistent';
      },
    });
    const pushed = '|- push 1 -|  |- push 2 -|';
    assert.equal(check(drawn(`p0  ${pushed}  |- pop -> 2 -|`), { spec }).valid, true);
    assert.equal(check(drawn(`p0  ${pushed}  |- pop -> 1 -|`), { spec }).valid, false);
    assert.notEqual(check(drawn('p0  |- peek -|'), { spec }).valid, true);
  });

  it('runs additional checkers', () => {
    const { valid, checkers } = check(fine, { spec: 'register', checkers: [never] });
    assert.deepEqual([valid, checkers['never']?.reason], ['unknown', 'who knows']);
  });

  it('is unknown when the budget runs out, for every form of budget', () => {
    const history = drawn('p0  |- x: write 1 -|  |- x: read -> 1 -|\np1  |- x: write 1 -|  |- x: write 2 -|');
    for (const budget of [0, nodeBudget(0), { spend: () => false }])
      assert.equal(check(history, { spec: 'register', budget }).valid, 'unknown');
    assert.equal(check(history, { spec: 'register', budget: unlimited }).valid, true);
  });

  it('treats the initial balances as unknown if a bank opens no accounts', () => {
    const reads = (...balances: readonly Json[]): EventInput[] =>
      balances.flatMap((value) => [
        { process: 0, type: 'invoke', f: 'read' },
        { process: 0, type: 'ok', f: 'read', value },
      ]);
    const valid = (...balances: readonly Json[]): unknown =>
      check(reads(...balances), { spec: 'bank' }).valid;
    assert.equal(valid({ a: 10, b: 5 }, { a: 10, b: 5 }), true);
    assert.equal(valid({ a: 10, b: 5 }, { a: 5, b: 10 }), false);
  });

  it('does not reject an empty history for any spec', () => {
    for (const { name } of specs) assert.notEqual(check([], { spec: name }).valid, false, name);
  });

  for (const [name, options, message] of [
    ['an unknown spec', { spec: 'heap' }, /unknown spec 'heap'; available specs: register, cas-register/],
    ['a missing spec', { spec: undefined }, /spec is required; available specs: register, cas-register/],
    ['a misspelt spec', { spec: 'regsiter' }, /unknown spec 'regsiter'; did you mean 'register'/],
    [
      'an unknown level',
      { guarantee: 'eventual' },
      /unknown guarantee 'eventual'; available guarantees: strict-serial/,
    ],
    [
      'a level that does not apply to the spec',
      { guarantee: 'mutual-exclusion' },
      /register histories cannot be .* linearizable/,
    ],
    ['an invalid nilRead', { nilRead: 'maybe' }, /nilRead must be value or unknown, not 'maybe'/],
    ['an invalid failedCas', { failedCas: 'ignore' }, /failedCas must be drop or constrain, not 'ignore'/],
    ['two checkers with the same name', { checkers: [never, never] }, /two checkers are named 'never'/],
    [
      'a checker named after a requested level',
      { checkers: [{ ...never, name: 'linearizable' }] },
      /two checkers are named 'linearizable'/,
    ],
    ['a budget of NaN', { budget: NaN }, /budget must be a non-negative number of search nodes, not NaN/],
  ] as const)
    it(`rejects ${name}`, () => {
      const given = { spec: 'register', ...options } as unknown as CheckOptions;
      assert.throws(
        () => check(fine, given),
        (error) => error instanceof CheckError && message.test(error.message),
      );
    });

  it('names an option that has the wrong type', () => {
    for (const [options, problem] of [
      [{ spec: null }, /spec must be the name .* defineSpec/],
      [{ spec: { name: 'x', init: () => 0, step: () => 0 } }, /spec must be the name/],
      [{ spec: 'register', budget: '5s' }, /budget must be a number of search nodes .* not "5s"/],
      [{ spec: 'register', checkers: [{ nam: 'x' }] }, /objects, each with a name and a check function/],
      [{ spec: 'register', checkers: {} }, /checkers must be an array/],
    ] as const)
      assert.throws(() => check(fine, options as never), problem);
  });
});
