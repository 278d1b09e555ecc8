import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { english } from '../../../english.ts';

describe('the commands and votes that a program reports', () => {
  const vote = { term: '2', candidate: 0 };

  it('are read under their declared names', () => {
    assert.deepEqual(readRaft({ done: { 3: 'a' }, sent: [vote] }, { applied: 'done', votes: 'sent' }), {
      raft: {},
      applied: [{ index: 3, command: '"a"' }],
      votes: [{ term: 2, candidate: '0' }],
      problems: [],
    });
  });

  const rejected: readonly (readonly [string, readonly Json[]])[] = [
    ['applied', [['a'], { 1: 'a', last: 'b' }, { 1: 'a', 2: { op: 'put' } }]],
    ['votes', [vote, [vote, { term: 2 }], [vote, { candidate: 1 }], [{ ...vote, candidate: 'none' }]]],
  ];
  for (const [field, values] of rejected)
    it(`are left out if ${field} is missing, or malformed in any part`, () => {
      const names = { [field]: 'it' };
      assert.deepEqual(english(readRaft({}, names)), { raft: {}, problems: ['it has no field "it"'] });
      for (const given of values) {
        const { problems, ...reading } = english(readRaft({ it: given }, names));
        assert.deepEqual(reading, { raft: {} });
        assert.match(String(problems), /^"it" is not /);
      }
    });
});
