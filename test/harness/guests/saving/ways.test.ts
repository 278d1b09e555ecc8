/** One table of ways to save a file, against every runtime. */
import assert from 'node:assert/strict';
import { delimiter, dirname, join } from 'node:path';
import { missingForPowerLoss } from '../../../../harness/runtime/power/unplug.ts';
import { runCommand, type CommandResult } from '../../../command.ts';
import { itFurther, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { written } from '../../targets/custom/virtual/simulated.ts';
import { missingFor } from '../native/running.ts';
import { missingPython, pythonWith } from '../python/running.ts';

const test = 'test/harness/guests/saving/save.mjs';
const sim = 'sim --jobs 1 --no-shrink';
const commands = {
  javascript: `${sim} --set language=javascript`,
  python: sim,
  native: `${sim} --native`,
  real: 'jepsen',
};
type Runtime = keyof typeof commands;

const unsynced = /a node that had it lost power with unsynced data/;
const truncated = /truncated a file with synced data.*: items/;
const torn = /only part of a write in a file: items/;

interface Row {
  readonly way: string;
  readonly damage: 'cut' | 'tear';
  /** Absent if nothing is lost. */
  readonly cause?: RegExp;
  /** Only a power loss at a file call is likely to show it. */
  readonly isRare?: true;
  /** The runtimes that CI tries, with one seed. */
  readonly quick?: readonly Runtime[];
  /** Those that a release tries. With `quick`, they give each runtime a loss and a survival. */
  readonly long?: readonly Runtime[];
}

const table: readonly Row[] = [
  { way: 'append', damage: 'cut', cause: unsynced, long: ['real'] },
  { way: 'rename', damage: 'cut', cause: unsynced, long: ['native'] },
  { way: 'truncate-late', damage: 'cut', cause: truncated, long: ['javascript', 'real'] },
  { way: 'truncate-sync', damage: 'cut', cause: truncated, isRare: true, long: ['native'] },
  { way: 'shrink-sync', damage: 'cut', cause: truncated, isRare: true, quick: ['python'] },
  { way: 'overwrite-late', damage: 'tear', cause: torn, long: ['python', 'real'] },
  { way: 'append-late-keeps-tail', damage: 'tear', cause: torn, long: ['native'] },
  { way: 'append-late-keeps-tail', damage: 'cut', long: ['python'] },
  { way: 'append-late', damage: 'tear', long: ['native'] },
  { way: 'rename-sync', damage: 'cut', long: ['real'] },
  { way: 'rename-sync-folder', damage: 'tear', quick: ['javascript'] },
];

async function missingIn(runtime: Runtime): Promise<readonly string[]> {
  if (runtime === 'javascript') return [];
  const python = missingPython();
  if (runtime === 'python') return python;
  return [...python, ...(runtime === 'real' ? missingForPowerLoss() : await missingFor())];
}

describe('a way to save a file', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  function run(
    runtime: Runtime,
    way: string,
    seeds: number,
    ...flags: readonly string[]
  ): Promise<CommandResult> {
    // The timing of a real run is a matter of chance, so it gets more power losses.
    const seconds = runtime === 'real' ? 15 : 5;
    const line = `${commands[runtime]} --system ${test} --set way=${way} --rate 40 --seed 1 --time-limit ${seconds}`;
    const more = runtime === 'real' ? flags : ['--seeds', String(seeds), ...flags];
    // A version manager's `python3` is a shell script, which the native guest would run at every restart.
    const PATH = [dirname(pythonWith() ?? ''), process.env['PATH']].join(delimiter);
    return runCommand([...line.split(' '), ...more, '--out', folder()], 120, { ...process.env, PATH });
  }

  function scheduleOf(runtime: Runtime, damage: Row['damage']): string {
    const losses = Array.from({ length: runtime === 'real' ? 13 : 4 }, (_, at) => ({
      fault: 'disk',
      atMs: 830 + 1070 * at,
      durationMs: 50,
      params: { nodes: ['n1'], damage },
    }));
    return written(folder(), 'schedule.json', JSON.stringify(losses));
  }

  for (const { way, damage, cause, isRare, quick = [], long = [] } of table)
    for (const runtime of Object.keys(commands) as Runtime[]) {
      if (isRare && runtime === 'real') continue;
      const title = `${way} ${cause ? 'loses writes in' : 'survives'} a ${damage} (${runtime})`;
      const withSeeds = (seeds: number): Mocha.AsyncFunc =>
        async function () {
          needs(this, await missingIn(runtime));
          const schedule = scheduleOf(runtime, damage);
          const { code, stdout, stderr } = await run(runtime, way, seeds, '--schedule', schedule);
          assert.equal(code, cause ? 1 : 0, stdout + stderr);
          if (cause) assert.match(stdout.replace(/\s+/g, ' '), cause);
        };
      if (quick.includes(runtime)) it(title, withSeeds(1));
      const define = long.includes(runtime) ? itLong : itFurther;
      define(title, withSeeds(3));
    }

  it('is not said to have thrown when the power fails at one of its calls', async () => {
    const { code, stdout } = await run('javascript', 'append', 1, '--faults', 'disk');
    assert.equal(code, 1, stdout);
    assert.match(stdout, /In the program:/);
    assert.doesNotMatch(stdout, /crashed with/);
  });

  itLong('is torn on request, and again in a replay', async () => {
    const { stdout } = await run('javascript', 'overwrite-late', 3, '--faults', 'disk', '--torn-writes');
    assert.match(stdout.replace(/\s+/g, ' '), torn);
    assert.match(stdout, /--faults disk --torn-writes/);
    const latest = join(folder(), 'latest');
    assert.equal((await runCommand(['sim', '--replay', latest, '--exact', '--no-store'])).code, 1);
  });
});
