/** Chooses a submission's rubric: the rubric that the user specified, or the built-in rubric for its model. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { guarantees } from '../../contract/guarantee.ts';
import { workloads } from '../../../workloads/index.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { textOf } from '../../text/encoding.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { namedTests } from '../../directed/index.ts';
import { faults } from '../../faults/index.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { isFile } from '../../targets/submission/manifestFile.ts';
import { interpretedLanguage } from '../simulation/language.ts';
import { builtInUnitFolder, courseUnits, isUnit, unitNames } from '../units/index.ts';
import {
  adaptRubric,
  declaredProgram,
  standardAssignment,
  withoutRandomItems,
  type AdaptedRubric,
} from './adapt.ts';
import { courseOf } from './builtin/course.ts';
import { rubrics } from './builtin/index.ts';
import { readRubric } from './readRubric.ts';

const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

export const rubricNames: readonly string[] = [...Object.keys(rubrics), 'course', ...unitNames];

/** What `--rubric` names. `folder` holds the files that the rubric refers to. */
export type RubricSource =
  | { readonly kind: 'model' | 'course'; readonly folder: string }
  | { readonly kind: 'unit' | 'file'; readonly folder: string; readonly file: string };

/** A file or a unit goes before a built-in name. Another folder does not, since it may be a submission with its own rubric. */
export function locateRubric(given: string): RubricSource {
  const inFolder = (kind: 'unit' | 'file', folder: string): RubricSource => ({
    kind,
    folder,
    file: join(folder, 'rubric.yaml'),
  });
  if (isUnit(given)) return inFolder('unit', given);
  if (rubricNames.includes(given) && !isFile(given)) {
    if (unitNames.includes(given)) return inFolder('unit', builtInUnitFolder(given));
    return { kind: given === 'course' ? 'course' : 'model', folder: '.' };
  }
  if (existsSync(join(given, 'rubric.yaml'))) return inFolder('file', given);
  return { kind: 'file', folder: dirname(given), file: given };
}

export function rubricFolder(given: string | undefined): string {
  return given === undefined ? '.' : locateRubric(given).folder;
}

/** Takes the name of a built-in rubric, a file, or a folder with a rubric.yaml. Throws UsageError. */
export function loadRubric(given: string): Rubric {
  const source = locateRubric(given);
  if ('file' in source) return rubricIn(source.file);
  if (source.kind === 'model') return standardAssignment(rubrics[given]!);
  const units = Object.entries(courseUnits);
  return courseOf(new Map(units.map(([program, name]) => [program, loadRubric(builtInUnitFolder(name))])));
}

function rubricIn(given: string): Rubric {
  let text: string;
  try {
    text = textOf(readFileSync(given));
  } catch (error) {
    const names = rubricNames.join(', ');
    throw new UsageError(message('unreadable-rubric', { given, error: phraseOfError(error), names }));
  }
  return readRubric(text, given, {
    models: namesOf(models),
    tests: namesOf(namedTests),
    workloads: namesOf(workloads),
    faults: namesOf(faults),
    guarantees,
  });
}

/** The built-in rubric of the model in submission.json, adapted to the program. Throws UsageError. */
export function defaultRubric(folder: string, network: NetworkKind): AdaptedRubric {
  const { manifest } = readSubmission(folder, models);
  const rubric = rubrics[manifest.model];
  if (rubric === undefined) throw new UsageError(message('no-rubric', { model: manifest.model }));
  // The simulator can partition hard-coded ports, as namespaces can. A compiled program may turn out to need real processes.
  const isSimulated = interpretedLanguage(manifest.run) !== undefined;
  const adapted = adaptRubric(rubric, declaredProgram(manifest, isSimulated ? 'netns' : network));
  const { faults: ownFaults, guarantees: ownGuarantees } = manifest.random ?? {};
  return (ownFaults ?? ownGuarantees) === undefined ? adapted : withoutRandomItems(adapted);
}
