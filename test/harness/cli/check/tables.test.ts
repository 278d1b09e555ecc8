/** `npm run check` on tables and JSON as programs print them. Each must get the verdict of the equivalent events. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn, lines, type Row, rowOf } from './inProcess.ts';

/** Two writes, and a read of the first value that starts after the second write or together with it. */
const table = (readAt: number): readonly (readonly string[])[] => [
  ['client', 'op', 'key', 'value', 'output', 'start', 'end'],
  ['c2', 'read', 'x', '', '1', String(readAt), '60'],
  ['c1', 'write', 'x', '1', '', '10', '20'],
  ['c1', 'write', 'x', '2', '', '30', '40'],
];
const twins = {
  50: 'p1  |- x: write 1 -|  |- x: write 2 -|\np2                                        |- x: read -> 1 -|',
  30: 'p1  |- x: write 1 -|  |- x: write 2 -|\np2                      |- x: read -> 1 -|',
} as const;

const quoted = (cells: readonly string[], delimiter: string): string =>
  cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(delimiter);
const renamed = (rows: readonly (readonly string[])[], names: string): readonly (readonly string[])[] => [
  names.split(','),
  ...rows.slice(1),
];
const joined = (rows: readonly (readonly string[])[], delimiter: string): string =>
  rows.map((row) => `${row.join(delimiter)}\n`).join('');

/** Operations, keys and values in one column. */
function inOneCell(
  [names = [], ...rows]: readonly (readonly string[])[],
  written: (...words: readonly string[]) => string,
): string {
  const [client = '', op = '', , , ...others] = names;
  const calls = rows.map(([who = '', f = '', key = '', value = '', ...more]) => {
    const words = value === '' ? [f, key] : [f, key, value];
    return [who, `"${written(...words)}"`, ...more];
  });
  return joined([[client, op, ...others], ...calls], ',');
}

