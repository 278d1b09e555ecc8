import assert from 'node:assert/strict';
import { attemptOutcome, type AttemptOutcome } from '../../../harness/client/outcome.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiOperation, ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Json } from '../../../harness/base/json.ts';

const read: Action = { kind: 'read', key: 'k1' };
const write: Action = { kind: 'write', key: 'k1', value: 1 };

/** Classifies a response with status 200 and this body. */
function classify(
  action: Action,
  body: Json,
  answers?: ApiOperation['answers'],
  more: Partial<ApiProfile> = {},
): AttemptOutcome {
  const operation = { method: 'POST', path: '/', ...(answers && { answers }) } as const;
  const profile = {
    name: 'x',
    operations: { read: { ...operation, result: 'valor' }, write: operation },
    ...more,
  };
  return attemptOutcome(profile, action, { kind: 'answer', status: 200, body });
}
const found = (result: Json): AttemptOutcome => ({ kind: 'ok', result });

describe('the meaning of response fields', () => {
  it('the profile decides between an empty string and a missing key', () => {
    const answers = { nothing: { ok: false } };
    assert.deepEqual(classify(read, { ok: true, valor: '' }, answers), found(''));
    assert.deepEqual(classify(read, { ok: false, valor: '' }, answers), found(null));
    assert.deepEqual(classify(read, { valor: 'None' }, { nothing: { valor: 'None' } }), found(null));
  });

  it('a flag such as wrongLeader means failure when it is true', () => {
    for (const profile of [{ isOwnProto: true }, { isForeign: true }]) {
      assert.equal(classify(write, { wrongLeader: true }, undefined, profile).kind, 'unclear');
      assert.equal(classify(write, { wrongLeader: false }, undefined, profile).kind, 'ok');
      assert.equal(classify(write, { not_leader: false, ok: false }, undefined, profile).kind, 'unclear');
      assert.equal(classify(read, { wrongLeader: true, valor: '' }, undefined, profile).kind, 'unclear');
    }
  });

  it('a follower that rejects a read has not found the key missing', () => {
    const proto = { isOwnProto: true };
    const rejection = { success: false, valor: '', leader_id: 2 };
    assert.equal(classify(read, rejection, undefined, proto).kind, 'unclear');
    assert.equal(classify(read, rejection, { fail: { busy: true } }, proto).kind, 'unclear');
    assert.deepEqual(classify(read, { ...rejection, success: true }, undefined, proto), found(null));
    assert.deepEqual(classify(read, rejection, { nothing: { success: false } }, proto), found(null));
  });

  it('an empty field is still a missing key if the profile only names failures', () => {
    const proto = { isOwnProto: true };
    const answers = { fail: { refused: true } };
    assert.deepEqual(classify(read, { refused: false, valor: '' }, answers, proto), found(null));
    assert.equal(classify(read, { refused: true, valor: '' }, answers, proto).kind, 'noEffect');
    assert.equal(classify(read, { ok: false, valor: '' }, { ok: { ok: true } }, proto).kind, 'unclear');
  });

  it('with an `ok` rule, unmatched responses are indeterminate; a `fail` match had no effect', () => {
    const answers = { ok: { 'data.code': 0, status: 'HECHO' }, fail: { 'data.code': 7 } };
    assert.equal(classify(write, { status: 'HECHO', data: { code: 0 } }, answers).kind, 'ok');
    assert.equal(classify(write, { status: 'HECHO', data: { code: 1 } }, answers).kind, 'unclear');
    assert.equal(classify(write, {}, answers).kind, 'unclear');
    assert.equal(classify(write, { data: { code: 7 } }, answers).kind, 'noEffect');
  });

  it('in protobuf messages, an empty value is a missing key and a false flag is not a success', () => {
    const own = { isOwnProto: true };
    assert.deepEqual(classify(read, { ok: false, valor: '', error: '' }, undefined, own), found(null));
    for (const valor of [0, 'None', '<nil>', 'Key not found', 'La clave no existe'])
      assert.deepEqual(classify(read, { valor }, undefined, own), found(null));
    assert.deepEqual(classify(read, { valor: 'c1' }, undefined, own), found('c1'));
    assert.deepEqual(classify(read, { stale: false, valor: 5 }, undefined, own), found(5));
    assert.equal(classify(write, { ok: true, valor: '' }, undefined, own).kind, 'ok');
    assert.equal(classify(write, { ok: false, valor: '' }, undefined, own).kind, 'unclear');
    assert.equal(classify(write, { status: 'ERROR' }, undefined, own).kind, 'unclear');
    assert.equal(classify(write, { ok: false }, { ok: { ok: false } }, own).kind, 'ok');
  });
});
