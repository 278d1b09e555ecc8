/** For each known mistake of the course: whether the account of its first failing test shows a function that was edited. */
import { join } from 'node:path';
import { simulateTests } from '../../harness/campaign/simulateTests.ts';
import type { ShrunkFailure } from '../../harness/campaign/result.ts';
import type { Sources } from '../../harness/grading/catalogue/edits.ts';
import { unitSources, type UnitProgram } from '../../harness/grading/catalogue/unitPrograms.ts';
import { loadRubric } from '../../harness/grading/rubrics/select.ts';
import { planSelfCheck } from '../../harness/grading/selfCheck.ts';
import { builtInUnitFolder, unitNames } from '../../harness/grading/units/index.ts';
import { searchName } from '../../harness/contract/statement.ts';
import { withTemporaryFolder } from '../../harness/runtime/temporaryFolder.ts';
import { programsOf } from '../harness/grading/calibration/knownMistakes.ts';
import { missingFor, pathFor, writeHandIn } from '../harness/grading/units/handIn.ts';
import { pooled, type Outcome, type Unit } from './unit.ts';

/** Some mistakes are in a constant, or are a call that is missing. */
const shareMin = 0.75;

/** By `file name`, the lines of each Python function without those of the functions in it. The top level has an empty name. */
function functionsIn(sources: Sources): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const [file, source] of Object.entries(sources).filter(([path]) => path.endsWith('.py'))) {
    let open: { readonly column: number; readonly name: string }[] = [];
    for (const line of source.split('\n').filter((each) => !/^\s*(#|@|import |from |$)/.test(each))) {
      const column = line.search(/\S/);
      const name = /^\s*def (\w+)/.exec(line)?.[1];
      open = [...open.filter((outer) => outer.column < column), ...(name ? [{ column, name }] : [])];
      const key = `${file} ${open.at(-1)?.name ?? ''}`;
      texts.set(key, `${texts.get(key) ?? ''}${line}\n`);
    }
  }
  return texts;
}

function editedFunctions(solution: Sources, mistake: Sources): readonly string[] {
  const [before, after] = [functionsIn(solution), functionsIn(mistake)];
  return [...new Set([...before.keys(), ...after.keys()])].filter(
    (key) => before.get(key) !== after.get(key),
  );
}

/** As `sim --test all` would show it first. The tests of items that the mistake need not lose are left out. */
async function firstFailure(
  unit: string,
  mistake: UnitProgram,
  parent: string,
): Promise<ShrunkFailure | undefined> {
  const { folder, rubric } = writeHandIn(unit, mistake, parent);
  const options = { submission: folder, test: 'all', jobs: 1, shrink: true, out: join(parent, 'runs') };
  const lost = rubric.items.filter(({ id }) => mistake.losses?.must.includes(id));
  const wanted = new Set<unknown>([searchName, ...lost.flatMap(({ tests = [] }) => tests)]);
  const { tests = [] } = await planSelfCheck(options);
  for (const one of tests.filter(({ test }) => wanted.has(test))) {
    const failures: (ShrunkFailure | undefined)[] = [];
    await simulateTests(options, (result) => failures.push(...result.failures.map(({ shrunk }) => shrunk)), [
      one,
    ]);
    if (failures.length > 0) return failures[0];
  }
  return undefined;
}

async function scored(unit: string): Promise<Outcome> {
  process.env['PATH'] = pathFor(unit);
  const solution = unitSources(builtInUnitFolder(unit), 'solution');
  const mistakes = programsOf(unit, loadRubric(unit)).filter(({ edits }) => edits !== undefined);
  const missed: string[] = [];
  let mostNamed = 0;
  for (const mistake of mistakes) {
    const failure = await withTemporaryFolder('ordeal-named-', (parent) =>
      firstFailure(unit, mistake, parent),
    );
    const named = (failure?.lines ?? []).map(({ calls: [place] }) => `${place?.file} ${place?.name}`);
    mostNamed = Math.max(mostNamed, named.length);
    if (!editedFunctions(solution, mistake.sources).some((each) => named.includes(each)))
      missed.push(mistake.name);
  }
  const count = { hits: mistakes.length - missed.length, tries: mistakes.length };
  return {
    passed: mostNamed <= 8,
    count,
    figure: `${count.hits} of ${count.tries} named; missed: ${missed.join(', ') || 'none'}`,
  };
}

export const namedFunctionUnits: readonly Unit[] = pooled(
  'named functions',
  shareMin,
  unitNames.map((unit) => ({
    name: `named functions: ${unit}`,
    seconds: unit === 'election' ? 240 : 110,
    cores: 1,
    isFurther: true,
    lacking: () => missingFor(unit),
    run: () => scored(unit),
  })),
);
