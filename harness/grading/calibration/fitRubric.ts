/**
 * Adapts a teacher's rubric to the programs of the catalogue. They keep their own commands and API, as the reference
 * models do. What they do not implement is left out, since failing it would be no false failure.
 */
import type { ProgramRules, RandomRuns, Rubric, RubricItem, Text } from '../../contract/grading.ts';
import type { OptionValues } from '../../contract/system.ts';
import { unmetNeeds, type ProgramTraits } from '../../directed/applicable.ts';
import { nodesMinDefault } from '../../directed/directedTest.ts';
import { implies } from '../../verdict/levels.ts';
import type { Family } from '../catalogue/family.ts';
import { variantManifest } from '../catalogue/variant.ts';
import { declaredProgram } from '../rubrics/adapt.ts';
import { filterTests, withoutFunctions } from '../rubrics/omissions.ts';
import { rulesFor } from '../trials/plan.ts';
import { inEveryLanguage, message, type Phrase } from '../../contract/messages/index.ts';

/** An item, or one of its tests, on which no style is graded. */
export interface Untested {
  readonly item: string;
  readonly test?: string;
  readonly why: Text;
}

export interface FittedRubric {
  /** It may have no items left. */
  readonly rubric: Rubric;
  readonly untested: readonly Untested[];
}

/** The rules that say how a program is started and spoken to, rather than what is asked of it. */
const interfaceRules: readonly string[] = [
  'api',
  'build',
  'client',
  'clients',
  'deduplicates',
  'env',
  'hosts',
  'leader',
  'peerPort',
  'ports',
  'processes',
  'proto',
  'protocol',
  'proxy',
  'run',
  'sharedFolder',
  'startOrder',
  'startPauseSeconds',
  'stdin',
  'transport',
] satisfies (keyof ProgramRules)[];

export function fitRubric(rubric: Rubric, family: Family): FittedRubric {
  const program = declaredProgram(variantManifest({ family }), 'netns');
  const items: RubricItem[] = [];
  const untested: Untested[] = [];
  for (const item of rubric.items) {
    const why = whyUnfit(item, rulesFor(rubric, item), family, program);
    if (why !== undefined) {
      untested.push({ item: item.id, why: inEveryLanguage(why) });
      continue;
    }
    // The programs run on any number of nodes, and each test sets the number that it needs.
    const applicable = filterTests(item, (test) =>
      unmetNeeds(test, program).find(({ kind }) => kind !== 'nodes'),
    );
    const filtered = withoutFunctions(applicable);
    for (const test of filtered.omission.tests)
      untested.push({ item: item.id, test: test.name, why: test.why });
    if (filtered.isEmpty) continue;
    if (typeof item.policy === 'object' && filtered.omission.tests.length > 0)
      untested.push({ item: item.id, why: inEveryLanguage(message('calibrate.counts-passes')) });
    else items.push(requiringOnly(items, filtered.item));
  }
  return { rubric: withItems(rubric, items), untested };
}

function withItems(rubric: Rubric, items: readonly RubricItem[]): Rubric {
  const {
    programs = {},
    overlay: _,
    solution: __,
    starter: ___,
    descriptions: ____,
    ...common
  } = withOwnInterface(rubric);
  const tested = Object.entries(programs)
    .filter(([name]) => items.some(({ program }) => program === name))
    .map(([name, rules]) => [name, withOwnInterface(rules)] as const);
  return tested.length === 0
    ? { ...common, items }
    : { ...common, programs: Object.fromEntries(tested), items };
}

function withOwnInterface<Rules extends ProgramRules>(rules: Rules): Rules {
  const kept = Object.entries(rules).filter(([name]) => !interfaceRules.includes(name));
  const own = Object.fromEntries(kept) as Rules;
  if (rules.state === undefined) return own;
  const isAtomic = typeof rules.state === 'object' && rules.state.atomic === true;
  return { ...own, state: isAtomic ? { path: '/state', atomic: true } : '/state' };
}

/** Drops the item's references to items that were left out. */
function requiringOnly(earlier: readonly RubricItem[], item: RubricItem): RubricItem {
  const isKept = (id: string): boolean => earlier.some((other) => other.id === id);
  const { requires = [], random } = item;
  const fitted = { ...item, requires: requires.filter(isKept) };
  if (random?.crashesRequire === undefined) return fitted;
  return { ...fitted, random: { ...random, crashesRequire: random.crashesRequire.filter(isKept) } };
}

function whyUnfit(
  { guarantee, random, options }: RubricItem,
  rules: ProgramRules,
  family: Family,
  program: ProgramTraits,
): Phrase | undefined {
  const option = foreignOption({ ...rules.options, ...options }, family, program);
  if (option !== undefined) return message('calibrate.option', { option });
  if (rules.nodes !== undefined && rules.nodes < nodesMinDefault)
    return message('calibrate.few-nodes', { nodes: nodesMinDefault });
  const claimed = program.model.claim(program.options).guarantees;
  if (guarantee !== undefined && !claimed.some((level) => implies(level, guarantee)))
    return message('calibrate.guarantee', { guarantee });
  return random === undefined ? undefined : whyRunsUnfit(random, program);
}

/** A duration only says how fast a program should be, so the styles are held to it. */
const durationName = /(Ms|Interval|Timeout)$/;

/** An option whose value the family's programs do not implement, as `name=value`. */
function foreignOption(options: OptionValues, family: Family, program: ProgramTraits): Phrase | undefined {
  return Object.entries(options)
    .filter(([name]) => !durationName.test(name) && !family.toleratedOptions.includes(name))
    .filter(([name, value]) => String(value) !== String(program.options[name]))
    .map(([name, value]) => `${name}=${value}`)[0];
}

function whyRunsUnfit({ workload, faults = [] }: RandomRuns, program: ProgramTraits): Phrase | undefined {
  if (workload !== undefined && workload !== program.model.workloads[0])
    return message('calibrate.workload', { workload });
  const fault = faults.find((name) => !program.faults.includes(name));
  return fault === undefined ? undefined : message('calibrate.fault', { fault });
}
