import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parse } from 'yaml';
import { searchName } from '../../../../harness/contract/statement.ts';
import { rubricHash, rubricName } from '../../../../harness/grading/rubrics/identity.ts';
import { loadRubric, rubricNames } from '../../../../harness/grading/rubrics/select.ts';
import { autograder } from '../../../../harness/grading/exports/autograder.ts';
import { gradescopeResults } from '../../../../harness/grading/exports/gradescope.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { itemGrade, submissionGrade } from './grades.ts';

/** The fields that Gradescope documents. It rejects results with any others. */
const fields = {
  all: 'score execution_time output output_format visibility stdout_visibility extra_data tests leaderboard',
  test: 'score max_score status name name_format number output output_format tags visibility extra_data',
};

describe('results for Gradescope', () => {
  it('have only documented fields, and the total score of the items', () => {
    const grade = submissionGrade('ana', [
      itemGrade('reads', 0, { why: 'n2 answered 1' }),
      itemGrade('writes', 10, { visibility: 'after-due-date' }),
    ]);
    const results = gradescopeResults(grade, 'en') as {
      readonly score: number;
      readonly tests: readonly Readonly<Record<string, unknown>>[];
    };
    for (const name of Object.keys(results)) assert.ok(fields.all.split(' ').includes(name), name);
    for (const name of results.tests.flatMap(Object.keys))
      assert.ok(fields.test.split(' ').includes(name), name);
    assert.equal(results.score, 10);
    assert.deepEqual(
      results.tests.map(({ status, visibility }) => [status, visibility]),
      [
        ['failed', 'visible'],
        ['passed', 'after_due_date'],
      ],
    );
  });

  it('name no hidden seed before the grades are published', () => {
    const trial = (name: string, seed: number, outcome: 'held' | 'violated' = 'violated') =>
      ({ name, outcome, repeat: `npx ordeal sim . --seed ${seed}`, seconds: 1 }) as const;
    const held = [trial('seeds 1000–1019', 1000, 'held'), trial('seeds 71000–71019', 71000, 'held')];
    const items = [
      itemGrade('passes', 10, { trials: held }),
      itemGrade('public', 0, { trials: [trial('seed 1004', 1004), trial('seed 71', 71)] }),
      itemGrade('real', 0, { trials: [trial('seed 71', 71)], why: 'seed 71: a stale read' }),
      itemGrade('due', 0, { trials: [trial('seed 71004', 71004)], visibility: 'after-due-date' }),
      itemGrade('search', 0, { trials: [trial(searchName, 1071)] }),
    ];
    const rubric = rubricName({ ...loadRubric('quorum'), seeds: { public: [1], hidden: [71] } });
    for (const language of ['en', 'es']) {
      const { tests } = gradescopeResults({ ...submissionGrade('ana', items), rubric }, language) as {
        tests: { number: string; output: string; visibility: string }[];
      };
      const early = tests.filter(({ visibility }) => visibility !== 'after_published');
      assert.equal(early.length, items.length);
      assert.doesNotMatch(JSON.stringify(early), /71/);
      assert.match(JSON.stringify(early), /1000–1019.*--seed 1004.*a stale read/);
      assert.deepEqual(
        tests
          .filter((test) => !early.includes(test))
          .map(({ number, output }) => [number, /\d+/.exec(output)![0]]),
        [
          ['real', '71'],
          ['due', '71004'],
          ['search', '1071'],
        ],
      );
    }
  });

  it('do not show a withheld item as failed', () => {
    const grade = submissionGrade('ana', [itemGrade('clocks', 0, { status: 'withheld' })]);
    const { output, tests } = gradescopeResults(grade, 'en') as { output: string; tests: object[] };
    assert.match(output, /provisional/);
    assert.deepEqual(
      tests.flatMap(Object.keys).filter((name) => ['score', 'status'].includes(name)),
      [],
    );
  });

  it('hide the total from a student only while it leaves out an item', () => {
    const visibilitiesWith = (status: 'withheld' | 'failed'): readonly string[] => {
      const grade = submissionGrade('ana', [itemGrade('clocks', 0, { status })]);
      const { tests } = gradescopeResults(grade, 'en') as { tests: { visibility: string }[] };
      return tests.map(({ visibility }) => visibility);
    };
    assert.deepEqual(visibilitiesWith('withheld'), ['after_published', 'visible']);
    assert.deepEqual(visibilitiesWith('failed'), ['visible']);
  });

  it('come from the same rubric as local grading, with no run dropped', () => {
    for (const name of rubricNames) {
      const files = autograder({ rubric: loadRubric(name), language: 'en' });
      assert.deepEqual(parse(files['rubric.yaml'] ?? ''), loadRubric(name));
      assert.doesNotMatch(files['run_autograder'] ?? '', /--budget/);
    }
  });

  it('come from an image that is set up with apt-get or dnf, whichever it has', function () {
    needs(this, missingProgram('bash'));
    const { 'setup.sh': script = '' } = autograder({ rubric: undefined, language: 'en' });
    for (const manager of ['apt-get', 'dnf']) {
      const stubs = [manager, 'npm', 'n', 'useradd', 'chmod'].map(
        (name) => `${name}() { echo ${name} "$@"; }`,
      );
      const printed = execFileSync('bash', ['-c', ['PATH=', ...stubs, script].join('\n')], {
        encoding: 'utf8',
      });
      assert.match(printed, new RegExp(`^${manager} install -y nodejs .* libfaketime .* libatomic`, 'm'));
    }
  });

  describe('come from an image with the toolchain of the rubric', () => {
    const folder = temporaryFolder();
    const toolchain = { python: '3.12', node: '22', go: '1.22.5', java: '21' };
    const files = autograder({ rubric: { ...loadRubric('quorum'), toolchain }, language: 'en' });

    it('which is installed, and first on the PATH of the grading', function () {
      needs(this, missingProgram('bash'));
      const names = 'apt-get npm n useradd chmod cd mkdir touch runuser'.split(' ');
      const stubs = names.map((name) => `${name}() { echo ${name} "$@" >&2; }`);
      const script = ['PATH=', ...stubs, files['setup.sh']].join('\n');
      const { status, stderr } = spawnSync('bash', ['-c', script], { encoding: 'utf8' });
      assert.equal(status, 0, stderr);
      for (const installed of ['python3.12 ', 'golang-1.22-go', 'openjdk-21-jdk-headless', '\nn 22\n'])
        assert.ok(stderr.includes(installed), installed);
      const [path] = /^export PATH=.*python.*go-1\.22.*$/m.exec(files['setup.sh'])!;
      assert.ok(files['run_autograder'].includes(path));
    });

    it('whose older Node.js runs the programs, while Ordeal has its own', function () {
      needs(this, missingProgram('bash'));
      const own = '/opt/ordeal-node/bin/node';
      const started = (node: string) => {
        const rubric = { ...loadRubric('quorum'), toolchain: { node } };
        const scripts = autograder({ rubric, language: 'en', hasStarter: true });
        assert.equal(scripts['run_autograder'].includes(own), scripts['setup.sh'].includes(own));
        const names = 'apt-get npm ordeal useradd chmod cd mkdir touch runuser'.split(' ');
        const stubs = names.map((name) => `${name}() { echo ${name} "$@" >&2; }`);
        const script = ['PATH=', ...stubs, 'n() { echo "$N_PREFIX: $1" >&2; }', scripts['setup.sh']];
        const { stderr } = spawnSync('bash', ['-c', script.join('\n')], { encoding: 'utf8' });
        return stderr.match(/^\S*: [\d.]+$|(?<=PATH= ).*ordeal grade/gm);
      };
      const withOwn = `${own} ordeal grade`;
      assert.deepEqual(started('22.4'), ['/opt/ordeal-node: 26', ': 22.4', withOwn, withOwn]);
      assert.deepEqual(started('26'), [': 26', 'ordeal grade', 'ordeal grade']);
    });

    it('or else fails to build', function () {
      needs(this, missingProgram('bash'));
      const { 'setup.sh': setup } = autograder({ rubric: loadRubric('quorum'), language: 'en' });
      const last = setup.slice(setup.lastIndexOf('ordeal grade'));
      const rehearse = (node: string) => {
        const rubric = { ...loadRubric('quorum'), toolchain: { node } };
        writeFileSync(join(folder(), 'rubric.yaml'), JSON.stringify(rubric));
        const ordeal = `ordeal() { '${process.execPath}' '${resolve('harness/cli/start.js')}' "$@"; }`;
        const script = [ordeal, 'mkdir -p submission; touch submission/README', last];
        const command = script.join('\n').replace('/autograder/source/', '');
        return spawnSync('bash', ['-c', command], { cwd: folder(), encoding: 'utf8' });
      };
      assert.equal(rehearse(process.versions.node).status, 0);
      const { status, stderr } = rehearse('99');
      assert.equal(status, 254);
      assert.match(stderr, /the rubric's toolchain has Node\.js 99/);
    });
  });

  describe('come from an image with the packages of the rubric', () => {
    const folder = temporaryFolder();
    const rubricWith = (packages: object | undefined) => {
      const file = join(folder(), 'rubric.yaml');
      writeFileSync(file, JSON.stringify({ ...loadRubric('quorum'), packages }));
      return loadRubric(file);
    };

    it('which reach their package managers as they were written, beside the standard ones', function () {
      needs(this, missingProgram('bash'));
      const packages = {
        apt: ['g++'],
        dnf: ['gcc-c++'],
        pip: ['uvicorn[standard]>=0.30,<1'],
        npm: ['@grpc/grpc-js@^1'],
      };
      const files = autograder({ rubric: rubricWith(packages), language: 'en' });
      const others = 'python3 /opt/python/bin/pip npm n ln useradd chmod cd mkdir touch runuser'.split(' ');
      const commandsWith = (manager: string): string => {
        const stubs = [manager, ...others].map((name) => `${name}() { echo ${name} "$@"; }`);
        const script = ['PATH=', ...stubs, files['setup.sh']].join('\n');
        return execFileSync('bash', ['-c', script], { cwd: folder(), encoding: 'utf8' });
      };
      assert.match(commandsWith('dnf'), /^dnf install .*python3-flask .* gcc-c\+\+$/m);
      const commands = commandsWith('apt-get');
      assert.match(commands, /^apt-get install .*python3-flask .* python3-venv g\+\+$/m);
      assert.ok(commands.includes('pip install uvicorn[standard]>=0.30,<1\n'));
      assert.ok(commands.includes('npm install --prefix /opt/npm @grpc/grpc-js@^1\n'));
      assert.match(files['run_autograder'], /^export PATH="\/opt\/python\/bin:/m);
    });

    it('which cannot be options or commands', () => {
      for (const name of ['--pre', 'a b', 'a;b', '$(a)', 'a`b`', "a'b", 'a\n', ''])
        assert.throws(() => rubricWith({ pip: [name] }), /packages\.pip\.0/, name);
    });

    it('which leave stored grades valid', () => {
      assert.equal(rubricHash(rubricWith({ apt: ['g++'] })), rubricHash(rubricWith(undefined)));
    });
  });

  it('are written even if the grader fails', () => {
    const { run_autograder: script = '' } = autograder({ rubric: undefined, language: 'en' });
    const [, fallback = ''] = /echo '(.*)' > results\/results\.json/.exec(script) ?? [];
    assert.equal((JSON.parse(fallback.replace(`'$code'`, '255')) as { score: number }).score, 0);
  });
});
