/** `npm run check` on files with two interpretations, one of which would give a wrong verdict. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertAmbiguous, check, fileIn, rowOf } from './inProcess.ts';

describe('npm run check on ambiguous files', () => {
  const folder = temporaryFolder();
  const table = (names: string, ...rows: readonly string[]): string =>
    fileIn(folder(), 'a.csv', [names, ...rows, ''].join('\n'));
  const verdict = async (path: string, ...flags: readonly string[]): Promise<unknown> =>
    (await rowOf(path, ...flags)).valid;

  it('asks for the output column if no read has a result, and accepts --columns', async () => {
    const seen = (name: string, read: string): string =>
      table(`client,op,value,${name},start,end`, 'a,write,1,,1,2', 'a,write,2,,3,4', `b,read,,${read},5,6`);
    await assert.rejects(
      check(seen('last seen', '1')),
      /no read has a result, and .*--columns output=last seen/,
    );
    assert.equal(await verdict(seen('last seen', '1'), '--columns', 'output=last seen'), false);
    assert.equal(await verdict(seen('last seen', '2'), '--columns', 'output=last seen'), true);
    for (const name of ['got', 'reply', 'actual']) assert.equal(await verdict(seen(name, '2')), true, name);
    assert.equal(await verdict(seen('hit', 'false')), false, 'nothing was found');
    const old = table('client,op,old_value,new_value,start,end', 'a,write,,1,1,2', 'b,read,1,,3,4');
    await assert.rejects(check(old), /--columns output=old_value/);
    const tried = table('client,op,value,attempt,start,end', 'a,write,1,1,1,2', 'b,read,,1,3,4');
    assert.equal(await verdict(tried), false, 'an attempt count is not a result');
  });

  it('asks for the output field if only some events have it', async () => {
    const events = [
      { process: 0, type: 'invoke', f: 'write', value: 1 },
      { process: 0, type: 'ok', f: 'write', value: 1 },
      { process: 1, type: 'invoke', f: 'read' },
      { process: 1, type: 'ok', f: 'read', seen: 1 },
    ];
    const path = fileIn(folder(), 'a.jsonl', events.map((event) => `${JSON.stringify(event)}\n`).join(''));
    await assert.rejects(check(path), /--columns output=seen/);
    assert.equal(await verdict(path, '--columns', 'output=seen'), true);
    await assert.rejects(check(path, '--columns', 'output=sene'), /no column 'sene'/);
  });

  it('treats value as the output if there is an input column, even if result only says ok', async () => {
    const counted = (read: number, ...more: readonly string[]): string =>
      table(
        ['client,op,amount,value', ...more, 'start,end'].join(','),
        ['a,increment,5,', ...more.map(() => 'ok'), '1,2'].join(','),
        [`b,read,,${read}`, ...more.map(() => 'ok'), '3,4'].join(','),
      );
    for (const more of [[], ['result']]) {
      assert.equal(await verdict(counted(5, ...more)), true);
      assert.equal(await verdict(counted(1, ...more)), false);
    }
    const written = ['a,write,1,,ok,1,2', 'b,read,,1,ok,3,4'];
    assert.equal(await verdict(table('client,op,arg,value,result,start,end', ...written)), true);
  });

  it('treats the result of an event as its status if there is a value column', async () => {
    const events = (put: string, read: string): string =>
      table(
        'client,phase,op,value,result',
        ...[
          'a,request,put,red,',
          `a,response,put,red,${put}`,
          'b,request,get,,',
          `b,response,get,${read},ok`,
        ],
      );
    assert.deepEqual([await verdict(events('ok', 'red')), await verdict(events('ok', ''))], [true, false]);
    assert.equal(await verdict(events('timeout', '')), 'unknown');
    assert.equal(await verdict(events('timeout', 'red')), true);
  });

  it('ignores and lists a column of read options', async () => {
    const reads = (name: string, how: string): string =>
      table(`op,value,${name},start,end`, 'write,1,,1,2', 'write,2,,3,4', `read,1,${how},5,6`);
    for (const [name, how] of [
      ['consistency', 'eventual'],
      ['readPreference', 'secondary'],
      ['as_of', '2.5'],
    ] as const) {
      const row = await rowOf(reads(name, how));
      assert.deepEqual([row.valid, row.table?.ignoredColumns], [false, [name]]);
      assert.equal(await verdict(reads(name, how), '--spec', 'register'), false);
    }
    assert.equal(await verdict(reads('consistency', 'strong')), false);
  });

  it('rejects timestamps of which only some have a time zone', async () => {
    const path = (zone: string): string =>
      table(
        'op,value,start,end',
        'write,1,10:00:00+02:00,10:00:01+02:00',
        `read,,09:00:00${zone},09:00:01${zone}`,
      );
    await assert.rejects(check(path('')), /a\.csv:3: expected a time .*all have or all lack a time zone/);
    assert.equal(await verdict(path('Z')), false);
    assert.equal(await verdict(path('+02:00')), true);
  });

  it('gives no verdict on a read that returned an error, and compares other values exactly', async () => {
    const read = async (written: string, seen: string): Promise<unknown> => {
      const rows = [`write,${written}`, `read,${written}`, `read,${seen}`];
      return verdict(table('op,value,start,end', ...rows.map((row, at) => `${row},${2 * at},${2 * at + 1}`)));
    };
    for (const seen of ['ECONNREFUSED', 'not leader', '500 Internal Server Error', 'Traceback', "b'1'"])
      assert.equal(await read('1', seen), 'unknown', seen);
    assert.equal(await read('red', 'request timed out'), 'unknown');
    for (const seen of ['blue', 'Red', "b'red'", 're...']) assert.equal(await read('red', seen), false, seen);
    const events = ['invoke,write,1', 'ok,write,2', 'invoke,read,', 'ok,read,2'].map((row) => `0,${row}`);
    assert.equal(await verdict(table('process,type,f,value', ...events)), 'unknown', 'a write returned it');
    assert.equal(await read('1', '2'), false);
  });

  it('gives no verdict if a file may hold several runs, whether it looks valid or not', async () => {
    const runs = (...rows: readonly string[]): string => table('run,client,op,value,start,end', ...rows);
    const first = '1,a,write,1,1,2';
    const emptyAgain = runs(first, '2,a,read,,3,4');
    const leftOver = runs(first, '2,a,read,1,3,4');
    for (const path of [emptyAgain, leftOver]) {
      const { stdout, exitCode } = await check(path);
      assert.equal(exitCode, 2);
      assert.match(stdout, /--columns key=run/);
    }
    assert.equal(await verdict(runs(first, '2,a,read,1,3,4'), '--columns', 'key=run'), false);
    assert.equal(await verdict(runs(first, '1,b,read,1,3,4')), true);
  });

  it('asks whether a lock is reentrant, and ignores a mode column', async () => {
    const locked = (name: string, ...rows: readonly string[]): string =>
      table(`client,op,${name},start,end`, ...rows.map((row, at) => `${row},,${2 * at},${2 * at + 1}`));
    const twice = ['A,acquire', 'A,acquire', 'A,release', 'A,release'];
    await assertAmbiguous(/valid for reentrant-lock/, locked('note', ...twice));
    assert.equal(await verdict(locked('note', ...twice), '--spec', 'reentrant-lock'), true);
    const others = ['A,acquire', 'A,acquire', 'A,release', 'B,acquire'];
    assert.equal(await verdict(locked('note', ...others), '--spec', 'reentrant-lock'), false);
    assert.equal(await verdict(locked('note', 'A,acquire', 'B,acquire')), false);
    const both = table('client,op,mode,start,end', 'A,acquire,read,1,2', 'B,acquire,read,3,4');
    assert.deepEqual((await rowOf(both)).table?.ignoredColumns, ['mode']);
  });

  it('compares keys exactly', async () => {
    const keys = (written: string, read: string): string =>
      table('op,key,value,start,end', `write,${written},1,1,2`, `read,${read},1,3,4`);
    for (const [written, read] of [
      ['/x', 'x'],
      ['X', 'x'],
    ] as const) {
      assert.equal(await verdict(keys(written, read)), false);
      assert.equal(await verdict(keys(written, read), '--spec', 'register'), false);
    }
    assert.equal(await verdict(keys('x', 'y')), false);
  });

  it('rejects timestamps that are split across two columns or have unnamed, differing units', async () => {
    const timed = (names: string, ...times: readonly string[]): string =>
      table(`op,value,${names}`, ...['write,1', 'write,2', 'read,1'].map((row, at) => `${row},${times[at]}`));
    const parts = ['1,100,1,200', '1,300,1,400', '1,500,1,600'];
    await assert.rejects(
      check(timed('start_sec,start_nsec,end_sec,end_nsec', ...parts)),
      /two parts of one timestamp/,
    );
    const apart = [0, 1, 2].map((at) => `${1714557600 + at},${1714557600 + at}100`);
    await assert.rejects(check(timed('start,end', ...apart)), /different units; .* such as start_s/);
    assert.equal(await verdict(timed('start_s,end_ms', ...apart)), false);
  });

  it('asks whether the timestamp next to a duration is the start or the end', async () => {
    const logged = (lasted: number): string =>
      table(
        'time,client,op,value,latency_ms',
        ...['10:00:00.100,a,write,1,50', '10:00:00.200,a,write,2,50', `10:00:00.260,b,read,1,${lasted}`],
      );
    await assert.rejects(check(logged(70)), /--columns start=time or --columns end=time/);
    for (const [column, lasted, isValid] of [
      ['start', 70, false],
      ['end', 70, true],
      ['end', 40, false],
    ] as const)
      assert.equal(await verdict(logged(lasted), '--columns', `${column}=time`), isValid, column);
  });

  it('gives no verdict if clock skew could explain a violation', async () => {
    const clocks = (start: number, ...reads: readonly string[]): string =>
      table(
        'client,op,value,start,end',
        `a,write,1,${start + 8},${start + 9}`,
        ...reads.map((read, at) => `b,${read},${start + 2 * at},${start + 2 * at + 1}`),
      );
    const early = clocks(1714557600000, 'read,1');
    await assertAmbiguous(
      /returned 1 before any write of that value started\. If the clients' clocks/,
      early,
    );
    assert.equal(await verdict(early, '--guarantee', 'sequential'), true);
    assert.equal(await verdict(early, '--spec', 'register'), false);
    assert.equal(await verdict(clocks(1714557600000, 'read,1', 'read,')), false, 'invalid under any skew');
    assert.equal(await verdict(clocks(0, 'read,1')), false, 'small times come from one clock');
  });

  it('treats a repeated line as a second operation', async () => {
    const queue = (second: string): string =>
      table('client,op,item,start,end', 'a,enqueue,x,1,3', second, 'b,dequeue,x,4,5', 'b,dequeue,,6,7');
    assert.match((await rowOf(queue('a,enqueue,x,1,3'))).warnings.join(), /overlapping operations/);
    assert.equal(await verdict(queue('a,enqueue,x,1,3'), '--spec', 'queue'), false);
    assert.equal(await verdict(queue('c,enqueue,x,1,3')), false);
  });

  it('asks for the initial value if something was read or removed before anything was added', async () => {
    const sold = table('client,op,product,quantity,start,end', 'a,sell,p,1,1,2', 'b,sell,p,1,3,4');
    await assertAmbiguous(/before anything was added\. .* with --initial/, sold);
    for (const [initial, isValid] of [
      ['2', true],
      ['1', false],
      ['0', false],
    ] as const)
      assert.equal(await verdict(sold, '--initial', initial), isValid, initial);
    const early = table('op,item,start,end', 'dequeue,x,1,2', 'enqueue,x,3,4');
    assert.equal(await verdict(early), false, 'the element was enqueued later');
    const moved = (...reads: readonly string[]): string =>
      table('txn,client,op,key,value,start,end', ...reads, 't1,a,write,A,90,3,4', 't2,b,read,A,90,5,6');
    await assertAmbiguous(/returned 100, .* --initial '100'/, moved('t1,a,read,A,100,1,2'));
    assert.equal(await verdict(moved('t1,a,read,A,100,1,2'), '--initial', '100'), true);
    assert.equal(await verdict(moved('t1,a,read,A,100,1,2'), '--initial', 'null'), false);
    assert.equal(await verdict(moved('t1,a,read,A,7,1,2', 't0,b,read,A,8,1,2')), false, '7 and 8 conflict');
    const counted = (first: string): string =>
      table('client,op,value,start,end', first, 'a,increment,1,2,3', 'b,read,5,4,5');
    await assertAmbiguous(/returned 4 before/, counted('a,read,4,0,1'));
    assert.equal(await verdict(counted('a,read,4,0,1'), '--initial', '4'), true);
    assert.equal(await verdict(counted('a,read,0,0,1')), false);
    assert.equal(await verdict(counted('a,read,4,0,2.5')), false, 'it may have seen the increment');
    const events = ['0,invoke,read,', '0,ok,read,4', '1,invoke,add,1', '1,ok,add,1'];
    assert.equal(await verdict(table('process,type,f,value', ...events)), false, 'as Jepsen records it');
  });
});
