import assert from 'node:assert/strict';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { dialects } from '../../../../harness/targets/maelstrom/dialects.ts';
import { flawsOf } from '../../../../harness/targets/maelstrom/schemas.ts';
import { parseExactly } from '../../../../harness/text/exactJson.ts';

/** The workload, the request, the fields of the response, and what Maelstrom objects to. */
const rows: readonly (readonly [string, string, string, string?])[] = [
  ['echo', 'echo', '"echo":null,"msg_id":3'],
  ['echo', 'echo', '', 'missing-field'],
  ['echo', 'echo', '"echo":1,"extra":1', 'extra-field'],
  ['echo', 'echo', '"echo":1,"msg_id":null', 'wrong-field'],
  ['echo', 'echo', '"type":"echo","echo":1', 'other-type'],
  ['echo', 'echo', '"echo":1,"in_reply_to":"1"', 'wrong-field'],
  ['echo', 'echo', '"type":"error","code":13,"stack":[]'],
  ['echo', 'init', '"node_id":"n0"'],
  ['broadcast', 'topology', '"topology":{}', 'extra-field'],
  ['broadcast', 'topology', '"type":"error","code":10', 'other-type'],
  ['broadcast', 'broadcast', '"message":1', 'extra-field'],
  ['broadcast', 'read', '"messages":null'],
  ['broadcast', 'read', '"messages":{}', 'wrong-field'],
  ['g-counter', 'read', '"value":null', 'wrong-field'],
  ['g-counter', 'read', '"value":1.5', 'wrong-field'],
  ['kafka', 'send', '"offset":9007199254740993'],
  ['kafka', 'send', '"offset":"3"', 'wrong-field'],
  ['kafka', 'poll', '"msgs":{"1":null,"2":[[0,"a"]]}'],
  ['kafka', 'poll', '"msgs":null', 'wrong-field'],
  ['kafka', 'poll', '"msgs":{"1":[[0,1,2]]}', 'wrong-field'],
  ['kafka', 'list_committed_offsets', '"offsets":{"1":null}', 'wrong-field'],
  ['txn-rw-register', 'txn', '"txn":[["r",1,null],["w",1,2]]'],
  ['txn-rw-register', 'txn', '"txn":[["r",1]]', 'wrong-field'],
  ['txn-list-append', 'txn', '"txn":[["r",1,null],["append",1,2]]'],
  ['txn-list-append', 'txn', '"txn":[["r",1,2]]', 'wrong-field'],
];

describe("Maelstrom's schemas", () => {
  for (const [workload, type, fields, flaw] of rows)
    it(`${flaw ? 'reject' : 'accept'} {${fields}} in response to ${type} of ${workload}`, () => {
      const { templates } = dialects.find(({ name }) => name === workload)!;
      const schema = Object.values(templates).find((one) => one.type === type) ?? { type };
      const response = { type: `${type}_ok`, in_reply_to: 1, ...(parseExactly(`{${fields}}`) as JsonObject) };
      assert.deepEqual(
        flawsOf(response, schema).map(({ code }) => code),
        flaw ? [`maelstrom.${flaw}`] : [],
      );
    });
});
