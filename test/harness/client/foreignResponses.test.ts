import assert from 'node:assert/strict';
import { attemptOutcome, type AttemptOutcome } from '../../../harness/client/outcome.ts';
import { profiles } from '../../../harness/client/profiles/index.ts';
import { crdtProfile } from '../../../harness/client/profiles/crdt.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Json } from '../../../harness/base/json.ts';

const { operations } = profiles['key-value'];
const profile: ApiProfile = {
  name: 'x',
  isForeign: true,
  operations: {
    ...operations,
    dequeue: { method: 'POST', path: '/', result: 'value' },
    ...crdtProfile.operations,
  },
};
const read: Action = { kind: 'read', key: 'k' };
const write: Action = { kind: 'write', key: 'k', value: 1 };

function classify(action: Action, body: Json): AttemptOutcome {
  return attemptOutcome(profile, action, { kind: 'answer', status: 200, body });
}

describe('responses of third-party programs', () => {
  it('make a write indeterminate if the body of a 200 reports a failure', () => {
    for (const body of [
      { success: false },
      { ok: false, value: 1 },
      { exito: false },
      { message: 'not the leader' },
      { status: 'aborted' },
      { status: 'accepted' },
      { result: 'Error: only 1 copy' },
      { resultado: 'No hay quórum' },
    ])
      assert.equal(classify(write, body).kind, 'unclear', JSON.stringify(body));
  });

  it('make a write succeed unless they report a failure, whatever other fields they have', () => {
    for (const body of [
      {},
      { ok: true, replicated: false },
      { existed: false },
      { message: 'written, 0 failed' },
      { result: 'stored' },
      { error: false },
      { status: 'created' },
      { status: 'Guardado!' },
      { status: 201, error: null },
    ])
      assert.equal(classify(write, body).kind, 'ok', JSON.stringify(body));
  });

  it('mean no effect if they report a failed precondition', () => {
    const cas: Action = { kind: 'cas', key: 'k', from: 1, to: 2 };
    assert.equal(classify(cas, { swapped: false }).kind, 'noEffect');
    assert.equal(classify(cas, { ok: false }).kind, 'unclear', 'the cause is unknown');
    assert.equal(classify(cas, { swapped: true }).kind, 'ok');
  });

  it('may encode numbers as strings, including in lists', () => {
    assert.deepEqual(classify(read, { value: '17' }), { kind: 'ok', result: 17 });
    assert.deepEqual(classify(read, { value: '17 apples' }), { kind: 'ok', result: '17 apples' });
    assert.deepEqual(classify({ kind: 'count', key: 'k' }, { value: '-4' }), { kind: 'ok', result: -4 });
    assert.deepEqual(classify({ kind: 'elements', key: 'k' }, { value: ['2', 3] }), {
      kind: 'ok',
      result: [2, 3],
    });
  });

  it('may report a missing key in many ways', () => {
    for (const body of [
      { value: '' },
      { value: 'None' },
      { value: 0 },
      { value: '-1' },
      { found: false },
      { success: false, error: 'key not found' },
      { ok: false, msg: 'La clave no existe' },
    ])
      assert.deepEqual(classify(read, body), { kind: 'ok', result: null }, JSON.stringify(body));
    assert.deepEqual(classify({ kind: 'count', key: 'k' }, { value: 0 }), { kind: 'ok', result: 0 });
  });

  it('mean a missing key if a lookup has no body, unless the status is 200', () => {
    const empty = (action: Action, status: number): AttemptOutcome =>
      attemptOutcome(profile, action, { kind: 'answer', status, body: undefined, isEmpty: true });
    assert.deepEqual(empty({ kind: 'dequeue', key: 'k' }, 204), { kind: 'ok', result: null });
    assert.deepEqual(empty(read, 204), { kind: 'ok', result: null });
    assert.equal(empty(read, 200).kind, 'unclear');
  });

  it('make a lookup indeterminate if they report a failure, even with a value', () => {
    for (const body of [
      { success: false, value: null },
      { exito: false, valor: 0, value: 0, mensaje: 'sin quorum' },
      { ok: false, value: 17 },
      { value: '', error: 'no quorum' },
      { value: 0, message: 'not enough replicas' },
      { error: 'leader not found' },
      { ok: false, message: 'no quorum' },
    ])
      assert.equal(classify(read, body).kind, 'unclear', JSON.stringify(body));
  });
});
