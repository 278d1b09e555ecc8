/** Writes each counterexample to the result folder, as a file for `sim --replay`. */
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { BenchResults } from '../../contract/bench.ts';
import type { BenchFolder } from '../folder.ts';

export function writeCounterexamples(folder: BenchFolder, { subjects }: BenchResults): void {
  for (const { file, contents } of subjects.flatMap(({ sim }) => sim?.verdict.counterexample ?? [])) {
    mkdirSync(dirname(folder.file(file)), { recursive: true });
    folder.write(file, `${JSON.stringify(contents, null, 2)}\n`);
  }
}
