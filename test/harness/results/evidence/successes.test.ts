import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../../../harness/base/json.ts';
import type { Validity } from '../../../../harness/contract/verdict.ts';
import { check } from '../../../../harness/check/library.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check as checkCommand } from '../../cli/check/inProcess.ts';
import { call, gapsIn, historyOf, read, resultsOf, times, write, type Step } from './runs.ts';

const timeout = { error: 'timeout' };

describe('a kind of operation that never succeeded in a run', () => {
  it("leaves it unknown, with the leader's error instead of the followers' redirects", () => {
    const redirected = times(5, write(1, { node: 'n2', error: '421 not the leader' }));
    const steps = [redirected, write(1, { error: '500 disk full' }), read(null)];
    const text =
      'too little to check: no write (6 failed, 0 unknown) ever succeeded; error at n1: 500 disk full';
    assert.deepEqual(gapsIn(steps), [text]);
    const { checkers, guarantee } = resultsOf(steps);
    assert.deepEqual(
      [checkers['stats']?.valid, checkers['stats']?.reason, guarantee.held],
      ['unknown', text, []],
    );
    assert.deepEqual(gapsIn([...steps, write(1)]), []);
  });
});

describe('a recorded history', () => {
  const folder = temporaryFolder();
  const fileOf = (steps: readonly Step[]): string => {
    const file = join(folder(), 'events.jsonl');
    writeFileSync(
      file,
      historyOf(steps)
        .map((op) => `${JSON.stringify(op)}\n`)
        .join(''),
    );
    return file;
  };
  const unsure = write(1, { key: 'x', ...timeout }).map(
    (op) => ({ ...op, process: 1, type: op.type === 'fail' ? 'info' : op.type }) as const,
  );
  const appending = [['append', 'x', 1]];
  const reading = (list: Json): Json => [['r', 'x', list]];
  const cases: readonly (readonly [string, string, Validity, ...Step[]])[] = [
    ['no read succeeded', 'register', 'unknown', write(1), read(null, timeout)],
    ['one read succeeded', 'register', true, write(1), read(null, timeout), read(1)],
    ['no write succeeded', 'register', 'unknown', write(1, timeout), read(null)],
    ['no write is known to have happened', 'register', 'unknown', unsure, read(null)],
    ['a read shows a write with an unknown outcome', 'register', true, unsure, read(1)],
    ['only the cas never succeeded', 'cas-register', true, write(1), call('cas', [2, 3], timeout), read(1)],
    ['a read shows a failed write', 'register', false, write(1, { error: 'rejected' }), read(1)],
    ['a set could not be read', 'set', 'unknown', call('add', 1), read(null, timeout)],
    ['a set was read', 'set', true, call('add', 1), read([1])],
    [
      'no transaction that reads succeeded',
      'list-append',
      'unknown',
      call('txn', appending),
      call('txn', reading(null), timeout),
    ],
    [
      'no transaction that writes succeeded',
      'list-append',
      'unknown',
      call('txn', appending, timeout),
      call('txn', reading(null)),
    ],
    [
      'transactions wrote and read',
      'list-append',
      true,
      call('txn', appending),
      call('txn', reading(null), { result: reading([1]) }),
    ],
    ['no dequeue succeeded', 'queue', 'unknown', call('enqueue', 1), call('dequeue', null, timeout)],
    ['a dequeue succeeded', 'queue', true, call('enqueue', 1), call('dequeue', null, { result: 1 })],
  ];
  for (const [what, spec, valid, ...steps] of cases)
    it(`is ${String(valid)} for the command and the library if ${what}`, async () => {
      assert.equal(check(historyOf(steps), { spec }).valid, valid);
      const { exitCode, stdout } = await checkCommand(fileOf(steps), '--spec', spec);
      assert.equal(exitCode, [true, false, 'unknown'].indexOf(valid), stdout);
      if (valid === 'unknown') assert.match(stdout, /^\? .* ever succeeded; error at n1: timeout\n/);
    });

  it('of repeated additions without reads is a counter, not a set', async () => {
    assert.match((await checkCommand(fileOf([times(3, call('add', 1))]))).stdout, /\(counter,/);
    assert.match((await checkCommand(fileOf([call('add', 1), call('add', 2)]))).stdout, /\(set,/);
    assert.match((await checkCommand(fileOf([times(3, call('add', 1)), read([1])]))).stdout, /\(set,/);
  });
});
