/** `check` on the files of DBCop and of etcd's robustness tests. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { checkFile } from '../../../../harness/engine/check/checkFile.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fileIn } from './inProcess.ts';

describe('check on the files of other tools', () => {
  const folder = temporaryFolder();
  const verdict = (text: string, guarantee?: string): unknown =>
    checkFile(fileIn(folder(), 'history', text), guarantee === undefined ? {} : { guarantee }).row.valid;

  describe('DBCop', () => {
    type Event = readonly ['r' | 'w', number, number | null];
    const forms: Readonly<Record<string, (sessions: Event[][], isLastCommitted: boolean) => string>> = {
      tuples: (sessions, committed) =>
        JSON.stringify(sessions.map((events, at) => [{ events, committed: committed || at < 2 }])),
      'tagged events': (sessions, committed) =>
        JSON.stringify({
          info: 'generated',
          data: sessions.map((events, at) => [
            {
              events: events.map(([f, variable, version]) => ({
                [f === 'r' ? 'Read' : 'Write']: { variable, version },
              })),
              committed: committed || at < 2,
            },
          ]),
        }),
      text: (sessions, committed) =>
        `// three sessions\n${sessions
          .map(
            (events) =>
              `[${events.map(([f, key, value]) => `k${key}${f === 'r' ? '==' : ':='}${value ?? '?'}`).join(' ')}]`,
          )
          .join('\n---\n')}${committed ? '' : '!'}\n`,
    };
    const update = (from: number | null, to: number): Event[] => [
      ['r', 0, from],
      ['w', 0, to],
    ];
    for (const [name, write] of Object.entries(forms))
      it(`finds a lost update in ${name}, unless the transaction aborted`, () => {
        assert.equal(verdict(write([update(null, 1), update(1, 2), update(2, 3)], true)), true);
        assert.equal(verdict(write([update(null, 1), update(1, 2), update(1, 3)], true)), false);
        assert.equal(verdict(write([update(null, 1), update(1, 2), update(1, 3)], false)), true);
      });

    it('includes session order unless a guarantee is given', () => {
      assert.equal(verdict('[x:=1] [x==1 x:=2] [x==1]'), false);
      assert.equal(verdict('[x:=1] [x==1 x:=2] [x==1]', 'serializable'), true);
    });

    it('rejects malformed text with its line', () => {
      assert.throws(() => verdict('[x:=1]\n[x=2]'), /:2: expected transactions like/);
    });
  });

  describe('etcd', () => {
    type Operation = readonly [client: number, input: object, output: object];
    const txn = (operation: object, Conditions: object[] | null = null): object => ({
      Type: 'txn',
      Range: null,
      Txn: { Conditions, OperationsOnSuccess: [operation], OperationsOnFailure: null },
    });
    const put = (Key: string, Value: string, LeaseID = 0): object => ({
      Type: 'put-operation',
      Put: { Key, Value: { Value }, LeaseID },
    });
    const done = (Revision: number, result: object = {}): object => ({
      Txn: { Failure: false, Results: [result] },
      Revision,
      Error: '',
    });
    const timeout = { Error: 'context deadline exceeded' };
    const list = (Revision: number, ...kvs: [string, string, number][]): Operation => [
      9,
      { Type: 'range', Range: { Start: 'a', End: 'z', Limit: 0, Revision: 0 } },
      {
        Range: {
          KVs: kvs.map(([Key, Value, ModRevision]) => ({ Key, Value: { Value }, ModRevision })),
          Count: kvs.length,
        },
        Revision,
      },
    ];
    let reports = 0;
    /** Writes a report in which the operations happen one after another. */
    const row = (...operations: Operation[]): ReturnType<typeof checkFile>['row'] => {
      const report = join(folder(), `report-${reports++}`);
      const texts = new Map<number, string>();
      operations.forEach(([ClientId, Input, Output], at) => {
        const text = JSON.stringify({ ClientId, Input, Call: 10 * at, Output, Return: 10 * at + 5 }, null, 2);
        texts.set(ClientId, `${texts.get(ClientId) ?? ''}${text}\n`);
      });
      for (const [client, text] of texts) {
        mkdirSync(join(report, `client-${client}`), { recursive: true });
        fileIn(join(report, `client-${client}`), 'operations.json', text);
      }
      return checkFile(report).row;
    };
    const first: Operation = [0, txn(put('a', '1')), done(2)];

    it('checks the clients of a report together, and keeps the writes in a counterexample', () => {
      const second: Operation = [1, txn(put('a', '2')), done(3)];
      assert.equal(row(first, second, list(3, ['a', '2', 3])).valid, true);
      const { valid, anomalies } = row(first, second, list(2, ['a', '1', 2]));
      assert.equal(valid, false);
      assert.deepEqual(anomalies[0]?.minimal, [0, 1, 2, 3, 4, 5]);
    });

    it('checks revisions, conditions and deletions', () => {
      const swap = (from: number): object => txn(put('a', '2'), [{ Key: 'a', ExpectedRevision: from }]);
      const failed = { Txn: { Failure: true, Results: null }, Revision: 2 };
      const remove = txn({ Type: 'delete-operation', Delete: { Key: 'a' } });
      assert.equal(
        row(first, [1, swap(2), done(3)], [1, remove, done(4, { Deleted: 1 })], list(4)).valid,
        true,
      );
      assert.equal(row(first, [1, swap(1), failed]).valid, true);
      assert.equal(row(first, [1, swap(2), failed]).valid, false);
      assert.equal(row(first, [1, swap(1), done(3)]).valid, false);
      assert.equal(row(first, [1, swap(2), done(4)]).valid, false);
    });

    it('deletes the keys of a revoked lease', () => {
      const lease = (Type: string, field: string, Revision: number): Operation => [
        0,
        { Type, Range: null, [field]: { LeaseID: 7 } },
        { Revision },
      ];
      const leased = [
        lease('leaseGrant', 'LeaseGrant', 1),
        [0, txn(put('a', '1', 7)), done(2)],
        lease('leaseRevoke', 'LeaseRevoke', 3),
      ] as const;
      assert.equal(row(...leased, list(3)).valid, true);
      assert.equal(row(...leased, list(3, ['a', '1', 2])).valid, false);
    });

    it('lets a write that timed out take effect once, seen or unseen, or never', () => {
      const open = Array.from({ length: 40 }, (_, at): Operation => [
        100 + at,
        txn(put('b', `${at}`)),
        timeout,
      ]);
      assert.equal(row(first, ...open, list(2, ['a', '1', 2])).valid, true);
      assert.equal(row(first, ...open, list(4, ['a', '1', 2], ['b', '17', 4])).valid, true);
      assert.equal(
        row(first, ...open, list(3, ['a', '1', 2], ['b', '17', 3]), list(4, ['a', '1', 2], ['b', '17', 4]))
          .valid,
        false,
      );
    });
  });
});
