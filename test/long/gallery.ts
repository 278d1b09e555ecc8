/** The commands of the manual's gallery find their bugs, and the fixes pass. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { whyNoNamespaces } from '../../harness/runtime/netns/machine.ts';
import { missingServers } from '../testFiles.ts';
import { realRun, seededRuns } from './runs.ts';
import type { Unit } from './unit.ts';

const page = readFileSync('harness/docs/gallery.md', 'utf8');
const entry = /^npx ordeal jepsen --system (\S+) (.*) --time-limit (\d+)\n```\s+Fix: `(--set \S+)`/gm;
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
      const found = (await exitCodes([])).filter((code) => code === 1).length;
      const fixed = await exitCodes(fix.split(' '));
      return {
        passed: found >= foundMin && fixed.every((code) => code === 0),
        figure: `found in ${found} of ${seeds} runs; with ${fix}, exit codes ${fixed.join(' ')}`,
      };
    },
  };
}

const entries = [...page.matchAll(entry)];
if (entries.length !== page.split('\n## ').length - 1)
  throw new Error('each section of the gallery needs a command, followed by "Fix: `--set …`"');

// One at a time: side by side, each file would compile the library and start a loader, within the others' deadlines.
export const galleryUnits: Unit[] = [];
for (const one of entries) galleryUnits.push(await galleryUnit(one));
