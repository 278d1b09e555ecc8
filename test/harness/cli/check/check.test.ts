/** `npm run check` on native histories: verdicts, exit codes and output. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { exitCodes } from '../../../../harness/contract/exit.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import type { CheckRow } from '../../../../harness/check/evaluate.ts';
import { startCommand, type CommandResult } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn, lines, stale, valid } from './inProcess.ts';

/** No subset of these amounts has this sum, but proving it means trying nearly a billion subsets. */
const hard = parseDrawing(
  [
    ...Array.from({ length: 30 }, (_, lane) => `p${lane} |- x: add ${2 * 3 ** lane} -?`),
    `p99 ${' '.repeat(40)} |- x: read -> 100000000000001 -|`,
  ].join('\n'),
).history;

describe('npm run check', () => {
  const folder = temporaryFolder();
  const file = (name: string, text: string): string => fileIn(folder(), name, text);

  it('exits with 0 for a valid history, and names the inferred spec', async () => {
    const { exitCode, stdout } = await check(file('a.jsonl', lines(valid)));
    assert.equal(exitCode, 0);
    assert.match(stdout, /a\.jsonl \(register, 2 operations, \d+ ms\)\n {2}linearizable holds\n/);
  });

  it('exits with 1 for a violation, and explains it', async () => {
    const { exitCode, stdout } = await check(file('a.jsonl', lines(valid)), file('b.jsonl', lines(stale)));
    assert.equal(exitCode, 1);
    assert.match(
      stdout,
      /linearizable is violated\n {4}non-linearizable: read of x by process 0 \(ops 4–5\) returned 1, but write 2 .* was acknowledged/,
    );
  });

  it('exits with 2 when the budget is used up', async () => {
    const { exitCode, stdout, stderr } = await check(file('a.jsonl', lines(hard)), '--budget', '0.05');
    assert.match(stderr, /the time limit of 0\.05 s was not enough; raise --budget/);
    assert.equal(exitCode, 2);
    assert.match(stdout, /linearizable is unknown: the check ran out of budget; no result for 1 key: x/);
  });

  it('draws a minimal counterexample, and prints a valid order before the violation', async () => {
    const { stdout } = await check(file('b.jsonl', lines(stale)));
    assert.match(
      stdout,
      new RegExp(
        [
          'a valid order before it \\(2 operations\\): op 0 → 1, op 2 → 2',
          ' {6}minimal counterexample:',
          ' {8}p0 {2}\\|- x: write\\(1\\) -\\| \\|- x: write\\(2\\) -\\| \\|- x: read\\(\\) → 1 -\\|',
        ].join('\\n'),
      ),
    );
  });

  it('elides the middle of long values without splitting a character', async () => {
    const long = '\u{1f600}'.repeat(500);
    const { stdout } = await check(
      file('b.jsonl', lines(stale.map((op) => (op.value === 1 ? { ...op, value: long } : op)))),
    );
    assert.match(stdout, /linearizable is violated/);
    assert.match(stdout, /\u{1f600} … \u{1f600}/u);
    assert.doesNotMatch(stdout, /\\u\{d8/);
    for (const line of stdout.split('\n')) assert(line.length < 1000, line);
  });

  it('shortens a long counterexample, keeps its last operations, and names a product once', async () => {
    const sale = (cantidad: number) => ({ key: 'p', value: { producto_id: 'p', cantidad, region: 'EU' } });
    const steps = [
      { f: 'restock', ...sale(14) },
      ...Array.from({ length: 15 }, () => ({ f: 'sell', ...sale(1) })),
    ];
    const sold = steps.flatMap((step, at) =>
      (['invoke', 'ok'] as const).map((type, part) => ({
        ...step,
        ...{ index: 2 * at + part, timeNs: at, process: 0, type },
      })),
    );
    const { stdout } = await check(file('b.jsonl', lines(sold)), '--guarantee', 'never-oversold');
    const [, listed = ''] = /minimal counterexample \(16 operations\):\n([^]*?)\n {2}\S/.exec(stdout) ?? [];
    const rows = listed.split('\n').map((row) => row.trim());
    assert.equal(rows.length, 13, stdout);
    assert.equal(rows[0], 'p0  restock(14 of p in EU) (ops 0–1)');
    assert.deepEqual(rows.slice(8, 10), ['… 4 more', 'p0  sell(1 of p in EU) (ops 24–25)']);
    assert.equal(rows.at(-1), 'p0  sell(1 of p in EU) (ops 30–31)');
  });

  it('prints one row per file with --json, matching the schema', async () => {
    const files = [file('a.jsonl', lines(valid)), file('b.jsonl', lines(stale))];
    const { exitCode, stdout } = await check(...files, '--json', '--spec', 'cas-register');
    const rows = JSON.parse(stdout) as Record<string, unknown>[];
    assert.equal(exitCode, 1);
    assert.deepEqual(schemaProblems('check', rows), []);
    assert.deepEqual(
      rows.map((row) => Object.keys(row).slice(0, 5)),
      [0, 1].map(() => ['file', 'valid', 'operations', 'milliseconds', 'anomalies']),
    );
    assert.deepEqual(
      rows.map((row) => [row['file'], row['valid'], row['operations'], row['format'], row['spec']]),
      [
        [files[0], true, 2, 'jsonl', 'cas-register'],
        [files[1], false, 3, 'jsonl', 'cas-register'],
      ],
    );
    const [{ ops, minimal, checker }] = (rows[1]?.['anomalies'] ?? []) as [Record<string, unknown>];
    assert.deepEqual(
      { ops, minimal, checker },
      { ops: [0, 1, 2, 3, 4, 5], minimal: [0, 1, 2, 3, 4, 5], checker: 'linearizable' },
    );
  });

  it('prints only the verdicts with --brief', async () => {
    const files = [file('valid.jsonl', lines(valid)), file('stale.jsonl', lines(stale))];
    const { exitCode, stdout } = await check(...files, '--brief');
    assert.deepEqual([exitCode, stdout], [1, `${files[0]}: valid\n${files[1]}: violated\n`]);
    const rows = JSON.parse((await check(...files, '--brief', '--json')).stdout) as readonly CheckRow[];
    assert.deepEqual(
      rows.map((row) => [row.valid, row.anomalies.map(({ minimal }) => minimal)]),
      [
        [true, []],
        [false, [undefined]],
      ],
    );
  });

  it('gives the reason for an unknown verdict with --json', async () => {
    const { exitCode, stdout } = await check(file('a.jsonl', lines(hard)), '--budget', '0.05', '--json');
    const rows = JSON.parse(stdout) as { valid: unknown; reasons: string[] }[];
    assert.equal(exitCode, 2);
    assert.deepEqual(schemaProblems('check', rows), []);
    assert.equal(rows[0]?.valid, 'unknown');
    assert.match(rows[0]?.reasons[0] ?? '', /^linearizable: the check ran out of budget/);
  });

  it('stops a search on Ctrl-C, and keeps the verdicts of earlier files', async () => {
    const files = [file('a.jsonl', lines(valid)), file('b.jsonl', lines(hard))];
    const interrupted = async (isUnderWay: RegExp, ...flags: string[]): Promise<CommandResult> => {
      const { child, ended } = startCommand(['check', ...files, ...flags]);
      let seen = '';
      for (const stream of [child.stdout, child.stderr])
        stream?.on('data', (chunk: Buffer) => {
          if (isUnderWay.test(seen)) return;
          seen += chunk.toString();
          if (isUnderWay.test(seen)) child.kill('SIGINT');
        });
      return ended;
    };
    const [text, json] = await Promise.all([
      interrupted(/a\.jsonl .*\n {2}linearizable holds\n/),
      interrupted(/b\.jsonl: checking 31 operations/, '--json'),
    ]);
    for (const { code, stderr } of [text, json]) {
      assert.equal(code, exitCodes.interrupted, stderr);
      assert.match(stderr, /interrupted: 1 of 2 files were checked\n$/);
    }
    assert(!text.stdout.includes('b.jsonl'), text.stdout);
    const rows = JSON.parse(json.stdout) as { file: string; valid: unknown }[];
    assert.deepEqual(schemaProblems('check', rows), []);
    assert.deepEqual(
      rows.map((row) => [row.file, row.valid]),
      [[files[0], true]],
    );
  });

  it('gives an unknown verdict, with the reason, if no operation succeeded', async () => {
    const open = parseDrawing('p0  |- x: write 1 -?\np1  |- x: write 2 -?').history;
    for (const [history, why] of [
      [[], 'there are no operations'],
      [open, 'no operation succeeded'],
    ] as const) {
      const { exitCode, stdout } = await check(file('a.jsonl', lines(history)));
      assert.equal(exitCode, exitCodes.unknown);
      assert(stdout.includes(`linearizable is unknown: ${why}, so nothing is proved`), stdout);
    }
  });

  it('accepts a history of only failures with an explicit spec, as Knossos does, but not an inferred one', async () => {
    const path = file('a.jsonl', lines(parseDrawing('p0  |- x: write 1 -x  |- x: read -x').history));
    assert.equal((await check(path)).exitCode, exitCodes.unknown);
    assert.equal((await check(path, '--spec', 'register')).exitCode, exitCodes.valid);
  });

  it('lists unknown levels, with reasons, only for --guarantee strongest', async () => {
    const path = file('a.jsonl', lines(stale));
    assert(!(await check(path)).stdout.includes('unknown'));
    const { stdout } = await check(path, '--guarantee', 'strongest');
    assert.match(stdout, /\n {2}unknown for convergence: nothing to compare/);
  });

  it('prints the output shown in the manual', async () => {
    const page = readFileSync('harness/docs/checking.md', 'utf8');
    const [, shown = ''] = /```\n(✗ test\/samples\/stale-read[\s\S]*?)```/.exec(page) ?? [];
    const { stdout } = await check('test/samples/stale-read.edn');
    const timeless = (text: string): string => text.replace(/\d+ ms\)/, '0 ms)');
    assert.equal(timeless(stdout), timeless(shown));
  });

  it('checks a run folder with the spec, level and checkers of its run', async () => {
    const run = join(folder(), 'run');
    mkdirSync(run);
    const config = {
      version: 1,
      model: 'raft',
      workload: 'register',
      nodes: 5,
      concurrency: 10,
      rate: null,
      timeLimitSeconds: 30,
      faults: [],
      faultIntervalSeconds: 5,
      seed: 1,
      network: 'links',
      options: {},
      guarantee: 'linearizable',
      bug: null,
      schedule: [],
    };
    writeFileSync(join(run, 'config.json'), JSON.stringify(config));
    writeFileSync(join(run, 'history.jsonl'), lines(stale));
    for (const path of [run, join(run, 'history.jsonl')]) {
      const { exitCode, stdout } = await check(path);
      assert.equal(exitCode, 1);
      assert.match(stdout, /\(cas-register, 3 operations/);
      assert.match(stdout, /linearizable is violated/);
      assert(stdout.split('\n').filter((line) => / holds$/.test(line)).length > 0, stdout);
    }
  });

  it('drops a torn last line, with a warning', async () => {
    const { exitCode, stderr } = await check(file('a.jsonl', `${lines(valid)}{"index":4,"ti`));
    assert.equal(exitCode, 0);
    assert.match(stderr, /a\.jsonl:5: the last line is incomplete/);
  });

  it('accepts the initial holder of a lock', async () => {
    const path = file('a.jsonl', lines(parseDrawing('p0  |- acquire a -|').history));
    const held = ['--initial', 'b', '--guarantee', 'mutual-exclusion'];
    assert.equal((await check(path)).exitCode, 0);
    const { exitCode, stdout } = await check(path, ...held);
    assert.equal(exitCode, 1);
    assert.match(
      stdout,
      /\(ops 0–1\) succeeded while the initial owner held the lock, and it was never released/,
    );
  });
});
