/** Parts of `npm run check`: spec inference, the budget, progress, and the help. */
import assert from 'node:assert/strict';
import { deadlineBudget } from '../../../../harness/checkers/budget.ts';
import { checkCommand } from '../../../../harness/cli/check/check.ts';
import { sampleHistories } from '../../../../harness/cli/check/catalogues.ts';
import { progressPrinter } from '../../../../harness/cli/check/progress.ts';
import { inferSpecs } from '../../../../harness/check/inferSpec.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { historyFormats } from '../../../../harness/history/formats/index.ts';
import { specs } from '../../../../harness/specs/index.ts';
import { guarantees } from '../../../../harness/contract/guarantee.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { check, fileIn } from './inProcess.ts';

describe('the spec of a history', () => {
  it('is inferred from the operations and the results of reads', () => {
    const guess = (drawing: string): string | undefined =>
      inferSpecs(History.of(parseDrawing(drawing).history))[0]?.name;
    assert.equal(guess('p0  |- read -> 1 -|'), 'register');
    assert.equal(guess('p0  |- write 1 -|  |- cas [1,2] -|'), 'cas-register');
    assert.equal(guess('p0  |- append 1 -|  |- read -> [1] -|'), 'append');
    assert.equal(guess('p0  |- append a -|  |- get -> a -|'), 'kv');
    assert.equal(guess('p0  |- add 1 -|  |- read -> [1] -|'), 'set');
    assert.equal(guess('p0  |- add 1 -|  |- read -> 1 -|'), 'counter');
    assert.equal(guess('p0  |- enqueue 1 -|'), 'queue');
    assert.equal(guess('p0  |- acquire a -|'), 'lock');
    assert.equal(guess('p0  |- fly -|'), undefined);
  });
});

describe('a deadline budget', () => {
  it('is used up when its time has passed, however little was searched', () => {
    let nowMs = 1_000;
    const budget = deadlineBudget(() => nowMs, 50);
    assert(budget.spend(1_000_000));
    nowMs = 1_050;
    assert(budget.spend(0));
    nowMs = 1_051;
    assert(!budget.spend(0));
  });
});

describe('the usage of check', () => {
  it('fits in 65 lines of 80 columns, and gives the exit codes', () => {
    let help = '';
    checkCommand()
      .configureOutput({ writeOut: (text) => (help += text), getOutHelpWidth: () => 80 })
      .outputHelp();
    assert(help.split('\n').length <= 65, help);
    assert.match(help, /Exit codes: 0 valid/);
  });

  it('requires a file, and rejects an unknown choice', async () => {
    const parse = (...args: string[]): Promise<unknown> =>
      checkCommand()
        .exitOverride()
        .configureOutput({ writeErr: () => undefined })
        .parseAsync(args, { from: 'user' });
    await assert.rejects(parse(), /missing required argument 'files'/);
    await assert.rejects(parse('a.edn', '--sort', 'size'), /Allowed choices are file, time/);
  });
});

describe('check --list', () => {
  let list = '';
  before(async () => {
    list = (await check('--list')).stdout;
  });

  it('lists every format with its defaults, and every level that a spec can be checked for', () => {
    for (const { name, meaning } of historyFormats)
      assert(list.includes(`${name}: ${meaning}\n    operations: --nil-read `));
    for (const { name } of specs) assert(new RegExp(`^  .*\\b${name}\\b.*:$`, 'm').test(list), name);
    for (const level of guarantees) assert(list.includes(level), level);
  });

  it('lists all operations of all specs', () => {
    for (const { name, operations } of specs) {
      assert(list.includes(`  ${name}: `));
      for (const { f, invoked } of operations) assert(list.includes(`${f.padEnd(9)} input: ${invoked}`));
    }
  });
});

describe('the sample histories in the help', () => {
  const folder = temporaryFolder();
  for (const [name, text] of Object.entries(sampleHistories))
    it(`${name} is valid`, async () => {
      const { exitCode, stdout, stderr } = await check(fileIn(folder(), name, text));
      assert.deepEqual([exitCode, stderr], [0, '']);
      assert.match(stdout, /linearizable holds/);
    });
});

describe('the progress of a check', () => {
  it('is printed after two seconds, then every five', () => {
    let nowMs = 0;
    const printed: string[] = [];
    const onProgress = progressPrinter(
      'h.edn',
      (line) => printed.push(line),
      'en',
      () => nowMs,
    );
    for (; nowMs < 9_000; nowMs += 1_000) onProgress({ phase: 'checking', operations: 5 });
    assert.deepEqual(printed, [
      'h.edn: checking 5 operations, 2 s so far\n',
      'h.edn: checking 5 operations, 7 s so far\n',
    ]);
  });
});
