import assert from 'node:assert/strict';
import { gzipSync } from 'node:zlib';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { checkCommand } from '../../../../harness/cli/check/check.ts';
import { withLanguage } from '../../../../harness/cli/language.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check, fileIn, lines, rowOf, stale, valid } from './inProcess.ts';

describe('check on untidy input', () => {
  const folder = temporaryFolder();
  const file = (name: string, content: string | Buffer): string => fileIn(folder(), name, content);

  it('ignores an index that never changes, but not one that skips an event', async () => {
    for (const index of [-1, 0, 1, 3, 'events'])
      for (const [history, isValid] of [
        [valid, true],
        [stale, false],
      ] as const) {
        const events = history.map((op) => JSON.stringify({ ...op, index }));
        for (const path of [file('a.jsonl', events.join('\n')), file('a.json', `[${events.join()}]`)]) {
          const row = await rowOf(path);
          assert.equal(row.valid, isValid);
          assert.match(row.warnings.join(), /index values do not match/);
        }
      }
    await assert.rejects(
      check(file('a.jsonl', lines(stale.slice(2)))),
      /a\.jsonl:1: expected index 0, found 2/,
    );
  });

  const tableOf = (seen: number, ...more: string[]): string =>
    [
      'client,op,key,value,output,start,end',
      'a,write,x,1,,10,20',
      'a,write,x,2,,30,40',
      `b,read,x,,${seen},50,60`,
      ...more,
    ].join('\n');

  it('skips rows of totals, and says so', async () => {
    const totals = [
      ['Total,,,3,,90,120'],
      ['Grand Total,3,,,,,'],
      [',Sum,,3,,90,120'],
      [',,,3,,90,120'],
      [',,,,,,=SUM(G2:G4)'],
      ['', 'Summe:,,,3', 'Average,,,1.5'],
    ];
    for (const rows of totals)
      for (const seen of [1, 2]) {
        const row = await rowOf(file('a.csv', tableOf(seen, ...rows)));
        assert.deepEqual([row.valid, row.operations], [seen === 2, 3], rows.join());
        assert.match(row.warnings.join(), /a\.csv:[56]: skipped a row of totals/);
      }
    const other = file('b.csv', 'client,op,key,value,output,start,end\nc,read,x,,2,70,80\nTotal,,,,2,,');
    const merged = await rowOf('--merge', file('a.csv', tableOf(2, 'Total,,,3,,,')), other);
    assert.deepEqual([merged.valid, merged.operations, merged.warnings.length], [true, 4, 2]);
  });

  it('never takes an operation for a row of totals', async () => {
    for (const last of ['Total,read,x,,1,70,80', 'b,read,total,,1,70,80', 'Total,cas,x,1 3,true,70,80'])
      assert.equal((await rowOf(file('a.csv', tableOf(2, last)))).operations, 4, last);
    for (const rows of [['b,,x,,1,70,80'], [',,,3,,70,80'], ['Total,,,3,,,', 'b,read,x,,2,70,80']])
      await assert.rejects(check(file('a.csv', tableOf(2, ...rows))), /a\.csv:5: expected an operation name/);
    await assert.rejects(check(file('a.csv', tableOf(2, 'b,sum,x,,3,70,80'))), /no spec has all/);
  });

  it('reads JSON Lines after a comment, and names the comment before an array', async () => {
    for (const comment of ['# run 7', '// run 7', '/* run\n7 */']) {
      assert.equal((await rowOf(file('a.log', `${comment}\n${lines(stale)}`))).valid, false);
      for (const array of [
        JSON.stringify(stale, null, 1),
        `[\n${stale.map((op) => JSON.stringify(op)).join(',\n')}\n]`,
      ])
        await assert.rejects(
          check(file('a.json', `${comment}\n${array}`)),
          /a\.json:1: the file starts with a comment/,
        );
    }
  });

  it('escapes control and direction characters in --json', async () => {
    const value = 'a\u009b\u202e\u{e0001}ñ';
    const history = stale.map((op) => (op.value === 1 ? { ...op, value } : op));
    const { stdout } = await check(file('a.jsonl', lines(history)), '--json');
    assert.doesNotMatch(stdout, /[\u009b\u202e\u{e0001}]/u);
    assert(JSON.stringify(JSON.parse(stdout)).includes(value));
  });

  it('does not warn about timestamps that go backwards if their order gives the same verdict', async () => {
    const timed = valid.map((op) => ({
      ...op,
      process: op.index >> 1,
      timeNs: [10, 30, 20, 40][op.index] ?? 0,
    }));
    const row = await rowOf(file('a.jsonl', lines(timed)));
    assert.deepEqual([row.valid, row.warnings], [true, []]);
  });

  const event = (type: string, value: string): string =>
    `{"process":0,"type":"${type}","f":"write","value":${value}}`;
  const events = (value: string): string[] => [event('invoke', value), event('ok', value)];
  const formats: Readonly<Record<string, (deep: string) => string | Buffer>> = {
    'a.jsonl': (deep) => events(deep).join('\n'),
    'a.jsonl.gz': (deep) => gzipSync(events(deep).join('\n')),
    'events.json': (deep) => `[${events(deep).join()}]`,
    'rows.json': (deep) => `[{"process":0,"op":"write","value":${deep},"start":1,"end":2}]`,
    'dbcop.json': (deep) => `[[{"events":[{"Write":{"variable":0,"version":${deep}}}],"committed":true}]]`,
    'json.log': (deep) =>
      events(deep)
        .map((line) => `INFO ${line}\n`)
        .join(''),
    'pairs.log': (deep) =>
      ['invoke', 'ok']
        .flatMap((type) => [
          `process=0 type=${type} f=write value=1\n`,
          `process=1 type=${type} f=write value=${deep}\n`,
        ])
        .join(''),
    'cell.csv': (deep) => `client,op,value,start,end\na,write,${deep},1,2`,
    'call.csv': (deep) => `client,op,start,end\na,write x ${deep},1,2`,
    'a.edn': (deep) => `{:process 0 :type :invoke :f :write :value ${deep}}`,
    'history.txt': (deep) => `0\t:invoke\t:write\t${deep}\n`,
    'jepsen.log': (deep) => `INFO  jepsen.util - 0\t:invoke\t:write\t${deep}\n`,
  };
  for (const [name, contentOf] of Object.entries(formats))
    it(`rejects deep nesting in ${name}, and checks the next file`, async () => {
      for (const depth of [300, 20_000]) {
        const [deep, next] = [
          file(name, contentOf('['.repeat(depth) + ']'.repeat(depth))),
          file('next.jsonl', lines(valid)),
        ];
        let printed = '';
        const stream = { write: (text: string) => (printed += text) };
        await assert.rejects(
          withLanguage(checkCommand({ stdout: stream, stderr: stream })).parseAsync([deep, next, '--brief'], {
            from: 'user',
          }),
          (error) =>
            error instanceof UsageError && error.message.startsWith(deep) && /nest/.test(error.message),
        );
        assert.match(printed, /next\.jsonl: valid/);
      }
    });
});
