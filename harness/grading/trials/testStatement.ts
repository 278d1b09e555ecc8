/** What a unit's directed tests bring to a rubric: the promises by which they are judged (checkers/promises/testJudge.ts), and a proxy. */
import type { Rubric, RubricItem } from '../../contract/grading.ts';
import type { Statement } from '../../contract/statement.ts';
import { isUnitTest } from '../../directed/index.ts';
import { loadRubric } from '../rubrics/select.ts';
import { builtInUnitFolder, unitNames } from '../units/index.ts';
import { conditionsOf, statementFor } from './searchTrial.ts';

let builtInUnits: readonly Rubric[] | undefined;

/** For a test of `source`. Undefined unless it is a unit's. Even one without promises keeps a manifest from bringing its own. */
export function statementOfTest(rubric: Rubric, source: RubricItem, test: string): Statement | undefined {
  if (!isUnitTest(test)) return undefined;
  const ofProgram = rubric.items.filter(({ program }) => program === source.program);
  const hasOwn = ofProgram.some(({ promises }) => promises !== undefined);
  const stating = hasOwn ? rubric : unitOf(test);
  // Otherwise a report would disclose a hidden test, or a command a hidden promise.
  const items = ofProgram
    .filter(({ visibility = 'visible' }) => visibility === (source.visibility ?? 'visible'))
    .map((item) => (hasOwn ? item : withPromisesOf(stating, item)));
  const { patience, promises } = statementFor(rubric, items);
  const { data } = conditionsOf(stating, source.program) ?? {};
  return { ...(data && { data }), deadlines: [], patience, promises };
}

/** A unit's tests are written for its layout, so a rubric that lists one asks for the unit's proxy. */
export function proxyOfUnitTests({ items }: Rubric, program: string | undefined): Rubric['proxy'] {
  const tests = items.filter((item) => item.program === program).flatMap(({ tests = [] }) => tests);
  return tests.filter(isUnitTest).flatMap((test) => unitOf(test).proxy ?? [])[0];
}

function unitOf(test: string): Rubric {
  builtInUnits ??= unitNames.map((name) => loadRubric(builtInUnitFolder(name)));
  return builtInUnits.find(({ items }) => items.some(({ tests }) => tests?.includes(test)))!;
}

/** An item that needs all its tests answers for the promises of those items of the unit whose tests it has. */
function withPromisesOf(unit: Rubric, item: RubricItem): RubricItem {
  const { tests = [], policy = 'all', points } = item;
  if (policy !== 'all' || points === 0) return item;
  const owners = tests.filter(isUnitTest).flatMap((test) => {
    const listing = unit.items.filter((each) => each.tests?.includes(test));
    return listing.length === 1 ? listing : [];
  });
  return { ...item, promises: [...new Set(owners)].flatMap(({ promises = [] }) => promises) };
}
