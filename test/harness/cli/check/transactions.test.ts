/** `npm run check` on transactions in the forms that programs and tools print them in. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn } from './inProcess.ts';

type Done = readonly [op: string, key: string, value: number | null];

describe('npm run check on transactions', () => {
  const folder = temporaryFolder();

  async function specAndVerdict(text: string, ...flags: readonly string[]): Promise<readonly unknown[]> {
    const { stdout } = await check(fileIn(folder(), 'a.jsonl', text), '--json', ...flags);
    const [row] = JSON.parse(stdout) as [{ spec: string; valid: unknown }];
    return [row.spec, row.valid];
  }

  const written: readonly Done[] = [
    ['write', 'x', 1],
    ['write', 'y', 1],
  ];
  const seen = (y: number | null): readonly Done[] => [
    ['read', 'x', 1],
    ['read', 'y', y],
  ];
  const objects = (done: readonly Done[]): unknown => done.map(([op, key, value]) => ({ op, key, value }));

  it('treats an object with a list of operations as one transaction', async () => {
    const rows = (y: number | null): readonly unknown[] =>
      [written, seen(y)].map((done, at) => ({
        session: at,
        ops: objects(done),
        start: 2 * at,
        end: 2 * at + 1,
      }));
    const forms: readonly ((rows: readonly unknown[]) => string)[] = [
      (list) => list.map((row) => `${JSON.stringify(row)}\n`).join(''),
      (list) => JSON.stringify(list),
      (transactions) => JSON.stringify({ name: 'x', transactions }),
    ];
    for (const form of forms) {
      assert.deepEqual(await specAndVerdict(form(rows(1))), ['rw-register', true]);
      assert.deepEqual(await specAndVerdict(form(rows(null))), ['rw-register', false], 'a fractured read');
    }
  });

  it('reads micro-operations given as objects in the value of an event', async () => {
    const events = (y: number | null): string =>
      [written, seen(y)]
        .flatMap((done, process) =>
          ['invoke', 'ok'].map((type) => ({ process, type, f: 'txn', value: objects(done) })),
        )
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    assert.deepEqual(await specAndVerdict(events(1)), ['rw-register', true]);
    assert.deepEqual(await specAndVerdict(events(null)), ['rw-register', false]);
  });

  it('gives no verdict if an unwritten value may be the initial one, and accepts --initial', async () => {
    const read = (...values: readonly number[]): string =>
      values
        .flatMap((value) =>
          ['invoke', 'ok'].map((type) => ({
            process: 0,
            type,
            f: 'txn',
            value: [['r', 'x', type === 'ok' ? value : null]],
          })),
        )
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    assert.deepEqual(await specAndVerdict(read(0)), ['rw-register', 'unknown']);
    assert.deepEqual(await specAndVerdict(read(0), '--initial', '0'), ['rw-register', true]);
    assert.deepEqual(await specAndVerdict(read(100), '--initial', '100'), ['rw-register', true]);
    assert.deepEqual(await specAndVerdict(read(0), '--initial', 'null'), ['rw-register', false]);
    assert.deepEqual(await specAndVerdict(read(0, 7), '--initial', '0'), ['rw-register', false]);
  });

  it('recognizes synonyms of statements, and keys in several tables', async () => {
    const done = (op: string, table: string, value: number): object => ({ op, table, key: 'x', value });
    const rows = (seen: number): string =>
      [[done('put', 'a', 1), done('insert', 'b', 2)], [done('SELECT', 'a', seen)]]
        .map((ops, at) => `${JSON.stringify({ session: at, ops, start: 2 * at, end: 2 * at + 1 })}\n`)
        .join('');
    assert.deepEqual(await specAndVerdict(rows(1)), ['rw-register', true]);
    assert.deepEqual(await specAndVerdict(rows(2)), ['rw-register', false]);
  });

  it('does not expect the writes of an uncommitted transaction to be visible', async () => {
    const transaction = (op: string, value: number, ended: object): string =>
      `${JSON.stringify({ session: value, ops: [{ op, key: 'x', value }], ...ended })}\n`;
    const times = (start: number): object => ({ start, end: start + 1 });
    for (const [name, bad] of [
      ['committed', false],
      ['aborted', true],
    ] as const) {
      const rows = (ended: boolean): string =>
        transaction('write', 1, { [name]: !bad, ...times(1) }) +
        transaction('write', 2, { [name]: ended, ...times(3) }) +
        transaction('read', 1, { [name]: !bad, ...times(5) });
      assert.deepEqual(await specAndVerdict(rows(bad)), ['rw-register', true]);
      assert.deepEqual(await specAndVerdict(rows(!bad)), ['rw-register', false]);
    }
  });

  it('treats a transaction as indeterminate if a statement has an error', async () => {
    const rows = (error: string): string =>
      `txn,client,op,key,value,error,start,end\n1,a,write,x,1,,0,1\n1,a,write,y,1,,2,3\n` +
      `2,b,write,x,2,,4,5\n2,b,write,y,2,${error},6,7\n3,a,read,x,1,,8,9\n3,a,read,y,1,,10,11\n`;
    assert.deepEqual(await specAndVerdict(rows('deadlock'), '--format', 'csv'), ['rw-register', true]);
    assert.deepEqual(await specAndVerdict(rows(''), '--format', 'csv'), ['rw-register', false]);
  });

  it('rejects a table whose transaction ids are all 0', async () => {
    const rows = (txn: number): string =>
      `client,tx,op,key,value,start,end\na,${txn},write,x,1,0,1\na,${txn},write,x,2,2,3\nb,${txn},read,x,2,4,5\n`;
    await assert.rejects(
      specAndVerdict(rows(0), '--format', 'csv'),
      /transaction ids in tx, found the value 0 in every row/,
    );
    assert.deepEqual(await specAndVerdict(rows(1), '--format', 'csv'), ['rw-register', true]);
    const short = rows(1).replaceAll('write', 'w').replaceAll('read', 'r');
    assert.deepEqual(await specAndVerdict(short, '--format', 'csv'), ['rw-register', true]);
  });
});
