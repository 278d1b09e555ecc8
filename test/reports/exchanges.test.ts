import assert from 'node:assert/strict';
import { nodeId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { MessageRecord } from '../../harness/contract/messageRecord.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { exchangeLines } from '../../reports/messages/clientExchanges.ts';
import { findIn } from '../../reports/messages/transit.ts';

describe('the quoted messages of a Maelstrom operation', () => {
  const listing = { process: 0, f: 'committed', key: 'k1', value: null, node: nodeId(0) };
  const { operations } = historyDataOf([
    { ...listing, index: 0, timeNs: 10, type: 'invoke' },
    { ...listing, index: 1, timeNs: 20, type: 'ok' },
  ]);
  const logged = (from: string, to: string, message: Json): MessageRecord => ({
    timeNs: 15,
    sentNs: 15,
    fate: 'arrived',
    from,
    to,
    message,
  });
  const exchange = (client: string, keys: readonly string[], offsets: Json): MessageRecord[] => [
    logged(client, 'n0', { body: { type: 'list_committed_offsets', keys, msg_id: 1 } }),
    logged('n0', client, { body: { offsets, in_reply_to: 1 } }),
  ];
  const quoted = (...records: MessageRecord[]): readonly string[] =>
    exchangeLines(operations, findIn(records), 'en');
  const own = exchange('c1', ['0', '1'], { 0: 7 });

  it('are its own, although the node served another client meanwhile', () => {
    assert.deepEqual(quoted(...exchange('c2', ['2'], {}), ...own), [
      'n0 was sent {"type":"list_committed_offsets","keys":["0","1"]} and answered {"offsets":{"0":7}}',
    ]);
  });

  it("are left out if they could be another client's, were shortened or would be rounded", () => {
    assert.deepEqual(quoted(...own, ...exchange('c2', ['1'], {})), []);
    assert.deepEqual(quoted(...own, logged('n0', 'c2', '{"body" … }')), []);
    assert.deepEqual(quoted(...exchange('c1', ['1'], { 0: 2 ** 60 })), []);
  });
});
