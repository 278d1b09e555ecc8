/** The commands of the manual's gallery find their bugs, and the fixes pass. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { simulate, SimulationError, type SimulationResult } from '../../harness/index.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { runCommand } from '../command.ts';
import { missingServers } from '../testFiles.ts';
import { describeSearch, realRun, seededRuns, seedRange, type RealRun } from './runs.ts';
import { further, type Outcome, type Unit } from './unit.ts';

const page = readFileSync('harness/docs/gallery.md', 'utf8');
const serverCommand = /^npx --no-install ordeal jepsen --system \S+ (.*) --time-limit (\d+)$/m;
const serverRow = /^\|\[`[\w-]+`\]\(\.\.\/\.\.\/(\S+\.ordeal\.ts)\)\|.*\|`(--set \S+)`\|$/gm;
const libraryEntry =
  /^npm install --no-save (\S+)\nnpx --no-install ordeal sim (\S+) --seeds (\d+)\n```\s+Fix: `npm install --no-save (\S+)`/gm;
const tableCommand = /^npx --no-install ordeal sim libraries\/\S+ (.*)$/m;
const tableTest = /(?<=\|`)[\w-]+\.ordeal\.js[^`]*(?=`\|)/g;
const fixedLibrarySeeds = 200;
const shrunkOperationsMax = 10;
const seeds = seedRange(1, 5);
const foundMin = 4;
/** What a run takes beyond its time limit. */
const overSeconds = 10;
/** A release does not wait for these. Debian 12's server is too old for the first, and the release set's four hours have no room for the second. */
const onlyFurther = ['nats-fsync', 'redis-corrupt'];

/** A release needs the bug found once, and the fix to pass once. Further units measure both in five runs. */
function serverUnits([, file = '', fix = '']: RegExpMatchArray, missing: readonly string[]): readonly Unit[] {
  const [, flags = '', limit = ''] = serverCommand.exec(page)!;
  const name = basename(file, '.ordeal.ts');
  const broken = runWith([]);
  const fixed = runWith(fix.split(' '));
  const isFound = ({ code }: RealRun): boolean => code === 1;

  function runWith(set: readonly string[]): (seed: number) => Promise<RealRun> {
    return (seed) =>
      realRun(['--system', file, ...flags.split(' '), ...set, '--seed', `${seed}`], Number(limit));
  }

  function unit(claim: string, runCount: number, run: Unit['run']): Unit {
    return {
      name: `gallery: ${name} ${claim}`,
      seconds: runCount * (Number(limit) + overSeconds),
      cores: 1,
      lacking: () => [...missing, whyNoNamespaces()].filter((why) => why !== null),
      run,
    };
  }

  async function fixPasses(tried: readonly number[]): Promise<Outcome> {
    const runs = await seededRuns(tried, fixed);
    return { passed: runs.every(({ code }) => code === 0), figure: `with ${fix}, ${exitCodesOf(runs)}` };
  }

  const once = [
    unit('is found', 1, async () => {
      const runs = await seededRuns(seeds, broken, isFound);
      const found = runs.filter(isFound);
      return { passed: found.length > 0, figure: describeSearch({ runs, found }) };
    }),
    unit('passes with its fix (seed 1)', 1, () => fixPasses(seeds.slice(0, 1))),
  ];
  const often = [
    unit('is found four times in five', seeds.length, async () => {
      const runs = await seededRuns(seeds, broken);
      return { passed: runs.filter(isFound).length >= foundMin, figure: exitCodesOf(runs) };
    }),
    unit('passes with its fix (seeds 2 to 5)', seeds.length - 1, () => fixPasses(seeds.slice(1))),
  ];
  return [...(onlyFurther.includes(name) ? once.map(further) : once), ...often.map(further)];
}

function exitCodesOf(runs: readonly RealRun[]): string {
  return `exit codes ${runs.map(({ code }) => code).join(' ')}`;
}

function libraryUnit([, broken = '', file = '', count = '', fixed = '']: RegExpMatchArray): Unit {
  return {
    name: `gallery: ${basename(file, '.ordeal.js')}`,
    seconds: 60,
    async run() {
      const [failure] = (await simulateWith(broken, file, Number(count))).failures;
      const { operations = Infinity, finalOperations = 0 } = failure?.shrunk ?? {};
      const size = operations - finalOperations;
      const { valid } = await simulateWith(fixed, file, fixedLibrarySeeds);
      return {
        passed: size <= shrunkOperationsMax && valid === true,
        figure: `${broken}: shrunk to ${size} operations; ${fixed}: valid is ${valid}`,
      };
    },
  };
}

/** Simulates a copy of the file, in a project that has this version of its library. */
function simulateWith(version: string, file: string, count: number): Promise<SimulationResult> {
  return withTemporaryFolder('ordeal-gallery-', async (folder) => {
    const copy = join(folder, basename(file));
    copyFileSync(file, copy);
    writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
    execFileSync('npm', ['install', '--silent', '--no-audit', '--ignore-scripts', version], { cwd: folder });
    try {
      return await simulate(copy, { seed: 1, seeds: count, out: join(folder, 'runs') });
    } catch (error) {
      if (error instanceof SimulationError) return error.result;
      throw error;
    }
  });
}

/** Each row of the table is found by its command, and all but lowdb's also without Ordeal. */
const recentReleases: Unit = {
  name: 'gallery: recent releases',
  seconds: 150,
  cores: 1,
  run: () =>
    withTemporaryFolder('ordeal-gallery-', async (folder) => {
      cpSync('test/examples/gallery/libraries', folder, { recursive: true });
      execFileSync('npm', ['install', '--silent', '--no-audit', '--ignore-scripts'], { cwd: folder });
      const flags = tableCommand.exec(page)![1]!.split(' ');
      const rows = page.match(tableTest)!;
      const missed: string[] = [];
      for (const row of rows) {
        const [file = '', ...set] = row.split(' ');
        const { code } = await runCommand(
          ['sim', join(folder, file), ...set, ...flags, '--jobs', '1', '--no-store'],
          300,
        );
        if (code !== 1) missed.push(row);
      }
      const args = ['--test-reporter=tap', 'without-ordeal.js'];
      const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
      const confirmed = stdout.match(/^not ok /gm)?.length ?? 0;
      return {
        passed: missed.length === 0 && confirmed === rows.length - 1,
        figure: `${rows.length} rows, ${confirmed} confirmed without Ordeal; missed: ${missed.join(', ') || 'none'}`,
      };
    }),
};

const libraries = [...page.matchAll(libraryEntry)];
const entries = [...page.matchAll(serverRow)];
const testFiles = readdirSync('test/examples/gallery').filter((name) => name.includes('.ordeal.'));
if (entries.length + libraries.length !== testFiles.length)
  throw new Error('each test of the gallery needs a row with its fix, or a command followed by "Fix: `…`"');

// One at a time: side by side, each file would compile the library and start a loader, within the others' deadlines.
export const galleryUnits: Unit[] = [recentReleases, ...libraries.map(libraryUnit)];
for (const one of entries) galleryUnits.push(...serverUnits(one, await missingServers(one[1]!)));
