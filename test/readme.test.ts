/**
 * The commands in the documentation work. Every command line of the README is run, except the two set-up lines;
 * cluster runs are shortened with --time-limit and --rate, and write to a temporary folder. The command lines of all pages
 * are planned, which catches every usage error.
 */
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { commandNamed } from '../harness/cli/commands.ts';
import { settingsIn } from '../harness/cli/jepsen/flags.ts';
import { planTest } from '../harness/engine/planTest.ts';
import type { SimOptions } from '../harness/campaign/simulate.ts';
import { effectiveOptions } from '../harness/campaign/userOptions.ts';
import { Workers } from '../harness/campaign/workers.ts';
import { runCommand, startCommand, type CommandResult } from './command.ts';
import { temporaryFolder } from './e2e/folder.ts';
import { databases } from '../harness/targets/database/index.ts';
import { installProblem } from '../harness/targets/database/installed.ts';
import { itLongUnless } from './depth.ts';
import { eventually } from './eventually.ts';
import { missingProgram, needs } from './programs.ts';
import { currentPage, generatedPages } from './docs/generatedPages.ts';
import { anchorOf, localLink } from './site/markdown.ts';
import { missingServers } from './testFiles.ts';

const readme = readFileSync('README.md', 'utf8');
const scripts = (JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> })
  .scripts;

