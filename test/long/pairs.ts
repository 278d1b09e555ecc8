/** For each unit of the course: no program with two known mistakes earns more than with one of them. */
import { delimiter, dirname, isAbsolute } from 'node:path';
import type { PairSample } from '../../harness/grading/calibration/gradePairs.ts';
import { unitNames } from '../../harness/grading/units/index.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { runCommand } from '../command.ts';
import { missingPython, pythonWith } from '../harness/guests/python/running.ts';
import type { Unit } from './unit.ts';

const limitSeconds = 1800;

/**
 * A leader that counts itself needs no confirmation, so it does not matter which followers it counts. This pair behaves like its first
 * mistake alone, and must get that mark, which is higher than the second's.
 */
const cancellingPair = 'counts-itself+needs-first';

function modulesOf(unit: string): readonly string[] {
  return unit === 'election' ? ['grpc', 'grpc_tools'] : [];
}

/** The manifests run `python3`, and the first one on the PATH may lack gRPC. */
function environmentFor(unit: string): NodeJS.ProcessEnv {
  const python = pythonWith(...modulesOf(unit))!;
  return isAbsolute(python)
    ? { ...process.env, PATH: dirname(python) + delimiter + process.env['PATH'] }
    : process.env;
}

export const pairUnits: readonly Unit[] = unitNames.map((unit) => ({
  name: `pairs of mistakes: ${unit}`,
  seconds: 120,
  isFurther: true,
  lacking: () => missingPython(...modulesOf(unit)),
  run: () =>
    withTemporaryFolder('ordeal-pairs-', async (out) => {
      const command = `grade calibrate --rubric ${unit} --pairs 3 --seed 1 --json`.split(' ');
      const { stdout, stderr } = await runCommand(
        [...command, '--out', out],
        limitSeconds,
        environmentFor(unit),
      );
      if (stdout === '') return { passed: false, figure: stderr };
      const { pairs } = JSON.parse(stdout) as PairSample;
      const right = pairs.filter(({ first, both, outcome }) =>
        both.name === cancellingPair ? both.score === first.score : outcome === 'no-higher',
      );
      const marks = pairs.map(
        ({ first, second, both }) => `${both.name}: ${first.score}, ${second.score}, together ${both.score}`,
      );
      return { passed: right.length === 3, figure: marks.join('; ') };
    }),
}));
