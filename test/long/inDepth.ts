/** The test files that do more in the long run. Each is a unit, and runs in a lane of its own. */
import { buildTests, type Build } from '../suite/build.ts';
import { Lane } from '../suite/lane.ts';
import { reaching, readReferrers } from '../suite/references.ts';
import { reproCommand } from '../suite/report.ts';
import { allTestFiles, rootMark } from '../suite/selection.ts';
import type { Outcome as TaskOutcome, Task } from '../suite/task.ts';
import type { Outcome, Unit } from './unit.ts';

/** The files that take much longer than a minute, in seconds. */
const slowFiles: Readonly<Record<string, number>> = {
  'test/e2e/leases.root.test.ts': 120,
  'test/e2e/package.test.ts': 440,
  'test/e2e/slurm.test.ts': 170,
  'test/e2e/tutorial.test.ts': 400,
  'test/harness/campaign/replay/debug.test.ts': 200,
  'test/harness/campaign/stalls.test.ts': 200,
  'test/harness/directed/attempts.test.ts': 200,
  'test/harness/directed/programMistakes.test.ts': 260,
  'test/harness/directed/raftRules.test.ts': 540,
  'test/harness/grading/calibration/expectedLosses.test.ts': 190,
  'test/harness/grading/catalogue/sample.test.ts': 750,
  'test/harness/grading/scoring/laws.test.ts': 570,
  'test/harness/grading/simulation/cluster.test.ts': 180,
  'test/harness/grading/simulation/compiled.test.ts': 120,
  'test/harness/grading/simulation/pace.test.ts': 180,
  'test/harness/grading/simulation/runtimes.test.ts': 400,
  'test/harness/grading/units/units.test.ts': 3600,
  'test/harness/guests/saving/ways.test.ts': 550,
  'test/harness/targets/database/virtual.test.ts': 300,
  'test/reports/causeScores.test.ts': 1100,
};

const deeper = reaching(['test/depth.ts'], readReferrers(['test']));
const files = allTestFiles()
  .filter((file) => deeper.has(file) && !file.startsWith('test/long/'))
  // As in `npm test`. GitHub runs these files in depth for every commit, with sudo.
  .filter((file) => !file.includes(rootMark) || process.getuid?.() === 0);

let build: Promise<Build> | undefined;

export const deeperUnits: readonly Unit[] = files.map((file) => ({
  name: `in depth: ${file}`,
  file,
  seconds: slowFiles[file] ?? 60,
  usesOneCore: true,
  async run() {
    build ??= buildTests(files);
    const { laneProgram, taskOf } = await build;
    const lane = new Lane(laneProgram, { ...process.env, ORDEAL_LONG: 'yes' });
    const task = taskOf(file);
    const counts = await lane.run(task);
    return outcomeInDepth(task, counts, await lane.end());
  },
}));

/** A file passes if it has tests, all of them ran and passed, and they left nothing behind. */
export function outcomeInDepth(
  task: Task,
  { passed, skipped, failures }: TaskOutcome,
  hasEndedWell: boolean,
): Outcome {
  const problems = failures.map(
    ({ title, text }) => `${text.trim()}\n  repeat  ORDEAL_LONG=yes ${reproCommand(task, title)}`,
  );
  if (skipped > 0) problems.push(`${skipped} skipped`);
  if (!hasEndedWell) problems.push('the tests have left something open or running');
  return {
    passed: passed > 0 && problems.length === 0,
    figure: [`${passed} passed`, ...problems].join('\n'),
  };
}
