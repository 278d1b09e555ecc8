/** `check` on the files of DBCop, elle-cli, Porcupine and etcd's robustness tests. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { checkFile } from '../../../../harness/check/checkFile.ts';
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

  it("reads elle-cli's JSON, which needs no f and may number events from anywhere", () => {
    const history = (seen: number[], indices = [1, 2, 5, 6]): string =>
      JSON.stringify(
        [
          ['append', 1, 5],
          ['append', 1, 5],
          ['r', 1, null],
          ['r', 1, seen],
        ].map((micro, at) => ({
          index: indices[at],
          process: 0,
          type: at % 2 === 0 ? 'invoke' : 'ok',
          value: [micro],
        })),
      );
    assert.equal(verdict(history([5])), true);
    assert.equal(verdict(history([])), false);
    assert.throws(() => verdict(history([5], [1, 2, 1, 6])), /out of order/);
  });

  describe('Porcupine', () => {
    type Call = readonly [input: object, output?: object];
    const layouts: Readonly<Record<string, (...calls: Call[]) => string>> = {
      operations: (...calls) =>
        JSON.stringify(
          calls.map(([Input, Output], at) => ({
            ClientId: at,
            Input,
            Call: 10 * at,
            Output,
            Return: Output ? 10 * at + 5 : 'never',
          })),
        ).replaceAll('"never"', '9223372036854775807'),
      events: (...calls) =>
        JSON.stringify(
          calls.flatMap((values, Id) =>
            values.map((Value, at) => ({ ClientId: Id, Kind: at === 1, Value, Id })),
          ),
        ),
    };
    const put = (Value: number): object => ({ Op: 'put', Key: 'x', Value });
    const get = (Value: number): Call => [
      { Op: 'get', Key: 'x' },
      { Value, Exists: Value !== 0, Ok: false, Unknown: false },
    ];
    const cas = { Op: 'cas', Key: 'x', From: 1, To: 2 };
    for (const [name, history] of Object.entries(layouts))
      it(`takes outcomes from the fields of ${name}`, () => {
        const first: Call = [put(1), {}];
        assert.equal(verdict(history(get(0), first, [put(2), {}], get(2))), true);
        assert.equal(verdict(history(first, [put(2), { Unknown: false }], get(1))), false);
        assert.equal(verdict(history(first, [put(2), { Unknown: true }], get(1))), true);
        assert.equal(verdict(history(first, [put(2)], get(1), get(2))), true);
        assert.equal(verdict(history(first, [cas, { Ok: true, Unknown: false }], get(2))), true);
        assert.equal(verdict(history(first, [cas, { Ok: false, Unknown: false }], get(2))), false);
        assert.equal(verdict(history(first, [cas, { Swapped: false }], get(2))), false);
      });

    it('rejects a return without a call', () => {
      const events = [
        { Kind: false, Value: put(1), Id: 0 },
        { Kind: true, Value: {}, Id: 1 },
      ];
      assert.throws(() => verdict(JSON.stringify(events)), /no call in flight has the id 1/);
    });
  });

  it('takes the result of a cas from a swapped column or field', () => {
    const table = (swapped: boolean): string =>
      `client,op,expected,value,swapped,start,end\n0,write,,1,,1,2\n0,cas,1,2,${swapped},3,4\n0,read,,2,,5,6\n`;
    const events = (swapped: boolean): string =>
      [
        { f: 'write', value: 1 },
        { f: 'cas', value: [1, 2], swapped },
        { f: 'read', value: 2 },
      ]
        .flatMap((op) => ['invoke', 'ok'].map((type) => `${JSON.stringify({ process: 0, type, ...op })}\n`))
        .join('');
    for (const history of [table, events])
      for (const swapped of [true, false]) assert.equal(verdict(history(swapped)), swapped);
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
    const second: Operation = [1, txn(put('a', '2')), done(3)];

    it('checks the clients of a report together, and keeps the writes in a counterexample', () => {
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

    /** Reads the key `a` at a revision. `kv` is its value, revision and version there. */
    const readAt = (at: number, Revision: number, ...kv: [] | [string, number, number]): Operation => {
      const KVs =
        kv.length === 0 ? [] : [{ Key: 'a', Value: { Value: kv[0] }, ModRevision: kv[1], Version: kv[2] }];
      return [
        9,
        { Type: 'range', Range: { Start: 'a', Revision: at } },
        { Range: { KVs, Count: KVs.length }, Revision },
      ];
    };
    const compact = (Revision: number, output: object = { Revision: -1 }, client = 8): Operation => [
      client,
      { Type: 'compact', Range: null, Compact: { Revision } },
      output,
    ];

    it('checks reads at older and at future revisions, and versions', () => {
      const valid = (read: Operation): unknown => row(first, second, read).valid;
      for (const read of [
        readAt(1, 3),
        readAt(2, 3, '1', 2, 1),
        readAt(3, 3, '2', 3, 2),
        readAt(0, 3, '2', 3, 2),
      ])
        assert.equal(valid(read), true);
      for (const read of [
        readAt(2, 3),
        readAt(2, 3, '2', 3, 2),
        readAt(1, 3, '1', 2, 1),
        readAt(4, 3, '2', 3, 2),
      ])
        assert.equal(valid(read), false);
      assert.equal(valid(readAt(0, 3, '2', 3, 1)), false);
      assert.equal(valid(readAt(2, 3, '1', 2, 2)), false);
    });

    it('lets an old read decide the order of writes that timed out', () => {
      const open = ['x', 'y'].map((value, at): Operation => [100 + at, txn(put('a', value)), timeout]);
      const history = [...open, [0, txn(put('a', '1')), done(4)] as const];
      for (const [one, other] of ['xy', 'yx', 'xx'])
        assert.equal(
          row(...history, readAt(2, 4, one ?? '', 2, 1), readAt(3, 4, other ?? '', 3, 2)).valid,
          one !== other,
        );
    });

    it('checks compactions, and forbids reads below them', () => {
      const valid = (...rest: Operation[]): unknown =>
        row(first, second, list(3, ['a', '2', 3]), ...rest).valid;
      const compacted = { ClientError: 'mvcc: required revision has been compacted' };
      const future = { ClientError: 'mvcc: required revision is a future revision' };
      assert.equal(
        valid(compact(2), readAt(2, 3, '1', 2, 1), compact(2, compacted), compact(4, future)),
        true,
      );
      assert.equal(valid(compact(3), readAt(2, 3, '1', 2, 1)), false);
      assert.equal(valid(compact(3, timeout, 7), readAt(2, 3, '1', 2, 1), compact(3, compacted)), true);
      for (const wrong of [compact(4), compact(2, compacted), compact(3, future)])
        assert.equal(valid(wrong), false);
      const unseen: Operation = [100, txn(put('b', '1')), timeout];
      assert.equal(valid(unseen, compact(4, timeout, 7), compact(2, compacted)), true);
    });

    it('lists watches as not checked, if there are any', () => {
      const { file, warnings } = row(first, list(2, ['a', '1', 2]));
      assert.doesNotMatch(warnings.join(), /not checked/);
      fileIn(join(file, 'client-0'), 'watch.json', '{}');
      assert.match(checkFile(file).row.warnings.join(), /not checked: the watches of 1 client$/);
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
