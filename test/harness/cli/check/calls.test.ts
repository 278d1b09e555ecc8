/** `npm run check` on tables where one column holds the operation, its key, its value and perhaps its result. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, rowOf } from './inProcess.ts';

describe('npm run check on operations in one cell', () => {
  const folder = temporaryFolder();
  const checkRows = async (head: string, rows: readonly string[]): Promise<readonly [string, unknown]> => {
    const timed = rows.map((row, at) => `${row},${2 * at},${2 * at + 1}`);
    const { spec, valid } = await rowOf(
      fileIn(folder(), 'a.csv', [`${head},start,end`, ...timed].join('\n')),
    );
    return [spec, valid];
  };
  const quoted = (cell: string): string => `"${cell.replaceAll('"', '""')}"`;
  const checkCalls = (...calls: readonly string[]): Promise<readonly [string, unknown]> =>
    checkRows(
      'client,op',
      calls.map((call, at) => `${at},${quoted(call)}`),
    );
  /** Each call has its result in a separate column. */
  const checkWithResults = async (
    ...calls: readonly (readonly [call: string, answer: string])[]
  ): Promise<unknown> =>
    (
      await checkRows(
        'client,op,result',
        calls.map((cells, at) => [at, ...cells.map(quoted)].join(',')),
      )
    )[1];

  it('parses calls with inline results or without a key', async () => {
    assert.deepEqual(await checkCalls('write(x, 1)', 'read(x) -> 1'), ['register', true]);
    assert.deepEqual(await checkCalls('write(x, 1)', 'read(y) -> 1'), ['register', false]);
    assert.deepEqual(await checkCalls('write(1)', 'read(): 1'), ['register', true]);
    assert.deepEqual(await checkCalls('write("a, b")', 'read() = a'), ['register', false]);
    assert.deepEqual(await checkCalls('write(x, 1)', 'cas(x, 1, 2)', 'read(x) = 2'), ['cas-register', true]);
    assert.deepEqual(await checkCalls('enqueue(1)', 'dequeue() = 2'), ['queue', false]);
    // The arguments of these calls cannot be interpreted.
    await assert.rejects(
      checkCalls('write(x, 1)', 'read() = 1', 'read(x) = 1'),
      /no spec has all of these operations/,
    );
    await assert.rejects(checkCalls('set x 1 ex 5', 'get x -> 1'), /no spec has all of these operations/);
  });

  it('parses results in space-separated commands, and rejects ambiguous writes', async () => {
    for (const read of ['read x 1', 'read x -> 1', 'read x = 1', 'read x: 1']) {
      assert.deepEqual(await checkCalls('write x 1', read), ['register', true], read);
      assert.deepEqual(await checkCalls('write x 1', 'write x 2', read), ['register', false], read);
    }
    assert.deepEqual(await checkCalls('SET x 1 -> OK', 'GET x -> 1'), ['kv', true]);
    for (const write of ['write x: 1', 'write x -> 1', 'write x = 1'])
      await assert.rejects(checkCalls(write, 'read x 1'), /no spec has all of these operations/, write);
  });

  it('rejects named arguments, language-specific quotes and statement terminators', async () => {
    for (const [put, get] of [
      ['put(key=x, value=a)', 'get(key=x)'],
      ['put(key: x, value: a)', 'get(key: x)'],
      ["put(b'x', b'a')", "get(b'x')"],
      ['put(`x`, `a`)', 'get(`x`)'],
      ['SET x a;', 'GET x;'],
    ] as const)
      await assert.rejects(
        checkWithResults([put, ''], [get, 'a']),
        /no spec has all of these operations/,
        put,
      );
    assert.equal(await checkWithResults(["put('x', 'a')", ''], ["get('x')", "'a'"]), true);
    assert.equal(await checkWithResults(["put('x', 'a')", ''], ["get('x')", "'b'"]), false);
  });

  it('rejects a delete of several keys', async () => {
    const calls = (keys: string): Promise<unknown> =>
      checkWithResults(['SET x 1', 'OK'], ['SET y 1', 'OK'], [`DEL ${keys}`, '1'], ['GET y', '']);
    assert.equal(await calls('y'), true);
    assert.equal(await calls('x'), false);
    await assert.rejects(calls('x y'), /no spec has all of these operations/);
  });

  it('asks whether the first argument is the client or the key', async () => {
    const ambiguity = /could be the client or the key; .*'key'/;
    const locks = (...rows: readonly string[]): Promise<unknown> => checkRows('client,op', rows);
    await assert.rejects(locks('0,lock(c0)', '1,lock(c1)'), ambiguity);
    await assert.rejects(
      checkRows('client,op', ['a,"write(a, 1)"', 'b,"write(b, 2)"', 'a,read(a) -> 1']),
      ambiguity,
    );
    assert.deepEqual(await locks('0,lock(a)', '1,lock(a)'), ['lock', false]);
    assert.deepEqual(await locks('0,lock(a)', '0,unlock(a)', '1,lock(a)', '1,lock(b)'), ['lock', true]);
  });

  it('rejects a file in which no read has a result, and finds results after many writes', async () => {
    await assert.rejects(checkCalls('write(x, 1)', 'read(x)'), /a\.csv:2: no read has a result/);
    await assert.rejects(checkWithResults(['write x 1', 'ok'], ['read x', 'ok']), /no read has a result/);
    assert.deepEqual(await checkCalls('generate() -> 1', 'generate() -> 1'), ['unique-ids', false]);
    const writes = Array.from({ length: 120 }, (_, at) => `write(x, ${at})`);
    assert.deepEqual(await checkCalls(...writes, 'read(x) -> 119'), ['register', true]);
    assert.deepEqual(await checkCalls(...writes, 'read(x) -> 118'), ['register', false]);
  });

  it('asks whether another column belongs to the key, and joins it', async () => {
    const rows = ['0,SET x 1,a,', '1,SET x 2,b,', '0,GET x,a,1'].map((row, at) => `${row},${at},${at}.5`);
    const path = fileIn(folder(), 'a.csv', ['client,op,table,result,start,end', ...rows].join('\n'));
    assert.match((await check(path)).stdout, /unknown: .*--columns key=table\+key/);
    assert.equal((await rowOf(path, '--columns', 'key=table+key')).valid, true);
  });
});
