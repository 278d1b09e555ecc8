import assert from 'node:assert/strict';
import { fieldsOf } from '../../../harness/base/json.ts';
import { attemptOutcome } from '../../../harness/client/outcome.ts';
import { resultOf, toWire } from '../../../harness/client/profile.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { effectiveProfile } from '../../../harness/targets/submission/api.ts';

describe('values of a given length', () => {
  const profile = effectiveProfile({ api: { valueBytes: 2000 } }, keyValueProfile);
  const sent = fieldsOf(toWire(profile, { kind: 'write', key: 'k', value: 17 }).body!)['value'] as string;
  const read = (value: string) => resultOf(profile, { kind: 'read', key: 'k' }, { value });

  it('are sent as strings, and read as their numbers', () => {
    assert.deepEqual([sent.length, read(sent)], [2000, 17]);
  });

  it('are also read from plain text', () => {
    const plain = { ...profile, operations: { read: { ...profile.operations.read!, result: '' } } };
    const outcome = attemptOutcome(
      plain,
      { kind: 'read', key: 'k' },
      { kind: 'answer', status: 200, body: sent },
    );
    assert.deepEqual(outcome, { kind: 'ok', result: 17 });
  });

  it('are nothing that was written once they are cut short, or changed anywhere', () => {
    const changed = Array.from(sent, (_, at) => `${sent.slice(0, at)}9${sent.slice(at + 1)}`);
    for (const damaged of [sent.slice(0, 512), ...changed]) assert.equal(read(damaged), damaged);
  });
});
