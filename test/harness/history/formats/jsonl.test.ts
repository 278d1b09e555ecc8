import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HistoryBuilder } from '../../../../harness/history/columns/history.ts';
import { jsonl, readBytes } from '../../../../harness/history/formats/jsonl.ts';
import { JsonlScanner } from '../../../../harness/history/formats/jsonlScanner.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import { fastOutcome, plain } from './readingJsonl.ts';
import { slowOutcome } from './slowJsonl.ts';
import { sourceOf } from './source.ts';

/** The first line of a file, with some fields replaced or omitted. */
function line(spelt: Readonly<Record<string, string | null>> = {}): string {
  const defaults = { index: '0', timeNs: '5', process: '3', type: '"invoke"', f: '"read"', value: 'null' };
  const fields = Object.entries({ ...defaults, ...spelt }).filter(([, text]) => text !== null);
  return `{${fields.map(([name, text]) => `"${name}":${text}`).join()}}`;
}
const value = (text: string): string => line({ value: text });
const nested = (levels: number): string => '['.repeat(levels) + ']'.repeat(levels);

/** Whether the fast path accepts the line. */
const isTaken = (text: string | Buffer): boolean =>
  new JsonlScanner(new HistoryBuilder()).take(Buffer.concat([Buffer.from(text), Buffer.from('\n')]), 0) > 0;

const fastLines: readonly string[] = [
  line(),
  ` ${line()}`,
  `${line()} `,
  `${line()}\r`,
  line().replace('"timeNs"', ' "timeNs"'),
  line({ timeNs: '1234567890123456789' }),
  line({ timeNs: '0.1234567890123456' }),
  line({ value: null }),
  line({ value: null, key: '"k"' }),
  line({ node: '"n1"', error: '"late"' }),
  line({ other: '1' }),
  line({ timeNs: '12.5' }),
  line({ type: '":invoke"', key: '7', node: '2', error: 'null' }),
  value('[1, {"a": ", "}]'),
  line({ timeNs: '123456789.012345' }),
  line({ process: '"nemesis"', type: '"info"' }),
  line({ process: '123456789012345' }),
  line({ f: '"ä\\n\\"\\\\"' }),
  ...[
    '0',
    '-1',
    '-0',
    '1.5',
    '-0.25',
    '999999999999999',
    'true',
    'false',
    '""',
    '"a\\tb"',
    '"ü😀"',
    '[]',
    '{}',
  ].map(value),
  ...['[1,[2,{"a":null}],"x"]', '{"a":1,"b":{"__proto__":2}}', '{"a":1,"aa":2}', nested(256)].map(value),
];

const slowLines: readonly (string | Buffer)[] = [
  '',
  '[]',
  `${line()},`,
  line().replace('"f"', '"\\u0066"'),
  line({ index: '1' }),
  line({ index: '00' }),
  line({ index: '-0' }),
  line({ index: '0.0' }),
  line({ timeNs: '-1' }),
  line({ timeNs: '01' }),
  line({ timeNs: '1.' }),
  line({ timeNs: '.5' }),
  line({ timeNs: '1e3' }),
  line({ timeNs: '"5"' }),
  line({ process: '-1' }),
  line({ process: '1.5' }),
  line({ process: '"nemesiS"' }),
  line({ process: '"nemesis"', type: '"ok"' }),
  line({ type: '"done"' }),
  line({ f: '""' }),
  line({ index: null }),
  line({ index: null, timeNs: null, value: null }),
  line({ process: null }),
  line({ type: null }),
  line({ f: null }),
  `${line().slice(0, -1)},"__proto__":7}`,
  `\uFEFF${line()}`,
  line({ error: '5' }),
  line({ node: '""' }),
  `${line().slice(0, -1)},"value":7}`,
  ...[
    '01',
    '-01',
    '1.',
    '-',
    '+1',
    '.5',
    '1e2',
    '1E400',
    '-1e999',
    'NaN',
    'nul',
    'nulll',
    'True',
    "'a'",
    '',
  ].map(value),
  ...[
    '1234567890123456789',
    '0.12345678901234567',
    '"a',
    '"\\x"',
    '"\\u00e4"',
    '"\\ud800"',
    '"\t"',
    '"\\',
  ].map(value),
  ...['[1,]', '[,1]', '[1 ]', '[1', '[1}', '[01]', '[-0]', '[1.5]', '[1e999]', '[[1e999]]', '["\\/"]'].map(
    value,
  ),
  ...[
    '{"a"}',
    '{"a":}',
    '{"a":1,}',
    '{a:1}',
    '{"b":1,"a":2}',
    '{"a":1,"a":2}',
    '{"ab":1,"a":2}',
    '{"ä":1}',
  ].map(value),
  ...['{"\\u0061":1}', '{"a":1e999}', '{"a":1]', nested(257), nested(100_000), '['.repeat(1000)].map(value),
  Buffer.concat([Buffer.from(value('"').slice(0, -1)), Buffer.from([0xc3]), Buffer.from('"}')]),
  Buffer.concat([Buffer.from(value('"').slice(0, -1)), Buffer.from([0xed, 0xa0, 0x80]), Buffer.from('"}')]),
];

