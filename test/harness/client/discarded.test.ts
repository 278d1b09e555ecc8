import assert from 'node:assert/strict';
import type { Json } from '../../../harness/base/json.ts';
import { discardWarnings } from '../../../harness/client/discarded.ts';
import { attemptOutcome, failureType } from '../../../harness/client/outcome.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import type { Action } from '../../../harness/contract/action.ts';
import type { ApiProfile } from '../../../harness/contract/apiProfile.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { WireOutcome } from '../../../harness/contract/runtime.ts';
import { english } from '../../english.ts';

const profile: ApiProfile = {
  name: 'nested',
  isForeign: true,
  operations: {
    ...keyValueProfile.operations,
    read: { method: 'GET', path: '/{key}', result: 'versions.0.value' },
  },
};
const read: Action = { kind: 'read', key: 'k' };
const write: Action = { kind: 'write', key: 'k', value: 1 };
const answer = (body: Json, status = 200): WireOutcome => ({ kind: 'answer', status, body });

/** The completion of an operation whose only attempt did not succeed. */
function completionOf(action: Action, outcome: WireOutcome): Op {
  const attempt = attemptOutcome(profile, action, outcome);
  assert(attempt.kind !== 'ok', JSON.stringify(outcome));
  const type = failureType({ isObserver: action === read }, attempt.kind === 'unclear');
  return { index: 7, timeNs: 0, process: 0, type, f: action.kind, value: null, error: attempt.error };
}

describe('a successful response', () => {
  it('means a missing key if null or an empty list is on the way to its result', () => {
    for (const isOwnProto of [false, true])
      for (const versions of [[], null, [null]])
        assert.deepEqual(attemptOutcome({ ...profile, isOwnProto }, read, answer({ versions })), {
          kind: 'ok',
          result: null,
        });
  });

  it('means a missing key only if its envelope reports no failure', () => {
    const operations = { read: { method: 'GET', path: '/{key}', result: 'result.entry.value' } } as const;
    for (const isOwnProto of [false, true]) {
      const kindOf = (body: Json): string =>
        attemptOutcome({ ...profile, operations, isOwnProto }, read, answer(body)).kind;
      for (const body of [
        { result: null, code: 503 },
        { result: null, msg: 'server busy' },
        { result: null, errors: [{ message: 'no quorum' }] },
        { result: null, success: false },
        { result: null, isLeader: false },
        { result: null, leaderHint: 'n2' },
        { result: { entry: null, err: 'ErrWrongLeader' } },
      ])
        assert.equal(kindOf(body), 'unclear', JSON.stringify(body));
      for (const body of [
        { result: null, code: 200, msg: 'OK', errors: [], success: true, wrongLeader: false },
        { result: { entry: null, found: false }, key: 'k', node: 'n2' },
      ])
        assert.equal(kindOf(body), 'ok', JSON.stringify(body));
    }
  });

  it('is reported if clients cannot use it', () => {
    for (const [action, outcome] of [
      [read, answer({})],
      [read, answer({ versions: [{}] })],
      [read, answer({ versions: [], error: 'no quorum' })],
      [read, answer({ versions: [], success: false })],
      [read, answer({ versions: null, wrongLeader: true })],
      [read, { kind: 'broken', why: 'a malformed message', isSuccess: true }],
      [{ kind: 'dequeue', key: 'k' }, answer({ txn: [] })],
      [write, answer({ status: 'maybe' })],
      [write, answer({}, 202)],
    ] as const) {
      const history = [completionOf(action, outcome)];
      assert.equal(english(discardWarnings(history, ['read'])).length, 1, JSON.stringify(outcome));
    }
  });

  it('rejects a read if the profile or a flag about the leader says so', () => {
    const answers = { fail: { standby: true } };
    const operations = { read: { method: 'GET', path: '/{key}', result: 'value', answers } } as const;
    const errorOf = (body: Json) => {
      const attempt = attemptOutcome({ ...profile, operations }, read, answer(body));
      return attempt.kind === 'ok' ? undefined : attempt.error;
    };
    for (const body of [{ standby: true }, { wrongLeader: true }, { not_primary: true }]) {
      assert.equal(errorOf(body), `200 rejected with ${JSON.stringify(body)}`);
    }
    // These may also be how a replica says that it lacks the key.
    for (const body of [{ failed: true }, { success: false, leader: 'n1' }])
      assert.equal(errorOf(body), `200 with ${JSON.stringify(body)}`);
  });

  it('is counted and quoted', () => {
    const history = [completionOf(read, answer({ hits: 0 })), completionOf(read, answer({}))];
    assert.match(
      english(discardWarnings(history, ['read'])).join(),
      /^2 of the responses to read .* op 7: .*\{"hits":0\}$/,
    );
  });

  it('is quoted although its status is 202 or 203', () => {
    assert.equal(completionOf(write, answer({ queued: true }, 202)).error, '202 {"queued":true}');
    assert.equal(completionOf(read, answer({ value: 5 }, 203)).error, '203 {"value":5}');
  });

  it('is not confused with an error or a rejection', () => {
    const history = [
      completionOf(read, answer({}, 503)),
      completionOf(write, { kind: 'broken', why: 'ECONNRESET' }),
      completionOf({ kind: 'cas', key: 'k', from: 1, to: 2 }, answer({ swapped: false })),
    ];
    assert.deepEqual(english(discardWarnings(history, ['read'])), []);
  });
});
