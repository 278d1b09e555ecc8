/** Whole gradings under `runtime: auto` and `sim`. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { textIn, type Rubric, type SubmissionGrade } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { simulate } from '../../../../harness/engine/sim/simulate.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { missingFor } from '../../runtime/guest/native/running.ts';

const raft = readFileSync('test/harness/runtime/guest/programs/raft.mjs', 'utf8');

interface Variant {
  readonly traits?: string;
  readonly source?: string;
  readonly manifest?: object;
}

describe('grading in virtual time', () => {
  const folder = temporaryFolder();

  function submit(name: string, { traits = '', source = raft, manifest = {} }: Variant = {}): string {
    const path = join(folder(), name);
    mkdirSync(path);
    writeFileSync(join(path, 'raft.mjs'), source);
    const run = ['node', 'raft.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    const all = { name, model: 'raft', run, env: { TRAITS: traits }, ...manifest };
    writeFileSync(join(path, 'submission.json'), JSON.stringify(all));
    return path;
  }

  async function graded(rubric: Omit<Rubric, 'title'>, submissions: readonly string[], jobs = 1) {
    const out = mkdtempSync(join(folder(), 'grades-'));
    const file = `${out}.json`;
    writeFileSync(file, JSON.stringify({ title: 'Lab', model: 'raft', ...rubric }));
    const book = await grade({ submissions, rubric: file, out, jobs, unsafeNoSandbox: true });
    assert.deepEqual(schemaProblems('gradebook', book), []);
    const grades = submissions.map(
      (path) => book.submissions.find(({ name }) => name === basename(path)) ?? assert.fail(path),
    );
    return { out, grades };
  }

  const summary = (one: SubmissionGrade | undefined): readonly string[] =>
    (one?.items ?? []).map(({ id, status, trials }) =>
      [`${id} ${status}`, ...trials.map(({ runtime, outcome }) => `${runtime} ${outcome}`)].join(', '),
    );
  const item = (id: string, rest: object) => ({ id, title: id, points: 1, ...rest });
  const durable = item('durable', { tests: ['forgets-after-kill'] });

  it('starts the program and runs it once under faults on real processes, and simulates the rest', async () => {
    const faults = item('faults', { random: { runs: 2, seconds: 3, simulatedSeeds: 2, faults: [] } });
    const items = [item('starts', { tests: ['write-and-read'] }), durable, faults];
    const log = join(folder(), 'builds');
    const manifest = { build: ['sh', '-c', `echo built >>'${log}'`] };
    const { out, grades } = await graded({ runtime: 'auto', items }, [submit('right', { manifest })]);
    assert.equal(readFileSync(log, 'utf8'), 'built\n');
    assert.deepEqual(summary(grades[0]), [
      'starts passed, process held',
      'durable passed, sim held',
      'faults passed, sim held, process held, sim held',
    ]);
    assert.match(
      readFileSync(join(out, 'submissions/right/report.html'), 'utf8'),
      /Simulated: seeds 1000–1001, seeds 2000–2001\. Real processes: seed 1\. Evidence: the responses to clients\./,
    );
  });

  it('gives the same shrunk failure with any number of workers, and a command that replays it', async () => {
    const path = submit('forgets', { traits: 'in-memory', manifest: { durable: false } });
    const items = [item('faults', { random: { simulatedSeeds: 10, faults: ['restart-all'] } })];
    const twin = submit('remembers');
    const [alone, together] = [
      await graded({ runtime: 'sim', items }, [path]),
      await graded({ runtime: 'sim', items }, [path, twin], 8),
    ];
    assert.equal(together.grades[1]?.score, 1);
    const [first, second] = [alone, together].map(({ out, grades }) => {
      const { evidence = '', seconds: _, ...trial } = grades[0]?.items[0]?.trials[0] ?? assert.fail();
      return {
        trial,
        history: readFileSync(join(out, evidence, 'history.jsonl'), 'utf8'),
        replay: join(out, evidence),
      };
    });
    assert(first !== undefined && second !== undefined);
    assert.deepEqual([first.trial, first.history], [second.trial, second.history]);
    assert.equal(first.trial.outcome, 'violated');
    assert(first.history.split('"invoke"').length < 20, 'it is shrunk');

    const command =
      /^npx ordeal sim \. --rules '(.*)' --seeds 1 --seed (\d+) --profile (\S+) --time-limit 3 --faults restart-all$/;
    const [, rules = '', seed, profile = ''] =
      command.exec(first.trial.repeat) ?? assert.fail(first.trial.repeat);
    const flags = {
      submission: path,
      rules,
      seeds: 1,
      seed: Number(seed),
      profile,
      timeLimit: 3,
      faults: 'restart-all',
    };
    assert.equal((await simulate(flags)).valid, false);
    assert.equal((await simulate({ replay: first.replay, out: folder() })).valid, false);
  });

  const spawning = `import { execFileSync } from 'node:child_process';\nexecFileSync('true');\n${raft}`;

  it('simulates a refused program in the native guest, and says so', async function () {
    needs(this, await missingFor());
    const paths = [
      submit('spawns', { source: spawning }),
      submit('forgets', { source: spawning, traits: 'in-memory' }),
    ];
    const { grades } = await graded({ runtime: 'auto', items: [durable] }, paths);
    assert.deepEqual(grades.flatMap(summary), ['durable passed, sim held', 'durable failed, sim violated']);
    for (const { items } of grades) {
      const { whyNative, repeat } = items[0]!.trials[0]!;
      assert.equal(whyNative, 'child_process.execFileSync');
      assert.match(repeat, / --native /);
    }
  });

  it('runs a program on real processes if it cannot be simulated or does not repeat, for the same mark', async () => {
    // The fallback cannot watch files.
    const spawns = `${spawning}\n(await import('node:fs')).watch('.').close();`;
    // The clock of the host is not simulated.
    const luck = `Number(Buffer.constructor('return process')().hrtime.bigint() % 997n) / 100`;
    const varies = raft.replace('  response.writeHead(', `  await sleep(${luck} * 10);\n$&`);
    const paths = [
      submit('spawns', { source: spawns }),
      submit('varies', { source: varies }),
      submit('spawns-and-forgets', { source: spawns, traits: 'in-memory' }),
    ];
    const { grades } = await graded({ runtime: 'auto', items: [durable] }, paths, 3);
    assert.deepEqual(grades.flatMap(summary), [
      'durable passed, process held',
      'durable passed, process held',
      'durable failed, process violated',
    ]);
    const [unsupported = '', unrepeatable = ''] = grades.map(
      ({ items }) => items[0]?.trials[0]?.whyNotSimulated,
    );
    assert.match(unsupported, /^sim does not support .*child_process/);
    assert.match(unrepeatable, /^two runs of one seed differed/);

    const strict = await graded({ runtime: 'sim', items: [durable] }, paths.slice(0, 1));
    assert.deepEqual(summary(strict.grades[0]), ['durable withheld, sim undecided']);
  });

  it('partitions hard-coded ports without namespaces', async () => {
    const source = raft.replace(
      'const peers = ',
      "const peers = ['47101', '47102', '47103'].filter((one) => one !== port) ?? ",
    );
    const manifest = {
      ports: [47101, 47102, 47103],
      run: ['node', 'raft.mjs', '{id}', '{port}', '-', '{dataDir}'],
    };
    const local = source.replace(
      "return submit({ op: 'get', key: path.slice('/get/'.length) });",
      `
      return role === 'leader' && values.has(path.slice(5)) ? [200, { value: values.get(path.slice(5)) }] : submit({ op: 'get', key: path.slice(5) });`,
    );
    const paths = [submit('fixed', { source, manifest }), submit('fixed-stale', { source: local, manifest })];
    const { grades } = await graded(
      { runtime: 'auto', items: [item('fresh', { tests: ['old-leader-reads'] })] },
      paths,
    );
    assert.deepEqual(grades.flatMap(summary), ['fresh passed, sim held', 'fresh failed, sim violated']);
  });

  it('gives no points for seeds in which the program stops working', async () => {
    const source = raft.replace(
      '  log.push({ ...command',
      "  if (command.op !== 'get' && log.length > 12) return [503, {}];\n$&",
    );
    const items = [item('faults', { random: { simulatedSeeds: 3, faults: ['pause'] } })];
    const { grades } = await graded({ runtime: 'sim', items }, [submit('quits', { source })]);
    assert.deepEqual(summary(grades[0]), ['faults vacuous, sim vacuous']);
  });

  it('withholds the start of a program that works only if simulated, but not of one that never works', async () => {
    const failsIf = (condition: string): Variant => ({
      source: raft.replace(
        'function handle(path, body) {',
        `$&\n  if (${condition}) return [404, { error: 'no such route' }];`,
      ),
    });
    // Only simulated nodes have this data folder.
    const paths = [submit('simulated', failsIf("folder !== '/data'")), submit('never', failsIf('true'))];
    const { grades } = await graded(
      { runtime: 'auto', items: [item('starts', { tests: ['write-and-read'] })] },
      paths,
      2,
    );
    assert.deepEqual(grades.flatMap(summary), [
      'starts withheld, sim held, process undecided',
      'starts broken, process broken',
    ]);
  });

  it('simulates nothing after the deadline', async () => {
    const out = join(folder(), 'grades');
    writeFileSync(`${out}.json`, JSON.stringify({ title: 'Lab', runtime: 'sim', items: [durable] }));
    const submissions = [submit('ana'), submit('bo')];
    const book = await grade({
      submissions,
      rubric: `${out}.json`,
      out,
      jobs: 1,
      deadline: 0.001,
      unsafeNoSandbox: true,
    });
    assert.deepEqual(book.submissions.flatMap(summary), Array(2).fill('durable withheld, sim disturbed'));
  });

  it('takes the points for durability once', async () => {
    const random = { simulatedSeeds: 6, faults: ['restart-all', 'pause'] };
    const items = [
      durable,
      item('spared', { random: { ...random, crashesRequire: ['durable'] } }),
      item('not', { random }),
    ];
    const { grades } = await graded({ runtime: 'sim', items }, [submit('forgets', { traits: 'in-memory' })]);
    assert.deepEqual(
      grades[0]?.items.map(({ status }) => status),
      ['failed', 'passed', 'failed'],
    );
  });

  describe("with the nodes' state", () => {
    const faults = item('faults', { random: { simulatedSeeds: 3, faults: [] } });
    const state = { state: '/state' };

    it('charges an invariant that breaks in an unrelated test to the random item', async () => {
      const paths = [
        submit('shows', { traits: 'forgets-term', manifest: state }),
        submit('right', { manifest: state }),
      ];
      const { grades } = await graded({ runtime: 'sim', items: [durable, faults] }, paths);
      assert.deepEqual(grades.map(summary), [
        ['durable passed, sim held', 'faults failed, sim violated'],
        ['durable passed, sim held', 'faults passed, sim held'],
      ]);
      const [charged] = grades[0]?.items[1]?.trials ?? [];
      assert.match(charged?.repeat ?? '', /--test forgets-after-kill/);
      assert.match(
        textIn(charged?.why ?? '', 'en'),
        /breaks the invariant (election-safety|one-vote-per-term)/,
      );
    });

    it('pays nothing for hiding the state, or a part of it, if the rubric requires it', async () => {
      const without = (text: string, rest: string) => ({
        source: raft.replace(text, rest),
        traits: 'forgets-term',
      });
      const paths = [
        submit('undeclared', { traits: 'forgets-term' }),
        submit('hides', without("'/state'", "'/secret'")),
        submit('hides-log', { source: raft.replace(', log: terms }', ' }') }),
        submit('right'),
      ];
      const { grades } = await graded({ runtime: 'sim', ...state, items: [durable, faults] }, paths);
      assert.deepEqual(
        grades.map(({ score }) => score),
        [1, 0, 0, 2],
      );
      const [, hides, hidesLog] = grades.map(({ items }) => textIn(items[1]?.why ?? '', 'en'));
      assert.match(hides ?? '', /GET \/state returned no JSON object/);
      assert.match(hidesLog ?? '', /GET \/state lacks a usable "log"/);
    });
  });
});