describe('a line of history.jsonl', () => {
  for (const text of fastLines)
    it(`takes the fast path: ${text.slice(0, 110)}`, () => {
      assert.ok(isTaken(text));
      const bytes = Buffer.from(`${text}\n`);
      assert.ok('ops' in slowOutcome(bytes));
      assert.deepEqual(plain(fastOutcome(bytes, 1000)), plain(slowOutcome(bytes)));
    });

  for (const text of slowLines)
    it(`takes the slow path: ${text.toString().slice(0, 110)}`, () => {
      assert.ok(!isTaken(text));
      for (const end of ['\n', '']) {
        const bytes = Buffer.concat([Buffer.from(text), Buffer.from(end)]);
        assert.deepEqual(plain(fastOutcome(bytes, 1000)), plain(slowOutcome(bytes)));
      }
    });

  it('is read whole if it arrives byte by byte, or is longer than the buffer', () => {
    const long = line({ value: `"${'x'.repeat(3_000_000)}"` });
    const next = line({ index: '1', type: '"ok"' });
    const bytes = Buffer.from(`${long}\n${next}\n`);
    assert.deepEqual(fastOutcome(bytes, 100_000), slowOutcome(bytes));
    const short = Buffer.from(`${line()}\n${next}\n`);
    assert.deepEqual(fastOutcome(short, 1), slowOutcome(short));
  });

  it('may omit its index, its time and a null value', () => {
    const bytes = Buffer.from(
      '{"process":0,"type":"invoke","f":"write","key":"x","value":1}\r\n{"process":0,"type":"ok","f":"write"}\r\n',
    );
    const defaults = { process: 0, f: 'write' };
    assert.deepEqual(plain(fastOutcome(bytes, 1000)), {
      ops: [
        { index: 0, timeNs: 0, ...defaults, type: 'invoke', key: 'x', value: 1 },
        { index: 1, timeNs: 1, ...defaults, type: 'ok', value: null },
      ],
      warnings: 0,
    });
  });

  it('keeps nearly equal values distinct', () => {
    const values = [
      ...['9007199254740992', '9007199254740993', '"9007199254740993"', '"9007199254740993N"'],
      ...['0.1', '0.10000000000000001', '1e400', '1e401', '[1700000000000000001]', '[1700000000000000002]'],
      ...['{"1":1,"0":1}', '{"__proto__":1}', '{}', '"\\ud800"', '"\\ud801"', '"\\ufffd"', '1', '"1"'],
    ];
    const lines = values.map((text, index) =>
      line({ index: String(index), process: String(index), value: text }),
    );
    const { events } = readBytes('f', sourceOf(lines.join('\n'), 50)).history;
    assert.equal(new Set(events.value).size, values.length);
  });

  it('keeps nearly equal keys distinct', () => {
    const keys = [
      '9007199254740992',
      '9007199254740993',
      '"9007199254740993"',
      '"9007199254740993N"',
      '"kN"',
    ];
    const lines = keys.map((key, index) => line({ index: String(index), process: String(index), key }));
    const { events } = readBytes('f', sourceOf(lines.join('\n'), 50)).history;
    assert.equal(new Set(events.key).size, keys.length);
  });

  it('is rejected with a reason if it is ambiguous', () => {
    const rejections: readonly (readonly [string | Buffer, RegExp])[] = [
      [value('{"a":1,"a":2}'), /f:1: duplicate field "a"/],
      [`${line().slice(0, -1)},"value":7}`, /f:1: duplicate field "value"/],
      [
        line({ process: '9007199254740993' }),
        /f:1: process number 9007199254740993 cannot be represented exactly/,
      ],
      [Buffer.from(value('"\xff"'), 'latin1'), /f:1: expected UTF-8 text/],
    ];
    for (const [text, problem] of rejections)
      assert.throws(
        () => readBytes('f', sourceOf(Buffer.concat([Buffer.from(text), Buffer.from('\n')]), 50)),
        problem,
      );
  });

  it('is rejected with its line number if it contradicts earlier lines', () => {
    const bytes = Buffer.from(`${line()}\n${line({ index: '1' })}\n`);
    assert.deepEqual(fastOutcome(bytes, 1000), {
      line: 2,
      problem:
        'process 3 invokes an operation before its previous one completed; concurrent operations need different processes',
    });
  });
});

describe('the jsonl format', () => {
  it('recognises files by their name or their first bytes', () => {
    const recognises = (file: string, head: string): boolean => jsonl.recognises(file, head);
    assert.ok(recognises('history.jsonl', 'anything'));
    assert.ok(recognises('other', line()));
    assert.ok(recognises('other', '{ "index": 0'));
    assert.ok(recognises('other', ''));
    assert.ok(!recognises('history.edn', '{:type :invoke'));
    assert.ok(!recognises('x.log', 'INFO  jepsen.util - 0 :invoke :read nil'));
  });

  it('rejects a file that is only one torn line', () => {
    const folder = mkdtempSync(join(tmpdir(), 'ordeal-jsonl-'));
    try {
      const file = join(folder, 'history.jsonl');
      writeFileSync(file, 'not a history');
      assert.throws(() => jsonl.read(file), HistoryFileError);
      writeFileSync(file, `${line()}\n{"ind`);
      assert.equal(jsonl.read(file).warnings.length, 1);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});
