/** How `check` words its findings: the names of clients, what was not judged, the holder of a lock, and cycles. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describeFile } from '../../harness/cli/check/report.ts';
import { checkFile } from '../../harness/check/checkFile.ts';
import type { CheckFileOptions } from '../../harness/check/options.ts';
import { reportWriter } from '../../harness/check/writeReport.ts';

describe('the explanations of check', () => {
  let folder = '';
  before(() => void (folder = mkdtempSync(join(tmpdir(), 'ordeal-explanations-'))));
  after(() => rmSync(folder, { recursive: true, force: true }));

  const fileOf = (name: string, lines: readonly string[]): string => {
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
    return join(folder, name);
  };
  const textOf = (file: string | string[], options: CheckFileOptions = {}): string =>
    describeFile(checkFile(file, { measure: true, ...options }));
  const table = (...rows: string[]): string => fileOf('a.csv', ['client,op,value,start,end,status', ...rows]);
  /** Each event is `process type f value`. */
  const edn = (...events: string[]): string =>
    fileOf(
      'a.edn',
      events.map((event) => `[${event.replace(/ (\w+) (\w+)/, ' :$1 :$2')}]`),
    );
  const done = (process: number, f: string, value = 'nil', result = value): string[] => [
    `${process} invoke ${f} ${value}`,
    `${process} ok ${f} ${result}`,
  ];

  describe('name clients as the file does', () => {
    const writes = ['oslo,write,1,1,2,ok', 'oslo,write,2,3,4,ok'];

    it('in every checker, and in the report', () => {
      const file = table(...writes, 'pool-3-thread-1,read,2,5,6,ok', 'pool-3-thread-1,read,1,7,8,ok');
      for (const guarantee of ['linearizable', 'sequential', 'cc', 'monotonic-reads']) {
        const checked = checkFile(file, { guarantee });
        assert.match(checked.row.anomalies[0]?.explanation ?? '', /process pool-3-thread-1/, guarantee);
        assert.doesNotMatch(describeFile(checked), /process \d| p\d/, guarantee);
      }
      reportWriter(join(folder, 'a.html'), '')(checkFile(file));
      const html = readFileSync(join(folder, 'a.html'), 'utf8');
      assert.match(html, />pool-3-thread-1<\/text>/);
      assert.doesNotMatch(html, /process \d/);
    });

    it('after an unknown outcome, and when their operations overlap', () => {
      assert.match(
        textOf(table(...writes, 'lima,write,3,5,6,info', 'lima,read,1,7,8,ok')),
        /read by process lima /,
      );
      assert.match(textOf(table(...writes, '7,write,3,5,6,info', '7,read,1,7,8,ok')), /read by process 7 /);
      assert.match(
        textOf(table(...writes, 'lima,read,2,5,9,ok', 'lima,read,1,7,8,ok')),
        /read by process lima /,
      );
    });

    it('in merged files, where only a shared name is qualified', () => {
      const header = 'client,op,value,start,end,status';
      const first = fileOf('first.csv', [header, ...writes]);
      const withReader = (name: string): string =>
        textOf([first, fileOf('b.csv', [header, `${name},read,1,5,6,ok`])]);
      assert.match(withReader('lima'), /read by process lima .* by process oslo /);
      assert.match(withReader('oslo'), /read by process \S*b\.csv:oslo\W.* by process \S*first\.csv:oslo\W/);
    });

    it('in the sessions format', () => {
      const file = fileOf('a.txt', ['r(1,0,17,0)', 'w(2,1,17,0)', 'r(2,0,42,1)', 'w(1,1,42,1)']);
      assert.match(textOf(file), /by process 17 .* by process 42 /);
    });

    it('but quotes, escapes and shortens an unusual name', () => {
      const client = `a\n\u202e<b>${'x'.repeat(500)}-9`;
      const file = fileOf('a.jsonl', [JSON.stringify({ client, op: 'read', value: 1, start: 1, end: 2 })]);
      const [anomaly] = checkFile(file, { spec: 'register', initial: 0 }).row.anomalies;
      assert.match(anomaly?.explanation ?? '', /by process "a\\n\\u\{202e\}<b>x{17}…x{14}-9" /);
    });
  });

  describe('count the reads whose staleness was not judged', () => {
    const stale = [...done(0, 'write', '1'), ...done(0, 'write', '2'), ...done(1, 'read', 'nil', '1')];

    it('and speak of every read only if there are none', () => {
      assert.match(textOf(edn(...stale)), /1 of 1 reads was stale.*; every read returned/);
      for (const unjudged of [done(1, 'read'), [...done(0, 'write', '2'), ...done(1, 'read', 'nil', '2')]]) {
        const text = textOf(edn(...stale, ...unjudged));
        assert.match(text, /1 of 1 judged reads was stale.*; 1 more could not be judged/);
        assert.doesNotMatch(text, /every read/);
      }
    });

    it('even if that is all of them', () => {
      assert.match(
        textOf(edn(...done(0, 'write', '1'), ...stale)),
        /the staleness of 1 read could not be judged/,
      );
    });
  });

  it('describe a read that was invoked with its result as any other read', () => {
    const text = textOf(edn(...done(0, 'write', '6'), ...done(0, 'write', '8'), ...done(1, 'read', '6')));
    assert.match(text, /read by process 1 \(ops 4–5\) returned 6/);
    assert.match(text, /write\(8\)[^]*read\(\) → 6/);
  });

  describe('of a lock', () => {
    const failed = (process: number): string[] => [
      `${process} invoke release nil`,
      `${process} fail release nil`,
    ];

    it('name the holder and its failed release', () => {
      const text = textOf(edn(...done(3, 'acquire'), ...failed(2), ...failed(3), ...done(0, 'acquire')));
      assert.match(
        text,
        /process 3 still held the lock: it had acquired it \(ops 0–1\), and its release \(ops 4–5\) failed/,
      );
      assert.match(text, /while process 3 held the lock \(ops 0–1\), and its release \(ops 4–5\) failed/);
      assert.doesNotMatch(text, /null/);
    });

    it('do not mistake a release by another process for that of the holder', () => {
      const text = textOf(edn(...done(3, 'acquire'), ...failed(2), ...done(0, 'acquire')));
      assert.match(text, /process 3 still held the lock: .*, and had not released it/);
    });

    it('say why mutual exclusion holds beside a violation, and only there', () => {
      const handOver = [
        ...done(1, 'acquire'),
        '3 invoke acquire nil',
        ...done(1, 'release'),
        '3 ok acquire nil',
      ];
      assert.match(textOf(edn(...handOver, ...done(0, 'acquire'))), /mutual-exclusion holds, because/);
      assert.match(textOf(edn(...handOver)), /mutual-exclusion holds\n/);
    });
  });

  it('list the transactions and dependencies of a cycle', () => {
    const file = edn(
      ...done(0, 'txn', '[[:append 1 5]]'),
      '1 invoke txn [[:r 1 nil] [:append 2 6]]',
      '2 invoke txn [[:r 2 nil] [:r 1 nil]]',
      '1 ok txn [[:r 1 []] [:append 2 6]]',
      '2 ok txn [[:r 2 [6]] [:r 1 [5]]]',
    );
    const [cycle] = checkFile(file).row.anomalies;
    assert.deepEqual(cycle?.transactions, [0, 2]);
    assert.deepEqual(cycle.dependencies, [
      { from: 0, to: 2, kind: 'realtime' },
      { from: 2, to: 0, kind: 'rw', key: '1' },
    ]);
  });
});
