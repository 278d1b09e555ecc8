/** `npm run check` on objects other than registers, with common column and operation names. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { assertAmbiguous, check, fileIn } from './inProcess.ts';

describe('npm run check on tables of queues, locks, sets and counters', () => {
  const folder = temporaryFolder();

  /** The verdict on rows that run one after another. Rejects if the file is rejected. */
  async function verdict(
    names: string,
    rows: readonly string[],
    ...flags: readonly string[]
  ): Promise<unknown> {
    const timed = rows.map((row, at) => `${row},${2 * at},${2 * at + 1}`);
    const path = fileIn(folder(), 'a.csv', [`${names},start,end`, ...timed].join('\n'));
    const [row] = JSON.parse((await check(path, '--json', ...flags)).stdout) as [{ valid: unknown }];
    return row.valid;
  }

  /** The file that `verdict` wrote last. */
  const last = (): string => join(folder(), 'a.csv');

  async function ambiguous(pending: Promise<unknown>, choice: RegExp): Promise<void> {
    await pending;
    await assertAmbiguous(choice, last());
  }

  it('finds elements, amounts and keys under domain-specific column names', async () => {
    const queue = (seen: string): Promise<unknown> =>
      verdict('client,op,item,result', ['1,enqueue,a,', '1,enqueue,b,', `2,dequeue,,${seen}`]);
    assert.deepEqual([await queue('a'), await queue('c')], [true, false]);
    const locks = (second: string): Promise<unknown> =>
      verdict('client,op,resource,result', ['A,acquire,r1,true', `B,acquire,${second},true`]);
    assert.deepEqual([await locks('r2'), await locks('r1')], [true, false]);
    const stock = (seen: string): Promise<unknown> =>
      verdict('client,op,product,quantity,result', ['a,restock,p,9,', 'b,sell,p,4,ok', `b,read,p,,${seen}`]);
    assert.deepEqual([await stock('5'), await stock('9')], [true, false]);
  });

  it('treats value as the output if there is an arg column', async () => {
    const read = (seen: string): Promise<unknown> =>
      verdict('client,op,arg,value', ['a,write,1,', 'a,write,2,', `b,read,,${seen}`]);
    assert.deepEqual([await read('2'), await read('1')], [true, false]);
  });

  it('asks whether a column is part of the key if that affects the verdict, and accepts --columns', async () => {
    const rows = (seen: string): readonly string[] => [
      'a,b1,write,x,1',
      'a,b2,write,x,2',
      `a,b1,read,x,${seen}`,
    ];
    for (const name of ['bucket', 'table']) {
      const names = `client,${name},op,key,value`;
      assert.equal(await verdict(names, rows('1')), 'unknown');
      assert.equal(await verdict(names, rows('1'), '--columns', `key=${name}+key`), true);
      assert.equal(await verdict(names, rows('2'), '--columns', `key=${name}+key`), false);
      assert.equal(await verdict(names, rows('1'), '--columns', 'key=key'), false);
      assert.equal(await verdict(names, rows('7')), false, '7 was never written');
    }
    assert.equal(await verdict('client,region,op,key,value', rows('1')), false, 'a region is not a key');
    const unkeyed = (name: string): Promise<unknown> =>
      verdict(`client,${name},op,value`, [
        'a,1,write,1',
        'b,2,write,2',
        'a,1,read,1',
        'b,2,read,2',
        'a,1,read,1',
      ]);
    for (const name of ['id', 'user', 'counter']) assert.equal(await unkeyed(name), 'unknown', name);
    assert.equal(await verdict('client,user,op,key,value', rows('1')), false, 'there is a key');
  });

  it('asks whether a field of JSON events is part of the key', async () => {
    const event = (type: string, f: string, bucket: string, value: number | null): string =>
      JSON.stringify({ process: 0, type, f, bucket, value });
    const wrote = (bucket: string, value: number): readonly string[] =>
      ['invoke', 'ok'].map((type) => event(type, 'write', bucket, value));
    const read = [event('invoke', 'read', 'b1', null), event('ok', 'read', 'b1', 1)];
    const path = fileIn(folder(), 'a.jsonl', [...wrote('b1', 1), ...wrote('b2', 2), ...read].join('\n'));
    assert.match(
      (await check(path)).stdout,
      /unknown: column 'bucket' may be part of the key.*--columns key=bucket/,
    );
    assert.equal((await check(path, '--columns', 'key=bucket')).exitCode, 0);
  });

  it('recognizes the results of an empty queue or stack, and gives no verdict if one may be an element', async () => {
    for (const [put, take] of [
      ['enqueue', 'dequeue'],
      ['push', 'pop'],
    ] as const) {
      const taken = (...answers: readonly string[]): Promise<unknown> =>
        verdict('client,op,value,output', [
          `1,${put},5,`,
          ...answers.map((answer) => `2,${take},,${answer}`),
        ]);
      for (const nothing of ['EMPTY', 'Empty', 'queue is empty', 'nothing', '']) {
        assert.equal(await taken('5', nothing), true, nothing);
        assert.equal(await taken(nothing, '5'), false, nothing);
      }
      assert.equal(await taken('5', '-1'), 'unknown');
      assert.equal(await taken('-1', '5'), false, 'invalid as an element and as empty');
      assert.equal(await taken('5', '7'), false);
    }
  });

  it('recognizes the results of a denied acquire', async () => {
    const second = (answer: string): Promise<unknown> =>
      verdict('client,op,output', ['A,acquire,granted', `B,acquire,${answer}`, 'A,release,ok']);
    for (const refusal of ['denied', 'busy', 'REJECTED', 'false'])
      assert.equal(await second(refusal), true, refusal);
    await ambiguous(second('held by A'), /acquire returned "?held by A"? .*record true or false/);
    for (const grant of ['granted', 'OK', 'true']) assert.equal(await second(grant), false, grant);
    await ambiguous(second(''), /acquire returned null .*record true or false/);
    const names = 'client,op,output';
    const released = ['A,lock,true', 'B,unlock,false', 'B,lock,false', 'A,unlock,true'];
    await ambiguous(verdict(names, released), /release returned false .*--columns value=client/);
    assert.equal(await verdict(names, released, '--columns', 'value=client'), true);
    assert.equal(await verdict(names, [...released.slice(0, 2), 'B,lock,true']), false, 'granted twice');
  });

  it('parses lists inside a cell, and rejects a cell that is not one', async () => {
    for (const f of ['add', 'append']) {
      const read = (seen: string): Promise<unknown> =>
        verdict('client,op,value,output', [`1,${f},a,`, `1,${f},b,`, `2,read,,"${seen}"`]);
      for (const list of ['a,b', 'a; b', '[a, b]', '{a b}', "['a', 'b']"])
        assert.equal(await read(list), true, list);
      for (const less of ['a', '{}', 'set()', "{'a'}"]) assert.equal(await read(less), false, less);
      await assert.rejects(read('ab'), /must be a list/);
    }
  });

  it('treats comma-separated numbers as a list when a set is read', async () => {
    const read = (seen: string): Promise<unknown> =>
      verdict('client,op,value', ['1,add,1', '1,add,2', `2,read,"${seen}"`]);
    assert.equal(await read('1,2'), true);
  });

  it('appends numbers as strings if a table has only numbers', async () => {
    const got = (seen: string): Promise<unknown> =>
      verdict('client,op,key,value,output', ['1,put,x,1,', '2,append,x,2,', `3,get,x,,${seen}`]);
    assert.deepEqual([await got('12'), await got('1'), await got('3')], [true, false, false]);
    const long = (seen: string): Promise<unknown> =>
      verdict('client,op,key,value,output', [
        '1,put,x,1234567890,',
        '2,append,x,1234567891,',
        `3,get,x,,${seen}`,
      ]);
    assert.deepEqual([await long('12345678901234567891'), await long('12345678901234567892')], [true, false]);
  });

  it('rejects a result that wraps the value in an object', async () => {
    const got = (seen: string): Promise<unknown> =>
      verdict('client,op,key,value,output', ['1,put,x,1,', `2,get,x,,"${seen}"`]);
    await assert.rejects(
      got('{""value"":1}'),
      /get returned {value: 1}, but the values passed to put look like 1/,
    );
  });

  it('gives no verdict if an update that returned false may not have taken effect', async () => {
    const set = (seen: string): Promise<unknown> =>
      verdict('client,op,value,output', ['1,add,a,true', '2,add,b,false', `1,read,,"[""${seen}""]"`]);
    assert.deepEqual([await set('a'), await set('b')], ['unknown', false]);
    const queue = (taken: string): Promise<unknown> =>
      verdict('client,op,value,output', [
        '1,offer,a,true',
        '1,offer,b,false',
        `2,poll,,${taken}`,
        '2,poll,,',
      ]);
    assert.deepEqual([await queue('a'), await queue('c')], ['unknown', false]);
    const wrote = async (written: unknown, answer: object): Promise<unknown> => {
      const events = [
        { process: 0, type: 'invoke', f: 'write', value: 1 },
        { process: 0, type: 'ok', f: 'write', value: 1 },
        { process: 0, type: 'invoke', f: 'write', value: written },
        { process: 0, type: 'ok', f: 'write', value: written, ...answer },
        { process: 1, type: 'invoke', f: 'read', value: null },
        { process: 1, type: 'ok', f: 'read', value: 1 },
      ];
      const path = fileIn(folder(), 'a.jsonl', events.map((event) => JSON.stringify(event)).join('\n'));
      const [row] = JSON.parse((await check(path, '--json')).stdout) as [{ valid: unknown }];
      return row.valid;
    };
    assert.equal(await wrote(2, { value: false }), 'unknown');
    assert.equal(await wrote(2, { error: 'timeout' }), 'unknown');
    assert.deepEqual([await wrote(false, {}), await wrote(2, {})], [false, false]);
  });

  it('rejects keys inside values, and lists a ttl as ignored', async () => {
    const events = [
      ['write', { key: 'x', value: 1 }, { key: 'x', value: 1 }],
      ['write', { key: 'y', value: 2 }, { key: 'y', value: 2 }],
      ['read', { key: 'x' }, { key: 'x', value: 1 }],
    ].flatMap(([f, ...values]) =>
      values.map((value, at) => JSON.stringify({ process: 0, type: ['invoke', 'ok'][at], f, value })),
    );
    const path = fileIn(folder(), 'a.jsonl', events.join('\n'));
    await assert.rejects(check(path), /read was invoked with {key: x}.* to a field named 'key'/);
    const cached = (seen: string): Promise<unknown> =>
      verdict('client,op,key,value,ttl', ['1,set,x,1,5', `2,get,x,${seen},`]);
    assert.equal(await cached('1'), true);
    assert.equal(await cached(''), 'unknown');
    assert.match((await check(last())).stdout, /ignored columns: ttl/);
  });

  it('asks whether a counter is bounded if a decrement returned a rejection', async () => {
    const rows = ['a,add,10,', 'a,decrement,30,false', 'b,read,,10'];
    await ambiguous(verdict('client,op,value,output', rows), /for counter but valid for bounded-counter/);
    assert.equal(await verdict('client,op,value,output', rows, '--spec', 'bounded-counter'), true);
    const taken = ['a,add,10,', 'a,decrement,3,insufficient funds', 'b,read,,7'];
    await ambiguous(verdict('client,op,value,output', taken), /for bounded-counter but valid for counter/);
  });

  it('orders the statements of a transaction by time', async () => {
    const rows = ['2,b,read,x,1,3,4', '2,b,read,y,1,1,2', '1,a,write,y,1,1,2', '1,a,write,x,1,0,1'];
    const path = fileIn(folder(), 'a.csv', ['txn,client,op,key,value,start,end', ...rows].join('\n'));
    assert.equal((await check(path)).exitCode, 0);
  });

  it('assembles a value from separate columns or fields', async () => {
    const cas = (names: string, seen: string): Promise<unknown> =>
      verdict(`client,op,${names},result`, ['a,write,,1,', 'b,cas,1,2,true', `c,read,,,${seen}`]);
    for (const names of ['expected,new', 'old,value'])
      assert.deepEqual([await cas(names, '2'), await cas(names, '1')], [true, false], names);
    await assert.rejects(cas('from,to', '2'), /no write has a value/);
    const moved = (a: number): Promise<unknown> =>
      verdict('client,op,from,to,amount,result', [
        'a,read,,,,"{""A"":9,""B"":0}"',
        'a,transfer,A,B,5,ok',
        `a,read,,,,"{""A"":${a},""B"":5}"`,
      ]);
    assert.deepEqual([await moved(4), await moved(9)], [true, false]);
    const terms = (...rows: readonly string[]): Promise<unknown> => verdict('client,op,term,leader', rows);
    assert.equal(await terms('a,leader,1,n1', 'b,leader,2,n2'), true);
    assert.equal(await terms('a,leader,1,n1', 'b,leader,1,n2'), false);
    const event = (type: string, f: string, value: unknown): string =>
      `${JSON.stringify({ process: 0, type, f, value })}\n`;
    const swap = { old: null, new: 2 };
    const swapped = event('invoke', 'cas', swap) + event('ok', 'cas', true) + event('invoke', 'read', null);
    for (const [seen, exitCode] of [
      [2, 0],
      [3, 1],
    ] as const)
      assert.equal(
        (await check(fileIn(folder(), 'a.jsonl', swapped + event('ok', 'read', seen)))).exitCode,
        exitCode,
      );
    for (const f of ['leader', 'getLeader'])
      assert.equal(await verdict('client,op,leader,term', [`a,${f},n1,3`, `b,${f},n2,3`]), false, f);
  });

  it('asks for the value column if no write has a value', async () => {
    const rows = ['a,write,5,', 'a,read,,5'];
    await assert.rejects(
      verdict('client,op,cargo,result', rows),
      /no write has a value.*--columns value=NAME/,
    );
    assert.equal(await verdict('client,op,cargo,result', rows, '--columns', 'value=cargo'), true);
  });

  it('recognizes synonyms and translations of operation names', async () => {
    for (const [put, take] of ['put take', 'send receive', 'publish consume', 'encolar desencolar'].map(
      (pair) => pair.split(' '),
    )) {
      const taken = (seen: string): Promise<unknown> =>
        verdict('client,op,value,output', [`1,${put},a,`, `1,${put},b,`, `2,${take},,${seen}`]);
      assert.deepEqual([await taken('a'), await taken('c')], [true, false], put);
    }
    assert.equal(
      await verdict('client,op,value,output', ['1,add,a,', '2,contains,b,false']),
      true,
      'no read is needed',
    );
    const isMember = (answer: string): Promise<unknown> =>
      verdict('client,op,value,output', ['1,SADD,a,1', `2,SISMEMBER,a,${answer}`, '2,SMEMBERS,,"[""a""]"']);
    assert.deepEqual([await isMember('1'), await isMember('0')], [true, false]);
    const balance = (seen: string, withdrawn = 4): Promise<unknown> =>
      verdict('client,op,account,amount,result', [
        '1,deposit,a,9,',
        `2,withdraw,a,${withdrawn},`,
        `2,balance,a,,${seen}`,
      ]);
    assert.deepEqual([await balance('5'), await balance('9'), await balance('5', -4)], [true, false, true]);
    const weighed = (seen: string): Promise<unknown> =>
      verdict('client,op,value', ['1,add,"1,5"', '2,add,"2,5"', `2,read,"${seen}"`]);
    assert.deepEqual([await weighed('4'), await weighed('3,5')], [true, false], 'decimal commas');
    assert.deepEqual([await balance('5.00'), await balance('5.50')], [true, false]);
    await assert.rejects(balance('"1,500"'), /must be a number, not "1,500"/, 'the comma is ambiguous');
    const words = (status: string, seen: string): Promise<unknown> =>
      verdict('cliente,operación,clave,valor,estado', [
        'a,escribir,x,1,éxito',
        `a,escribir,x,2,${status}`,
        `b,leer,x,${seen},éxito`,
      ]);
    for (const failed of ['fallido', 'fehlgeschlagen', 'échec', '失败'])
      assert.deepEqual([await words(failed, '1'), await words(failed, '2')], [true, false], failed);
    for (const open of ['fallo', 'Fehler', 'erreur'])
      assert.deepEqual([await words(open, '1'), await words(open, '2')], [true, true], open);
  });

  it('gives no verdict on two holders of a lock with a ttl', async () => {
    const rows = ['A,acquire,10,true', 'B,acquire,10,true'];
    assert.equal(await verdict('client,op,ttl,output', rows), 'unknown');
    assert.match((await check(last())).stdout, /ignored columns: ttl/);
    assert.equal(await verdict('client,op,ttl,output', rows, '--mapping', '{"flags":{"ttl":{}}}'), false);
    assert.equal(await verdict('client,op,size,output', rows), false);
  });

  it('treats a not-found status as an empty result', async () => {
    for (const status of ['EMPTY', 'NOT_FOUND', '404']) {
      const rows = (...first: readonly string[]): readonly string[] => [...first, `b,dequeue,,${status}`];
      assert.equal(
        await verdict('client,op,value,status', rows('a,dequeue,,EMPTY', 'a,enqueue,1,ok', 'a,dequeue,1,ok')),
        true,
      );
      assert.equal(await verdict('client,op,value,status', rows('a,enqueue,1,ok')), false, status);
    }
  });

  it('finds keys and values in EDN under other names, unless there is a :value', async () => {
    const event = (type: string, f: string, members: string): string =>
      `{:process 0, :type :${type}, :f :${f}, ${members}}\n`;
    const done = (f: string, members: string): string =>
      event('invoke', f, members) + event('ok', f, members);
    const exitCode = async (text: string): Promise<number> =>
      (await check(fileIn(folder(), 'a.edn', text), '--nil-read', 'value')).exitCode;
    assert.equal(await exitCode(done('acquire', ':resource :x') + done('acquire', ':resource :y')), 0);
    assert.equal(await exitCode(done('acquire', ':resource :x') + done('acquire', ':resource :x')), 1);
    await assert.rejects(
      exitCode(done('read', ':value nil, :result 5')),
      /the result of a read belongs in :value/,
    );
    assert.equal(await exitCode(done('enqueue', ':item 5') + done('dequeue', ':item 5')), 0);
    assert.equal(await exitCode(done('enqueue', ':item 5') + done('dequeue', ':item 6')), 1);
    assert.equal(await exitCode(done('read', ':value nil, :data "x"')), 0);
  });

  it('gives no verdict if a cas may have matched an unstated initial value', async () => {
    const swapped = (...rows: readonly string[]): Promise<unknown> =>
      verdict('client,op,value,output', ['1,cas,0=>1,true', ...rows]);
    assert.equal(await swapped('2,read,,1'), 'unknown');
    assert.equal(await swapped('2,read,,0'), false, 'invalid for any initial value');
    assert.equal(await swapped('2,cas,"[0,2]",true'), false);
    const rows = ['1,cas,0=>1,true', '2,read,,1'];
    assert.equal(await verdict('client,op,value,output', rows, '--initial', '0'), true);
  });

  it('does not mistake a repeated log message for an offset', async () => {
    assert.equal(await verdict('client,op,value', ['1,send,0', '1,send,0']), 'unknown', 'there is no poll');
    assert.equal(await verdict('client,op,value,output', ['1,send,a,0', '1,send,b,0']), false);
  });

  it('compares decimals as they are written', async () => {
    const read = (seen: string): Promise<unknown> =>
      verdict('client,op,value', ['1,write,"1,50"', `2,read,"${seen}"`]);
    assert.deepEqual([await read('1,50'), await read('2,50')], [true, false]);
    assert.equal(await read('1,5'), false);
    const price = (seen: string): Promise<unknown> =>
      verdict('client,op,value', ['1,write,2.25', '1,write,1.50', `2,read,${seen}`]);
    assert.deepEqual([await price('1.50'), await price('2.25')], [true, false]);
    assert.equal(await price('1.5'), false);
  });
});
