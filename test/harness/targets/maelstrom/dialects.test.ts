import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { dialects } from '../../../../harness/targets/maelstrom/dialects.ts';

describe("the keys in a Maelstrom transaction's response", () => {
  const dialect = dialects.find(({ name }) => name === 'txn-rw-register')!;
  const parsed = (key: Json): Json | undefined =>
    dialect.templates.txn!.parse!([['r', key, 5]], { txn: [['r', 'k1', null]] });

  it('get the names of the workload, from numbers or text', () => {
    for (const key of [1, '1']) assert.deepEqual(parsed(key), [['r', 'k1', 5]]);
  });

  it('stay wrong if they are', () => {
    assert.deepEqual(parsed(2), [['r', 2, 5]]);
  });
});
