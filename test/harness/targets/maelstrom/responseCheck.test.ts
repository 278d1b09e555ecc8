import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import type { Message } from '../../../../harness/contract/messages/index.ts';
import {
  messageIn,
  replyIn,
  type Message as Parsed,
} from '../../../../harness/runtime/switchboard/message.ts';
import { dialects } from '../../../../harness/targets/maelstrom/dialects.ts';
import { ResponseCheck } from '../../../../harness/targets/maelstrom/responseCheck.ts';

type Response = readonly [type: string, fields: JsonObject];

const templates = Object.values(dialects.find(({ name }) => name === 'kafka')!.templates);
const msgs = { '1': [[0, 5]] };
const loosePoll: Response = ['poll', { msgs, extra: 1 }];

/** The title, the responses of a run, and whether Maelstrom rejects the run or only discards some of them. */
const rows: readonly (readonly [string, readonly Response[], 'rejects' | 'discards'])[] = [
  ['every poll is malformed', [loosePoll, ['send', { offset: 0 }]], 'rejects'],
  ['another poll is well-formed', [loosePoll, ['poll', { msgs }]], 'discards'],
  ['only empty polls are well-formed', [loosePoll, ['poll', { msgs: { '1': [] } }]], 'rejects'],
  [
    'only errors are well-formed',
    [
      ['commit_offsets', { extra: 1 }],
      ['commit_offsets', { type: 'error' }],
    ],
    'rejects',
  ],
  ['an empty result is null', [['poll', { msgs: null }]], 'discards'],
  [
    'one node has a malformed setup',
    [
      ['topology', {}],
      ['topology', { extra: 1 }],
    ],
    'rejects',
  ],
];

describe('the malformed responses of a run', () => {
  for (const [title, responses, expected] of rows)
    it(`are ${expected === 'rejects' ? 'fatal' : 'only discarded'} if ${title}`, () => {
      const check = new ResponseCheck();
      for (const [type, fields] of responses) {
        const request = { src: 'c1', dest: nodeId(0), body: { type } };
        const schema = templates.find((one) => one.type === type) ?? { type };
        check.inspect(request, { body: { type: `${type}_ok`, in_reply_to: 1, ...fields } }, schema);
      }
      assert.deepEqual(
        check.warnings.map((warning) => (warning as Message).code),
        [`maelstrom.${expected}`],
      );
    });
});

describe("an integer of Maelstrom's schemas", () => {
  const lineWith = (fields: string): string => `{"src":"n0","dest":"c1","body":{${fields}}}`;

  function warningsAbout(type: string, fields: string): string {
    const line = lineWith(`"type":"${type}_ok","in_reply_to":1,${fields}`);
    const check = new ResponseCheck();
    const request = { src: 'c1', dest: nodeId(0), body: { type, msg_id: 1 } };
    const schema = templates.find((one) => one.type === type)!;
    check.inspect(request, replyIn(line, messageIn(line) as Parsed), schema);
    return check.warnings.map((warning) => (warning as Message).text).join();
  }

  for (const [type, fields] of [
    ['send', '"offset":12.0'],
    ['send', '"offset":1e3'],
    ['send', '"offset":1,"msg_id":-2.0'],
    ['poll', '"msgs":{"1":[[0.0,5]]}'],
    ['list_committed_offsets', '"offsets":{"1":3.0}'],
  ] as const)
    it(`is not a floating-point number, which is quoted as written: ${fields}`, () => {
      assert.ok(warningsAbout(type, fields).includes(fields));
    });

  it('may be large, and stand beside other numbers and text', () => {
    assert.equal(warningsAbout('poll', '"msgs":{"a\\"1.0":[[12345678901234567890,5.0]]}'), '');
  });

  it('is also demanded of the id of a message', () => {
    const hasExtras = (id: string): boolean =>
      (messageIn(`{"id":${id},"src":"n0","dest":"c1","body":{"value":1.5}}`) as Parsed).hasExtras;
    assert.deepEqual(['7', '7.0', 'null'].map(hasExtras), [false, true, true]);
  });
});
