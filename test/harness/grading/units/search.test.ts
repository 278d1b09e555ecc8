/** A broken promise, from the grading to the commands that show it again. */
import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { textIn, type Rubric } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { gradeFolders } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { below, replace, type Edit } from '../../../../harness/grading/catalogue/edits.ts';
import { unitSources, writeUnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

const item = { title: 'A', points: 1, tests: ['count-and-read'] };
const rubric: Rubric = {
  version: 1,
  title: 'Counter',
  model: 'crdt',
  runtime: 'sim',
  conditions: { runs: 1, data: 'counter', faults: ['partition'] },
  items: [
    { ...item, id: 'own', promises: [{ rule: 'own-writes' }] },
    { ...item, id: 'shares', promises: [{ rule: 'delivered', seconds: 1 }] },
  ],
};

describe('the search of a counter that shares nothing', () => {
  const folder = temporaryFolder();

  it('costs one item, in a few steps that fail again', async function () {
    needs(this, missingProgram('python3'));
    const program = join(folder(), 'ana');
    cpSync(join(builtInUnitFolder('g-counter'), 'starter'), program, { recursive: true });
    const [graded] = await gradeFolders([program], rubric, folder(), { jobs: 1 });
    assert.deepEqual(
      graded!.items.map(({ status }) => status),
      ['passed', 'failed'],
    );

    const { why = '', advice, repeat, evidence = '' } = graded!.items[1]!.trials.at(-1)!;
    const english = /returned\s+0,\s+although\s+increments/;
    const spanish = /devolvió\s+0,\s+aunque/;
    assert.match(textIn(why, 'en'), english);
    assert.match(textIn(why, 'es'), spanish);
    const steps = advice!['en']!.filter(({ label }) => /^[\d…]/.test(label));
    assert.match(steps.map(({ text }) => text).join('\n'), /^.*increment by.*\n.*read of.*$/);
    assert.match(advice!['es']!.findLast(({ label }) => /^\d/.test(label))!.label, /^\d+,\d{3} s ✗$/);

    const run = join(folder(), 'grades', evidence);
    assert.match(readFileSync(join(run, 'report.html'), 'utf8'), /broke a promise/);
    assert.match(
      repeat,
      /^npx --no-install ordeal sim \. --item shares --rules \S{18} --test search --seed \d+ \S+ \S+$/,
    );
    writeFileSync(join(program, 'rubric.yaml'), JSON.stringify(rubric));
    const flags = repeat.replace('npx --no-install ordeal sim . ', '').replaceAll("'", '').split(' ');
    // Before shrinking, the node has increments of its own.
    const unshrunk = /devolvió\s+\d+,\s+aunque\s+se\s+habían\s+confirmado\s+incrementos/;
    const common = ['--jobs', '1', '--out', join(folder(), 'runs')];
    for (const [args, expected] of [
      [['sim', program, ...flags, ...common, '--no-shrink', '--language', 'es'], unshrunk],
      [['sim', '--replay', join(run, 'scenario.json'), ...common], english],
      [['check', run], english],
    ] as const) {
      const { code, stdout, stderr } = await runCommand(args);
      assert.equal(code, 1, stdout + stderr);
      assert.match(stdout, expected);
    }
  });
});

describe('the runs with sizes', () => {
  const folder = temporaryFolder();
  const unit = builtInUnitFolder('g-counter');

  /** Returns the output of one seed that fails. */
  async function failure(name: string, edits: readonly Edit[], rule: string, seed: number): Promise<string> {
    const sources = edits.reduce((edited, edit) => edit(edited), unitSources(unit, 'solution'));
    const statement = {
      data: 'counter',
      faults: ['slow'],
      sizes: { updates: 100, backlog: 80 },
      deadlines: [3],
      patience: 8,
      promises: [{ rule, seconds: 3, item: 'a' }],
    };
    const out = join(folder(), `${name}-runs`);
    const { code, stdout, stderr } = await runCommand([
      ...['sim', writeUnitProgram(unit, { name, sources }, folder()), '--test', 'search', '--no-shrink'],
      ...['--rules', JSON.stringify({ statement }), '--seed', `${seed}`, '--jobs', '1', '--out', out],
    ]);
    assert.equal(code, 1, stdout + stderr);
    const scenario = readdirSync(out, { recursive: true, encoding: 'utf8' }).find((path) =>
      path.endsWith('scenario.json'),
    )!;
    assert.deepEqual(schemaProblems('scenario', JSON.parse(readFileSync(join(out, scenario), 'utf8'))), []);
    return stdout;
  }

  it('find a counter that goes back until the next message', async function () {
    needs(this, missingProgram('python3'));
    const pushes = below(
      'counts[args.id] +=',
      'for peer in peers:',
      '    threading.Thread(target=sync_with, args=(peer,)).start()',
    );
    const trusts = replace(
      'max(counts[node], count)',
      'count if node == request.body["id"] else counts[node]',
    );
    const signs = replace('{"values": snapshot}', '{"values": snapshot, "id": args.id}');
    assert.match(await failure('late', [pushes, trusts, signs], 'monotonic', 1), /had\s+already\s+shown/);
  });

  it('find a counter that stops sharing large counts', async function () {
    needs(this, missingProgram('python3'));
    const caps = replace('max(counts[node], count)', 'max(counts[node], min(count, 63))');
    assert.match(await failure('large', [caps], 'delivered', 17), /\d\d more updates of one key/);
  });
});

describe('the search of a counter whose nodes exit after a few seconds', () => {
  const folder = temporaryFolder();

  it('charges the item that promises responses, and shows no hidden promise', async function () {
    needs(this, missingProgram('python3'));
    const unit = builtInUnitFolder('g-counter');
    const exits = replace(
      'web.serve(args.port)',
      'import os, threading\nthreading.Timer(5, os._exit, [3]).start()\nweb.serve(args.port)',
    );
    const program = writeUnitProgram(
      unit,
      { name: 'ana', sources: exits(unitSources(unit, 'solution')) },
      folder(),
    );
    const items: Rubric['items'] = [
      {
        ...item,
        id: 'responds',
        promises: [
          { rule: 'answered', seconds: 7 },
          { rule: 'delivered', seconds: 12 },
        ],
      },
      { ...item, id: 'secret', visibility: 'hidden', promises: [{ rule: 'answered', seconds: 41 }] },
    ];
    const [graded] = await gradeFolders([program], { ...rubric, items }, folder(), { jobs: 1 });
    const { status, why = '', trials } = graded!.items[0]!;
    assert.deepEqual([status, graded!.score], ['failed', 1], textIn(why, 'en'));
    assert.match(textIn(why, 'en'), /n\d (crashed|exited)/);
    // The flag stands for a statement without the hidden item.
    assert.match(
      trials.at(-1)!.repeat,
      / sim \. --item responds --rules '\{"durable":true\}' --test search /,
    );
  });
});

describe('the real run of a counter whose node dies only there', () => {
  const folder = temporaryFolder();

  it('charges the item that promises responses', async function () {
    needs(this, missingProgram('python3'));
    const unit = builtInUnitFolder('g-counter');
    // Only the real run sends one node this many updates.
    const dies = replace(
      'def increment(request):',
      `def increment(request, served=[]):
    served.append(request)
    if len(served) == 80:
        import os, sys
        print("fatal error: concurrent map writes", file=sys.stderr, flush=True)
        os._exit(2)`,
    );
    const sources = dies(unitSources(unit, 'solution'));
    const program = writeUnitProgram(unit, { name: 'ana', sources }, folder());
    const items = [{ ...item, id: 'responds', promises: [{ rule: 'answered', seconds: 7 }] }] as const;
    const [graded] = await gradeFolders([program], { ...rubric, runtime: 'auto', items }, folder(), {
      jobs: 1,
    });
    const { status, why = '', trials } = graded!.items[0]!;
    assert.deepEqual([status, trials.at(-1)!.runtime], ['failed', 'process'], textIn(why, 'en'));
    assert.match(
      textIn(why, 'en'),
      /keep responding, but node n\d exited on its own: .*concurrent map writes/,
    );
    assert.match(trials.at(-1)!.repeat, / jepsen \. .*--item responds /);
  });
});

describe('the search of a counter that exits just after it has returned too much', () => {
  const folder = temporaryFolder();

  it('charges the promise that broke first', async function () {
    needs(this, missingProgram('python3'));
    const unit = builtInUnitFolder('g-counter');
    // The test of the item makes only one increment.
    const overcounts = below(
      'def value(request):',
      '    if sum(map(bool, counts)) > 1:',
      '        threading.Timer(0.001, __import__("os")._exit, [3]).start()',
      '        return 200, {"value": 1000000}',
    );
    const sources = overcounts(unitSources(unit, 'solution'));
    const program = writeUnitProgram(unit, { name: 'ana', sources }, folder());
    const items: Rubric['items'] = [{ ...item, id: 'once', promises: [{ rule: 'written' }] }];
    const [graded] = await gradeFolders([program], { ...rubric, items }, folder(), { jobs: 1 });
    const { status, why = '', trials } = graded!.items[0]!;
    const { brokenPromise, evidence = '' } = trials.at(-1)!;
    assert.deepEqual([status, brokenPromise?.rule], ['failed', 'written'], textIn(why, 'en'));
    assert.match(
      readFileSync(join(folder(), 'grades', evidence, 'results.json'), 'utf8'),
      /"kind":\s*"crash"/,
    );
  });
});
