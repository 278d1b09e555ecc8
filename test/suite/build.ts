/** The build that the lanes of a run share. Loading the sources through tsx would cost every lane several seconds. */
import { join } from 'node:path';
import { compiled, sourceFolders } from '../../harness/build/compiled.js';
import type { Task } from './task.ts';

export interface Build {
  readonly laneProgram: string;
  readonly taskOf: (file: string) => Task;
}

const laneFile = 'test/suite/laneMain.ts';

export async function buildTests(files: readonly string[]): Promise<Build> {
  const folder = await compiled({ entries: [laneFile, ...files], folders: [...sourceFolders, 'test'] });
  const moduleOf = (file: string): string => join(folder, file.replace(/\.tsx?$/, '.mjs'));
  return {
    laneProgram: moduleOf(laneFile),
    taskOf: (name) => ({ kind: 'tests', name, module: moduleOf(name) }),
  };
}
