/** The tests that the mocha files leave to the long run. A unit runs one part of them, in a lane of its own. */
import { readFileSync } from 'node:fs';
import { searchVariable } from '../failures/names.ts';
import { buildTests, type Build } from '../suite/build.ts';
import { Lane } from '../suite/lane.ts';
import { reproCommand } from '../suite/report.ts';
import { allTestFiles, rootMark } from '../suite/selection.ts';
import type { Outcome as TaskOutcome, Task } from '../suite/task.ts';
import type { Tier } from '../suite/tiers.ts';
import type { Outcome, Unit } from './unit.ts';

interface Selection {
  /** Starts the names of its units. */
  readonly name: string;
  /** What the source of a file with such tests must contain. */
  readonly sign: RegExp;
  readonly tier: Tier;
  readonly variable: string;
}

const selections: readonly Selection[] = [
  { name: 'in depth', sign: /\bitLong/, tier: 'long', variable: 'ORDEAL_LONG' },
  {
    name: 'further',
    sign: /\b(itFurther|itDeeper|describeDeeper)\b/,
    tier: 'further',
    variable: 'ORDEAL_LONG',
  },
  { name: 'searching', sign: /\bstoredFailure\(/, tier: 'ci', variable: searchVariable },
];

/** By selection and file: the seconds of each part. To split a file further, add a number. */
export const declaredSeconds = JSON.parse(readFileSync('test/long/inDepth.json', 'utf8')) as Readonly<
  Record<string, Readonly<Record<string, readonly number[]>>>
>;
const undeclaredSeconds = [30];

/** The files that have each selection's tests, by its name. */
export const filesInDepth: ReadonlyMap<string, readonly string[]> = new Map(
  selections.map(({ name, sign }) => [
    name,
    allTestFiles().filter((file) => sign.test(readFileSync(file, 'utf8'))),
  ]),
);

/** The files and folders whose tests run real clusters, which need several cores to race. */
const withRealClusters = [
  'test/e2e/',
  'test/harness/bench/processes/',
  'test/harness/grading/units/realSearch.test.ts',
  'test/harness/init/',
  'test/harness/results/evidence/registries.test.ts',
  'test/harness/runtime/',
  'test/harness/targets/submission/',
  'test/readme.test.ts',
  'test/recipes.test.ts',
];

let build: Promise<Build> | undefined;

function unitsOf({ name, tier, variable }: Selection, file: string): readonly Unit[] {
  const parts = declaredSeconds[name]?.[file] ?? undeclaredSeconds;
  return parts.map((seconds, index) => ({
    name: `${name}: ${file}${parts.length > 1 ? `, part ${index + 1} of ${parts.length}` : ''}`,
    file,
    seconds,
    cores: 1,
    isPinned: !withRealClusters.some((start) => file.startsWith(start)),
    ...(tier !== 'long' && { isFurther: true }),
    async run() {
      build ??= buildTests([...new Set([...filesInDepth.values()].flat())]);
      const { laneProgram, taskOf } = await build;
      const lane = new Lane(laneProgram, { ...process.env, [variable]: 'yes' });
      const task = { ...taskOf(file), part: { tier, index, count: parts.length } };
      const counts = await lane.run(task);
      return outcomeInDepth(task, counts, await lane.end(), variable);
    },
  }));
}

export const deeperUnits: readonly Unit[] = selections.flatMap((selection) =>
  filesInDepth
    .get(selection.name)!
    // As in `npm test`. GitHub runs these files in depth for every commit, with sudo.
    .filter((file) => !file.includes(rootMark) || process.getuid?.() === 0)
    .flatMap((file) => unitsOf(selection, file)),
);

/** A part passes if it has tests, all of them ran and passed, and they left nothing behind. */
export function outcomeInDepth(
  task: Task,
  { passed, skipped, failures }: TaskOutcome,
  hasEndedWell: boolean,
  variable = 'ORDEAL_LONG',
): Outcome {
  const problems = failures.map(
    ({ title, text }) => `${text.trim()}\n  repeat  ${variable}=yes ${reproCommand(task, title)}`,
  );
  if (skipped > 0) problems.push(`${skipped} skipped`);
  if (!hasEndedWell) problems.push('the tests have left something open or running');
  return {
    passed: passed > 0 && problems.length === 0,
    figure: [`${passed} passed`, ...problems].join('\n'),
  };
}
