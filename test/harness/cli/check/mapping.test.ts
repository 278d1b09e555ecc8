/** The mapping of a table: what is inferred, printed and overridden, and when no verdict is given. */
import assert from 'node:assert/strict';
import schema from '../../../../harness/contract/schemas/mapping.schema.json' with { type: 'json' };
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { roles } from '../../../../harness/history/tables/roles.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertAmbiguous, check, fileIn, rowOf } from './inProcess.ts';

describe('check with a mapping', () => {
  const folder = temporaryFolder();
  const table = (...rows: readonly string[]): string => fileIn(folder(), 'a.csv', rows.join('\n'));
  const sample = ['test/samples/shell.csv', '--mapping', 'test/samples/shell.mapping.json'];
  const verdict = async (path: string, mapping: object): Promise<unknown> =>
    (await rowOf(path, '--mapping', JSON.stringify(mapping))).valid;

  it('applies every field of the sample, and prints them', async () => {
    const { exitCode, stdout } = await check(...sample);
    assert.equal(exitCode, 0);
    assert.deepEqual(stdout.split('\n').slice(-8, -1), [
      '  read as columns: process=who, key=name, value=text, start=t0, end=t1, status=rc, f=command',
      '          operations: store → write, fetch → read',
      '          statuses: 0 → ok, 7 → fail',
      '          null: "unset"',
      '          time unit: ms',
      '          ignored columns: pod',
      '          outcomes: 3 ok, 1 fail, 0 info',
    ]);
    assert.deepEqual(schemaProblems('check', [await rowOf(...sample)]), []);
  });

  it('gives flags precedence over the mapping', async () => {
    assert.equal((await rowOf(...sample, '--initial', '5')).valid, false);
    assert.equal((await rowOf(...sample, '--spec', 'kv')).spec, 'kv');
    assert.deepEqual((await rowOf(...sample, '--columns', 'process=pod')).table?.ignoredColumns, ['who']);
  });

  it('rejects a mapping that is missing or does not match the schema', async () => {
    const path = table('op,value,start,end', 'write,1,1,2');
    await assert.rejects(check(path, '--mapping', 'none.json'), /--mapping none\.json: ENOENT/);
    await assert.rejects(verdict(path, { colums: {} }), /unknown field 'colums'.*columns/);
    await assert.rejects(verdict(path, { statuses: { 0: 'good' } }), /statuses\.0 must be one of/);
    await assert.rejects(verdict(path, { columns: { key: 'k' } }), /has no column 'k'/);
    assert.deepEqual(schema.properties.columns.propertyNames.enum, roles);
  });

  it('reads a table in the same way when it is given the mapping that it inferred', async () => {
    for (const rows of [
      ['Cliente,op,arg,value,result,start_ms,end_us', 'a,SET,1,,ok,1,2000', 'b,SELECT,,NULL,ok,3,4000'],
      [
        'client,op,amount,status,start,end',
        'a,deposit,9,200,1,2',
        'a,withdraw,4,200,3,4',
        'b,balance,5,200,5,6',
      ],
      ['client,op,start,end', 'a,SET x 1,1,2', 'b,GET x -> 1,3,4'],
      ['time,client,op,value', '1,a,write,1', '2,a,read,'],
      ['ts,client,event,op,value', '1,a,call,put,1', '2,a,return,put,1', '3,b,call,get,', '4,b,return,get,1'],
      [
        'txn,client,op,key,value,start,end',
        '1,a,update,x,1,1,2',
        '1,a,commit,,,3,4',
        '2,b,select,x,,5,6',
        '2,b,commit,,,7,8',
      ],
    ]) {
      const inferred = await rowOf(table(...rows));
      const given = await rowOf(table(...rows), '--mapping', JSON.stringify(inferred.table?.mapping));
      assert.equal(typeof inferred.valid, 'boolean', rows[0]);
      assert.deepEqual([given.valid, given.table], [inferred.valid, inferred.table]);
    }
  });

  it('gives no verdict if statuses may be exit codes, and one for each choice', async () => {
    const statuses = (name: string, ok: number): string =>
      table(
        `op,value,start,end,${name}`,
        `write,1,1,2,${ok}`,
        `write,2,3,4,${ok}`,
        `read,1,5,6,${ok}`,
        `write,3,7,8,${1 - ok}`,
      );
    await assertAmbiguous(/exit codes or booleans.*--mapping '\{"statuses"/, statuses('status', 0));
    assert.equal(await verdict(statuses('status', 0), { statuses: { 0: 'ok', 1: 'info' } }), false);
    const withRead = table('op,value,start,end,status', 'write,1,1,2,0', 'read,2,3,4,0', 'read,1,5,6,1');
    assert.equal(await verdict(withRead, { statuses: { 0: 'info', 1: 'ok' } }), true);
    // As a boolean, 0 means that the only read did not succeed.
    assert.equal(await verdict(statuses('status', 0), { statuses: { 0: 'info', 1: 'ok' } }), 'unknown');
    assert.equal((await rowOf(statuses('status', 1))).valid, false);
    assert.match((await rowOf(statuses('success', 0))).reasons.join(), /^too little to check: no read /);
    assert.equal((await rowOf(statuses('rc', 0))).valid, false);
  });

  it('ignores an unrelated column, whatever its name', async () => {
    for (const name of ['region', 'pod', 'colour']) {
      const row = await rowOf(
        table(`op,key,value,${name},start,end`, 'write,x,1,a,1,2', 'write,x,2,b,3,4', 'read,x,1,a,5,6'),
      );
      assert.deepEqual([row.valid, row.table?.ignoredColumns], [false, [name]]);
    }
  });

  it('gives no verdict if only two choices together would make the history valid', async () => {
    const path = table('op,value,shelf,start,end', 'write,1,a,1,2', 'read,-1,b,3,4', 'read,1,a,5,6');
    await assertAmbiguous(/--columns key=shelf/, path);
    await assertAmbiguous(/--initial '-1'/, path, '--columns', 'key=shelf');
    assert.equal(await verdict(path, { columns: { key: 'shelf' }, nulls: [-1] }), true);
  });

  it('lets null tokens be added or taken literally', async () => {
    const queue = table('op,value,start,end', 'enqueue,5,1,2', 'dequeue,5,3,4', 'dequeue,-1,5,6');
    await assertAmbiguous(/--mapping '\{"nulls":\[-1\]\}'/, queue);
    assert.deepEqual(
      [await verdict(queue, { nulls: [-1] }), await verdict(queue, { nulls: [] })],
      [true, false],
    );
    const text = table('op,value,start,end', 'write,a,1,2', 'write,None,3,4', 'read,,5,6');
    assert.deepEqual([await verdict(text, {}), await verdict(text, { nulls: [] })], [true, false]);
  });

  it('reports a FIFO violation in CSV as it does in JSON', async () => {
    const rows = ['enqueue,1,1,2', 'enqueue,2,3,4', 'dequeue,2,5,6', 'dequeue,1,7,8'];
    assert.equal((await check(table('op,value,start,end', ...rows))).exitCode, 1);
  });

  it('renames the operations of other formats', async () => {
    const path = fileIn(
      folder(),
      'a.edn',
      '[[0 :invoke :store 1] [0 :ok :store 1] [0 :invoke :read nil] [0 :ok :read 2]]',
    );
    assert.equal(await verdict(path, { operations: { store: 'write' } }), false);
  });

  it('reads a table that was pasted with its Markdown fence', async () => {
    assert.equal(
      (await rowOf(table('```csv', 'op,value,start,end', 'write,1,1,2', 'read,1,3,4', '```'))).valid,
      true,
    );
  });
});
