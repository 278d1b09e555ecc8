/** `npm run check` on files in various encodings and layouts. Each must get the verdict of its plain equivalent. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { commandLine } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, type Row, rowOf } from './inProcess.ts';

/** A write, then a read that did or did not see it, in each event format. */
const registers = (seen: 'nil' | '1'): Readonly<Record<string, string>> => ({
  edn: `{:process 0, :type :invoke, :f :write, :value 1}
{:process 0, :type :ok, :f :write, :value 1}
{:process 1, :type :invoke, :f :read, :value nil}
{:process 1, :type :ok, :f :read, :value ${seen}}
`,
  jsonl: `{"process":0,"type":"invoke","f":"write","value":1}
{"process":0,"type":"ok","f":"write","value":1}
{"process":1,"type":"invoke","f":"read","value":null}
{"process":1,"type":"ok","f":"read","value":${seen === 'nil' ? 'null' : seen}}
`,
  txt: `0\t:invoke\t:write\t1\n0\t:ok\t:write\t1\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t${seen}\n`,
  log: ['0 :invoke :write 1', '0 :ok :write 1', '1 :invoke :read nil', `1 :ok :read ${seen}`]
    .map((line) => `INFO  jepsen.util - ${line.replaceAll(' ', '\t')}\n`)
    .join(''),
});

/** The ways in which tools save the same text. */
const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  'with a byte order mark': (text) => Buffer.from(`\uFEFF${text}`),
  'with the line ends of Windows': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'with carriage returns alone': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'without the last line end': (text) => Buffer.from(text.trimEnd()),
  'in UTF-16': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le'),
  'in UTF-16, big end first': (text) => Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(),
  'in UTF-16 without a mark': (text) => Buffer.from(text, 'utf16le'),
  'packed by gzip': (text) => gzipSync(text),
  'in UTF-16, packed by gzip': (text) => gzipSync(Buffer.from(`\uFEFF${text}`, 'utf16le')),
};

