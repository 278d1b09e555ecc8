/** Notices a hand-in for another assignment, by the `name` that a unit's starter has put into its submission.json. */
import { join } from 'node:path';
import { models } from '../../../nodes/index.ts';
import { orElse } from '../../base/orElse.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { locateRubric } from '../rubrics/select.ts';
import { courseUnits, unitNames } from '../units/index.ts';
import type { PreparedSubmission } from './prepare.ts';

/** The built-in units that its programs name instead of their own. `rubric` is as `--rubric` gives it. */
export function otherUnitsIn(
  { programFolders = new Map() }: PreparedSubmission,
  rubric: string,
): readonly string[] {
  const { kind, folder: unit } = locateRubric(rubric);
  return [...programFolders].flatMap(([program = '', folder]) => {
    const expected = kind === 'course' ? courseUnits[program] : nameIn(join(unit, 'starter'));
    const name = nameIn(folder) ?? '';
    return expected !== undefined && name !== expected && unitNames.includes(name) ? [name] : [];
  });
}

function nameIn(folder: string): string | undefined {
  return orElse(() => readSubmission(folder, models).manifest.name, undefined);
}
