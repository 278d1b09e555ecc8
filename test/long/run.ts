/** `npm run test:long`: chooses the units to run, and remembers their results. */
import { setMaxListeners } from 'node:events';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { orElse } from '../../harness/base/orElse.ts';
import { sourceFolders } from '../../harness/build/compiled.js';
import { ignoreHangUpWithoutTerminal, stopSignals } from '../../harness/build/hangUp.js';
import { exitCodes } from '../../harness/contract/exit.ts';
import { changedSince } from '../suite/changed.ts';
import { readReferrers } from '../suite/references.ts';
import { allTestFiles } from '../suite/selection.ts';
import { addResults, currentCode, forget, readResults, recordFile, standingPasses } from './record.ts';
import { inRunningOrder, runUnits } from './runner.ts';
import { oldestFirst, sampleOf, shardOf, unitsNear } from './selection.ts';
import { durationText, Timing } from './timing.ts';
import type { Unit } from './unit.ts';
import { executorFor } from './unitProcess.ts';
import { kinds, longUnits } from './units.ts';

const usage = `npm run test:long -- [FLAG…] [WORD…]
Runs the release set, or all units with one of the words in their name.
A unit that has passed is left out until something near it changes.

    --budget 2h      starts only what fits: the release set, and then further units, the oldest passes first
    --release        no further units, even with --budget or words
    --changed [REV]  only units near what has changed since REV (HEAD). It takes no words
    --shard I/N      one of N parts of equal duration
    --fresh          first forgets the passes of the chosen units
    --list           only prints the units, with their declared and measured times

Exits 1 if a unit failed, and 2 if none failed but some did not run.`;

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

const options = {
  shard: { type: 'string', default: '1/1' },
  budget: { type: 'string' },
  changed: { type: 'boolean' },
  fresh: { type: 'boolean' },
  list: { type: 'boolean' },
  release: { type: 'boolean' },
} as const;
const { values: flags, positionals: words } =
  orElse(() => parseArgs({ options, allowPositionals: true }), undefined) ??
  usageError(`a flag is unknown or lacks its value: ${process.argv.slice(2).join(' ')}`);
if (flags.list && flags.fresh) usageError('--list changes nothing, so leave out --fresh');
const budgetSeconds = flags.budget === undefined ? Infinity : parseSeconds(flags.budget);
const print = (line: string): boolean => process.stdout.write(`${line}\n`);

const testFiles = allTestFiles();
const referrers = readReferrers([...sourceFolders, 'test']);
const near = (changed: readonly string[]): readonly Unit[] => unitsNear(changed, kinds, testFiles, referrers);

function unitsNamed(): readonly Unit[] {
  if (words.length === 0) return longUnits;
  const named = longUnits.filter(({ name }) => words.some((word) => name.includes(word)));
  if (named.length === 0) usageError(`no unit has ${words.join(' or ')} in its name`);
  if (flags.release && named.every(({ isFurther }) => isFurther))
    usageError('none of these units is in the release set, so leave out --release');
  return named;
}

function unitsForChange(): readonly Unit[] {
  if (words.length > 1) usageError('--changed takes one revision');
  const [revision = 'HEAD'] = words;
  const units = near(
    orElse(() => changedSince(revision), undefined) ?? usageError(`git knows no revision ${revision}`),
  );
  print(`Near the changes since ${revision}: ${units.length} of ${longUnits.length} long tests.`);
  return units;
}

/** The units that have to pass, and those of which a sample is drawn. Each are shared out among the shards by themselves. */
function chooseUnits(): Readonly<Record<'required' | 'optional', readonly Unit[]>> {
  const wanted = flags.changed ? unitsForChange() : unitsNamed();
  const shard = parseShard(flags.shard);
  const release = shardOf(
    wanted.filter(({ isFurther }) => !isFurther),
    ...shard,
  );
  const further = shardOf(flags.release ? [] : wanted.filter(({ isFurther }) => isFurther), ...shard);
  if (flags.budget !== undefined) return { required: release, optional: further };
  const areNamed = !flags.changed && words.length > 0;
  return { required: areNamed ? [...release, ...further] : release, optional: [] };
}

const { required, optional } = chooseUnits();
const file = recordFile();
if (flags.fresh) forget(file, [...required, ...optional]);
const code = currentCode();
const results = readResults(file);
const passes = standingPasses(results, near);
const timing = new Timing(availableParallelism(), results);

function sample(leftSeconds: number): readonly Unit[] {
  const candidates = optional.filter(({ name }) => passes.get(name)?.isOnThisCode !== true);
  // A machine without a record, such as GitHub's, thus draws another sample each day.
  const today = new Date().toDateString();
  return sampleOf(oldestFirst(candidates, results, today), leftSeconds, timing);
}

function list(): void {
  const due = required.filter(({ name }) => !passes.has(name));
  const sampled = sample(budgetSeconds - timing.wallSeconds(due));
  print('declared  measured  cores  state   unit');
  for (const unit of [...inRunningOrder(required, timing), ...inRunningOrder(sampled, timing)]) {
    const measured = timing.measuredSeconds(unit);
    const times = [`${unit.seconds} s`, measured === undefined ? '' : `${Math.round(measured)} s`];
    const state = due.includes(unit) || sampled.includes(unit) ? 'due   ' : 'passed';
    const cores = String(unit.cores ?? 'all').padStart(5);
    print([...times.map((time) => time.padStart(8)), cores, state, unit.name].join('  '));
  }
  const total = (units: readonly Unit[]): string =>
    `${units.length} units, about ${durationText(timing.wallSeconds(units))}`;
  print(
    `On ${timing.cores} cores: ${total([...required, ...sampled])}. Due: ${total([...due, ...sampled])}.`,
  );
}

async function run(): Promise<number> {
  const execute = await executorFor(kinds);
  const interrupt = new AbortController();
  // Each running unit listens.
  setMaxListeners(Infinity, interrupt.signal);
  ignoreHangUpWithoutTerminal();
  for (const signal of stopSignals) process.on(signal, () => interrupt.abort());
  // Ctrl-C also ends the reader of a pipe, and the units must still be stopped.
  process.stdout.on('error', () => interrupt.abort());
  return runUnits(required, {
    budgetSeconds,
    passes,
    sample,
    timing,
    execute,
    // Ample for a busy machine, and for a search that needs all its seeds.
    limitSeconds: (unit) => 600 + 3 * unit.seconds,
    interrupt: interrupt.signal,
    record: (name, result) => addResults(file, { [name]: { ...result, code } }),
    print,
  });
}

if (flags.list) list();
else process.exitCode = await run();
