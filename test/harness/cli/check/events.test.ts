/** `npm run check` on third-party events: out of order, in tables, or with other field names. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, rowOf } from './inProcess.ts';

describe('npm run check on third-party events', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string): string => fileIn(folder(), name, content);

  it('warns if timestamps go backwards, and asks for --sort if the order affects the verdict', async () => {
    const event = (process: number, type: string, f: string, value: unknown, time: number): string =>
      `${JSON.stringify({ process, type, f, value, time })}\n`;
    const merged = [
      event(0, 'invoke', 'write', 1, 10),
      event(0, 'ok', 'write', 1, 20),
      event(0, 'invoke', 'write', 2, 30),
      event(0, 'ok', 'write', 2, 40),
      event(1, 'invoke', 'read', null, 22),
      event(1, 'ok', 'read', 1, 25),
    ];
    const path = file('a.jsonl', merged.join(''));
    const row = await rowOf(path);
    assert.equal(row.valid, 'unknown');
    assert.match(
      row.reasons.join(),
      /--sort time\nas read, the history is invalid: .*\nread the other way, it is valid$/,
    );
    assert.equal((await rowOf(path, '--sort', 'file')).valid, false);
    assert.match(row.warnings.join(), /a\.jsonl:5: timestamps go backwards here.*--sort time/);
    const sorted = await rowOf(path, '--sort', 'time');
    assert.deepEqual([sorted.valid, sorted.warnings], [true, []]);
    const newestFirst = [...merged.slice(4), ...merged.slice(2, 4)].reverse();
    assert.equal((await rowOf(file('b.json', `[${newestFirst.join()}]`))).operations, 2);
  });

  it('reads tables with a row for each event', async () => {
    const rows = ['0,INVOKE,write,x,1,0', '0,OK,write,x,1,5', '1,invoke,read,x,,7', '1,ok,read,x,,9'];
    const path = file('a.csv', `process,type,f,key,value,time\n${rows.join('\n')}`);
    assert.deepEqual([(await rowOf(path)).valid, (await rowOf(path)).operations], [false, 2]);
  });

  it('sorts event rows that are earlier than the first row', async () => {
    const written = ['0,invoke,write,1,10', '0,ok,write,1,20'];
    for (const [seen, isValid] of [
      ['1', true],
      ['', false],
    ] as const) {
      const rows = ['1,invoke,read,,30', `1,ok,read,${seen},40`, ...written];
      const path = file('a.csv', `process,type,f,value,time\n${rows.join('\n')}`);
      assert.match((await rowOf(path)).warnings.join(), /a\.csv:4: timestamps go backwards here/);
      assert.equal((await rowOf(path, '--sort', 'time')).valid, isValid);
    }
  });

  it('reads events whose fields have other names', async () => {
    const events = ['invoke', 'ok'].flatMap((type) => [
      { client: 'c1', type, op: 'write', object: 'x', value: 1, ts: '2024-05-01T10:00:00Z' },
    ]);
    const read = [
      { client: 'c2', type: 'invoke', op: 'read', object: 'x', ts: '2024-05-01T10:00:01Z' },
      { client: 'c2', type: 'OK', op: 'read', object: 'x', value: null, ts: '2024-05-01T10:00:02Z' },
    ];
    const all = [...events, ...read];
    for (const text of [JSON.stringify(all), all.map((event) => `${JSON.stringify(event)}\n`).join('')]) {
      const row = await rowOf(file('a.jsonl', text));
      assert.deepEqual([row.valid, row.spec, row.operations], [false, 'register', 2]);
    }
  });

  it('finds the value under another name, and rejects a misspelt field', async () => {
    const events = (name: string): string =>
      [
        { process: 0, type: 'invoke', f: 'write', [name]: 1 },
        { process: 0, type: 'ok', f: 'write', [name]: 1 },
        { process: 1, type: 'invoke', f: 'read' },
        { process: 1, type: 'ok', f: 'read', [name]: 2 },
      ]
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    for (const name of ['value', 'val', 'output', 'arg'])
      assert.equal((await rowOf(file('a.jsonl', events(name)), '--spec', 'register')).valid, false, name);
    await assert.rejects(check(file('a.jsonl', events('vlaue'))), /a\.jsonl:1: .*unknown field 'vlaue'/);
  });

  it('recognizes several names for calls and returns', async () => {
    const steps = (seen: unknown): readonly (readonly [string, number, string, unknown])[] => [
      ['c1', 0, 'write', 1],
      ['c1', 1, 'write', 1],
      ['c2', 0, 'read', null],
      ['c2', 1, 'read', seen],
    ];
    for (const words of ['call return', 'start end', 'request response', 'BEGIN COMPLETE'])
      for (const seen of [1, null]) {
        const events = steps(seen).map(([client, at, op, value], time) => ({
          client,
          time,
          event: words.split(' ')[at],
          op,
          value,
        }));
        const table = ['client,time,event,op,value', ...events.map((event) => Object.values(event).join())];
        const texts = [events.map((event) => JSON.stringify(event)).join('\n'), table.join('\n')];
        for (const text of texts) {
          const { valid, operations } = await rowOf(file('a.txt', text));
          assert.deepEqual([valid, operations], [seen === 1, 2], text);
        }
      }
  });

  it('treats a call that returned an error as indeterminate', async () => {
    const verdict = async (ended: object, seen: number): Promise<unknown> => {
      const call = (
        client: number,
        op: string,
        value: number | null,
        returned: object,
      ): readonly object[] => [
        { event: 'call', client, op, value },
        { event: 'return', client, op, ...returned },
      ];
      const events = [
        ...call(0, 'write', 1, { err: 'OK' }),
        ...call(1, 'write', 2, ended),
        ...call(0, 'read', null, { value: seen }),
      ];
      return (await rowOf(file('a.jsonl', events.map((event) => JSON.stringify(event)).join('\n')))).valid;
    };
    for (const ended of [{ error: 'connection refused' }, { success: false }, { status: 'timeout' }])
      assert.deepEqual([await verdict(ended, 1), await verdict(ended, 2)], [true, true]);
    assert.equal(await verdict({ status: 'failed' }, 2), false);
    for (const ended of [{}, { err: 'OK' }, { success: true }, { status: 200 }])
      assert.equal(await verdict(ended, 1), false, JSON.stringify(ended));
    assert.equal(await verdict({ event: 'timeout' }, 1), true);
    await assert.rejects(
      verdict({ status: 'blue' }, 1),
      /a\.jsonl:4: expected ok, fail or info in status, found "blue"/,
    );
  });

  it('checks rows without timestamps for guarantees that need none', async () => {
    const log = (last: string): readonly string[] => [
      ...['a,write,x,1', 'b,read,x,1', 'b,write,y,1', 'c,read,y,1', `c,read,x,${last}`],
    ];
    for (const [head, begin] of [
      ['session,op,key,value', ''],
      ['time,session,op,key,value', '5,'],
    ] as const)
      for (const last of ['1', '']) {
        const path = file('a.csv', [head, ...log(last).map((row) => `${begin}${row}`)].join('\n'));
        const causal = await rowOf(path, '--guarantee', 'causal');
        assert.equal(causal.valid, last === '1');
        assert.match(
          causal.warnings.join(),
          /no start and end time columns were found.*--columns start=NAME/,
        );
        // A history that is not causal is not linearizable either.
        const { valid } = await rowOf(path, '--guarantee', 'linearizable');
        assert.equal(valid, last === '1' ? 'unknown' : false);
      }
    // Rejected: two columns that may be timestamps, and rows that are events, not operations.
    const named = file('a.csv', `t0,t1,session,op,key,value\n1,2,${log('1').join('\n1,2,')}`);
    await assert.rejects(check(named), /a\.csv:2: no column found for the start time/);
    const late = 'session,event,op,value\nn,ok,cut,\na,invoke,write,1\na,ok,write,1\n';
    await assert.rejects(
      check(file('a.csv', late)),
      /a\.csv:2: process n completes an operation that it never/,
    );
  });

  it('gives no verdict if a timeout that is recorded as fail could explain a violation', async () => {
    const events = (error: string, last: number): string =>
      [
        { process: 0, type: 'invoke', f: 'write', value: 1 },
        { process: 0, type: 'fail', f: 'write', value: 1, error },
        { process: 0, type: 'invoke', f: 'read' },
        { process: 0, type: 'ok', f: 'read', value: last },
      ]
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    for (const error of [
      'timeout',
      'Read timed out after 5 s',
      'ECONNRESET',
      '504 Gateway Timeout',
      'unexpected EOF',
    ]) {
      const { exitCode, stdout } = await check(file('a.jsonl', events(error, 1)));
      assert.equal(exitCode, 2, error);
      assert.match(
        stdout,
        /unknown: write is recorded as fail with error '.*' \(op 1\), but after such an error it may or may not .* as info/,
      );
      const garbage = await rowOf(file('a.jsonl', events(error, 2)), '--initial', 'null');
      assert.equal(garbage.valid, false, '2 was never written');
    }
    for (const error of ['connection refused', '409 another value', 'not the leader'])
      assert.equal((await rowOf(file('a.jsonl', events(error, 1)))).valid, false, error);
  });

  it('explains the fix if a number is read back as a string', async () => {
    const events = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 }));
    const read = ['invoke', 'ok'].map((type) => ({
      process: 0,
      type,
      f: 'read',
      value: type === 'ok' ? '1' : null,
    }));
    const path = file('a.json', JSON.stringify([...events, ...read]));
    await assert.rejects(
      check(path),
      /read returned "1", but the values passed to write look like 1.*record both as numbers/,
    );
  });

  it('rejects an event whose value is null while another field holds a result', async () => {
    const events = (beside: object): string =>
      [
        { process: 0, type: 'invoke', f: 'write', value: 1 },
        { process: 0, type: 'ok', f: 'write', value: 1 },
        { process: 1, type: 'invoke', f: 'read', value: null },
        { process: 1, type: 'ok', f: 'read', value: null, ...beside },
      ]
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    await assert.rejects(
      check(file('a.jsonl', events({ result: 1 }))),
      /a\.jsonl:4: value is null but the field 'result' holds a result/,
    );
    for (const beside of [{ result: 'ok' }, { response: 200 }, { output: null }])
      assert.equal((await rowOf(file('a.jsonl', events(beside)))).valid, false);
  });

  it('finds keys inside values, as in Jepsen histories saved as JSON', async () => {
    const steps = (seen: number): readonly (readonly unknown[])[] => [
      [0, 'write', ['x', 1], ['x', 1]],
      [1, 'write', ['y', 2], ['y', 2]],
      [1, 'read', ['x', null], ['x', seen]],
    ];
    const events = (seen: number): unknown[] =>
      steps(seen).flatMap(([client, f, asked, answered]) => [
        { process: client, type: 'invoke', f, value: asked },
        { process: client, type: 'ok', f, value: answered },
      ]);
    for (const [seen, isValid] of [
      [1, true],
      [2, false],
    ] as const) {
      const list = events(seen);
      const texts = [list.map((event) => `${JSON.stringify(event)}\n`).join(''), JSON.stringify(list)];
      for (const text of texts) assert.equal((await rowOf(file('a.json', text))).valid, isValid);
    }
  });

  it('reads transactions whose reads and writes are spelt out', async () => {
    const skew = ([read, write, f]: readonly [string, string, string]): string =>
      ['invoke', 'ok']
        .flatMap((type) => [
          {
            process: 0,
            type,
            f,
            value: [
              [write, 'x', 1],
              [read, 'y', null],
            ],
          },
          {
            process: 1,
            type,
            f,
            value: [
              [write, 'y', 1],
              [read, 'x', null],
            ],
          },
        ])
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    for (const words of [
      ['r', 'w', 'txn'],
      ['read', 'write', 'txn'],
      ['read', 'write', 'update'],
    ] as const) {
      const row = await rowOf(file('a.jsonl', skew(words)), '--guarantee', 'serializable');
      assert.deepEqual([row.valid, row.spec], [false, 'rw-register'], words.join());
    }
    const appended = skew(['read', 'append', 'transaction']);
    assert.equal((await rowOf(file('a.jsonl', appended))).spec, 'list-append');
  });

  it('asks whether a sentinel in an early read is the initial value', async () => {
    const events = (first: unknown, last: unknown): string =>
      [
        { process: 1, type: 'invoke', f: 'read', value: null },
        { process: 1, type: 'ok', f: 'read', value: first },
        { process: 0, type: 'invoke', f: 'write', value: 5 },
        { process: 0, type: 'ok', f: 'write', value: 5 },
        { process: 1, type: 'invoke', f: 'read', value: null },
        { process: 1, type: 'ok', f: 'read', value: last },
      ]
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
    for (const nothing of [-1, 0, '', 'not found', 'KeyNotFound', '(nil)']) {
      const path = file('a.jsonl', events(nothing, 5));
      const { exitCode, stdout } = await check(path);
      const initial = JSON.stringify(nothing);
      assert.equal(exitCode, 2, initial);
      assert(stdout.includes(`--initial '${initial}'; if not, pass --initial null`), stdout);
      assert.equal((await rowOf(path, '--initial', initial)).valid, true);
      assert.equal((await rowOf(path, '--initial', 'null')).valid, false);
    }
    // After a write, the initial value cannot explain the read.
    for (const nothing of [-1, 0, '', 7])
      assert.equal((await rowOf(file('a.jsonl', events(nothing, nothing)))).valid, false);
    assert.equal((await rowOf(file('a.jsonl', events(7, 5)))).valid, 'unknown');
  });
});