/** The same table in various layouts. */
const forms: Readonly<Record<string, (rows: readonly (readonly string[])[]) => string>> = {
  'with commas': (rows) => joined(rows, ','),
  'with semicolons': (rows) => joined(rows, ';'),
  'with tabs': (rows) => joined(rows, '\t'),
  'in quotes': (rows) => rows.map((row) => quoted(row, ',')).join('\r\n'),
  'in another order': (rows) =>
    joined(
      rows.map((row) => [...row].reverse()),
      ',',
    ),
  'with a title, empty rows and a last column': (rows) =>
    `sep=;\nMonday;;;\n\n${joined(
      rows.map((row) => [...row, '']),
      ';',
    )};;;;;;;\n`,
  'as a console of a database prints it': (rows) => {
    const line = '+--------+------+-----+-------+--------+-------+-----+';
    const [names = [], ...others] = rows.map((row) => `| ${row.map((cell) => cell.padEnd(6)).join(' | ')} |`);
    return [line, names, line, ...others, line, `${others.length} rows in set (0.00 sec)`, ''].join('\n');
  },
  'as another console prints it': (rows) => {
    const [names = '', ...others] = rows.map((row) => ` ${row.map((cell) => cell.padEnd(6)).join(' | ')}`);
    return [
      names,
      names.replace(/[^|]/g, '-').replaceAll('|', '+'),
      ...others,
      `(${others.length} rows)`,
      '',
    ].join('\n');
  },
  'in Markdown': (rows) => {
    const [names = '', ...others] = rows.map((row) => `| ${row.join(' | ')} |`);
    return [names, names.replace(/[^|]+/g, ' :--- '), ...others, ''].join('\n');
  },
  'with remarks': (rows) => joined(rows, ',').replace(/^(?=c1)/m, '# then, it writes\n'),
  'with further columns': (rows) =>
    joined(
      rows.map((row, at) => [at === 0 ? 'latency_ms' : '5', ...row]),
      ',',
    ),
  'with rows that are numbered in a column without a name': (rows) =>
    joined(
      rows.map((row, at) => [at === 0 ? '' : String(at - 1), ...row]),
      ',',
    ),
  'with other names': (rows) =>
    joined(renamed(rows, 'Thread,Operation,KEY,Arg,Result,Invoke Time (ms),Return Time (ms)'), ','),
  'with a column that calls each a request': (rows) =>
    joined(
      rows.map((row, at) => [at === 0 ? 'phase' : 'request', ...row]),
      ',',
    ),
  'with calls that name their key and value': (rows) =>
    inOneCell(rows, (op, ...given) => `${op}(${given.join(', ')})`),
  'with commands that name their key and value': (rows) => inOneCell(rows, (...words) => words.join(' ')),
  'with names of sessions': (rows) =>
    joined(renamed(rows, 'session_id,type,key,input,return_value,begin_ns,finish_ns'), ','),
  'with dates': (rows) =>
    joined(
      rows.map((row, at) =>
        row.map((cell, column) => (at > 0 && column > 4 ? `2024-05-01T10:00:00.0000000${cell}Z` : cell)),
      ),
      ',',
    ),
  'with nanoseconds since 1970': (rows) =>
    joined(
      rows.map((row, at) =>
        row.map((cell, column) => (at > 0 && column > 4 ? `17654321098765432${cell}` : cell)),
      ),
      ',',
    ),
  'as JSON lines': (rows) =>
    objects(rows)
      .map((row) => `${JSON.stringify(row)}\n`)
      .join(''),
  'as a JSON list': (rows) => JSON.stringify(objects(rows), null, 2),
  'as JSON inside an object': (rows) => JSON.stringify({ name: 'a run', ops: objects(rows), end: [1] }),
  'as JSON with the operation in an object of its own': (rows) =>
    objects(rows)
      .map(({ client, op: type, key, value, output: result, start, end }) => ({
        ...{ client, op: { type, key, value } },
        ...{ result, start, end },
      }))
      .map((row) => `${JSON.stringify(row)}\n`)
      .join(''),
  'as Porcupine has it': (rows) =>
    objects(rows)
      .map(({ client, op, key, value, output, start, end }) => ({
        ClientId: client,
        Input: { Op: op, Key: key, Value: value },
        Call: start,
        Output: { Value: output },
        Return: end,
      }))
      .map((row) => `${JSON.stringify(row)}\n`)
      .join(''),
};

function objects(rows: readonly (readonly string[])[]): Readonly<Record<string, unknown>>[] {
  const [names = [], ...others] = rows;
  return others.map((row) =>
    Object.fromEntries(
      names.map((name, at) => [name, /^\d+$/.test(row[at] ?? '') ? Number(row[at]) : row[at] || null]),
    ),
  );
}

