/** Faults do to a program what the history says. A witness notes what it experiences, and `table.ts` says what that must be. */
import assert from 'node:assert/strict';
import { nodeId } from '../../harness/base/ids.ts';
import { createPrng } from '../../harness/base/prng.ts';
import { losesPower } from '../../harness/faults/disk.ts';
import { parametersOf } from '../../harness/faults/entryEffect.ts';
import type { Fault } from '../../harness/faults/fault.ts';
import { faults } from '../../harness/faults/index.ts';
import { missingForNative } from '../../harness/guests/native/installation.ts';
import { missingForPowerLoss } from '../../harness/runtime/power/unplug.ts';
import { missingForFaketime } from '../../harness/runtime/process/faketime.ts';
import { itLongUnless } from '../depth.ts';
import { missingPython } from '../harness/guests/python/running.ts';
import { needsNamespaces } from '../harness/runtime/netns/needsNamespaces.ts';
import { missingForMarks } from '../harness/runtime/process/missingForMarks.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { needs } from '../programs.ts';
import type { Check } from './episode.ts';
import { play } from './play.ts';
import { briefStage, guests, stages, type Row, type Runtime, type Stage } from './table.ts';

const nodes = [1, 2, 3, 4, 5].map(nodeId);

/** Each parameter, and each word that schedules can draw for one, as `mode` and `mode: hold`. */
function featuresOf(fault: Fault): ReadonlySet<string> {
  const drawn = Array.from({ length: 300 }, (_, seed) => fault.generate(createPrng(seed), { nodes }));
  // `nodes` does not apply to `restart-all`, which a warning says.
  const names = parametersOf(fault, nodes).filter((name) => fault.name !== 'restart-all' || name !== 'nodes');
  return new Set([...names, ...[fault.defaults ?? {}, ...drawn].flatMap(featuresIn)]);
}

function featuresIn(params: Row['params']): readonly string[] {
  return Object.entries(params).flatMap(([name, value]) =>
    typeof value === 'string' ? [name, `${name}: ${value}`] : [name],
  );
}

describe("the witness's table", () => {
  const simulated = stages
    .filter(({ runtimes }) => runtimes.includes('javascript'))
    .flatMap(({ rows }) => rows);
  for (const fault of faults)
    it(`has rows for every parameter and mode of ${fault.name}`, () => {
      const covered = simulated
        .filter((row) => row.fault === fault.name)
        .flatMap(({ params }) => featuresIn(params));
      const missing = [...featuresOf(fault)].filter((feature) => !covered.includes(feature));
      assert.deepEqual(missing, [], `add rows to test/witness/table.ts for ${missing.join(', ')}`);
    });
});

function checksOf({ sees, never, neverSimulated = [] }: Row, runtime: Runtime): readonly Check[] {
  return [...sees, ...never, ...(guests.includes(runtime) ? neverSimulated : [])];
}

/** Reports every row that the witnesses contradict. */
async function assertAsClaimed(stage: Stage, runtime: Runtime): Promise<void> {
  const episodes = await play(stage, runtime);
  const problems = stage.rows.flatMap((row, at) =>
    checksOf(row, runtime).flatMap((check) => {
      try {
        check(episodes[at]!());
        return [];
      } catch (error) {
        return [`${row.fault} ${JSON.stringify(row.params)}: ${(error as Error).message}`];
      }
    }),
  );
  if (problems.length > 0) assert.fail([...new Set(problems)].join('\n'));
}

function needsRuntime(context: Mocha.Context, { rows, env }: Stage, runtime: Runtime): void {
  if (runtime === 'python' || runtime === 'native') needs(context, missingPython());
  if (runtime === 'native') needs(context, [missingForNative() ?? []].flat());
  if (guests.includes(runtime)) return;
  if (env?.['HELPERS'] !== undefined) needs(context, missingForMarks());
  if (runtime === 'namespaces') needsNamespaces(context);
  if (runtime === 'sandbox') needsSandbox(context);
  if (rows.some(({ fault }) => fault === 'clock')) needs(context, missingForFaketime());
  if (losesPower(rows.map(({ fault }) => fault))) needs(context, missingForPowerLoss());
}

describe('what a witness sees of its faults', () => {
  for (const stage of stages)
    for (const runtime of stage.runtimes)
      itLongUnless(runtime === 'javascript')(`${runtime}: ${stage.name}`, function () {
        needsRuntime(this, stage, runtime);
        return assertAsClaimed(stage, runtime);
      });

  it(`links: ${briefStage.name}`, () => assertAsClaimed(briefStage, 'links'));
});
