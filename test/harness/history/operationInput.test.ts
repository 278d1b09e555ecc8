/** Porcupine's style of history and spec: operations with call and return times, and a partition hook. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { historyOf } from '../../../harness/history/eventInput.ts';
import {
  check,
  checkerOf,
  defineSpec,
  linearizable,
  unlimited,
  type Json,
  type OperationInput,
  type SpecDefinition,
} from '../../../harness/index.ts';

const write = (call: number, end: number, process = 0): OperationInput => ({
  process,
  f: 'write',
  input: 1,
  call,
  return: end,
});
const read = (call: number, end: number, process = 1): OperationInput => ({
  process,
  f: 'read',
  output: null,
  call,
  return: end,
});
const validity = (...operations: OperationInput[]): unknown => check(operations, { spec: 'register' }).valid;

describe('operations with call and return times', () => {
  it('are concurrent if they touch, unless one client performed both', () => {
    assert.equal(validity(read(3, 4), write(1, 2)), false);
    assert.equal(validity(read(2, 4), write(1, 2)), true);
    assert.equal(validity(read(2, 4, 0), write(1, 2)), false);
  });

  it('keep BigInt times exact, and count them from the first call', () => {
    const at = 2n ** 62n;
    const operations = [
      { ...write(0, 0), call: at, return: at + 1n },
      { ...read(0, 0), call: at + 2n, return: at + 5n },
    ];
    assert.equal(validity(...operations), false);
    assert.deepEqual([...historyOf(operations).events.timeNs], [0, 1, 2, 5]);
  });

  it('may take effect late if they have no return, even after their client has moved on', () => {
    const lost = { process: 0, f: 'write', input: 1, call: 1 };
    const reads = [read(2, 3, 0), { ...read(4, 5, 0), output: 1 }];
    assert.equal(validity(lost, ...reads), true);
    assert.equal(check([lost, ...reads], { spec: 'register', guarantee: 'sequential' }).valid, true);
    assert.equal(validity({ ...lost, return: 1, outcome: 'fail' }, ...reads), false);
  });

  it('prove nothing about sessions without processes', () => {
    const anonymous = [write(1, 2), read(3, 4)].map(({ process: _, ...operation }) => operation);
    assert.equal(validity(...anonymous), false);
    assert.equal(check(anonymous, { spec: 'register', guarantee: 'sequential' }).valid, 'unknown');
  });

  it('of different clients are ordered exactly when one returns before the other is called', async () => {
    const intervals = fc.array(fc.tuple(fc.nat(2), fc.nat(6), fc.nat(2)), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(intervals, (all) => {
        const given = all.map(([process, call, length], input) => ({
          ...write(call, call + length, process),
          input,
        }));
        const stored = [...historyOf(given).pairs()].map(({ invocation, completion }) => ({
          ...(given[invocation.value as number] as Required<OperationInput>),
          from: invocation.index,
          to: completion?.index ?? NaN,
        }));
        assert.equal(stored.length, given.length);
        for (const one of stored)
          for (const other of stored)
            if (one.process !== other.process) assert.equal(one.to < other.from, one.return < other.call);
      }),
      { seed: 24, numRuns: 1_000 },
    );
  });

  it('are rejected with their position if malformed', () => {
    for (const [wrong, message] of [
      [{ return: 0 }, /^operation 1: it returns at 0, before its call at 3$/],
      [{ call: 'now' }, /^operation 1: call must be a number or a BigInt, not now$/],
      [{ ouput: 1 }, /^operation 1: unknown field 'ouput'; did you mean output\?/],
      [{ output: new Date(0) }, /^operation 1: the value contains a Date/],
      [{ type: 'ok' }, /^operation 1: expected an object with the fields "f" and "call"/],
    ] as const)
      assert.throws(() => validity(write(1, 2), { ...read(3, 4), ...wrong } as OperationInput), { message });
  });
});

describe('a spec with hooks', () => {
  const definition: SpecDefinition<Json> = {
    name: 'cells',
    init: null,
    step(state, { f, value }, output) {
      if (f === 'store') return (value as Json[])[1] ?? null;
      return output === 'unknown' || output.value === state ? state : 'inconsistent';
    },
    partition: ({ value }) => (value as string[])[0] as string,
    describeState: (state) => `cell=${JSON.stringify(state)}`,
  };
  const spec = defineSpec(definition);
  const loading = (output: number): OperationInput[] => [
    { process: 0, f: 'store', input: ['x', 1], call: 0, return: 1 },
    { process: 0, f: 'store', input: ['y', 2], call: 2, return: 3 },
    { process: 0, f: 'load', input: ['x'], output, call: 4, return: 5 },
  ];

  it('has one state for each partition, through every entry point', () => {
    for (const output of [1, 2]) {
      assert.equal(check(loading(output), { spec }).valid, output === 1);
      for (const checker of [linearizable(spec), checkerOf('sequential', { spec })])
        assert.equal(checker?.check(historyOf(loading(output)), unlimited).valid, output === 1);
    }
  });

  it('names the partition and describes the states of a violation', () => {
    const [anomaly] = check(loading(2), { spec }).anomalies;
    assert.deepEqual([anomaly?.key, anomaly?.prefix], ['x', [{ op: 0, state: 'cell=1' }]]);
  });

  it('keeps its verdict if a description throws, but not if the partition is wrong', () => {
    const describeState = (): string => assert.fail('no words');
    const { valid, anomalies } = check(loading(2), { spec: defineSpec({ ...definition, describeState }) });
    assert.deepEqual([valid, anomalies[0]?.prefix?.[0]?.state], [false, '(cannot be described: no words)']);
    assert.throws(() => check([{ f: 'load', input: [], call: 0 }], { spec }), {
      message: 'event 0: partition failed: the function must return a string or a number, not undefined',
    });
    assert.throws(() => defineSpec({ ...definition, byKey: false }), /`byKey` cannot be false/);
  });
});