describe('npm run check on tables', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string): string => fileIn(folder(), name, content);
  const same = ({ valid, spec, operations, guarantee }: Row): unknown => [
    valid,
    spec,
    operations,
    guarantee.held,
  ];

  for (const [how, form] of Object.entries(forms))
    it(`${how}: same verdict as the equivalent events`, async () => {
      for (const readAt of [50, 30] as const) {
        const clean = await rowOf(file('clean.jsonl', lines(parseDrawing(twins[readAt]).history)));
        assert.equal(clean.valid, readAt === 30);
        for (const name of ['a.txt', 'a.csv'])
          if (!how.includes('JSON') && !how.includes('Porcupine') ? true : name === 'a.txt')
            assert.deepEqual(
              same(await rowOf(file(name, form(table(readAt))))),
              same(clean),
              `${readAt} ${name}`,
            );
      }
    });

  it('lists the columns if it cannot identify them, and accepts --columns', async () => {
    const path = file('a.csv', joined(renamed(table(50), 'who,what,which,that,then,t0,t1'), ','));
    await assert.rejects(
      check(path),
      /a\.csv:2: no column found for the operation, .* the columns are who, what, which, that, then, t0, t1\. .*--columns f=NAME/,
    );
    const columns = 'process=who,f=what,key=which,value=that,output=then,start=t0,end=t1';
    assert.equal((await rowOf(path, '--columns', columns)).valid, false);
    const inOtherWords = 'client=who,op=what,key=which,arg=that,result=then,begin=t0,finish=t1';
    assert.equal((await rowOf(path, '--columns', inOtherWords)).valid, false);
    await assert.rejects(
      check(path, '--columns', 'f=action'),
      /a\.csv has no column 'action'; its columns are who, what/,
    );
    await assert.rejects(check(path, '--columns', 'what'), /ROLE=NAME pairs.*'what'; roles: process, f/);
  });

  it('ignores an unnamed column, and rejects a duplicate one', async () => {
    const rows = ['0,a,write,1,1,2', '1,b,read,1,3,4'];
    const named = (names: string): string => file('a.csv', [names, ...rows].join('\n'));
    // There is no key, and the row number must not become one.
    assert.equal((await rowOf(named(',client,op,value,start,end'))).valid, true);
    await assert.rejects(
      check(named('value,client,op,value,start,end')),
      /a\.csv:1: duplicate column 'value'/,
    );
  });

  it('keeps the text of cells, and every digit', async () => {
    const read = async (written: string, seen: string): Promise<unknown> => {
      const rows = [
        table(50)[0] ?? [],
        ['a', 'write', 'x', written, '', '1', '2'],
        ['b', 'read', 'x', '', seen, '3', '4'],
      ];
      return (
        await rowOf(file('a.csv', rows.map((row) => `${quoted(row, ',')}\n`).join('')), '--spec', 'register')
      ).valid;
    };
    for (const text of ['007', '1.0', '1e5', '9007199254740993', 'a,"b"\nc', '[1,2]', 'TRUE'])
      assert.equal(await read(text, text), true, text);
    for (const [written, seen] of [
      ['007', '7'],
      ['1.0', '1'],
      ['9007199254740993', '9007199254740992'],
      ['12N', '12'],
    ] as const)
      assert.equal(await read(written, seen), false, written);
    const neighbours = 'op,value,start,end\nwrite,9007199254740993,1,2\nread,9007199254740992,3,4\n';
    assert.equal((await rowOf(file('a.csv', neighbours))).valid, false);
    await assert.rejects(
      read('1.76543E+18', '1'),
      /a\.csv:2: 1\.76543E\+18 in \w+ was rounded by a spreadsheet/,
    );
  });

  it('infers no order that coarse timestamps do not prove', async () => {
    const head = 'client,op,key,value,start,end\n';
    // Both clients continue at the same instant, and no order of events makes both reads concurrent with both writes.
    const crossed = `${head}1,write,x,1,1,5\n1,read,y,,5,9\n2,write,y,1,1,5\n2,read,x,,5,9\n`;
    assert.equal((await rowOf(file('a.csv', crossed))).valid, 'unknown');
    const own = `${head}1,write,x,1,1,5\n1,read,x,,5,9\n2,write,y,1,1,5\n2,read,y,1,5,9\n`;
    assert.equal((await rowOf(file('a.csv', own))).valid, false);
    const touching = `${head}1,write,x,1,1,5\n2,read,x,,5,9\n`;
    assert.equal((await rowOf(file('a.csv', touching))).valid, true);
  });

  it('converts time units, and reports staleness in time only if the units are known', async () => {
    const stalenessOf = async (names: string, times: string): Promise<string> => {
      const [a, b, c, d] = times.split(' ');
      const text = `op,value,${names}\nwrite,1,${a},${b}\nread,,${c},${d}\n`;
      return (
        /at most 1 version[^;\n]*|linearizable holds/.exec((await check(file('a.csv', text))).stdout)?.[0] ??
        ''
      );
    };
    for (const [names, times] of [
      ['start,end', '0s 999µs 1.5ms 1m2s'],
      ['start,end', '10:00:00.000 10:00:00.000999 10:00:00.0015 10:00:01'],
      ['start,end', '3.5.2024T10:00:00 3.5.2024T10:00:00.000999 03.05.2024T10:00:00.0015 3.5.2024T10:00:01'],
      [
        'start,end',
        '2024/05/03T10:00:00 2024/05/03T10:00:00.000999 2024/05/03T10:00:00.0015 2024/05/03T10:00:01',
      ],
      ['start,end', '9:59:59.999 9:59:59.999999 10:00:00.0005 10:00:01'],
      ['start_ms,end_us', '0 999 1.5 2000'],
      ['start_s,latency_us', '0 999 0.0015 9'],
      ['begin (ms),end', '0 0.999 1.5 2'],
    ] as const)
      assert.equal(await stalenessOf(names, times), 'at most 1 version and 0.501 ms', times);
    assert.equal(await stalenessOf('start,end', '1 2 3 4'), 'at most 1 version');
    assert.equal(await stalenessOf('start_ms,latency_us', '0 999 1.5 500'), 'at most 1 version and 0.501 ms');
    await assert.rejects(stalenessOf('start,latency', '0 9 15 5'), /a\.csv:2: start and latency need units/);
    // The times may span midnight.
    await assert.rejects(
      stalenessOf('start,end', '23:59:58 23:59:59 00:00:01 00:00:02'),
      /a\.csv:3: expected a time in start, found "00:00:01"\. Use one form/,
    );
    // 2 ms is later than 1500 µs.
    assert.equal(await stalenessOf('start_us,end_ms', '0 2 1500 3'), 'linearizable holds');
    await assert.rejects(
      stalenessOf('start,end', '1ms 2ms 3 4'),
      /a\.csv:3: expected a time in start, found 3\. Use one form/,
    );
  });

  it('groups statements into transactions', async () => {
    const specAndVerdict = async (...rows: readonly string[]): Promise<unknown> => {
      const timed = rows.map((row, at) => `${row},${2 * at},${2 * at + 1}`);
      const path = file('a.csv', ['txn,client,op,key,value,start,end', ...timed].join('\n'));
      const { spec, valid } = await rowOf(path);
      return [spec, valid];
    };
    const written = ['1,a,BEGIN,,', '1,a,UPDATE,x,1', '1,a,update,y,1'];
    // The second read is stale, but consistent within its transaction.
    const repeated = ['2,b,SELECT,x,', ...written, '1,a,COMMIT,,', '2,b,SELECT,x,', '2,b,COMMIT,,'];
    assert.deepEqual(await specAndVerdict(...repeated), ['rw-register', true]);
    const fractured = ['2,b,select,x,1', '2,b,select,y,', '2,b,commit,,'];
    assert.deepEqual(await specAndVerdict(...written, '1,a,commit,,', ...fractured), ['rw-register', false]);
    const seen = ['2,b,select,x,1', '2,b,select,y,1', '2,b,commit,,'];
    assert.deepEqual(
      await specAndVerdict(...written, ...seen),
      ['rw-register', true],
      'its commit is not known',
    );
    assert.deepEqual(await specAndVerdict(...written, '1,a,ROLLBACK,,', ...seen), ['rw-register', false]);
    // Transactions of one statement each are treated as plain operations.
    assert.deepEqual(await specAndVerdict('1,a,write,x,1', '2,a,cas,x,1 2', '3,a,read,x,2'), [
      'cas-register',
      true,
    ]);
    await assert.rejects(
      specAndVerdict(...written, '1,a,vacuum,,'),
      /a\.csv:5: expected a read, write or append .* "vacuum"/,
    );
  });

  it('gives the line number of a malformed row', async () => {
    const head = 'op,value,start,end\nread,1,1,2\n';
    for (const [row, problem] of [
      ['read,1,soon,2', /a\.csv:3: expected a time in start, found "soon"/],
      ['read,1,"1,234",2', /a\.csv:3: expected a time in start, found "1,234"/],
      ['read,1,5,2', /a\.csv:3: the operation ends before it starts/],
      [',1,5,6', /a\.csv:3: expected an operation name in op/],
      ['read,1,5,6,7', /a\.csv:3: expected 4 cells as in line 1, found 5/],
      ['read,"1,5,6', /a\.csv:3: a quoted cell has no closing quote/],
    ] as const)
      await assert.rejects(check(file('a.csv', `${head}${row}\n`)), problem);
  });
});
