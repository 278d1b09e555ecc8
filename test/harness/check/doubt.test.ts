/** A verdict stands only if every plausible reading of the file gives it. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { decide } from '../../../harness/check/ambiguity/decide.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import type { CheckRow } from '../../../harness/check/evaluate.ts';
import type { CheckFileOptions } from '../../../harness/check/options.ts';
import { nodeBudget, unlimited } from '../../../harness/checkers/budget.ts';
import type { Mapping } from '../../../harness/history/tables/mapping.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn } from '../cli/check/inProcess.ts';

describe('doubt about a file', () => {
  const folder = temporaryFolder();
  const rowOf = (name: string, lines: readonly string[], options?: CheckFileOptions): CheckRow =>
    checkFile(fileIn(folder(), name, `${lines.join('\n')}\n`), options).row;
  const write = (value: number): string => `[0 :invoke :write ${value}] [0 :ok :write ${value}]`;
  const read = (value: number | 'nil'): string => `[1 :invoke :read nil] [1 :ok :read ${value}]`;
  const nilAfterWrite = [write(1), read(1), read('nil')];

  it('gives both results and the flags, if reads of nil decide the verdict', () => {
    const { valid, reasons, warnings } = rowOf('a.edn', nilAfterWrite);
    assert.deepEqual([valid, warnings], ['unknown', []]);
    const [choice, asRead, otherwise] = reasons[0]!.split('\n');
    assert.match(choice!, /--nil-read value.*--nil-read unknown/);
    assert.equal(asRead, 'as read, the history is valid');
    assert.match(otherwise!, /^read the other way, it is invalid: read by process 1 .* returned null/);
  });

  it('is silent if they change nothing', () => {
    const passing = rowOf('a.edn', [read('nil'), write(1), read(1)]);
    const failing = rowOf('a.edn', [write(1), write(2), read('nil'), read(1)]);
    assert.deepEqual([passing.valid, passing.warnings], [true, []]);
    assert.deepEqual([failing.valid, failing.warnings], [false, []]);
  });

  it("follows Knossos in a store whose results are Knossos's", () => {
    mkdirSync(join(folder(), 'store'));
    const inStore = (results: string): unknown => {
      fileIn(folder(), 'store/results.edn', results);
      return rowOf('store/history.edn', nilAfterWrite).valid;
    };
    assert.equal(inStore('{:valid? true}'), 'unknown');
    assert.equal(inStore('{:linear {:valid? true, :configs (), :analyzer :linear}}'), true);
  });

  it('remains if the check of the other reading gives up', () => {
    // With a repeated value, only a search can decide the history.
    const lines = [write(1), write(1), '[2 :invoke :write nil]', read(1), read('nil')];
    const { input, row } = checkFile(fileIn(folder(), 'a.edn', lines.join('\n')));
    assert.equal(row.valid, true);
    const budgets = [unlimited, nodeBudget(0)];
    const { reasons } = decide(input, { strongest: 'never', startBudget: () => budgets.shift()! }).row;
    assert.match(reasons.join(), /history is valid\nread the other way, it is undecided/);
  });

  it('lets a time to live excuse an empty read, and no other', () => {
    const expiring = (ttl: string, last: string, options?: CheckFileOptions): unknown =>
      rowOf(
        'a.csv',
        [
          'op,value,ttl_ms,start,end',
          'write,1,,1,2',
          `write,2,${ttl},3,4`,
          'read,2,,5,6',
          `read,${last},,7,8`,
        ],
        options,
      ).valid;
    assert.deepEqual([expiring('1', ''), expiring('1', '1'), expiring('1', '2')], ['unknown', false, true]);
    assert.deepEqual([expiring('', ''), expiring('-1', '')], [false, false]);
    assert.equal(expiring('1', '', { nilRead: 'unknown' }), true);
    assert.equal(expiring('1', '', { mapping: { flags: { ttl_ms: {} } } }), false);
  });

  it('takes a time to live from the field of an event too', () => {
    const edn = (field: string): string[] => [
      `{:process 0 :type :invoke :f :write :value 1 ${field}} {:process 0 :type :ok :f :write :value 1 ${field}}`,
      '{:process 1 :type :invoke :f :read :value nil} {:process 1 :type :ok :f :read :value nil}',
    ];
    const json = (field: object): string[] =>
      [
        { process: 0, type: 'invoke', f: 'write', value: 1, ...field },
        { process: 0, type: 'ok', f: 'write', value: 1, ...field },
        { process: 1, type: 'invoke', f: 'read', value: null },
        { process: 1, type: 'ok', f: 'read', value: null },
      ].map((event) => JSON.stringify(event));
    const inEdn = (field: string): unknown => rowOf('a.edn', edn(field), { nilRead: 'value' }).valid;
    assert.deepEqual([':ttl 5', ':ttl 0', ':size 5'].map(inEdn), ['unknown', false, false]);
    assert.deepEqual(
      [{ ttl: 5 }, { size: 5 }].map((field) => rowOf('a.jsonl', json(field)).valid),
      ['unknown', false],
    );
  });

  it('does not convict a table whose last operation is cut off', () => {
    const read = '{"process":1,"op":"read","value":2,"start":3,"end":4}';
    const rows = ['{"process":0,"op":"write","value":1,"start":1,"end":2}', read];
    const lines = [...rows, '{"process":2,"op":"write","value":2,"start":1,"e'];
    const { valid, reasons } = rowOf('a.jsonl', lines, { initial: 'null' });
    assert.equal(valid, 'unknown');
    assert.match(reasons.join(), /a\.jsonl:3/);
  });

  /** The options of the last `--mapping` that the reason advises. */
  function advisedBy({ reasons }: CheckRow): CheckFileOptions {
    const [, mapping] = [...reasons.join().matchAll(/--mapping '(.*?)'/g)].at(-1)!;
    return { mapping: JSON.parse(mapping!) as Mapping };
  }

  it('lets no time to live excuse a read of what was never stored', () => {
    const set = (elements: string): unknown =>
      rowOf('a.csv', ['op,value,ttl,start,end', 'add,1,9,1,2', 'add,2,9,3,4', `read,"${elements}",,5,6`])
        .valid;
    assert.deepEqual(['[2]', '[1,2,99]', '[1,2]'].map(set), ['unknown', false, true]);
    const register = (last: string): unknown =>
      rowOf('a.csv', [
        'op,value,ttl,start,end',
        'write,1,9,1,2',
        'cas,"[1,2]",9,3,4',
        'read,2,,5,6',
        `read,${last},,7,8`,
      ]).valid;
    assert.deepEqual(['', '99'].map(register), ['unknown', false]);
  });

  it('advises only flags that settle a lock with leases', () => {
    const lines = ['op,value,lease,start,end', 'acquire,a,9,1,2', 'acquire,b,9,30,40'];
    const row = rowOf('a.csv', lines);
    assert.match(row.reasons.join(), /your own --spec/);
    assert.doesNotMatch(row.reasons.join(), /--nil-read/);
    assert.deepEqual([row.valid, rowOf('a.csv', lines, advisedBy(row)).valid], ['unknown', false]);
  });

  it('names a flag that dismisses a column which is always false', () => {
    for (const name of ['won', 'dry_run', 'forwarded', 'slow']) {
      const rows = ['write,1,1,2', 'cas,"[1,2]",3,4', 'read,2,5,6'].map((row) => `${row},false`);
      const lines = [`op,value,start,end,${name}`, ...rows];
      const row = rowOf('a.csv', lines);
      assert.deepEqual([row.valid, rowOf('a.csv', lines, advisedBy(row)).valid], ['unknown', true], name);
    }
  });

  it('convicts a register in EDN that starts at 5, and names --initial if that would help', () => {
    const lines = [read(5), write(1), read(1)];
    const { valid, warnings } = rowOf('a.edn', lines);
    assert.equal(valid, false);
    assert.match(warnings.join(), /pass --initial '5'/);
    assert.equal(rowOf('a.edn', lines, { initial: 5 }).valid, true);
    assert.deepEqual(rowOf('a.edn', [...lines, read(5)]).warnings, []);
  });

  it('takes a column for a time to live only by a word of its name', () => {
    const validWith = (name: string): unknown =>
      rowOf('a.csv', [`op,value,${name},start,end`, 'write,1,3,1,2', 'read,1,3,3,4', 'read,,3,5,6']).valid;
    for (const name of ['TTL', 'keyTtlMs', 'lease_id', 'expiresAt'])
      assert.equal(validWith(name), 'unknown', name);
    for (const name of ['rtt_latency', 'throttling', 'leaseholder'])
      assert.equal(validWith(name), false, name);
  });

  it('names a flag that allows several initial values', () => {
    const lines = ['op,key,value,start,end', 'read,x,7,1,2', 'read,y,8,3,4', 'write,x,1,5,6', 'read,x,1,7,8'];
    const [, mapping] = /--mapping '(.*?)'/.exec(rowOf('a.csv', lines).reasons.join())!;
    assert.equal(rowOf('a.csv', lines, { mapping: JSON.parse(mapping!) as Mapping }).valid, true);
  });

  it('lets each key start with a value of its own', () => {
    const reads = (second: string): unknown =>
      rowOf('a.csv', ['op,key,value,start,end', 'read,x,7,1,2', `read,${second},8,3,4`]).valid;
    assert.deepEqual([reads('y'), reads('x')], ['unknown', false]);
  });

  it('asks for the order of writes if an earlier write wins', () => {
    const ending = (last: number, options?: CheckFileOptions): CheckRow =>
      rowOf(
        'a.csv',
        [
          'client,op,value,start,end',
          'a,write,1,1,2',
          'b,write,2,3,4',
          `c,read,${last},5,6`,
          `c,read,${last},7,8`,
        ],
        {
          guarantee: 'no-lost-writes',
          ...options,
        },
      );
    assert.match(ending(1).reasons.join(), /"writeOrder":"merged"[^]*the other way, it is invalid/);
    const stated = (['merged', 'log'] as const).map((writeOrder) => ending(1, { mapping: { writeOrder } }));
    assert.deepEqual(
      [ending(2), ...stated].map(({ valid }) => valid),
      [true, true, false],
    );
  });

  it('gives no verdict if a line that may be an operation was skipped', () => {
    const events = [':invoke :write 1', ':ok :write 1', ':invoke :read nil', ':ok :read 1'];
    const log = events.map((event) => `INFO  jepsen.util - 0 ${event}`);
    assert.equal(rowOf('a.log', [...log, 'INFO  jepsen.core - done']).valid, true);
    const { valid, reasons } = rowOf('a.log', [...log, 'INFO  client - 1 :ok :read 2']);
    assert.equal(valid, 'unknown');
    assert.match(reasons.join(), /a\.log:5: .*write it like the others; if not, delete it/);
    assert.equal(
      rowOf('a.log', [...log, 'INFO  jepsen.util - 1 :invoke :read nil', 'INFO  jepsen.util - 1 :ok :read 2'])
        .valid,
      false,
    );
    const stray = 'INFO  client - 1 :ok :read 2';
    assert.match(rowOf('a.log', [...log, stray, ...log, stray]).reasons.join(), /a\.log:5, 10: /);
  });
});
