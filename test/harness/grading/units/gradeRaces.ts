/**
 * Lists the names of all races. Given a folder and names, it grades each of those until its first lost point, and leaves its program and
 * its grade there. See programs/README.md.
 */
import { join } from 'node:path';
import { gradePrograms } from '../../../../harness/grading/calibration/gradeUnit.ts';
import { lostItems } from '../../../../harness/grading/calibration/gradeStyles.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { pathFor } from './handIn.ts';
import { allRaces } from './races.ts';

const [out, ...names] = process.argv.slice(2);
const races = allRaces();
if (out === undefined) for (const { name } of races) process.stdout.write(`${name}\n`);
for (const name of names) {
  const race = races.find((each) => each.name === name);
  if (race === undefined) throw new Error(`there is no race ${name}: list them by giving no arguments`);
  process.env['PATH'] = pathFor(race.unit);
  const options = { jobs: 1, untilLoss: true };
  const [graded] = await gradePrograms(builtInUnitFolder(race.unit), [race], join(out!, name), options);
  const lost = lostItems(graded!).map(({ id }) => id);
  const outcome = lost.length > 0 ? `loses ${lost.join(', ')}` : `keeps ${graded!.score}`;
  process.stdout.write(`${name} ${outcome}\n`);
}
