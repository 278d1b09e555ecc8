import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { edn } from '../../../../harness/history/formats/edn.ts';
import {
  historyFormats,
  readHistoryFile,
  recognisedFormat,
} from '../../../../harness/history/formats/index.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';

describe('history formats', () => {
  let folder = '';
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'ordeal-formats-'))));
  afterEach(() => rmSync(folder, { recursive: true }));

  function file(name: string, text: string): string {
    const path = join(folder, name);
    writeFileSync(path, text);
    return path;
  }

  const samples: readonly (readonly [format: string, name: string, text: string])[] = [
    ['jsonl', 'a.txt', '{"index":0,"timeNs":0,"process":0,"type":"invoke","f":"read","value":null}\n'],
    ['jsonl', 'a.jsonl', '[{:process 0'],
    ['jsonl', 'empty', ''],
    ['sessions', 'a.txt', 'w(1,5,0,1)\nr(1,5,1,2)\n'],
    ['sessions', 'a.txt', 'r 0 0\n=====\nw 0 1'],
    ['sessions', 'a.json', '{"info":"x","data":[[{"events":[{"write":true,'],
    ['json', 'a.txt', '[{"process":0,"type":"invoke"}]'],
    ['json', 'a.jsonl', '[\n  {\n    "process": 0'],
    ['json', 'a.json', '{\n  "process": 0,'],
    ['json', 'a.json', '{"name":"x","history":[{"process":0'],
    ['json', 'a.jsonl', '{"client_id":0,"input":{"op":"get"},"call":1,"output":null,"return":2}\n'],
    ['json-log', 'a.log', '10:00 INFO started\n10:01 INFO {"process":0,"type":"invoke","f":"read"}\n'],
    ['json-log', 'a.txt', 'level=INFO msg="a b" process=0 type=invoke f=read\n'],
    [
      'jepsen-log',
      'a.log',
      'INFO  jepsen.core - thread=main type=test\nINFO  jepsen.util - 0 :invoke :read nil\n',
    ],
    ['csv', 'a.txt', 'client;op;key;value;start;end\n1;read;x;;1;2\n'],
    ['csv', 'a.csv', 'who,what,t0,t1\n'],
    ['jepsen-txt', 'a.txt', '0\t:invoke\t:read\tnil\n'],
    ['edn', 'a.txt', '[{:process 0, :type :invoke, :f :read}]'],
    ['edn', 'a.txt', '{:process 0, :type :invoke, :f :read}'],
    ['edn', 'a.txt', '; a comment\n\n[0 :invoke :read nil]'],
    ['edn', 'a.txt', '#jepsen.history.Op{:index 0}'],
    ['edn', 'a.txt', '({:type :invoke})'],
    ['porcupine-kv', 'a.txt', '{:process 0, :type :invoke, :f :get, :key "7", :value nil}\n'],
    ['jepsen-log', 'a.txt', 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\n'],
    ['jepsen-log', 'a.txt', 'WARN  other\nINFO  jepsen.util - 0 :invoke :read nil\n'],
    ['jepsen-log', 'a.log', 'INFO  jepsen.core - starting\n'],
  ];
  for (const [format, name, text] of samples)
    it(`${JSON.stringify(text.slice(0, 40))} in ${name} is ${format}`, () =>
      assert.equal(recognisedFormat(file(name, text)).name, format));

  it('a file may have a byte order mark and Windows line endings', () => {
    for (const [format, text] of [
      ['jsonl', '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read","value":7}\n'],
      ['edn', '{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value 7}\n'],
      ['porcupine-kv', '{:process 0, :type :invoke, :f :get, :key "7", :value nil}\n'],
      ['jepsen-log', 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t7\n'],
    ] as const) {
      const [plain, marked] = [text, `\uFEFF${text.replaceAll('\n', '\r\n')}`].map((content, at) => {
        const path = file(`${at}.txt`, content);
        const found = recognisedFormat(path);
        assert.equal(found.name, format);
        return [...found.read(path).history.ops()];
      });
      assert.deepEqual(marked, plain);
    }
    assert.equal(recognisedFormat(file('empty', '\uFEFF')).name, 'jsonl');
  });

  it('an unrecognised file is rejected with a list of all formats', () => {
    for (const text of ['hello', '\x00\x01', '<svg>'])
      assert.throws(
        () => recognisedFormat(file('x.dat', text)),
        (error: unknown) =>
          error instanceof UsageError &&
          historyFormats.every(({ name }) => error.message.includes(`\n  ${name}: `)) &&
          error.message.includes('x.dat:1: '),
      );
  });

  it('a process with two operations in flight is rejected with the line of the second one', () => {
    const path = file('a.edn', '[0 :invoke :read nil]\n\n[1 :invoke :read nil]\n[0 :invoke :read nil]\n');
    assert.throws(
      () => readHistoryFile(path, edn),
      (error: unknown) => {
        assert.ok(error instanceof HistoryFileError);
        assert.equal(
          error.message,
          `${path}:4: process 0 invokes an operation before its previous one completed; concurrent operations need different processes`,
        );
        return true;
      },
    );
  });

  it('a completion of another operation is rejected with its line, unless it completes a transaction', () => {
    const other = file('a.edn', '[0 :invoke :read nil]\n\n[0 :ok :write 1]\n');
    assert.throws(
      () => readHistoryFile(other, edn),
      (error: unknown) =>
        error instanceof HistoryFileError &&
        error.message === `${other}:3: process 0 invoked 'read' but completed 'write'`,
    );
    const transaction = file('b.edn', '[0 :invoke :read [[:r 1 nil]]]\n[0 :info :read nil]\n');
    assert.equal(readHistoryFile(transaction, edn).history.operations.length, 1);
  });

  it('a key that is a number in some events and a string in others is rejected as ambiguous', () => {
    const edn = (key: string): string =>
      `{:process 0 :type :invoke :f :read :key ${key}}\n{:process 0 :type :ok :f :read :key ${key}}\n`;
    const tuple = (key: string): string => `[0 :invoke :read [${key} nil]]\n[0 :ok :read [${key} 5]]\n`;
    const json = (key: string): string =>
      `{"process":0,"type":"invoke","f":"read","key":${key}}\n{"process":0,"type":"ok","f":"read","key":${key}}\n`;
    for (const [name, form] of [
      ['a.edn', edn],
      ['b.edn', tuple],
      ['c.jsonl', json],
    ] as const) {
      const readKeys = (...keys: readonly string[]): unknown => {
        const path = file(name, keys.map(form).join(''));
        return readHistoryFile(path, recognisedFormat(path));
      };
      assert.throws(() => readKeys('1', '"1"'), /key 1 is a string/, name);
      for (const keys of [
        ['1', '2', '1'],
        ['"1"', '"x"', '2'],
      ])
        assert.doesNotThrow(() => readKeys(...keys), name);
    }
  });

  it('responses are interpreted by the defaults of the format, unless overridden', () => {
    const path = file(
      'a.edn',
      '[0 :invoke :read nil] [0 :ok :read nil] [0 :invoke :cas [1 2]] [0 :fail :cas [1 2]]',
    );
    const { history } = readHistoryFile(path, edn);
    assert.deepEqual(history.reading, { nilRead: 'unknown', failedCas: 'drop' });
    const other = readHistoryFile(path, edn, { nilRead: 'value', failedCas: 'constrain' });
    assert.deepEqual([...history.operations.outcome], [2, 2]);
    assert.deepEqual([...other.history.operations.outcome], [1, 1]);
  });

  it('a Jepsen test file is rejected with a pointer to its history.edn', () => {
    assert.throws(
      () => recognisedFormat(file('test.jepsen', 'JEPSEN\0\0\0\x01')),
      /the history\.edn next to it/,
    );
  });

  it('a file that cannot be read is rejected', () => {
    assert.throws(() => recognisedFormat(join(folder, 'none')), UsageError);
    for (const format of historyFormats) assert.throws(() => format.read(folder), UsageError);
  });
});
