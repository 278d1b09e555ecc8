/** The commands of the manual's gallery find their bugs, and the fixes pass. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { simulate, SimulationError, type SimulationResult } from '../../harness/index.ts';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { runCommand } from '../command.ts';
import { missingServers } from '../testFiles.ts';
import { realRun, seededRuns } from './runs.ts';
import type { Unit } from './unit.ts';

const page = readFileSync('harness/docs/gallery.md', 'utf8');
const entry =
  /^npx --no-install ordeal jepsen --system (\S+) (.*) --time-limit (\d+)\n```\s+Fix: `(--set \S+)`/gm;
const libraryEntry =
  /^npm install --no-save (\S+)\nnpx --no-install ordeal sim (\S+) --seeds (\d+)\n```\s+Fix: `npm install --no-save (\S+)`/gm;
const tableCommand = /^npx --no-install ordeal sim libraries\/\S+ (.*)$/m;
const tableTest = /(?<=\|`)[\w-]+\.ordeal\.js[^`]*(?=`\|)/g;
const fixedLibrarySeeds = 200;
const shrunkOperationsMax = 10;
const seeds = 5;
const foundMin = 4;

async function galleryUnit([, file = '', flags = '', limit = '', fix = '']: RegExpMatchArray): Promise<Unit> {
  const missing = await missingServers(file);
  const exitCodes = async (set: readonly string[]): Promise<readonly (number | null)[]> => {
    const args = ['--system', file, ...flags.split(' '), ...set];
    const runs = await seededRuns(seeds, (seed) => realRun([...args, '--seed', `${seed}`], Number(limit)));
    return runs.map(({ code }) => code);
  };
  return {
    name: `gallery: ${basename(file, '.ordeal.ts')}`,
    seconds: 250,
    lacking: () => [...missing, whyNoNamespaces()].filter((why) => why !== null),
    async run() {
      const broken = await exitCodes([]);
      const found = broken.filter((code) => code === 1).length;
      const fixed = await exitCodes(fix.split(' '));
      return {
        passed: found >= foundMin && fixed.every((code) => code === 0),
        figure: `found in ${found} of ${seeds} runs, exit codes ${broken.join(' ')}; with ${fix}, exit codes ${fixed.join(' ')}`,
      };
    },
  };
}

function libraryUnit([, broken = '', file = '', count = '', fixed = '']: RegExpMatchArray): Unit {
  return {
    name: `gallery: ${basename(file, '.ordeal.js')}`,
    seconds: 120,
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
const currentReleases: Unit = {
  name: 'gallery: current releases',
  seconds: 180,
  run: () =>
    withTemporaryFolder('ordeal-gallery-', async (folder) => {
      cpSync('test/examples/gallery/libraries', folder, { recursive: true });
      execFileSync('npm', ['install', '--silent', '--no-audit', '--ignore-scripts'], { cwd: folder });
      const flags = tableCommand.exec(page)![1]!.split(' ');
      const rows = page.match(tableTest)!;
      const missed: string[] = [];
      for (const row of rows) {
        const [file = '', ...set] = row.split(' ');
        const { code } = await runCommand(['sim', join(folder, file), ...set, ...flags, '--no-store'], 300);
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
const entries = [...page.matchAll(entry)];
if (entries.length + libraries.length !== page.split('\n### ').length - 1)
  throw new Error('each section of the gallery needs a command, followed by "Fix: `…`"');

// One at a time: side by side, each file would compile the library and start a loader, within the others' deadlines.
export const galleryUnits: Unit[] = [currentReleases, ...libraries.map(libraryUnit)];
for (const one of entries) galleryUnits.push(await galleryUnit(one));
