/** Chooses a submission's rubric: the rubric that the user specified, or the built-in rubric for its model. */
import { existsSync, readFileSync } from 'node:fs';
import { models } from '../../../nodes/index.ts';
import { guarantees } from '../../contract/guarantee.ts';
import { workloads } from '../../../workloads/index.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { message, phraseOfError } from '../../contract/messages/index.ts';
import { textOf } from '../../text/encoding.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Rubric } from '../../contract/grading.ts';
import { directedTests } from '../../directed/index.ts';
import { faults } from '../../faults/index.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { interpretedLanguage } from '../simulation/language.ts';
import { adaptRubric, declaredProgram, standardAssignment, type AdaptedRubric } from './adapt.ts';
import { rubrics } from './builtin/index.ts';
import { readRubric } from './readRubric.ts';

const namesOf = (items: readonly { readonly name: string }[]): readonly string[] =>
  items.map(({ name }) => name);

/** Takes the name of a built-in rubric, or a file. Throws UsageError. */
export function loadRubric(given: string): Rubric {
  const named = Object.hasOwn(rubrics, given) && !existsSync(given) ? rubrics[given] : undefined;
  if (named !== undefined) return standardAssignment(named);
  let text: string;
  try {
    text = textOf(readFileSync(given));
  } catch (error) {
    const names = Object.keys(rubrics).join(', ');
    throw new UsageError(message('unreadable-rubric', { given, error: phraseOfError(error), names }));
  }
  return readRubric(text, given, {
    models: namesOf(models),
    tests: namesOf(directedTests),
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
  return adaptRubric(rubric, declaredProgram(manifest, isSimulated ? 'netns' : network));
}
