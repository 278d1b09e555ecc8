import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { readRaft } from '../../../../harness/run/state/raftFields.ts';
import { english } from '../../../english.ts';

describe("a field of Raft's state", () => {
  /** A field, a value, and the ways in which programs write that value. */
  const understood: [string, Json, Json[]][] = [
    [
      'role',
      'leader',
      ['LEADER', 'Líder', 'lider', 'raft.Role.LEADER', 'Role::Leader', 'NODE_STATE_LEADER', 'Raft leader'],
    ],
    ['role', 'candidate', ['candidato', 'StateCandidate']],
    ['role', 'follower', ['seguidor', 'pre-candidate', 'PreVote', 'learner', 'observer']],
    ['term', 12, [12, '12']],
    ['commit', -1, [-1, '-1']],
    ['votedFor', null, [null, '', -1, 'None', 'nil', false]],
    ['votedFor', 0, [0]],
    ['votedFor', 'node-1', ['node-1']],
    [
      'log',
      [1, 2],
      [
        [1, '2'],
        [{ term: 1 }, { term: 2 }],
        [null, 1, 2],
        [0, 1, 2],
        [-1, 1, 2],
      ],
    ],
    ['logFrom', 1, [-1, 0, 1]],
    ['logFrom', 7, [7, '7']],
  ];
  for (const [field, value, spellings] of understood)
    it(`is read as ${field} ${JSON.stringify(value)} in each spelling`, () => {
      for (const given of spellings) {
        const { raft, problems } = english(readRaft({ [field]: given }));
        assert.deepEqual(
          { raft, problems },
          { raft: { [field]: value }, problems: [] },
          JSON.stringify(given),
        );
      }
    });

  const rejected: [string, string, Json[]][] = [
    [
      'role',
      'leader, candidate or follower',
      [
        1,
        'not leader',
        'leaderless',
        'ex-candidate',
        'candidates',
        'no follower',
        'followers',
        `${' '.repeat(100)}leader`,
      ],
    ],
    ['term', 'a whole number', [1.5, -2, '', '1e3', '0x10', [1], null]],
    ['commit', 'a whole number', [true]],
    ['votedFor', "a node's id or null", [true, {}, 'n'.repeat(101)]],
    ['log', 'a list of terms, or of objects with a "term"', [3, [1, null], [1, { value: 1 }]]],
    ['logFrom', 'a whole number', [-2, 'first']],
  ];
  for (const [field, expected, values] of rejected)
    it(`is left out if ${field} is not ${expected}`, () => {
      for (const given of values)
        assert.deepEqual(english(readRaft({ [field]: given })), {
          raft: {},
          problems: [`"${field}" is not ${expected}`],
        });
    });

  it('is missed if it was declared, unless it is the vote', () => {
    const { problems } = english(readRaft({}, { term: 'raft.term', votedFor: 'vote', log: 'constructor' }));
    assert.deepEqual(problems, ['it has no field "raft.term"', 'it has no field "constructor"']);
  });

  it('has indexes only if every entry carries the next one', () => {
    const logs = [[7, 8], [0, 1], [7, 9], [7, null], []];
    assert.deepEqual(
      logs.map((indexes) => readRaft({ log: indexes.map((index) => ({ term: 1, index })) }).firstIndex),
      [7, 0, undefined, undefined, undefined],
    );
  });

  it('has a placeholder only at the start of a log', () => {
    const states: Json[] = [{ log: [0, 1] }, { log: [] }, { log: [1] }, { log: [1, 0] }];
    assert.deepEqual(
      states.map((state) => english(readRaft(state)).hasPlaceholder),
      [true, undefined, undefined, undefined],
    );
  });
});

describe("the values in a program's log", () => {
  it('are what each entry holds besides its position', () => {
    const log: Json = [
      { term: 1, index: 1, command: null },
      { term: 1, command: { op: 'put', key: 'x', value: 2 } },
      { term: 2, command: ['del', 'y'] },
    ];
    assert.deepEqual(readRaft({ log }).raft.values, ['', 'x=2', 'del y']);
    assert.equal(readRaft({ log: [1, { term: 2 }] }).raft.values, undefined);
  });
});
