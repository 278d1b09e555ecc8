/**
 * The package as users get it: packed, installed offline into an empty project, and used from there as a CLI, as an
 * ES or CommonJS module, and on a Node that is too old. Then the library alone. Both are built in `dist`, so they
 * share this file and run in sequence.
 */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { glob } from 'zx';
import { isForTeachers } from '../../harness/build/teacherOnly.ts';
import { loadRubric } from '../../harness/grading/rubrics/select.ts';
import { unpack } from '../../harness/grading/submissions/unpack.ts';
import { missingForPowerLoss } from '../../harness/runtime/power/unplug.ts';
import { itLong } from '../depth.ts';
import { missingFor } from '../harness/guests/native/running.ts';
import { missingProgram, needs } from '../programs.ts';
import { temporaryFolder } from './folder.ts';

interface Results {
  readonly valid: boolean;
  readonly repro: string;
  readonly simCommand?: string;
  readonly folder: string;
}

describe('the installed package', () => {
  let project = '';
  let tarball = '';

  before(function () {
    // npm can take minutes to pack and install on a busy machine.
    this.timeout(15 * 60_000);
    project = mkdtempSync(join(tmpdir(), 'ordeal-package-'));
    const pack = ['pack', '--offline', '--silent', '--pack-destination', project];
    tarball = execFileSync('npm', pack, { encoding: 'utf8' }).trim().split('\n').at(-1) ?? '';
    writeFileSync(join(project, 'package.json'), '{}');
    // Nothing else has to be fetched.
    execFileSync('npm', ['install', '--offline', '--silent', join(project, tarball)], { cwd: project });
  });
  after(() => rmSync(project, { recursive: true, force: true }));

  function ordeal(...args: readonly string[]): {
    readonly code: number | null;
    readonly stdout: string;
    readonly stderr: string;
  } {
    const program = join(project, 'node_modules/.bin/ordeal');
    const { status, stdout, stderr } = spawnSync(program, args, { cwd: project, encoding: 'utf8' });
    return { code: status, stdout, stderr };
  }

  const noFaults = ['--time-limit', '2', '--faults', 'none', '--seed', '1'];

  it('runs a cluster, stores the run in the working directory, and prints an npx repro command', () => {
    const flags = ['--model', 'raft', '--rate', '30', ...noFaults, '--json'];
    const { code, stdout, stderr } = ordeal('jepsen', ...flags);
    assert.equal(code, 0, stdout + stderr);
    const { valid, repro, simCommand, folder } = JSON.parse(stdout) as Results;
    assert.equal(valid, true);
    assert.ok(folder.startsWith(resolve(project, 'runs')), folder);
    assert.match(
      repro,
      /^npx --no-install ordeal jepsen --model raft --rate 30 --time-limit 2 --faults none --seed 1$/,
    );
    assert.equal(simCommand, 'npx --no-install ordeal sim --model raft --faults none');
    assert.equal(ordeal('check', 'runs/latest').code, 0);
  });

  itLong('runs a user’s program, given by a relative path', () => {
    cpSync('test/submissions/eventual-node', join(project, 'mine'), { recursive: true });
    const { code, stdout, stderr } = ordeal('jepsen', '--submission', 'mine', ...noFaults, '--json');
    assert.equal(code, 0, stdout + stderr);
    assert.match(
      (JSON.parse(stdout) as Results).repro,
      /^npx --no-install ordeal jepsen --submission \/\S+\/mine /,
    );
  });

  itLong('runs tests from an ES module and from CommonJS, and prints nothing', () => {
    const call = `runTest({ model: 'quorum', bug: 'quorum-of-live-nodes', test: 'stale-read' })
      .then(({ valid, repro }) => console.log(valid, repro))`;
    writeFileSync(join(project, 'run.mjs'), `import { runTest } from 'ordeal'; ${call}`);
    writeFileSync(join(project, 'run.cjs'), `const { runTest } = require('ordeal'); ${call}`);
    for (const script of ['run.mjs', 'run.cjs']) {
      const { stdout, stderr } = spawnSync(process.execPath, [script], { cwd: project, encoding: 'utf8' });
      assert.equal(stderr, '');
      assert.match(stdout, /^false npx --no-install ordeal jepsen --model quorum --test stale-read .*\n$/);
    }
  });

  it('verifies a test in TypeScript, with top-level await, in a project that is not an ES module', () => {
    // Installed offline, the package may lack its optional dependencies.
    if (!existsSync(join(project, 'node_modules/tsx')))
      symlinkSync(resolve('node_modules/tsx'), join(project, 'node_modules/tsx'));
    const test = `import { defineTest } from 'ordeal';
      const response: number = await Promise.resolve(2);
      export default defineTest({
        nodes: ['http://one.invalid'], connect: () => null, operations: { get: () => response }, generate: () => ({ f: 'get' }),
        spec: { init: 1, step: (state, _, output) => (output === 'unknown' || output.value === state ? state : 'inconsistent') },
      });`;
    writeFileSync(join(project, 'one.ordeal.ts'), test);
    const call = `require('ordeal').verify('one.ordeal.ts', { timeLimit: 0.3, network: 'loopback' }).catch((error) => console.log(error.message))`;
    const { stdout } = spawnSync(process.execPath, ['-e', call], { cwd: project, encoding: 'utf8' });
    assert.match(
      stdout,
      /^one: Not linearizable[^]*^repeat {2}npx --no-install ordeal jepsen --system \S+one\.ordeal\.ts /m,
    );
    assert.equal(ordeal('check', 'runs/latest', '--spec', 'one.ordeal.ts').code, 1);
  });

  itLong('simulates replicas from a test runner', () => {
    if (!existsSync(join(project, 'node_modules/esbuild')))
      symlinkSync(resolve('node_modules/esbuild'), join(project, 'node_modules/esbuild'));
    const test = `import { defineReplicas } from 'ordeal';
      export default defineReplicas({
        start: () => [], operations: { add: (list) => list.push(1) }, generate: () => ({ f: 'add' }), view: (list) => list,
      });`;
    writeFileSync(join(project, 'silent.mjs'), test);
    const call = `require('node:test')('converges', () => require('ordeal').simulate('silent.mjs', { seed: 1, jobs: 1, shrink: false }))`;
    const { stdout } = spawnSync(process.execPath, ['-e', call], { cwd: project, encoding: 'utf8' });
    assert.match(stdout, /Violates convergence[^]*replay {2}npx --no-install ordeal sim --replay /);
  });

  it('simulates, with the same outcome as the sources', () => {
    const flags = 'sim --model raft --seeds 4 --seed 1 --time-limit 1 --jobs 1 --json'.split(' ');
    const { hash } = JSON.parse(ordeal(...flags).stdout) as { readonly hash: string };
    const ofSources = execFileSync(process.execPath, ['harness/cli/start.js', ...flags], {
      encoding: 'utf8',
      stdio: 'pipe',
    });
    assert.equal((JSON.parse(ofSources) as { readonly hash: string }).hash, hash);
  });

  it('exports a package for students, which has no solved program and hands out a unit', () => {
    assert.equal(ordeal('grade', 'export', 'students', '--out', 'students.tgz').code, 0);
    const pathsIn = (archive: string): string[] =>
      execFileSync('tar', ['-tf', archive], { cwd: project, encoding: 'utf8' })
        .replaceAll(/^package\//gm, '')
        .split('\n')
        .filter((path) => path !== '' && !path.endsWith('/'))
        .sort();
    assert.deepEqual(
      pathsIn('students.tgz'),
      pathsIn(tarball).filter((path) => !isForTeachers(path)),
    );
    const home = join(project, 'student');
    mkdirSync(home);
    const install = [
      'install',
      '--offline',
      '--silent',
      '--omit=optional',
      '--prefix',
      '.',
      '../students.tgz',
    ];
    execFileSync('npm', install, { cwd: home });
    const root = join(home, 'node_modules/ordeal');
    // On an older Node, npm would skip an optional dependency with this field without a word.
    assert.doesNotMatch(readFileSync(join(root, 'package.json'), 'utf8'), /"engines"/);
    // The servers in examples/rafts and examples/raft-lab only call a Raft library, so they solve no assignment.
    const isSolved = (path: string): boolean =>
      /solution|mistakes\.yaml|tutorial\.md/.test(path) ||
      (/\.(py|go|java)$/.test(path) &&
        !/\/(starter|handout|guests|examples\/(rafts|raft-lab\/overlay))\//.test(path));
    assert.deepEqual(readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(isSolved), []);
    const overlayIn = (folder: string) =>
      readdirSync(join(folder, 'test/examples/raft-lab/overlay'), {
        recursive: true,
        encoding: 'utf8',
      }).sort();
    for (const installed of [root, join(project, 'node_modules/ordeal')])
      assert.deepEqual(overlayIn(installed), overlayIn('.'));

    const errorOf = (...args: readonly string[]): string =>
      spawnSync(join(home, 'node_modules/.bin/ordeal'), args, { cwd: home, encoding: 'utf8' }).stderr;
    assert.match(errorOf('grade', 'calibrate', '--rubric', 'g-counter'), /lacks the solutions/);
    assert.match(errorOf('sim', 'test/submissions/quorum-python'), /not in the students' package/);
    errorOf('grade', 'init', '--rubric', 'g-counter');
    assert(existsSync(join(home, 'handout/node.py')));
  });

  it("puts the students' package and the starter into a Gradescope autograder", async function () {
    needs(this, missingProgram('python3'));
    // The export grades the solution, so one item keeps it quick.
    const rubric = loadRubric('g-counter');
    cpSync('harness/grading/units/g-counter', join(project, 'unit'), { recursive: true });
    writeFileSync(join(project, 'unit/rubric.yaml'), JSON.stringify({ ...rubric, items: [rubric.items[0]] }));
    const { code, stderr } = ordeal('grade', 'export', 'gradescope', '--rubric', 'unit');
    assert.equal(code, 0, stderr);
    assert.doesNotMatch(stderr, /untested/);
    const unpacked = join(project, 'autograder');
    await unpack(join(project, 'autograder.zip'), unpacked);
    const paths = execFileSync('tar', ['-tf', join(unpacked, 'ordeal.tgz')], { encoding: 'utf8' });
    assert.match(paths, /units\/g-counter\/starter\/node\.py/);
    assert.doesNotMatch(paths, /solution|mistakes\.yaml/);
    const beside = readdirSync(unpacked, { recursive: true, encoding: 'utf8' });
    assert.doesNotMatch(beside.join('\n'), /solution|mistakes\.yaml/);
    assert.equal(ordeal('grade', 'export', 'check-starter', unpacked).code, 0);
  });

  it('writes the same playground as the sources', () => {
    const { code, stderr } = ordeal('playground');
    assert.equal(code, 0, stderr);
    const ofSources = join(project, 'sources.html');
    execFileSync(process.execPath, ['harness/cli/start.js', 'playground', '--out', ofSources]);
    assert.ok(readFileSync(join(project, 'playground.html')).equals(readFileSync(ofSources)));
  });

  itLong('compares configurations in virtual time', () => {
    const { code, stdout, stderr } = ordeal(
      'bench',
      '--sim',
      '--nodes',
      '1',
      '--set',
      'r=1',
      '--set',
      'w=1',
      '--seed',
      '1',
    );
    assert.equal(code, 0, stderr);
    assert.match(
      stdout,
      /^repeat {2}npx --no-install ordeal bench --sim --nodes 1 --set r=1 --set w=1 --seed 1$/m,
    );
  });

  it('prints its version, and uses npx instead of npm run in its help', () => {
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly version: string };
    assert.equal(ordeal('--version').stdout, `${version}\n`);
    for (const command of [
      '',
      'jepsen',
      'sim',
      'check',
      'node',
      'cluster',
      'bench:checkers',
      'bench-harness',
    ]) {
      const { code, stdout } = ordeal(...command.split(' ', 1).filter((word) => word !== ''), '--help');
      assert.equal(code, 0);
      assert.match(stdout, /Examples?:\n(?: {2}#.*\n)? {2}npx --no-install ordeal /, command);
      assert.doesNotMatch(stdout, /npm run/, command);
    }
  });

  /** It compiles both programs, so the two tests share one run. */
  let diagnosis: string | undefined;
  const doctor = (): string => (diagnosis ??= ordeal('doctor').stdout);

  it('has the sources that power loss compiles', function () {
    needs(this, missingForPowerLoss());
    assert.match(doctor(), /^ok +power loss /m);
  });

  it('has the sources that the simulator compiles', async function () {
    needs(this, await missingFor());
    assert.match(doctor(), /^ok +tracing /m);
  });

  itLong('can be packed again, as for an autograder, without the bytecode cached by its runs', () => {
    const root = join(project, 'node_modules/ordeal');
    assert.equal(ordeal('sim', '--model', 'raft', '--seeds', '1', '--no-store').code, 0);
    assert(readdirSync(join(root, 'dist/programs')).some((name) => name.endsWith('.code')));
    const pack = ['pack', '--dry-run', '--json', '--ignore-scripts', '--offline'];
    const packed = execFileSync('npm', pack, {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    assert.match(packed, /dist\/programs\/main\.cjs"/);
    assert.doesNotMatch(packed, /\.code"/);
  });

  it('has no script that npm would warn about when it is installed', () => {
    const manifest = readFileSync(join(project, 'node_modules/ordeal/package.json'), 'utf8');
    const { scripts } = JSON.parse(manifest) as { readonly scripts: Readonly<Record<string, string>> };
    const warnedOf = ['preinstall', 'install', 'postinstall', 'prepare'];
    assert.deepEqual(
      warnedOf.filter((name) => name in scripts),
      [],
    );
  });

  it('includes the manual, with no broken links', () => {
    const root = join(project, 'node_modules/ordeal');
    const pages = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) =>
      file.endsWith('.md'),
    );
    const links = pages.flatMap((page) =>
      [...readFileSync(join(root, page), 'utf8').matchAll(/\]\(([^)#\s:]+\.(?:md|png|proto|json))/g)].map(
        ([, target = '']) => join(dirname(page), target),
      ),
    );
    assert(links.length > 100);
    assert.deepEqual(
      links.filter((target) => !existsSync(join(root, target))),
      [],
    );
    assert.match(ordeal('--help').stdout, /^Manual: node_modules\/ordeal\/README\.md$/m);
  });

  it('has every file of the example submissions', async () => {
    const filesIn = async (cwd: string): Promise<string[]> =>
      (await glob('test/submissions/*/*', { cwd })).sort();
    assert.deepEqual(await filesIn(join(project, 'node_modules/ordeal')), await filesIn('.'));
  });

  it('has the license text of the packages that it bundles', () => {
    const notices = readFileSync(join(project, 'node_modules/ordeal/dist/LICENSES.txt'), 'utf8');
    assert.match(notices, /^commander\n\n\(The MIT License\)/m);
    assert.match(notices, /^pgpass\n\nCopyright .*\s+Permission is hereby granted/m);
    assert.match(notices, /^@assemblyscript\/loader\n\nApache License\s+Version 2\.0/m);
  });

  it('includes every file that its sources load relative to import.meta', () => {
    const referenced = ['harness', 'nodes'].flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter((file) => file.endsWith('.ts') && !file.startsWith('build'))
        .flatMap((file) => [
          ...readFileSync(join(folder, file), 'utf8').matchAll(
            /new URL\('(?:\.\/)?([\w.-]+)', import\.meta/g,
          ),
        ])
        .map(([, name = '']) => name),
    );
    assert(referenced.includes('kv.proto'));
    const programs = join(project, 'node_modules/ordeal/dist/programs');
    assert.deepEqual(
      referenced.filter((name) => !existsSync(join(programs, name))),
      [],
    );
  });

  it('can be imported and required, and both copies accept the same history object', () => {
    const file = resolve('test/samples/stale-read.edn');
    const program = `
      import { createRequire } from 'node:module';
      import { check } from 'ordeal';
      const required = createRequire(import.meta.url)('ordeal');
      const read = required.readHistory(${JSON.stringify(file)});
      for (const judge of [check, required.check]) console.log(judge(read, { spec: 'cas-register' }).valid);`;
    writeFileSync(join(project, 'both.mjs'), program);
    assert.equal(
      execFileSync(process.execPath, ['both.mjs'], { cwd: project, encoding: 'utf8' }),
      'false\nfalse\n',
    );
  });

  it("runs the examples of the library's manual, and has types", () => {
    assertExamplesRun(project);
    typecheck(project);
  });

  it('rejects an old Node version in one line, with exit 255', () => {
    // Run it as a script, as Node versions without ES modules would.
    const entry = readFileSync(join(project, 'node_modules/ordeal/harness/cli/start.js'), 'utf8');
    const old = "Object.defineProperty(process.versions, 'node', { value: '12.22.0' });";
    const run = ['--input-type=commonjs', '--eval', `${old}${entry.replace(/^#!.*/, '')}`];
    const { status, stderr } = spawnSync(process.execPath, run, { encoding: 'utf8' });
    assert.equal(status, 255);
    assert.match(stderr, /^error: .* needs Node 26 or newer, and this is Node 12\.22\.0\n$/);
  });
});

/** The example programs in the library's manual. */
const shown = [...readFileSync('harness/docs/checking.md', 'utf8').matchAll(/```js\n([\s\S]*?)```/g)].map(
  ([, program = '']) => program,
);

/** A program that uses the public API and its types. */
const typed = `import { check, defineTest, History, type CheckResult, type SequentialSpec } from 'ordeal';

const flag: SequentialSpec<boolean> = {
  name: 'flag',
  meaning: 'a flag that is raised once',
  operations: [
    { f: 'raise', invoked: 'null', answered: 'null' },
    { f: 'look', invoked: 'null', answered: 'true or false' },
  ],
  init: () => false,
  step: (state, { f }, output) => {
    if (f === 'raise') return true;
    return output === 'unknown' || output.value === state ? state : 'inconsistent';
  },
  nameOf: String,
  byKey: true,
  observers: ['look'],
  describe: ({ f }) => f,
};
const history: History = History.of([]);
const result: CheckResult = check(history, { spec: flag, guarantee: ['linearizable'] });
export const held: readonly string[] = result.levels.held;
// @ts-expect-error no such option
check(history, { spec: 'register', budge: 1 });
// @ts-expect-error no such operation
defineTest({ nodes: [], connect: () => 0, operations: { get: () => 0 }, generate: () => ({ f: 'put' }) });
`;

describe('the library alone', () => {
  const folder = temporaryFolder();

  itLong('is built, packed, runs on plain Node, has types, and depends on nothing', () => {
    const project = folder();
    unpackInto(project);
    assert.deepEqual(readdirSync(join(project, 'node_modules', 'ordeal')).sort(), [
      'LICENSE',
      'LICENSES.txt',
      'README.md',
      'index.cjs',
      'index.js',
      'package.json',
      'types',
    ]);
    const manifest = JSON.parse(
      readFileSync(join(project, 'node_modules', 'ordeal', 'package.json'), 'utf8'),
    ) as { dependencies?: unknown };
    assert.equal(
      manifest.dependencies,
      undefined,
      'the dependencies of the CLI are not installed with the library',
    );
    assert.match(
      readFileSync(join(project, 'node_modules/ordeal/README.md'), 'utf8'),
      /^# Using Ordeal as a library\n/,
    );
    assert.match(readFileSync(join(project, 'node_modules/ordeal/LICENSES.txt'), 'utf8'), /^ajv\n\nThe MIT/m);
    assertExamplesRun(project);
    typecheck(project);
  });

  it('can be imported by name inside the repository', async () => {
    const { check } = await import('ordeal');
    assert.equal(check([], { spec: 'register' }).valid, 'unknown');
  });
});

/** Builds and packs the library offline, and unpacks it into the project's node_modules. */
function unpackInto(project: string): void {
  execFileSync('npm', ['run', '--silent', 'build']);
  const npm = ['pack', './dist', '--offline', '--silent', '--pack-destination', project];
  const tarball = execFileSync('npm', npm, { encoding: 'utf8' }).trim().split('\n').at(-1) ?? '';
  const target = join(project, 'node_modules', 'ordeal');
  mkdirSync(target, { recursive: true });
  execFileSync('tar', ['-xzf', join(project, tarball), '--strip-components=1', '-C', target]);
}

function assertExamplesRun(project: string): void {
  cpSync('test/samples/stale-read.edn', join(project, 'history.edn'));
  const [printed = '', ...others] = shown.map((program) => {
    writeFileSync(join(project, 'shown.mjs'), program);
    return execFileSync(process.execPath, ['shown.mjs'], { cwd: project, encoding: 'utf8' });
  });
  assert.deepEqual(others, ['', '']);
  assert.match(printed, /^false\nread of x by process 1 .* returned null, but write 1 .* was acknowledged/);
  assert.match(printed, /strongest that held: \S/);
}

function typecheck(project: string): void {
  // ES modules and CommonJS have separate type declarations.
  const files = ['use.mts', 'use.cts'];
  const compilerOptions = { strict: true, noEmit: true, module: 'nodenext', target: 'es2023', types: [] };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }));
  for (const file of files) writeFileSync(join(project, file), typed);
  const tsc = resolve('node_modules/typescript/bin/tsc');
  execFileSync(process.execPath, [tsc, '--project', project], { encoding: 'utf8' });
}
