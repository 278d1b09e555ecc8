/** What a reader drops is listed with the verdict if it could hide a violation, and only then. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkFile } from '../../../../harness/check/checkFile.ts';
import { reportWriter } from '../../../../harness/check/writeReport.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { fileIn } from '../../cli/check/inProcess.ts';

describe('what is not checked', () => {
  const folder = temporaryFolder();
  /** Each warning as `line: what`. */
  const listed = (...files: string[]): string[] =>
    checkFile(files).row.warnings.flatMap((warning) => {
      const [, line, what] = /:(\d+): not checked: (.*)/.exec(warning) ?? [];
      return what === undefined ? [] : [`${line}: ${what}`];
    });
  const listedIn = (...lines: string[]): string[] => listed(fileIn(folder(), 'history', lines.join('\n')));
  const write = (more: object): string[] => [
    '{"process":0,"type":"invoke","f":"write","value":1}',
    JSON.stringify({ process: 0, type: 'ok', f: 'write', value: 1, ...more }),
  ];
  const operation = (start: number, output: object): string =>
    JSON.stringify({
      client: 0,
      input: { op: 'put', key: 'x', value: 1 },
      output,
      call: start,
      return: start + 1,
    });
  const version = ["2: the field 'version'"];
  const harmless = { latency_ms: 3, traceId: 'a', status: 'OK', version: null };

  it('includes the extra fields of responses, in every format, unless they are harmless', () => {
    const forms: ((more: object) => string[])[] = [
      write,
      (more) => [`[${write(more).join(',\n')}]`],
      (more) => write(more).map((event) => `INFO ${event}`),
      (more) => [operation(0, {}), operation(2, more)],
      (more) => [
        '[0 :invoke :write 1]',
        `{:process 0, :type :ok, :f :write, :value 1 ${Object.entries(more)
          .map(([name, value]) => `:${name} ${value === null ? 'nil' : JSON.stringify(value)}`)
          .join(' ')}}`,
      ],
    ];
    for (const form of forms) {
      assert.deepEqual(listedIn(...form({ version: 7 })), version);
      assert.deepEqual(listedIn(...form(harmless)), []);
    }
  });

  it('includes those of merged files', () => {
    const [one, other] = [operation(0, {}), `${operation(2, {})}\n${operation(4, { version: 7 })}`];
    assert.deepEqual(listed(fileIn(folder(), 'a.json', one), fileIn(folder(), 'b.json', other)), version);
  });

  it('is counted, and bounded', () => {
    const many = Object.fromEntries(Array.from({ length: 100 }, (_, at) => [`v${at}`, 1]));
    const warnings = listedIn(...write(many), ...write(many));
    assert.deepEqual([warnings.length, warnings[0]], [9, "2: the field 'v0' (2 times)"]);
  });

  it('includes other lists of objects beside a history', () => {
    const lines = [`{"history":[${write({}).join()}], "seeds":[1], "name":"a",`, '"final":[{"f":"read"}]}'];
    assert.deepEqual(listedIn(...lines), ["2: the field 'final'"]);
  });

  it('includes skipped lines that resemble operations', () => {
    const skipped = ['3: a line that resembles an operation, but is not in the form of one'];
    const json = write({}).map((event) => `INFO ${event}`);
    assert.deepEqual(listedIn(...json, 'INFO {"f":"read","value":2}', 'INFO {"msg":"done"}'), skipped);
    const jepsen = ['invoke', 'ok'].map((type) => `INFO  jepsen.util - 0 :${type} :write 1`);
    assert.deepEqual(
      listedIn(...jepsen, 'INFO  my.test - 1 :ok :read 2', 'INFO  jepsen.core - Done'),
      skipped,
    );
  });

  it('includes the operations of keyword processes, and the elements of a drain that timed out', () => {
    const enqueued = '[0 :invoke :enqueue 1] [0 :ok :enqueue 1] [:nemesis :ok :start nil]';
    assert.deepEqual(listedIn(enqueued), []);
    assert.match(
      listedIn(enqueued, '[:a :ok :dequeue 2]').join(),
      /^2: an operation whose process is a keyword/,
    );
    assert.match(
      listedIn(enqueued, '[1 :invoke :drain] [1 :info :drain [2]]').join(),
      /^2: the elements of a drain/,
    );
  });

  it('includes, in a report, the ignored columns of a table', () => {
    const table = 'client,op,value,start,end,ttl,region\n0,write,1,0,1,5,a\n0,read,1,2,3,5,a\n';
    const report = join(folder(), 'report.html');
    reportWriter(report, '')(checkFile(fileIn(folder(), 'table.csv', table)));
    const html = readFileSync(report, 'utf8');
    assert.match(html, /not checked: the field .{1,8}ttl/);
    assert.doesNotMatch(html, /not checked: the field .{1,8}region/);
  });
});
