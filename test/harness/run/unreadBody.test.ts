import assert from 'node:assert/strict';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { unreadBody } from '../../../harness/run/preflight/unreadBody.ts';
import type { Json } from '../../../harness/base/json.ts';

describe('a body that the program does not read', () => {
  const ok = (f: string, value: Json): Op => ({
    index: 0,
    timeNs: 0,
    process: 0,
    type: 'ok',
    f,
    key: 'k',
    value,
  });
  const problem = (source: string, read: Json = null): ReturnType<typeof unreadBody> =>
    unreadBody('x', keyValueProfile, [ok('write', 1), ok('read', read)], [source]);

  it('is detected when the source uses other fields and every read was empty', () => {
    const found = problem(`datos.get("clave"), datos.get('valor')`);
    assert.match(found?.explanation ?? '', /'key' and 'value', which the source code never mentions/);
    const body = { clave: '{key}', valor: '{value}' };
    assert.deepEqual(found?.suggestion, { api: { operations: { write: { body } } } });
  });

  it('is not reported if the source mentions the fields, a read found a value, or there is no source', () => {
    assert.equal(problem('const { key, value } = body'), null);
    assert.equal(
      problem('type Put struct { Key string; Value int }'),
      null,
      'Go matches field names case-insensitively',
    );
    assert.equal(problem('store(json.loads(text))'), null, 'the field names may be defined elsewhere');
    assert.equal(problem('datos.get("clave")', 1), null);
    assert.equal(unreadBody('x', keyValueProfile, [ok('write', 1), ok('read', null)], []), null);
  });
});
