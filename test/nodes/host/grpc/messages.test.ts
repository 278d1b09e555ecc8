import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { fieldsOf, messageOf, NotJson, type Fields } from '../../../../nodes/host/grpc/messages.ts';
import { loadService } from '../../../../nodes/host/kvProto.ts';
import type { Json } from '../../../../harness/base/json.ts';

const { Write, Txn, Leader, Read } = loadService();
const viaBytes = (method: typeof Write, fields: Fields): Fields =>
  fieldsOf(method.requestDeserialize(method.requestSerialize(messageOf(fields))));
const answered = (method: typeof Write, fields: Fields): Fields =>
  fieldsOf(method.responseDeserialize(method.responseSerialize(messageOf(fields))));

const text = fc.string({ unit: 'binary', minLength: 1 });
/** Normalised through JSON, because -0 does not round-trip. */
const value = fc.jsonValue().map((any) => JSON.parse(JSON.stringify(any)) as Json);

describe('messages of kv.proto', () => {
  it('match the copy in the example submission', () => {
    const [own, copy] = ['nodes/host/kv.proto', 'test/submissions/eventual-grpc/kv.proto'];
    assert.equal(readFileSync(copy, 'utf8'), readFileSync(own, 'utf8'));
  });

  it('round-trip through the wire format', async () => {
    await fc.assert(
      fc.property(text, value, text, (key, value, session) => {
        const fields = { key, value, session };
        assert.deepEqual(viaBytes(Write, fields), fields);
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('round-trip transactions', async () => {
    const micro = fc.oneof(
      text.map((key): Json => ['r', key, null]),
      fc.tuple(text, value).map(([key, item]): Json => ['append', key, item]),
      fc.tuple(text, fc.integer()).map(([key, delta]): Json => ['add', key, delta, 0]),
    );
    await fc.assert(
      fc.property(fc.array(micro), (txn) => {
        assert.deepEqual(viaBytes(Txn, { txn }), { txn });
        assert.deepEqual(answered(Txn, { txn }), { txn });
      }),
      { seed: 2, numRuns: 200 },
    );
  });

  it('give a micro-operation without arguments a null placeholder', () => {
    assert.deepEqual(fieldsOf({ txn: [{ kind: 'r', key: 'k', arguments: [] }] }), {
      txn: [['r', 'k', null]],
    });
  });

  it('distinguish an explicit null from an empty field', () => {
    assert.deepEqual(viaBytes(Write, { key: 'k', value: null }), { key: 'k', value: null });
    assert.deepEqual(viaBytes(Write, { key: 'k' }), { key: 'k' });
    assert.deepEqual(answered(Read, {}), {});
  });

  it('round-trip a null leader', () => {
    assert.deepEqual(answered(Leader, { leader: null, term: 3 }), { leader: null, term: 3 });
    assert.deepEqual(answered(Leader, { leader: 'n2', term: 0 }), { leader: 'n2', term: 0 });
  });

  it('round-trip sibling values', () => {
    assert.deepEqual(answered(Read, { values: [1, 'a', null] }), { values: [1, 'a', null] });
  });

  it('name the field that is not JSON', () => {
    for (const [message, field] of [
      [{ value: '{a:1}' }, 'value'],
      [{ values: ['1', ''] }, 'values'],
      [{ from: 'x' }, 'from'],
      [{ txn: [{ kind: 'w', key: 'k', arguments: ['x'] }] }, 'arguments'],
    ] as const)
      assert.throws(
        () => fieldsOf(message),
        (error) => error instanceof NotJson && error.message === `"${field}" is not JSON`,
      );
  });
});
