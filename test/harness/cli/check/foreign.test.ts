/** `npm run check` on histories from other tools: how results are interpreted, and what is rejected. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { UsageError } from '../../../../harness/contract/exit.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn, lines, stale, valid } from './inProcess.ts';

describe('npm run check on foreign histories', () => {
  const folder = temporaryFolder();
  const file = (name: string, text: string): string => fileIn(folder(), name, text);

  const row = async (
    ...args: string[]
  ): Promise<{ valid: unknown; warnings: string[]; [name: string]: unknown }> => {
    const { stdout } = await check(...args, '--json');
    const rows = JSON.parse(stdout) as { valid: unknown; warnings: string[] }[];
    assert.deepEqual(schemaProblems('check', rows), []);
    assert(rows[0]);
    return rows[0];
  };

  it('checks files of several formats independently, and exits with the worst verdict', async () => {
    const paths = [
      file(
        'a.edn',
        '[{:process 0, :type :invoke, :f :write, :value 1} {:process 0, :type :ok, :f :write, :value 1}]',
      ),
      file('b.log', 'INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\t7\n'),
      file(
        'c.txt',
        '{:process 0, :type :invoke, :f :get, :key "a", :value nil}\n{:process 0, :type :ok, :f :get, :key "a", :value ""}\n',
      ),
      file('d.jsonl', lines(valid)),
    ];
    const { exitCode, stdout } = await check(...paths, '--json');
    const rows = JSON.parse(stdout) as { valid: unknown; format: unknown; spec: unknown }[];
    assert.equal(exitCode, 1);
    assert.deepEqual(
      rows.map(({ valid: verdict, format, spec }) => [format, spec, verdict]),
      [
        ['edn', 'register', true],
        ['jepsen-log', 'register', false],
        ['porcupine-kv', 'kv', true],
        ['jsonl', 'register', true],
      ],
    );
  });

  it('checks every final read of a Maelstrom counter, and only those', async () => {
    const op = (process: number, type: string, f: string, value: string, more = ''): string =>
      `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${more}}`;
    const history = (...final: readonly [number, number]): string =>
      [
        ...[op(0, 'invoke', 'add', '3'), op(0, 'ok', 'add', '3')],
        ...[op(1, 'invoke', 'read', 'nil'), op(1, 'ok', 'read', '0')],
        ...[op(1, 'invoke', 'add', '2'), op(1, 'info', 'add', '2')],
        ...final.flatMap((sum, at) => [
          op(2 + at, 'invoke', 'read', 'nil', ', :final? true'),
          op(2 + at, 'ok', 'read', String(sum), ', :final? true'),
        ]),
      ].join('\n');
    const right = file('right.edn', history(5, 3));
    const judged = await row(right);
    assert.equal(judged.valid, true);
    assert.match(judged.warnings.join(), /only the reads marked as final/);
    assert.equal((await row(right, '--guarantee', 'linearizable')).valid, false);
    assert.equal((await row(file('wrong.edn', history(2, 3)))).valid, false);
  });

  it('treats broadcasts as additions to a set', async () => {
    const told =
      '{:process 0, :type :invoke, :f :broadcast, :value 1} {:process 0, :type :ok, :f :broadcast, :value 1}';
    const read =
      '{:process 0, :type :invoke, :f :read, :value nil} {:process 0, :type :ok, :f :read, :value [1]}';
    const judged = await row(file('broadcast.edn', `${told} ${read}`));
    assert.deepEqual([judged['spec'], judged.valid], ['set', true]);
  });

  it('starts an EDN register at nil, or at 0 if only that explains the history', async () => {
    const zero = file('zero.edn', '[[0 :invoke :read nil] [0 :ok :read 0]]');
    const implied = await row(zero);
    assert.equal(implied.valid, true);
    assert.match(implied.warnings.join(), /registers start at 0, since a read/);
    assert.equal((await row(zero, '--initial', 'nil')).valid, false);
    assert.deepEqual((await row(zero, '--initial', '0')).warnings, []);
    const one = file('one.edn', '[[0 :invoke :read nil] [0 :ok :read 1]]');
    assert.equal((await row(one)).valid, false);
    assert.equal((await row(one, '--initial', '1')).valid, true);
    // If both initial values give a violation, the one with fewer anomalies is used.
    const both = file(
      'both.edn',
      ':read nil/:read 0/:write 1/:write 1/:write 2/:write 2/:read nil/:read 1'
        .split('/')
        .map((text, at) => `[0 ${at % 2 === 0 ? ':invoke' : ':ok'} ${text}]`)
        .join('\n'),
    );
    const stale = await row(both);
    assert.equal(stale.valid, false);
    assert.match(stale.warnings.join(), /registers start at 0, since a read/);
    const { anomalies } = await row(both, '--initial', '0');
    assert.deepEqual(stale['anomalies'], anomalies);
    // In other formats nil is a real value, but registers may still start at 0.
    const log = file(
      'zero.log',
      'INFO  jepsen.util - 0 :invoke :read nil\nINFO  jepsen.util - 0 :ok :read 0\n',
    );
    assert.equal((await row(log)).valid, 'unknown');
    assert.equal((await row(log, '--initial', 'nil')).valid, false);
  });

  it('ignores a nil read or treats it as a value, according to --nil-read', async () => {
    const path = file(
      'nil.edn',
      '[[0 :invoke :write 1] [0 :ok :write 1] [0 :invoke :read nil] [0 :ok :read nil] [0 :invoke :read nil] [0 :ok :read 1]]',
    );
    assert.equal((await row(path)).valid, 'unknown');
    assert.equal((await row(path, '--nil-read', 'unknown')).valid, true);
    assert.equal((await row(path, '--nil-read', 'value')).valid, false);
    const own = file(
      'a.jsonl',
      lines(parseDrawing('p0  |- write 1 -|  |- read -> null -|  |- read -> 1 -|').history),
    );
    assert.equal((await row(own)).valid, false);
    assert.equal((await row(own, '--nil-read', 'unknown')).valid, true);
  });

  it('ignores a failed cas or treats it as a constraint, according to --failed-cas', async () => {
    const path = file(
      'cas.edn',
      '[[0 :invoke :write 1] [0 :ok :write 1] [0 :invoke :cas [1 2]] [0 :fail :cas [1 2]]]',
    );
    assert.equal((await row(path)).valid, true);
    assert.equal((await row(path, '--failed-cas', 'constrain')).valid, false);
  });

  it('checks transactions, and infers their spec', async () => {
    const text = [
      '{:process 0 :type :invoke :f :txn :value [[:append :x 1] [:append :y 1]]}',
      '{:process 0 :type :ok :f :txn :value [[:append :x 1] [:append :y 1]]}',
      '{:process 1 :type :invoke :f :txn :value [[:r :x nil] [:r :y nil]]}',
      '{:process 1 :type :ok :f :txn :value [[:r :x [1]] [:r :y [1]]]}',
    ];
    const good = await row(file('a.edn', text.join('\n')));
    assert.deepEqual([good['spec'], good['operations'], good.valid], ['list-append', 2, true]);
    // In a transaction, a nil read means that the key was absent, as in Elle.
    const skewed = text.with(3, '{:process 1 :type :ok :f :txn :value [[:r :x nil] [:r :y [1]]]}');
    assert.equal((await row(file('b.edn', skewed.join('\n')))).valid, false);
    assert.equal((await row(file('b.edn', skewed.join('\n')), '--nil-read', 'unknown')).valid, true);
  });

  it('exports EDN that gives the same results', async () => {
    const path = file('a.jsonl', lines(stale));
    const out = join(folder(), 'out.edn');
    const first = await row(path, '--export-edn', out);
    const second = await row(out);
    assert.equal(second['format'], 'edn');
    assert.deepEqual(second['anomalies'], first['anomalies']);
    await assert.rejects(check(path, path, '--export-edn', out), /takes one input file, not 2/);
    await assert.rejects(check(out, '--export-edn', out), /would overwrite the input file/);
    await assert.rejects(check(path, '--export-edn', folder()), /not of a folder/);
  });

  it('accepts --guarantee strongest', async () => {
    const strongest = await row(file('a.jsonl', lines(valid)), '--guarantee', 'strongest');
    assert.deepEqual((strongest['guarantee'] as { judged: string[] }).judged, ['linearizable']);
  });

  it('rejects malformed files with file and line, in every format', async () => {
    for (const format of ['jsonl', 'edn', 'jepsen-log', 'porcupine-kv'])
      for (const text of ['\x00\x01\x02', '[{:process 0', '{"index":0}\n{"index":1', '<html>'])
        await assert.rejects(check(file('x.dat', text), '--format', format), (error: unknown) => {
          assert(error instanceof UsageError, String(error));
          assert.match(error.message, /x\.dat:\d+: /);
          return true;
        });
  });
});
