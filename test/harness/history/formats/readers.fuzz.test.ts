/** For any bytes, a reader either returns a history or rejects them with a valid line number. */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { readCsv } from '../../../../harness/history/formats/csv.ts';
import { readEdn } from '../../../../harness/history/formats/edn.ts';
import type { HistoryRead } from '../../../../harness/history/formats/format.ts';
import { readJepsenLog } from '../../../../harness/history/formats/jepsenLog.ts';
import { readJepsenText } from '../../../../harness/history/formats/jepsenText.ts';
import { readJson } from '../../../../harness/history/formats/json.ts';
import { readJsonLog } from '../../../../harness/history/formats/jsonLog.ts';
import { readPorcupineKv } from '../../../../harness/history/formats/porcupineKv.ts';
import { readSessions } from '../../../../harness/history/formats/sessions.ts';
import { MalformedHistory } from '../../../../harness/contract/event.ts';
import { HistoryFileError } from '../../../../harness/history/historyWriter.ts';
import type { ByteSource } from '../../../../harness/history/formats/byteWindow.ts';
import { agreesOn } from '../../checkers/fuzz.ts';
import { sourceOf } from './source.ts';

const samples = [
  '[{:process 0, :type :invoke, :f :cas, :value [1 2], :time 12}\n {:process 0, :type :info, :f :cas, :error [:a "b"]}\n' +
    ' {:process 0, :type :invoke, :f :read, :value nil}]',
  '{:index 0 :type :invoke :value [[:append 253 1] [:r 1 nil]]} ; comment\n#jepsen.history.Op{:type :ok, :value #{1 "x" \\y}}',
  '[0 :invoke :read [:x nil]]\n(0 :ok :read [:x 3])\n[:nemesis :info :start #_ gone {:a 1N, "b" 2.5M}]',
  'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:fail\t:read\t:timed-out\nWARN other\n',
  '0\t:invoke\t:read\tnil\n0\t:info\t:read\tnil\t127.0.0.1: no\n:nemesis :info :start {:a #{1}}\n',
  '{:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}\n{:process 0, :type :ok, :f :append, :key "0", :value "x"}\n',
  '[{"process":0,"type":"invoke","f":"cas","value":[1,2]},\n {"process":0,"type":"OK","f":"cas","time":5}]',
  '{"a":[1],"ops":[{"client":"c","op":"read","output":1,"start":5,"end":9},\n{"client":"c","op":"w","value":1,"start":9,"end":9}]}',
  '10:00 INFO {"process":0,"type":"invoke","f":"write","value":1}\n10:01 WARN {"a":1}\n10:02 INFO {"process":0,"type":"ok","f":"write"}\n',
  'client,op,value,start,end,status\nc1,write,"a,""b",1,2,ok\nc2,read,1,2,,info\nc1,cas,1 2,2,2,fail\n',
  'process;type;f;value\n0;invoke;read;\n0;ok;read;1\n',
  'w(1,5,0,1)\nr(1,5,1,2)\nw(3,9,2,-1)\n',
  'w 0 1\n---\nr 0 1\n=====\nr 0 0\n',
  '[[{"events":[{"write":true,"variable":1,"value":5,"success":true}],"success":true}]]\n',
];
const tokens = [
  '{',
  '}',
  '[',
  ']',
  '(',
  ')',
  '"',
  '\\',
  '#',
  '#_',
  ';',
  ':',
  '\n',
  ' ',
  ',',
  'nil',
  '0',
  '-',
  '1e9',
  'N',
  'M',
  '#{',
  '##',
  '^',
  ':type',
  ':process',
  ':invoke',
  ':ok',
  ':info',
  ':nemesis',
  '{:process 1 :type :invoke :f :f}',
  '\0',
  '\xff',
  'é',
  'INFO  jepsen.util - 0 :ok ',
];

/** A sample with some of its parts cut out, doubled, or replaced by tokens. */
const damaged = fc
  .tuple(
    fc.constantFrom(...samples),
    fc.array(fc.tuple(fc.nat(), fc.nat(12), fc.constantFrom('', ...tokens)), { minLength: 1, maxLength: 4 }),
  )
  .map(([sample, edits]) =>
    edits.reduce((text, [place, length, token]) => {
      const at = place % (text.length + 1);
      return text.slice(0, at) + token + text.slice(at + length);
    }, sample),
  );

const anything = fc.oneof(
  { weight: 6, arbitrary: damaged.map((text) => Buffer.from(text, 'latin1')) },
  {
    weight: 2,
    arbitrary: fc
      .array(fc.constantFrom(...tokens), { maxLength: 30 })
      .map((parts) => Buffer.from(parts.join(''))),
  },
  { weight: 1, arbitrary: fc.uint8Array({ maxLength: 60 }).map((bytes) => Buffer.from(bytes)) },
);

const readers: Readonly<Record<string, (file: string, source: ByteSource) => HistoryRead>> = {
  edn: (file, source) => readEdn(file, source, undefined, 64),
  'jepsen-log': readJepsenLog,
  'jepsen-txt': readJepsenText,
  'porcupine-kv': readPorcupineKv,
  json: readJson,
  'json-log': readJsonLog,
  csv: readCsv,
  sessions: readSessions,
};

function readsOrRejects(reader: (file: string, source: ByteSource) => HistoryRead, bytes: Buffer): void {
  const lineCount = bytes.toString('latin1').split('\n').length;
  const isLine = (line: number): boolean => line >= 1 && line <= lineCount + 1;
  try {
    const { history, lineOf } = reader('some.file', sourceOf(bytes, 7));
    for (let index = 0; index < history.length; index++) {
      assert.equal(history.op(index).index, index);
      assert.ok(isLine(lineOf?.(index) ?? 0), `event ${index} is on line ${lineOf?.(index)}`);
    }
    history.validate();
  } catch (error) {
    if (error instanceof MalformedHistory) return;
    assert.ok(error instanceof HistoryFileError, error instanceof Error ? error.stack : String(error));
    assert.ok(isLine(error.line), error.message);
    assert.match(error.message, /^some\.file:\d+: \S/);
  }
}

describe('readers of foreign formats', () => {
  for (const [name, reader] of Object.entries(readers))
    agreesOn(
      `${name}: any bytes give a history, or an error with a line number`,
      anything,
      (bytes) => readsOrRejects(reader, bytes),
      500,
    );
});