/** The command lines in the `sh` blocks of a page. */
function commandsIn(page: string): readonly string[] {
  return [...page.matchAll(/```sh\n([\s\S]*?)```/g)]
    .flatMap(([, block = '']) => block.split('\n'))
    .map((line) => line.replace(/\s+#.*$/, '').trim())
    .filter((line) => line !== '');
}

const lines = commandsIn(readme);
const pages = ['nodes', 'harness', 'workloads', 'reports', 'test'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.includes('node_modules'))
    .map((file) => join(folder, file)),
);

function anchorsIn(page: string): readonly string[] {
  return [...readFileSync(page, 'utf8').matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => anchorOf(heading));
}

const isCommand = (line: string): boolean => /^(npx --no-install ordeal|npm run) /.test(line);

/** `npx --no-install ordeal jepsen --model raft`, or `npm run jepsen -- --model raft` → the arguments of harness/cli/start.js. */
function argumentsOf(line: string): string[] {
  const [name = '', ...words] = line.replace(/^(npx --no-install ordeal|npm run( -s)?) /, '').split(/ +/);
  const command = scripts[name.replace('-', ':')]?.match(/start\.js (\S+)$/)?.[1];
  assert(command !== undefined, `'${line}' calls no command of the project`);
  return [command, ...(line.startsWith('npx') || words[0] !== '--' ? words : words.slice(1))];
}

describe('the README', () => {
  const folder = temporaryFolder();

  it('opens with the two commands that do all the set-up', () => {
    assert.deepEqual(lines.slice(0, 2), ['npm ci && npm run jepsen -- --model raft', 'npm ci && npm test']);
    const ci = readFileSync('.ci/run', 'utf8');
    assert.ok(
      ci.includes('\nnpm ci\n.ci/bare npm test\n'),
      'the continuous integration runs exactly the test command',
    );
    assert.ok(ci.includes('\nnpm run -s test:all -- --rest\n'), 'and then all other tests');
  });

  const others = [...new Set(lines.slice(2))];
  // This repeats the README's first command, and the package is tested separately.
  const first = 'npm run jepsen -- --model raft';
  for (const line of others.filter((each) => isCommand(each) && each !== first)) {
    const args = argumentsOf(line);
    // CI runs these on a smaller grid or a fixed schedule: e2e/bench.test.ts, e2e/systems.test.ts and database/virtual.test.ts.
    const isRepetition = line === 'npm run bench' || args.includes('--system');
    itLongUnless(!isRepetition)(line, async function (this: Mocha.Context) {
      if (args.includes('--system')) needs(this, await missingFor(args[args.indexOf('--system') + 1] ?? ''));
      if (args.includes('--maelstrom')) needs(this, missingProgram('python3'));
      const result = await tryOut(args, folder());
      assert.match(String(result.code), expectedExit(args), result.stdout + result.stderr);
    });
  }

  it('has no other commands except those that install the package, which is tested separately', () => {
    const unexpected = others.filter((line) => !/^npm (run|ci && npm pack|install)\b/.test(line));
    assert.deepEqual(unexpected, []);
  });
});

describe('the other pages', () => {
  it('explain every npm script', () => {
    const all = [readme, ...pages.map((page) => readFileSync(page, 'utf8'))].join('\n');
    // Lifecycle scripts are run by npm, not by users.
    const commands = Object.keys(scripts).filter((name) => !name.startsWith('prep'));
    const isExplained = (name: string): boolean =>
      new RegExp(`npm (run (-s )?)?${name}\\b|npx --no-install ordeal ${name.replace(':', '-')}\\b`).test(
        all,
      );
    assert.deepEqual(
      commands.filter((name) => !isExplained(name)),
      [],
    );
  });

  it('link to files and headings that exist', () => {
    const broken = ['README.md', ...pages].flatMap((page) =>
      [...readFileSync(page, 'utf8').matchAll(localLink)]
        .filter(([, path = '', anchor]) => {
          const file = path === '' ? page : join(dirname(page), path);
          return !existsSync(file) || (anchor !== undefined && !anchorsIn(file).includes(anchor));
        })
        .map(([link]) => `${page}: ${link}`),
    );
    assert.deepEqual(broken, []);
  });

  for (const name of ['adapters', 'own-assignment', 'test-functions', 'your-program'])
    it(`have the examples, sections and rows of ${name}.md in Spanish too`, () => {
      // Whole blocks of code, and the marks that begin a heading, a table's row or a list's item.
      const outlineOf = (file: string): readonly string[] =>
        readFileSync(`harness/docs/${file}`, 'utf8').match(/^(```\w+\n[^]*?^```|#+ |\||- )/gm)!;
      assert.deepEqual(outlineOf(`${name}.es.md`), outlineOf(`${name}.md`));
    });

  for (const page of generatedPages)
    it(`have current tables in ${page}; \`npm run docs\` updates them`, async () => {
      assert.equal(readFileSync(page, 'utf8'), await currentPage(page));
    });

  const shown = ['README.md', ...pages].flatMap((page) =>
    commandsIn(readFileSync(page, 'utf8'))
      .filter(isCommand)
      .map((line) => ({ page, line })),
  );
  it('use only valid flags and values', async () => {
    assert(shown.length > 20);
    const wrong: string[] = [];
    for (const { page, line } of shown) {
      const problem = await problemOf(argumentsOf(line));
      if (problem !== null) wrong.push(`${page}: ${line}: ${problem}`);
    }
    assert.deepEqual(wrong, []);
  });
});

/** The error that a command would report before it starts anything. */
async function problemOf([name = '', ...args]: readonly string[]): Promise<string | null> {
  return problemIn(await commandNamed(name), args);
}

async function problemIn(command: Command, args: readonly string[]): Promise<string | null> {
  const inner = command.commands.find((one) => one.name() === args[0]);
  if (inner !== undefined) return problemIn(inner, args.slice(1));
  const name = command.name();
  try {
    const { operands, unknown } = command.exitOverride().parseOptions([...args]);
    if (unknown.some((word) => word !== '--help')) return `unknown ${unknown.join(' ')}`;
    const { submission, system, maelstrom } = command.opts<Readonly<Record<string, string | undefined>>>();
    const isOther = submission !== undefined || maelstrom !== undefined;
    if (name === 'jepsen' && operands.length === 0 && !isOther) {
      if ((await missingFor(system ?? '')).length === 0)
        await planTest({ ...settingsIn(command), ...(system !== undefined && { network: 'netns' }) });
    }
    if (
      name === 'sim' &&
      operands.length === 0 &&
      (await missingFor(system ?? '')).length === 0 &&
      !args.includes('--replay') &&
      (submission === undefined || existsSync(submission))
    )
      await Workers.use(effectiveOptions(command.opts<SimOptions>()), undefined, () => Promise.resolve());
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/** A folder, such as that of a custom database, has no prerequisites here. */
async function missingFor(system: string): Promise<readonly string[]> {
  // The gallery needs a newer NATS than some distributions have.
  if (system.includes('/gallery/')) return missingServers(system);
  const database = databases.find(({ name }) => name === system);
  const line = database === undefined ? null : installProblem(database);
  return line === null ? [] : [line];
}

/** Where the README demonstrates a violation, exit code 1 is expected or allowed. */
function expectedExit(args: readonly string[]): RegExp {
  const mayViolate = ['--bug', 'reads=leader', '--system'].some((word) => args.includes(word));
  const mustViolate = args.includes('test/samples/stale-read.edn') && !args.includes('--guarantee');
  return mustViolate ? /^1$/ : mayViolate ? /^[01]$/ : /^0$/;
}

async function tryOut(args: readonly string[], out: string): Promise<CommandResult> {
  const [command] = args;
  const isRun = ['--model', '--submission', '--system', '--maelstrom'].some((word) => args.includes(word));
  const seeded = args.includes('--seed') ? args : [...args, '--seed', '1'];
  // A challenge has a rate of its own, and the databases run only in the long tests.
  const rate = args.includes('--challenge') || args.includes('--system') ? [] : ['--rate', '50'];
  if (command === 'jepsen' && isRun)
    return runCommand([...seeded, '--time-limit', '6', ...rate, '--out', out]);
  if (command === 'bench-harness') return runCommand([...args, '--rounds', '1', '--seconds', '2']);
  if (command === 'bench-checkers') return runCommand([...args, '--only', 'cas-30', '--rounds', '1']);
  if (args.includes('--first-failure'))
    return runCommand([...args, '--bug', 'ack-before-commit', '--starts', '1', '--budget', '0.1']);
  if (command === 'bench-sim') return runCommand([...args, '--seeds', '10', '--rounds', '1']);
  if (command === 'bench' && args.includes('--sim')) {
    const oneConfiguration = '--nodes 5 --set r=3 --set w=3 --jobs 1'.split(' ');
    return runCommand([...seeded, ...oneConfiguration, '--out', out]);
  }
  if (command === 'bench') return startThenInterrupt([...args, '--out', out], ' measured');
  if (command === 'grade') return runCommand([...args, '--dry-run', '--out', out]);
  const seeds = args.includes('--system') ? '1' : '3';
  if (command === 'sim') return runCommand([...seeded, '--seeds', seeds, '--jobs', '1', '--no-store']);
  if (command === 'check' && args.some((word) => word.startsWith('runs/'))) return runThenCheck(args, out);
  if (command === 'node' || command === 'cluster') return startThenInterrupt(args, 'curl');
  return runCommand(args);
}

/** Does a short run first, so that there is a history to check. */
async function runThenCheck(args: readonly string[], out: string): Promise<CommandResult> {
  const run = [
    'jepsen',
    '--model',
    'raft',
    '--nodes',
    '3',
    '--faults',
    'none',
    '--time-limit',
    '2',
    '--out',
    out,
  ];
  await runCommand(run);
  return runCommand(args.map((word) => word.replace('runs/', `${out}/`)));
}

/** For a long-running command: it must print `expected`, and then exit on SIGINT. */
async function startThenInterrupt(args: readonly string[], expected: string): Promise<CommandResult> {
  const { child, ended } = startCommand(args);
  let seen = '';
  child.stdout?.on('data', (chunk: Buffer) => (seen += chunk.toString()));
  child.stderr?.on('data', (chunk: Buffer) => (seen += chunk.toString()));
  await eventually(
    `'${expected}' in what ${args.join(' ')} prints`,
    () => seen.includes(expected) || child.exitCode !== null,
  );
  child.kill('SIGINT');
  const result = await ended;
  return { ...result, code: result.code === 130 ? 0 : result.code };
}
