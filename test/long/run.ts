/** `npm run test:long`: chooses the units to run, and remembers those that have passed. */
import { createHash } from 'node:crypto';
import { parseArgs } from 'node:util';
import { fs, glob } from 'zx';
import { orElse } from '../../harness/base/orElse.ts';
import { sourceFolders } from '../../harness/build/compiled.js';
import { exitCodes } from '../../harness/contract/exit.ts';
import { changedSince } from '../suite/changed.ts';
import { readReferrers } from '../suite/references.ts';
import { allTestFiles } from '../suite/selection.ts';
import { runUnits, sampleOf, shardOf } from './runner.ts';
import { interleaved, unitsNear } from './selection.ts';
import type { Outcome, Unit } from './unit.ts';
import { kinds, longUnits } from './units.ts';

const usage = `npm run test:long -- [FLAG…] [WORD…]
Runs the long tests, or those with one of the words in their name.

    --changed [REV]  only those near what has changed since REV (HEAD). It takes no words
    --budget 15m     as many as fit, with about the same time for each kind. Other code draws another sample
    --shard I/N      one of N parts of equal duration
    --turn N         a sample of the units that rotate
    --fresh          also those that have passed on the same code. Without it, a run resumes the last one
    --list           only prints them in order, with their estimated time

Exits 1 if a unit failed, and 2 if none failed but some did not run.`;

const cacheFile = 'node_modules/.cache/ordeal/test-long.json';
/** The environment variables that change what a unit tests. */
const settings = ['ORDEAL_MUTANTS', 'ORDEAL_MUTANT_SEED', 'ORDEAL_NEWEST'];

interface Cache {
  readonly hash: string;
  readonly outcomes: Record<string, Outcome>;
}

/** A hash of all the code and settings that the outcomes depend on. */
async function codeHash(): Promise<string> {
  const hash = createHash('sha256').update(process.version);
  for (const name of settings) hash.update(`${name}=${process.env[name] ?? ''}\n`);
  const code = [...sourceFolders, 'test'].map(
    (folder) => `${folder}/**/*.{ts,tsx,js,cjs,mjs,c,py,go,java,json,yaml,proto}`,
  );
  for (const file of (await glob([...code, 'package-lock.json'])).sort())
    hash.update(file).update(fs.readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

function usageError(message: string): never {
  process.stderr.write(`error: ${message}\n\n${usage}\n`);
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

const options = {
  shard: { type: 'string', default: '1/1' },
  budget: { type: 'string' },
  changed: { type: 'boolean' },
  fresh: { type: 'boolean' },
  list: { type: 'boolean' },
  turn: { type: 'string' },
} as const;
const { values: flags, positionals: words } =
  orElse(() => parseArgs({ options, allowPositionals: true }), undefined) ??
  usageError(`a flag is unknown or lacks its value: ${process.argv.slice(2).join(' ')}`);
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

function unitsNamed(): readonly Unit[] {
  if (words.length === 0) return longUnits;
  const named = longUnits.filter(({ name }) => words.some((word) => name.includes(word)));
  return named.length > 0 ? named : usageError(`no unit has ${words.join(' or ')} in its name`);
}

function unitsForChange(): readonly Unit[] {
  if (words.length > 1) usageError('--changed takes one revision');
  const [revision = 'HEAD'] = words;
  const changed =
    orElse(() => changedSince(revision), undefined) ?? usageError(`git knows no revision ${revision}`);
  const near = unitsNear(changed, kinds, allTestFiles(), readReferrers([...sourceFolders, 'test']));
  print(`Near the changes since ${revision}: ${near.length} of ${longUnits.length} long tests.`);
  return near;
}

const sample = flags.turn === undefined ? longUnits : sampleOf(longUnits, parseTurn(flags.turn));
const wanted = (flags.changed ? unitsForChange() : unitsNamed()).filter((unit) => sample.includes(unit));
const shard = shardOf(wanted, ...parseShard(flags.shard));
const hash = await codeHash();
const byKind = kinds.map((kind) => kind.units.filter((unit) => shard.includes(unit)));
const units = flags.budget === undefined ? shard : interleaved(byKind, hash);

if (flags.list) {
  for (const { seconds, name } of units) print(`${String(seconds).padStart(4)} s  ${name}`);
} else {
  const budgetSeconds = flags.budget === undefined ? Infinity : parseSeconds(flags.budget);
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
