/** A unit's program as a student hands it in: in the hand-out's folder, under its manifest and its rubric. */
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import type { UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { writeHandout } from '../../../../harness/grading/handout/writeHandout.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { missingPython, pythonWith } from '../../guests/python/running.ts';

export interface HandIn {
  readonly folder: string;
  readonly rubric: Rubric;
}

export function writeHandIn(unit: string, { sources }: UnitProgram, parent: string): HandIn {
  const folder = writeHandout({ rubric: unit, template: 'python', language: 'es', out: join(parent, 'ana') });
  const rubric = loadRubric(folder);
  writeFiles(folder, sources);
  return { folder, rubric };
}

/** With a search of this many runs. The second run has sizes. */
export function withRuns(rubric: Rubric, runs: number): Rubric {
  return { ...rubric, conditions: { ...rubric.conditions, runs } };
}

/** All promises, after only the first item's test. */
export function onlySearch(rubric: Rubric, runs: number): Rubric {
  const items = rubric.items.map((item) => ({ ...item, tests: rubric.items[0]!.tests! }));
  return { ...withRuns(rubric, runs), runtime: 'sim', items };
}

function modulesOf(unit: string): readonly string[] {
  return unit === 'election' ? ['grpc', 'grpc_tools'] : [];
}

export function missingFor(unit: string): readonly string[] {
  return missingPython(...modulesOf(unit));
}

/** The manifests run `python3`, and the first one on the PATH may lack gRPC. */
export function pathFor(unit: string): string {
  const python = pythonWith(...modulesOf(unit))!;
  const path = process.env['PATH'] ?? '';
  return isAbsolute(python) ? dirname(python) + delimiter + path : path;
}
