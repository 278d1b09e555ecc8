import assert from 'node:assert/strict';
import { check, CheckError, type CheckOptions } from '../../../harness/verdict/check.ts';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import type { Checker } from '../../../harness/checkers/checker.ts';
import type { EventInput } from '../../../harness/history/eventInput.ts';
import { readHistory } from '../../../harness/engine/check/library.ts';
import { type Op } from '../../../harness/contract/event.ts';
import { specs } from '../../../harness/specs/index.ts';
import type { SequentialSpec } from '../../../harness/specs/spec.ts';
import { defineSpec } from '../../../harness/specs/define.ts';
import type { Json } from '../../../nodes/kernel/wire.ts';
import { parseDrawing } from '../checkers/notation.ts';

const drawn = (drawing: string): readonly Op[] => parseDrawing(drawing).history;

const stale = drawn('p0  |- x: write 1 -|  |- x: write 2 -|  |- x: read -> 1 -|');
const fine = drawn('p0  |- x: write 1 -|  |- x: read -> 1 -|  |- x: read -x');

const never: Checker = {
  name: 'never',
  meaning: '',
  check: () => ({ valid: 'unknown', anomalies: [], reason: 'who knows', stats: {} }),
};

describe('check', () => {
  it('says that nothing is wrong, and what held', () => {
    const { valid, operations, levels, anomalies } = check(fine, { spec: 'register' });
    assert.deepEqual([valid, operations, anomalies], [true, { ok: 2, fail: 1, info: 0 }, []]);
    assert.deepEqual(levels, {
      held: ['linearizable'],
      violated: [],
      undecided: [],
      strongestHeld: ['linearizable'],
    });
  });

  it('proves what is wrong, with a minimal sub-history', () => {
    const { valid, levels, anomalies } = check(stale, { spec: 'register', guarantee: 'linearizable' });
    assert.deepEqual([valid, levels.violated], [false, ['linearizable']]);
    const [{ checker, kind, minimal } = { checker: '', kind: '', minimal: [] }] = anomalies;
    assert.deepEqual([checker, kind, minimal], ['linearizable', 'non-linearizable', [0, 1, 2, 3, 4, 5]]);
  });

  it('measures how stale reads were where something is violated, in time only if events have times', () => {
    const stats = check(stale, { spec: 'register' }).checkers['staleness']?.stats;
    assert.deepEqual([stats?.['staleReads'], stats?.['leastK']], [1, 2]);
    assert((stats?.['ageMaxMs'] ?? 0) > 0);
    const untimed = stale.map(({ process, type, f, key = 'x', value }) => ({ process, type, f, key, value }));
    assert.equal(check(untimed, { spec: 'register' }).checkers['staleness']?.stats['ageMaxMs'], undefined);
    assert.equal(check(fine, { spec: 'register' }).checkers['staleness'], undefined);
  });

  it('asks for the strongest level on request, and says which held if it did not', () => {
    const { valid, levels } = check(stale, { spec: 'register', guarantee: 'strongest' });
    assert.equal(valid, false);
    assert(levels.violated.includes('linearizable'));
    assert(levels.held.length + levels.violated.length + levels.undecided.length > 5);
    assert.deepEqual(check(stale, { spec: 'register' }).levels.violated, ['linearizable']);
  });

  it('judges several levels at once', () => {
    const guarantee = ['linearizable', 'strict-serializable'] as const;
    const { levels, checkers } = check(fine, { spec: 'register', guarantee });
    assert.deepEqual(new Set(levels.held), new Set(guarantee));
    for (const level of guarantee) assert.equal(checkers[level]?.valid, true);
  });

  it('takes another initial value, and another meaning of answers', () => {
    const first = drawn('p0  |- x: read -> 7 -|');
    assert.equal(check(first, { spec: 'register' }).valid, false);
    assert.equal(check(first, { spec: 'register', initial: 7 }).valid, true);
    assert.throws(
      () => check([], { spec: 'unique-ids', initial: 7 }),
      /CheckError: unique-ids always starts empty/,
    );
    assert.throws(() => check([], { spec: 'set', initial: 7 }), /CheckError: invalid initial value for set/);
    const nothing = drawn('p0  |- x: write 1 -|  |- x: read -> null -|');
    assert.equal(check(nothing, { spec: 'register' }).valid, false);
    assert.equal(check(nothing, { spec: 'register', nilRead: 'unknown' }).valid, true);
    const mismatch = drawn('p0  |- x: write 1 -|  |- x: cas [1, 2] -x');
    assert.equal(check(mismatch, { spec: 'cas-register' }).valid, true);
    assert.equal(check(mismatch, { spec: 'cas-register', failedCas: 'constrain' }).valid, false);
  });

  it('refuses options that there are not, and says which may be meant', () => {
    const spelt = (options: object): unknown => check(fine, { spec: 'register', ...options });
    assert.throws(
      () => spelt({ guarentee: 'pram' }),
      /CheckError: unknown option 'guarentee'; did you mean guarantee\?/,
    );
    assert.throws(
      () => spelt({ depth: 1 }),
      /unknown option 'depth'; the options are spec, guarantee, initial, budget/,
    );
    assert.throws(() => spelt({ ownWrites: 'no' }), /ownWrites must be seen or unseen, not 'no'/);
    assert.doesNotThrow(() => spelt({ depth: undefined, nilRead: undefined }));
    assert.throws(() => readHistory('a.jsonl', { fromat: 'edn' } as object), /did you mean format/);
  });

  it('takes a spec of your own', () => {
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

  it('takes a spec that is defined by its steps alone', () => {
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

  it('runs further checkers', () => {
    const { valid, checkers } = check(fine, { spec: 'register', checkers: [never] });
    assert.deepEqual([valid, checkers['never']?.reason], ['unknown', 'who knows']);
  });

  it('is undecided when the budget is used up, whatever form it has', () => {
    const history = drawn('p0  |- x: write 1 -|  |- x: read -> 1 -|\np1  |- x: write 1 -|  |- x: write 2 -|');
    for (const budget of [0, nodeBudget(0), { spend: () => false }])
      assert.equal(check(history, { spec: 'register', budget }).valid, 'unknown');
    assert.equal(check(history, { spec: 'register', budget: unlimited }).valid, true);
  });

  it('takes a bank whose accounts nobody opens for one that held something before', () => {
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

  it('judges the empty history', () => {
    for (const { name } of specs) assert.notEqual(check([], { spec: name }).valid, false, name);
  });

  for (const [name, options, message] of [
    [
      'a spec that there is not',
      { spec: 'heap' },
      /unknown spec 'heap'; available specs: register, cas-register/,
    ],
    ['no spec', { spec: undefined }, /spec is required; available specs: register, cas-register/],
    ['a misspelt spec', { spec: 'regsiter' }, /unknown spec 'regsiter'; did you mean 'register'/],
    [
      'a level that there is not',
      { guarantee: 'eventual' },
      /unknown guarantee 'eventual'; available guarantees: strict-serial/,
    ],
    [
      'a level of other objects',
      { guarantee: 'mutual-exclusion' },
      /register histories cannot be .* linearizable/,
    ],
    ['a meaning that there is not', { nilRead: 'maybe' }, /nilRead must be value or unknown, not 'maybe'/],
    ['another one', { failedCas: 'ignore' }, /failedCas must be drop or constrain, not 'ignore'/],
    ['two checkers of one name', { checkers: [never, never] }, /two checkers are named 'never'/],
    [
      'a checker with the name of a level that is asked',
      { checkers: [{ ...never, name: 'linearizable' }] },
      /two checkers are named 'linearizable'/,
    ],
    ['no number of nodes', { budget: NaN }, /budget must be a non-negative number of search nodes, not NaN/],
  ] as const)
    it(`refuses ${name}`, () => {
      const given = { spec: 'register', ...options } as unknown as CheckOptions;
      assert.throws(
        () => check(fine, given),
        (error) => error instanceof CheckError && message.test(error.message),
      );
    });

  it('says which option is none of its kind', () => {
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
