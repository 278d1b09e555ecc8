import assert from 'node:assert/strict';
import {
  decodeError,
  encodeError,
  hasStatus,
  isCrashSymptom,
  isUnanswered,
  type ClientError,
} from '../../../harness/contract/operationError.ts';

describe('the error of an operation', () => {
  // Histories of earlier releases contain these strings.
  const stored: [string, ClientError][] = [
    ['timeout', { code: 'timeout' }],
    ['connection refused', { code: 'refused' }],
    ['cannot connect: no route', { code: 'refused', why: 'no route' }],
    ['connection broken: 500 bytes short', { code: 'broken', why: '500 bytes short' }],
    ['client error: timeout', { code: 'thrown', why: 'timeout' }],
  ];
  for (const [text, error] of stored)
    it(`is stored as "${text}"`, () => {
      assert.equal(encodeError(error), text);
      assert.deepEqual(decodeError(text), error);
      assert.ok(isUnanswered(text));
    });

  it("is a response whatever the program's message says", () => {
    for (const text of ['504 timeout', '502 connection refused', 'timeout of a lock'])
      assert.ok(!isUnanswered(text), text);
  });

  it('is no proof of a response if an operation threw, whatever the driver says', () => {
    for (const why of [
      'socket hang up',
      'Connection terminated unexpectedly',
      'Connection is closed.',
      '503',
    ])
      assert.ok(isUnanswered(encodeError({ code: 'thrown', why })), why);
  });

  it('stays a rejection whatever its words, and is tagged only if they resemble another code', () => {
    for (const why of [...stored.map(([text]) => text), 'rejected: no', '200 rows are locked', 'busy', '']) {
      const error = { code: 'rejected', why } as const;
      assert.deepEqual(decodeError(encodeError(error)), error);
    }
    for (const why of ['busy', '503 no leader']) assert.equal(encodeError({ code: 'rejected', why }), why);
  });

  it('has a status only if it starts with one', () => {
    const texts = ['404', '404 no key', '4040 rows', 'row 404', '500', undefined];
    assert.deepEqual(
      texts.filter((text) => hasStatus(text, 403, 404)),
      ['404', '404 no key'],
    );
  });

  it('suggests an exception only if the request reached the program', () => {
    const symptoms = ['500', 'connection broken: reset', 'client error: bad JSON'];
    assert.deepEqual([...symptoms, '503', 'timeout', 'connection refused'].filter(isCrashSymptom), symptoms);
  });
});
