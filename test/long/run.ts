/**
 * `npm run test:long -- [--shard I/N] [--budget 15m] [--fresh] [--list] [--turn N] [WORD…]`: runs the long tests, or those with
 * one of the words in their name. `--turn` takes a sample of the units that rotate. A unit that passed on the same code is not
 * run again without `--fresh`, so a run that exhausts its budget can be resumed.
 *
 * Exits 1 if a unit failed, and 2 if none failed but some did not run.
 */
import { createHash } from 'node:crypto';
import { parseArgs } from 'node:util';
import { fs, glob } from 'zx';
import { sourceFolders } from '../../harness/build/compiled.js';
import { exitCodes } from '../../harness/contract/exit.ts';
import { runUnits, sampleOf, shardOf } from './runner.ts';
import type { Outcome } from './unit.ts';
import { longUnits } from './units.ts';

const cacheFile = 'node_modules/.cache/ordeal/test-long.json';

interface Cache {
  readonly hash: string;
  readonly outcomes: Record<string, Outcome>;
}

/** A hash of all the code that the outcomes depend on. */
async function codeHash(): Promise<string> {
  const hash = createHash('sha256').update(process.version);
  const code = [...sourceFolders, 'test'].map(
    (folder) => `${folder}/**/*.{ts,tsx,js,cjs,mjs,c,py,json,proto}`,
  );
  for (const file of (await glob([...code, 'package-lock.json'])).sort())
    hash.update(file).update(fs.readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

function usageError(message: string): never {
  process.stderr.write(`error: ${message}\n`);
  process.exit(exitCodes.usage);
}

function parseSeconds(text: string): number {
  const [, amount, unit] =
    /^(\d+)([smh])$/.exec(text) ?? usageError(`--budget ${text}: write 90s, 15m or 1h`);
  return Number(amount) * { s: 1, m: 60, h: 3600 }[unit as 's' | 'm' | 'h'];
}

function parseShard(text: string): readonly [index: number, count: number] {
  const [index = 0, count = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : [];
  return index >= 1 && index <= count ? [index, count] : usageError(`--shard ${text}: write I/N, as in 2/8`);
}

function parseTurn(text: string): number {
  return /^\d+$/.test(text) ? Number(text) : usageError(`--turn ${text}: write a whole number`);
}

const { values: flags, positionals: words } = parseArgs({
  options: {
    shard: { type: 'string', default: '1/1' },
    budget: { type: 'string' },
    fresh: { type: 'boolean' },
    list: { type: 'boolean' },
    turn: { type: 'string' },
  },
  allowPositionals: true,
});
const sample = flags.turn === undefined ? longUnits : sampleOf(longUnits, parseTurn(flags.turn));
const matching = sample.filter(({ name }) => words.length === 0 || words.some((word) => name.includes(word)));
if (matching.length === 0) usageError(`no unit has ${words.join(' or ')} in its name`);
const units = shardOf(matching, ...parseShard(flags.shard));
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

if (flags.list) {
  for (const { seconds, name } of units) print(`${String(seconds).padStart(4)} s  ${name}`);
} else {
  const budgetSeconds = flags.budget === undefined ? Infinity : parseSeconds(flags.budget);
  const hash = await codeHash();
  const stored = (await fs.readJson(cacheFile).catch(() => null)) as Cache | null;
  const outcomes = stored?.hash === hash ? stored.outcomes : {};
  process.exitCode = await runUnits(units, {
    budgetSeconds,
    earlier: flags.fresh ? {} : outcomes,
    print,
    record: (name, outcome) => {
      outcomes[name] = outcome;
      fs.outputJsonSync(cacheFile, { hash, outcomes } satisfies Cache);
    },
  });
}
