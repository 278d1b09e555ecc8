import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { accessesIn, hasData } from '../../../../harness/results/evidence/accesses.ts';
import { register } from '../../../../harness/specs/register.ts';
import { call, read, write } from './runs.ts';
import { columns, failing, table, unfinished, without } from './scenes.ts';

describe('the accesses of a history', () => {
  it('have a role, for which a spec may name more reads', () => {
    const history = columns(['get', 'peek', 'put', 'delete', 'remove'].map((f) => call(f, null)));
    const roles = [undefined, { ...register, observers: ['peek'] }].map((spec) =>
      [...accessesIn(history, spec)].map(({ role }) => role).join(' '),
    );
    assert.deepEqual(roles, ['read update update removal removal', 'read read update removal removal']);
  });

  it('have no key if the operation has none, or the spec is for all keys together', () => {
    const history = columns([write(1), without('key', write(2))]);
    const keys = (byKey: boolean) => [...accessesIn(history, { ...register, byKey })].map(({ key }) => key);
    assert.deepEqual(keys(true), ['x', '']);
    assert.deepEqual(keys(false), ['', '']);
  });

  it('tell an ignored nil from a failure', () => {
    const steps = [read(1), read(null), read(null, failing), unfinished(read(1))];
    const history = columns(steps).readAs({ nilRead: 'unknown', failedCas: 'drop' });
    const outcomes = [...accessesIn(history, register)].map(({ outcome }) => outcome);
    assert.deepEqual(outcomes, ['ok', 'ignored', 'other', 'other']);
  });
});

describe('the accesses of a transaction', () => {
  const put = ['w', 'a', 1];
  const got = (name: string, value: Json = null) => ['r', name, value];
  const update = ['update', '["x","a"]', 1, null];
  table(
    (steps) =>
      [...accessesIn(columns(steps), undefined)].map(({ role, key, argument, result }) => [
        role,
        key,
        argument,
        result,
      ]),
    [
      [
        'come from its result',
        [update, ['read', '["x","b"]', null, 2]],
        call('txn', [put, got('b')], { result: [put, got('b', 2)] }),
      ],
      ['come from its argument if it is open', [update], unfinished(call('txn', [put]))],
      ['leave out a read of its own write', [update], call('txn', [put, got('a', 1)])],
    ],
  );
});

describe('a result', () => {
  const empty: Json[] = [null, 0, '', false, [], {}, { a: 0, b: { c: [] } }];
  const filled: Json[] = [1, 'a', true, [0], { a: 0, b: 1 }];
  it('has no data if all its fields are empty', () => assert.deepEqual(empty.filter(hasData), []));
  it('has data otherwise', () => assert.deepEqual(filled.filter(hasData), filled));
});
