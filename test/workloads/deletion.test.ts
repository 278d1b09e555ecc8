import assert from 'node:assert/strict';
import { operationsOf } from '../../harness/contract/event.ts';
import type { Json } from '../../harness/base/json.ts';
import { runWorkload, type Mistake } from './atomicStore.ts';
import { detectedBy, checkersFor, named, verdicts } from './detection.ts';

const deletion = named('deletion');

/** Sometimes resurrects a deleted value. */
const resurrecting: Mistake = (action, data, prng) => {
  if (action.kind !== 'delete' && action.kind !== 'read') return null;
  const grave = `${action.key} deleted`;
  const buried: Json = data.get(grave) ?? null;
  if (action.kind === 'delete') {
    data.set(grave, data.get(action.key) ?? null);
    return null;
  }
  if (buried !== null && !data.has(action.key) && prng.chance(0.5)) data.set(action.key, buried);
  return null;
};

describe('workload deletion', () => {
  it('accepts a correct store, with or without crashes', () => {
    for (const crashRatio of [0, 0.01]) {
      const { history } = runWorkload(deletion, { durationMs: 500, crashRatio });
      for (const [name, valid] of verdicts(checkersFor(deletion), history)) assert.equal(valid, true, name);
    }
  });

  it('finds resurrected values', () => {
    assert.deepEqual(detectedBy(deletion, resurrecting), ['linearizable', 'strict-serializable']);
    assert.deepEqual(detectedBy(deletion, resurrecting, ['no-lost-writes']), ['no-lost-writes']);
  });

  it('finds values that were never written', () => {
    const invented: Mistake = ({ kind }, _data, prng) =>
      kind === 'read' && prng.chance(0.01) ? { result: -1 } : null;
    assert(detectedBy(deletion, invented, ['no-lost-writes']).includes('only-written'));
  });

  it('writes unique values, deletes about as often, and finds a value in about half the reads', () => {
    const operations = operationsOf(runWorkload(deletion, { durationMs: 500, crashRatio: 0 }).history);
    const of = (f: string): typeof operations => operations.filter(({ invocation }) => invocation.f === f);
    const written = of('put').map(({ invocation }) => invocation.value);
    assert.equal(new Set(written).size, written.length);
    const found = of('get').filter(({ completion }) => completion?.value !== null);
    assert(of('delete').length > written.length / 2);
    assert(found.length > 0.4 * of('get').length, `${found.length} of ${of('get').length}`);
  });

  it('requires a service that can delete, and maps operations to actions', () => {
    assert.deepEqual(deletion.needs, [['read', 'write', 'delete']]);
    assert.deepEqual(deletion.action({ f: 'delete', key: 'k1', value: null }), { kind: 'delete', key: 'k1' });
    assert.deepEqual(deletion.action({ f: 'put', key: 'k1', value: 3 }), {
      kind: 'write',
      key: 'k1',
      value: 3,
    });
  });
});