describe('npm run check on file encodings and layouts', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string | Buffer): string => fileIn(folder(), name, content);
  const same = ({ valid, operations, spec, guarantee }: Row): unknown => [
    valid,
    operations,
    spec,
    guarantee.held,
    guarantee.violated,
  ];

  for (const seen of ['nil', '1'] as const)
    for (const [format, text] of Object.entries(registers(seen)))
      it(`${format}, a read of ${seen}: same verdict in every encoding`, async () => {
        const clean = await rowOf(file(`clean.${format}`, text));
        for (const [how, save] of Object.entries(encodings))
          assert.deepEqual(same(await rowOf(file(`saved.${format}`, save(text)))), same(clean), how);
      });

  it('gives history.txt the same verdict as history.edn', async () => {
    for (const seen of ['nil', '1'] as const) {
      const { edn = '', txt = '' } = registers(seen);
      assert.deepEqual(same(await rowOf(file('a.txt', txt))), same(await rowOf(file('a.edn', edn))));
    }
  });

  it('rejects Latin-1 text with non-ASCII characters', async () => {
    const read = '{"process":0,"type":"invoke","f":"read","key":"caf\u00e9"}\n';
    const table = 'op,key,value,start,end\nread,caf\u00e9,,1,2\n';
    const log = '0\t:invoke\t:write\t"caf\u00e9"\n';
    for (const [name, text] of [
      ['a.jsonl', read],
      ['a.csv', table],
      ['a.txt', log],
    ] as const)
      await assert.rejects(
        check(file(name, Buffer.from(text, 'latin1'))),
        /a\.\w+:[12]: expected UTF-8 text/,
      );
  });

  it('reads standard input, gzipped or not', () => {
    const { jsonl = '' } = registers('nil');
    for (const input of [jsonl, gzipSync(jsonl)]) {
      const { status, stdout } = spawnSync(process.execPath, [commandLine, 'check', '-'], { input });
      assert.equal(status, 1);
      assert.match(stdout.toString(), /^✗ - \(register, 2 operations, .*\n {2}linearizable is violated/);
    }
  });

  it('rejects zip archives with a hint, and corrupt gzip files', async () => {
    await assert.rejects(
      check(file('a.xlsx', 'PK\x03\x04…')),
      /a\.xlsx is a zip archive or a spreadsheet; .*CSV/,
    );
    const torn = gzipSync(registers('1')['edn'] ?? '').subarray(0, 50);
    await assert.rejects(check(file('a.edn.gz', torn)), /a\.edn\.gz is a corrupt gzip file/);
  });

  it('skips stack traces in history.txt, but rejects malformed operations', async () => {
    const { txt = '' } = registers('1');
    const row = await rowOf(
      file('a.txt', `3\t:invoke\t:read\tnil\n3\t:info\t:read\tnil\tjava.lang.X: no\n  at y\n${txt}`),
    );
    assert.deepEqual([row.valid, row.operations], [true, 3]);
    assert.match(row.warnings.join(), /a\.txt:3: skipped lines that are not operations/);
    for (const line of [
      '0\tinvoke\t:write\t2',
      'NaN\t:invoke\t:write\t2',
      '0\t:done\t:write\t2',
      '0\t:invoke\twrite\t2',
    ])
      await assert.rejects(check(file('a.txt', `${txt}${line}\n`)), /a\.txt:5: expected /);
  });

  it('finds the history in a Jepsen run folder, and the latest one in a store', async () => {
    const { edn = '', txt = '' } = registers('1');
    const run = join(folder(), 'store', 'etcd', '20260101');
    mkdirSync(run, { recursive: true });
    writeFileSync(join(run, 'history.txt'), txt);
    assert.equal((await rowOf(run)).operations, 2);
    writeFileSync(join(run, 'history.edn'), `${edn}{:process 3, :type :invoke, :f :read}\n`);
    symlinkSync(join('etcd', '20260101'), join(folder(), 'store', 'latest'));
    for (const path of [run, join(folder(), 'store'), join(folder(), 'store', 'latest')])
      assert.equal((await rowOf(path)).operations, 3);
    await assert.rejects(
      check(folder()),
      /not a run folder: it has no history\.jsonl, history\.edn or history\.txt/,
    );
  });

  it('reads [key value] pairs in logs, and accepts any text as an error', async () => {
    const log = (lines: readonly string[]): string =>
      lines.map((line) => `INFO  jepsen.util - ${line}\n`).join('');
    const keyed = ['0\t:invoke\t:write\t[0 3]', '0\t:ok\t:write\t[0 3]', '1\t:invoke\t:write\t[1 4]'];
    const read = ['1\t:ok\t:write\t[1 4]', '2\t:invoke\t:read\t[0 nil]'];
    assert.equal((await rowOf(file('a.log', log([...keyed, ...read, '2\t:ok\t:read\t[0 3]'])))).valid, true);
    assert.equal((await rowOf(file('a.log', log([...keyed, ...read, '2\t:ok\t:read\t[0 4]'])))).valid, false);
    for (const error of [
      '127.0.0.1:2379: refused',
      '503: no',
      '30s timeout',
      '}',
      '@x',
      '"',
      '; [',
      '\\',
      ':a :b',
    ])
      for (const type of ['info', 'fail']) {
        const lines = ['0\t:invoke\t:write\t3', `0\t:${type}\t:write\t3\t${error}`, '1\t:invoke\t:read\tnil'];
        const row = await rowOf(file('a.log', log([...lines, '1\t:ok\t:read\t3'])));
        const isUnclear = /503|timeout/.test(error);
        assert.equal(row.valid, type === 'info' || (isUnclear && 'unknown'), error);
      }
  });

  it('rejects a key with two types in a file of completions', async () => {
    const write = '{"process":0,"type":"ok","f":"write","key":1,"value":1}';
    const read = '{"process":0,"type":"ok","f":"read","key":"1","value":null}';
    await assert.rejects(
      check(file('a.jsonl', `${write}\n${read}\n`)),
      /key .*1.* is a string in some events and not in others/,
    );
  });

  it('checks a file of completions for levels that need no timestamps', async () => {
    const write = '{:type :ok, :f :txn, :process 0, :value [[:append 1 1]]}';
    const read = (seen: string): string => `{:type :ok, :f :txn, :process 1, :value [[:r 1 ${seen}]]}`;
    // The order of the lines does not matter.
    for (const text of [`${write}\n${read('[1]')}`, `${read('[1]')}\n${write}`, `${write}\n${read('nil')}`]) {
      const path = file('a.edn', text);
      const row = await rowOf(path);
      assert.equal(row.valid, true, text);
      assert.match(row.warnings.join(), /has no invocation times, so the guarantee defaults to serializable/);
      assert.equal((await rowOf(path, '--guarantee', 'serializable')).valid, true);
      assert.equal((await rowOf(path, '--guarantee', 'strict-serializable')).valid, 'unknown');
    }
    assert.equal((await rowOf(file('a.edn', `${write}\n${read('[2]')}`))).valid, false);
    const step = (process: number, f: string, value: string): string =>
      `{:type :ok, :f :${f}, :process ${process}, :value ${value}}\n`;
    const own = `${step(0, 'write', '1')}${step(0, 'write', '2')}`;
    assert.equal((await rowOf(file('b.edn', `${own}${step(1, 'read', '1')}`))).valid, true);
    assert.equal((await rowOf(file('b.edn', `${step(1, 'read', '1')}${own}`))).valid, true);
    assert.equal((await rowOf(file('b.edn', `${own}${step(0, 'read', '1')}`))).valid, false);
    assert.equal((await rowOf(file('b.edn', own), '--guarantee', 'linearizable')).valid, 'unknown');
  });

  it('reads the transactions of research tools, in each of their forms', async () => {
    /** For each session, its transactions, each a list of reads and writes. */
    type Sessions = readonly (readonly (readonly (readonly [
      f: 'r' | 'w',
      key: number,
      value: number,
    ])[])[])[];
    const forms: Readonly<Record<string, (sessions: Sessions) => string>> = {
      calls: (given) => {
        let name = 0;
        const lines = given.flatMap((own, session) =>
          own.flatMap((micros) => {
            name++;
            return micros.map(([f, key, value]) => `${f}(${key},${value},${session},${name})\n`);
          }),
        );
        return lines.join('');
      },
      blocks: (given) =>
        given
          .map((own) =>
            own.map((micros) => micros.map((micro) => `${micro.join(' ')}\n`).join('')).join('---\n'),
          )
          .join('=====\n'),
      json: (given) =>
        JSON.stringify({
          data: given.map((own) =>
            own.map((micros) => ({
              events: micros.map(([f, variable, value]) => ({
                write: f === 'w',
                variable,
                value,
                success: true,
              })),
              success: true,
            })),
          ),
        }),
    };
    const held: Sessions = [
      [[['w', 1, 5]], [['r', 2, 0]]],
      [
        [
          ['r', 1, 5],
          ['w', 2, 7],
        ],
      ],
    ];
    const lost: Sessions = [
      [
        [
          ['r', 1, 0],
          ['w', 1, 5],
        ],
      ],
      [
        [
          ['r', 1, 0],
          ['w', 1, 6],
        ],
      ],
    ];
    for (const [name, form] of Object.entries(forms)) {
      const row = await rowOf(file('a.txt', form(held)));
      assert.deepEqual([row.valid, row.operations], [true, 3], name);
      assert.equal((await rowOf(file('a.txt', form(lost)))).valid, false, name);
    }
    const aborted = 'w(1,5,0,-1)\nr(1,5,1,2)\n';
    assert.equal((await rowOf(file('a.txt', aborted), '--guarantee', 'read-committed')).valid, false);
  });
});
