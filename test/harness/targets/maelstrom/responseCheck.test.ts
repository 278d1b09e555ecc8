import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import type { JsonObject } from '../../../../harness/base/json.ts';
import type { Message } from '../../../../harness/contract/messages/index.ts';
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
        check.inspect(request, { type: `${type}_ok`, in_reply_to: 1, ...fields }, schema);
      }
      assert.deepEqual(
        check.warnings.map((warning) => (warning as Message).code),
        [`maelstrom.${expected}`],
      );
    });
});
