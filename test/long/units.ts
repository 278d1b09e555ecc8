/** The registry of the long tests. */
import { posix } from 'node:path';
import { deeperUnits } from './inDepth.ts';
import { harnessBenchmark } from './benchmark.ts';
import { databaseUnits, mongodbUnit } from './databases.ts';
import { defaultRunUnits } from './defaultRuns.ts';
import { foundUnits } from './found.ts';
import { fuzzUnits } from './fuzz.ts';
import { habitUnits } from './habits.ts';
import { maelstromUnits } from './maelstrom.ts';
import { markUnits } from './marks.ts';
import { modelUnits } from './models.ts';
import { areas } from './mutation/areas.ts';
import { mutationUnits } from './mutation/units.ts';
import { namedFunctionUnits } from './namedFunctions.ts';
import { nativeUnits } from './native.ts';
import { newestUnits } from './newest.ts';
import { inventoryUnits, patroniUnit, valkeyUnit } from './ownTests.ts';
import { pairUnits } from './pairs.ts';
import { plantedUnits } from './planted.ts';
import { powerUnits } from './power.ts';
import { processUnits } from './processes.ts';
import { raftUnits } from './rafts.ts';
import { seedUnits } from './seeds.ts';
import { simulatedServerUnits } from './simulatedServers.ts';
import { simulationUnits } from './simulation.ts';
import { galleryUnits } from './gallery.ts';
import { stalenessUnits } from './staleness.ts';
import { styleUnits } from './styles.ts';
import { tableUnits } from './tables.ts';
import type { Kind, Unit } from './unit.ts';

export const kinds: readonly Kind[] = [
  { module: 'test/long/inDepth.ts', units: deeperUnits, folders: [] },
  { module: 'test/long/fuzz.ts', units: fuzzUnits, folders: [] },
  {
    module: 'test/long/databases.ts',
    units: [...databaseUnits, mongodbUnit],
    folders: ['harness/targets/database', 'test/examples/mongodb'],
  },
  {
    module: 'test/long/ownTests.ts',
    units: [patroniUnit, valkeyUnit, ...inventoryUnits],
    folders: ['harness/targets/custom'],
  },
  {
    module: 'test/long/seeds.ts',
    units: seedUnits,
    folders: ['nodes/raft', 'nodes/leader-follower', 'nodes/proxy', 'harness/simulator'],
  },
  {
    module: 'test/long/mutation/units.ts',
    units: mutationUnits,
    // With the tests, since a new one may catch a mutant that has survived.
    folders: areas.flatMap(({ sources, tests }) => [...sources, ...tests].map((glob) => posix.dirname(glob))),
  },
  {
    module: 'test/long/processes.ts',
    units: processUnits,
    folders: ['harness/runtime/process', 'harness/run'],
  },
  { module: 'test/long/found.ts', units: foundUnits, folders: ['harness/faults', 'workloads'] },
  {
    module: 'test/long/maelstrom.ts',
    units: maelstromUnits,
    folders: ['harness/targets/maelstrom', 'harness/runtime/switchboard', 'test/submissions'],
  },
  {
    module: 'test/long/gallery.ts',
    units: galleryUnits,
    folders: ['test/examples/gallery', 'harness/targets/custom'],
  },
  {
    module: 'test/long/pairs.ts',
    units: pairUnits,
    folders: ['harness/grading/units', 'harness/directed/units'],
  },
  { module: 'test/long/namedFunctions.ts', units: namedFunctionUnits, folders: ['reports/source'] },
  { module: 'test/long/power.ts', units: powerUnits, folders: ['harness/runtime/power'] },
  { module: 'test/long/models.ts', units: modelUnits, folders: ['nodes', 'workloads'] },
  { module: 'test/long/planted.ts', units: plantedUnits, folders: ['nodes'] },
  {
    module: 'test/long/simulation.ts',
    units: simulationUnits,
    folders: ['harness/campaign', 'harness/guests/javascript', 'test/submissions'],
  },
  {
    module: 'test/long/native.ts',
    units: nativeUnits,
    folders: ['harness/guests/native', 'test/submissions'],
  },
  {
    module: 'test/long/newest.ts',
    units: newestUnits,
    folders: ['harness/guests/javascript', 'harness/guests/python'],
  },
  {
    module: 'test/long/simulatedServers.ts',
    units: simulatedServerUnits,
    folders: ['harness/guests/native', 'harness/targets/database'],
  },
  {
    module: 'test/long/rafts.ts',
    units: raftUnits,
    folders: [
      'test/examples/rafts',
      'harness/guests/native',
      'harness/guests/sockets',
      'harness/directed/rounds',
    ],
  },
  {
    module: 'test/long/habits.ts',
    units: habitUnits,
    folders: ['test/habits', 'harness/client', 'harness/targets/submission'],
  },
  { module: 'test/long/tables.ts', units: tableUnits, folders: ['nodes/machines'] },
  { module: 'test/long/defaultRuns.ts', units: defaultRunUnits, folders: ['harness/run/situations'] },
  { module: 'test/long/benchmark.ts', units: [harnessBenchmark], folders: ['harness/selfbench'] },
  { module: 'test/long/staleness.ts', units: stalenessUnits, folders: ['harness/bench', 'harness/latency'] },
  {
    module: 'test/long/marks.ts',
    units: markUnits,
    folders: ['harness/grading', 'harness/directed', 'harness/checkers/promises'],
  },
  {
    module: 'test/long/styles.ts',
    units: styleUnits,
    folders: [
      'harness/grading/catalogue',
      'harness/grading/rubrics/builtin',
      'harness/grading/scoring',
      'harness/grading/trials',
      'harness/directed',
    ],
  },
];

export const longUnits: readonly Unit[] = kinds.flatMap(({ units }) => units);
