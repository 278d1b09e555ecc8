/** The boundaries of the evidence that updates had effects. sufficiency.test.ts tries it on whole runs. */
import assert from 'node:assert/strict';
import { upgradeTrial } from '../../../../harness/campaign/stored/shardTrial.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { check } from '../../../../harness/check/library.ts';
import { message } from '../../../../harness/contract/messages/index.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { evidenceOfSeed, pooledGaps, sumOfEvidence } from '../../../../harness/results/evidence/campaign.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { call, gapsIn, historyOf, read, times, write, type Step } from './runs.ts';

const writes = (count: number, more = {}): Step =>
  Array.from({ length: count }, (_, at) => write(at + 2, more)).flat();
/** By a process that wrote nothing, so that sequential consistency allows any result. */
const lagging = (step: Step): Step => step.map((op) => ({ ...op, process: 1 }));

describe('a recorded history whose reads show no update', () => {
  const nothing = lagging(read(null));
  const rows: readonly (readonly [string, boolean, ...Step[]])[] = [
    ['may miss two', true, writes(2), times(5, nothing)],
    ['may not miss three', false, writes(3), nothing],
    ['may be read before them', true, nothing, writes(3)],
    ['may be read at another key', true, writes(3, { key: 'y' }), nothing],
    ['may have written 0', true, writes(3), write(0), read(0)],
    ['needs only one read with data', true, writes(3), nothing, read(4)],
  ];
  for (const [title, passes, ...steps] of rows)
    it(title, () => {
      const { valid } = check(historyOf(steps), { spec: 'register', guarantee: 'sequential' });
      assert.equal(valid, passes ? true : 'unknown');
    });

  it('may have deleted them', () => {
    const puts = ['a', 'b', 'c'].map((value) => call('put', value));
    const steps = [...puts, call('delete', null), call('get', null)];
    assert.equal(check(historyOf(steps), { spec: 'kv' }).valid, true);
  });

  it('is unknown if its reads were all ignored', () => {
    const validity = (...steps: Step[]): unknown => {
      const history = History.of(historyOf(steps)).readAs({ nilRead: 'unknown', failedCas: 'drop' });
      return check(history, { spec: 'register' }).valid;
    };
    assert.equal(validity(write(1), read(null)), 'unknown');
    assert.equal(validity(write(1), read(null), read(1)), true);
  });

  it("is not saved by a transaction's read of its own write", () => {
    const own = (value: number): Step => {
      const put: Json = ['w', 'x', value];
      const result = [['r', 'x', null], put, ['r', 'x', value]];
      return call('txn', [['r', 'x', null], put, ['r', 'x', null]], { result });
    };
    const options = { spec: 'rw-register', guarantee: 'read-committed' } as const;
    assert.equal(check(historyOf([1, 2, 3, 4].map(own)), options).valid, 'unknown');
  });
});

describe('a directed test with one write', () => {
  it('passes only if the write was read back', () => {
    const config = { ...defaultConfig, faults: [], test: 'write-and-read', guarantee: 'sequential' };
    assert.deepEqual(gapsIn([write(17), read(17)], { config }), []);
    assert.deepEqual(gapsIn([write(17), lagging(read(null))], { config }), [
      message('no-written-value').text,
    ]);
  });
});

describe('a run in which no key shows a second value', () => {
  const steps = (count: number): Step[] => [write(1), read(1), writes(count, { error: '409' }), read(1)];

  it('is unknown after many updates, with their error', () => {
    assert.deepEqual(gapsIn(steps(19)), []);
    assert.deepEqual(gapsIn(steps(20)), [
      'too little to check: no key was read with a second value, although 20 more updates were tried; error at n1: 409',
    ]);
    assert.deepEqual(gapsIn([...steps(20), write(99), read(99)]), []);
  });

  it("passes if the operations are a user's own", () => {
    assert.deepEqual(gapsIn(steps(20), { config: { ...defaultConfig, faults: [], workload: 'custom' } }), []);
  });
});

describe('the stored seeds of an earlier release', () => {
  it('still need a view that changed', () => {
    const otherwise = { code: 'no-success', text: 'every view returned null' };
    const evidenceOf = (view: object) =>
      evidenceOfSeed(undefined, upgradeTrial({ ledger: { 'view-changed': [view] } } as never).ledger);
    const unchanged = evidenceOf({ seen: 0, due: 1, otherwise });
    assert.deepEqual(
      pooledGaps(unchanged).map(({ text }) => text),
      [otherwise.text],
    );
    const changed = evidenceOf({ seen: 1, due: 1 });
    assert.deepEqual(pooledGaps(sumOfEvidence(unchanged, changed)), []);
  });
});
