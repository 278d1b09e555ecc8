/** `npm run check` on results in tables: nulls, errors, failures, and ambiguous values. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, type Row, rowOf } from './inProcess.ts';

/** The verdict if the only write has an unknown outcome. No read refutes it, and only one that sees it tests it. */
const ifUnsure = (seen: string): true | 'unknown' => (seen === '' ? 'unknown' : true);

describe('npm run check on results in tables', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string): string => fileIn(folder(), name, content);

  it('recognizes common spellings of null', async () => {
    const rows = (nothing: string): string =>
      `op,value,output,start,end\nread,,${nothing},1,2\nwrite,a,${nothing},3,4\nread,,a,5,6\nwrite,b,,7,${nothing}\n`;
    for (const nothing of ['\\N', '(null)', '(nil)', '<nil>', 'NaN', 'N/A', '#N/A', 'NULL', 'not found'])
      assert.equal((await rowOf(file('a.csv', rows(nothing)))).valid, true, nothing);
  });

  it('asks whether a sentinel read after a delete means null, and accepts --initial', async () => {
    const rows = (...reads: readonly string[]): string =>
      [
        'op,value,start,end',
        'put,5,1,2',
        'delete,,3,4',
        ...reads.map((seen, at) => `get,${seen},${at + 5},${at + 5}.5`),
      ].join('\n');
    const path = file('a.csv', rows('-1', '-1'));
    assert.match((await check(path)).stdout, /unknown: a read returned -1, .*--initial '-1'/);
    assert.equal((await rowOf(path, '--initial', '-1')).valid, true);
    assert.equal((await rowOf(path, '--initial', 'null')).valid, false);
    assert.equal((await rowOf(file('a.csv', rows('-1', '5')))).valid, false);
    assert.equal((await rowOf(file('a.csv', rows('7')))).valid, false);
  });

  it('maps status words and HTTP codes to ok, fail and info', async () => {
    const valid = async (status: string, seen: string): Promise<unknown> =>
      (await rowOf(file('a.csv', `op,value,start,end,status\nwrite,1,1,2,${status}\nread,${seen},3,4,OK\n`)))
        .valid;
    for (const status of ['timeout', 'error', 'false', '503', '307', 'info'])
      for (const seen of ['1', '']) assert.equal(await valid(status, seen), ifUnsure(seen), status);
    assert.deepEqual([await valid('failed', '1'), await valid('failed', '')], [false, 'unknown']);
    assert.deepEqual([await valid('Success', '1'), await valid('200', '')], [true, false]);
    await assert.rejects(valid('maybe', '1'), /a\.csv:2: expected ok, fail or info in status, found "maybe"/);
    const asked = 'op,value,start,end,status\nGET,,1,2,404\nPUT,1,3,4,201\n';
    assert.equal((await rowOf(file('a.csv', asked))).valid, true);
    for (const body of ['', 'no such thing'])
      assert.equal((await rowOf(file('a.csv', `${asked}GET,${body},5,6,404\n`))).valid, false);
    assert.equal((await rowOf(file('a.csv', `${asked}GET,,5,6,500\n`))).valid, true);
  });

  it('treats a row with an error and no status as indeterminate', async () => {
    const valid = async (error: string, seen: string): Promise<unknown> =>
      (await rowOf(file('a.csv', `op,value,start,end,error\nwrite,1,1,2,${error}\nread,${seen},3,4,\n`)))
        .valid;
    for (const seen of ['1', '']) assert.equal(await valid('connection reset', seen), ifUnsure(seen));
    for (const none of ['', '-', 'null', 'false', 'False', '0'])
      assert.equal(await valid(none, ''), false, none);
  });

  it('treats a write that returned an error and has no status as indeterminate', async () => {
    const valid = async (output: string, seen: string): Promise<unknown> =>
      (await rowOf(file('a.csv', `op,value,output,start,end\nwrite,1,${output},1,2\nread,,${seen},3,4\n`)))
        .valid;
    for (const output of [
      'timeout',
      'Error',
      'false',
      'failed',
      'ERR not leader',
      'NOT_STORED',
      '-1',
      'ConnectionRefusedError',
    ])
      for (const seen of ['1', '']) assert.equal(await valid(output, seen), ifUnsure(seen), output);
    for (const output of ['ok', 'true', '1', '0', '']) assert.equal(await valid(output, ''), false, output);
    const inserted = 'op,value,output,start,end\ninsert,1,true,1,2\ninsert,2,false,3,4\nselect,,1,5,6\n';
    assert.equal((await rowOf(file('a.csv', inserted))).valid, true);
  });

  it('asks whether a column holds errors, and accepts --columns', async () => {
    const rowWith = (name: string, error: string | number, ...flags: readonly string[]): Promise<Row> =>
      rowOf(
        file('a.csv', `op,value,${name},start,end\nwrite,1,,1,2\nwrite,2,${error},3,4\nread,1,,5,6\n`),
        ...flags,
      );
    for (const [name, error] of [
      ['message', 'connection refused'],
      ['code', 503],
      ['timeout', 'true'],
    ] as const) {
      assert.equal((await rowWith(name, error)).valid, 'unknown');
      assert.equal((await rowWith(name, error, '--columns', `error=${name}`)).valid, true);
      assert.equal((await rowWith(name, 200)).valid, false);
    }
    const noted = 'op,value,note,start,end\nwrite,1,begin,1,2\nwrite,2,after failover,3,4\nread,1,,5,6\n';
    assert.equal((await rowOf(file('a.csv', noted))).valid, false);
    for (const name of ['timeout_ms', 'bytes']) assert.equal((await rowWith(name, 500)).valid, false, name);
    assert.equal((await rowWith('acked', 'false')).valid, true);
    for (const name of ['status_code', 'HTTP status']) assert.equal((await rowWith(name, 503)).valid, true);
    assert.deepEqual(
      [(await rowWith('exit_code', 1)).valid, (await rowWith('exit_code', 0)).valid],
      [true, false],
    );
    assert.equal((await rowWith('is_ok', 'false')).valid, true);
  });

  it('treats a call whose Porcupine-style output has an error as indeterminate', async () => {
    const rows = (answer: object): string =>
      [
        { input: { op: 'put', key: 'x', value: 'a' }, output: { err: 'OK' } },
        { input: { op: 'put', key: 'x', value: 'b' }, output: answer },
        { input: { op: 'get', key: 'x' }, output: { err: 'OK', value: 'a' } },
      ]
        .map((row, at) => `${JSON.stringify({ client_id: at, ...row, call: 2 * at, return: 2 * at + 1 })}\n`)
        .join('');
    for (const [answer, isValid] of [
      [{ err: 'ErrWrongLeader' }, true],
      [{ ok: false }, true],
      [{ err: 'OK' }, false],
      [{ ok: true }, false],
      [{}, false],
    ] as const)
      assert.equal((await rowOf(file('a.jsonl', rows(answer)))).valid, isValid, JSON.stringify(answer));
    const lost = rows({ err: 'ErrWrongLeader' }).replace('"OK","value":"a"', '"ErrNoKey","value":""');
    assert.equal((await rowOf(file('a.jsonl', lost))).valid, false, 'a confirmed write is gone');
  });

  it('recognizes a failed cas, and rejects an ambiguous numeric result', async () => {
    const cas = (output: string): Promise<Row> =>
      rowOf(file('a.csv', `op,value,output,start,end\nwrite,0,,1,2\ncas,5->1,${output},3,4\nread,,0,5,6\n`));
    for (const output of ['False', 'fail', 'FAILED']) assert.equal((await cas(output)).valid, true, output);
    for (const output of ['True', 'ok']) assert.equal((await cas(output)).valid, false, output);
    await assert.rejects(
      cas('0'),
      /a\.csv:3: expected true or false in the 'output' column of a cas, found 0/,
    );
  });

  it('accepts an error word as a read value only if the status is ok', async () => {
    const head = 'op,value,output,start,end,status\nwrite,timeout,,1,2,ok\n';
    assert.equal((await rowOf(file('a.csv', `${head}read,,timeout,3,4,ok\n`))).valid, true);
    const hint = /a\.csv:3: .*leave the cell empty .*'status'/;
    await assert.rejects(check(file('a.csv', `${head}read,,timeout,3,4,\n`)), hint);
  });

  it('leaves session guarantees unknown without a client column, unless they are violated anyway', async () => {
    const checkRows = (rows: string, guarantee: string): Promise<Row> =>
      rowOf(file('a.csv', rows), '--spec', 'register', '--guarantee', guarantee);
    const again = (who: readonly string[]): string =>
      ['op,value,output,start,end', 'write,1,,1,2', 'write,2,,3,4', 'read,,2,5,6', 'read,,1,7,8']
        .map((row, at) => (who.length > 0 ? `${at === 0 ? 'client' : who[at - 1]},${row}` : row))
        .join('\n');
    for (const level of ['monotonic-reads', 'sequential', 'cc', 'ccv', 'pram'])
      assert.equal((await checkRows(again([]), level)).valid, 'unknown', level);
    assert.equal((await checkRows(again(['0', '0', '1', '1']), 'monotonic-reads')).valid, false);
    assert.equal((await checkRows(again(['0', '0', '1', '2']), 'monotonic-reads')).valid, true);
    // A value that was never written is wrong for any reader.
    const thinAir = 'op,value,output,start,end\nwrite,1,,1,2\nread,,3,5,6\n';
    assert.equal((await checkRows(thinAir, 'sequential')).valid, false);
  });

  it('rejects an acquire that returns 0, which may be a token', async () => {
    const lock = (output: string): Promise<Row> =>
      rowOf(file('a.csv', `op,output,start,end\nacquire,1,1,2\nacquire,${output},3,4\n`));
    assert.equal((await lock('false')).valid, true);
    await assert.rejects(
      lock('0'),
      /a\.csv:3: acquire has 0 in column output, .* write true, false or {"token":0}/,
    );
  });

  it('rejects a read that has an unexplained argument', async () => {
    const read = (value: string, output: string): Promise<Row> =>
      rowOf(file('a.csv', `op,value,output,start,end\nwrite,1,,1,2\nread,${value},${output},3,4\n`));
    for (const value of ['', '-', '0', '1']) assert.equal((await read(value, '1')).valid, true, value);
    for (const [value, output] of [
      ['1', ''],
      ['x', '1'],
    ] as const)
      await assert.rejects(read(value, output), /a\.csv:3: read takes no argument, but value is .*'key'/);
  });

  it('finds error and result fields that first appear late in the file', async () => {
    const writes = (result?: string): readonly object[] =>
      Array.from({ length: 120 }, (_, value) => ({ op: 'write', value, ...(result && { result }) }));
    const valid = async (...rows: readonly object[]): Promise<unknown> => {
      const timed = rows.map((row, at) => ({ client: 0, ...row, start: 2 * at, end: 2 * at + 1 }));
      return (await rowOf(file('a.json', JSON.stringify(timed)))).valid;
    };
    const read = (result: number): object => ({ op: 'read', result });
    for (const said of [undefined, 'ok']) {
      assert.equal(await valid(...writes(said), read(119)), true);
      assert.equal(await valid(...writes(said), read(118)), false);
    }
    const last = { op: 'write', value: 200 };
    for (const trouble of [{ error: 'timeout' }, { status: 'failed' }])
      assert.equal(await valid(...writes(), { ...last, ...trouble }, read(119)), true);
    assert.equal(await valid(...writes(), last, read(119)), false);
  });

  it('rejects a read result that is wrapped in other text, instead of reporting a violation', async () => {
    const read = (output: string): Promise<Row> =>
      rowOf(file('a.csv', `op,value,output,start,end\nwrite,a,,1,2\nread,,"${output}",3,4\n`));
    for (const output of ['Some(a)', '(a, ok)', 'a (3 ms)'])
      await assert.rejects(read(output), /but the values passed to \w+ look like/, output);
    assert.equal((await read('b')).valid, false);
  });
});
