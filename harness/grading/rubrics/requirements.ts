/**
 * Requirements that a teacher's rubric imposes on every program, regardless of its submission.json. The baseline is
 * the model's claim under the rubric's options. A program may claim more, and may choose its data type, but it cannot
 * claim less.
 */
import type { OptionValues } from '../../contract/system.ts';
import type { ProgramRules, RubricItem } from '../../contract/grading.ts';
import { orElse } from '../../base/orElse.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { Manifest } from '../../contract/submission.ts';
import { nodesMinDefault, sendsDuplicates, type DirectedTest } from '../../directed/directedTest.ts';
import { directedTestNamed } from '../../directed/index.ts';
import { unmetNeeds, type Mismatch, type ProgramTraits } from '../../directed/applicable.ts';
import { faultNamed, faultsDefault } from '../../faults/index.ts';
import { implies } from '../../verdict/levels.ts';
import { declaredProgram } from './adapt.ts';
import { fieldsUnderModel } from './fit.ts';
import { filterTests, type FilteredItem } from './omissions.ts';

/** The manifest fields that the item requires. `rules.options` includes the item's options. */
export function requiredFields(given: Manifest, rules: ProgramRules, item: RubricItem): Partial<Manifest> {
  const adapted = fieldsUnderModel(given, rules.model ?? given.model);
  const declared = { ...given, ...adapted };
  const { options = {}, nodes, ...overrides } = rules;
  const retries =
    item.tests?.some((name) => sendsDuplicates(directedTestNamed(name) ?? { steps: [] })) === true;
  const isTooSmall =
    nodes === undefined && item.random !== undefined && (declared.nodes ?? nodesMinDefault) < nodesMinDefault;
  const fields = {
    ...adapted,
    ...(declared.durable === false && { durable: true }),
    ...(declared.random !== undefined && item.random !== undefined && { random: {} }),
    ...(retries && { deduplicates: true }),
    ...(isTooSmall && { nodes: nodesMinDefault }),
    ...overrides,
  };
  const manifest = { ...declared, ...fields, ...(nodes !== undefined && { nodes }) };
  return { ...fields, ...(declared.options && { options: allowedOptions(manifest, options, item) }) };
}

/** The item for a program that need not survive crashes. Its manifest must also say so. */
export function withoutCrashes(item: RubricItem): RubricItem {
  const { random } = item;
  const isCrash = (name: string): boolean => ['crashes', 'disks'].includes(faultNamed(name)?.kind ?? '');
  if (random?.faults === undefined) return item;
  return { ...item, random: { ...random, faults: random.faults.filter((name) => !isCrash(name)) } };
}

/**
 * The manifest's options, minus any that would make the item easier. Directed tests define their own guarantee and
 * faults, so this only affects items with random runs.
 */
function allowedOptions(
  manifest: Manifest,
  fixed: OptionValues,
  { random, guarantee }: RubricItem,
): OptionValues {
  const { options: declared = {} } = manifest;
  if (random === undefined) return declared;
  // Returns undefined if the options conflict.
  const claimWith = (options: OptionValues): Claims | undefined =>
    orElse(
      () => claimsOf(declaredProgram({ ...manifest, options: { ...options, ...fixed } }, 'netns')),
      undefined,
    );
  const standard = claimWith({});
  const required = standard && { ...standard, ...(guarantee !== undefined && { guarantees: [] }) };
  const isSufficient = (options: OptionValues): boolean => covers(claimWith(options), required);
  if (required === undefined || isSufficient(declared)) return declared;
  let allowed: OptionValues = {};
  for (const [name, value] of Object.entries(declared))
    if (isSufficient({ ...allowed, [name]: value })) allowed = { ...allowed, [name]: value };
  return allowed;
}

type Claims = ReturnType<typeof claimsOf>;

function claimsOf({ model, options, faults: applicable }: ProgramTraits) {
  const faults = applicable.filter((fault) => faultsDefault.includes(fault));
  return { guarantees: model.claim(options).guarantees, faults };
}

function covers(offered: Claims | undefined, required: Claims | undefined): boolean {
  if (offered === undefined || required === undefined) return false;
  return (
    required.guarantees.every((level) => offered.guarantees.some((claimed) => implies(claimed, level))) &&
    required.faults.every((fault) => offered.faults.includes(fault))
  );
}

/** The item's trials for a program whose manifest has the required fields. */
export function requiredTrials(item: RubricItem, program: ProgramTraits): FilteredItem {
  return supportedTests(withPartitions(item, program), program);
}

/** Drops the tests that target another data type, or that use an operation that the API lacks. */
export function supportedTests(item: RubricItem, program: ProgramTraits): FilteredItem {
  const offered = Object.keys(program.profile.operations) as ActionKind[];
  const isOfModel = ({ models }: DirectedTest): boolean => models.includes(program.model.name);
  // For another model's test, an optional operation has to be declared.
  const exemptionFrom = (test: DirectedTest): Mismatch | undefined =>
    unmetNeeds(test, isOfModel(test) ? { ...program, offered } : program).find(isExemption);
  // If it is not, the rubric may be at fault, so the student does not lose the item.
  const { lacks } = filterTests(item, (test) => (isOfModel(test) ? exemptionFrom(test) : undefined));
  return { ...filterTests(item, exemptionFrom), lacks };
}

/**
 * Whether the mismatch exempts the program from the test. A test sets the options it needs and checks its own
 * guarantee, but it cannot change the program's data type or operations.
 */
function isExemption(mismatch: Mismatch): boolean {
  return mismatch.kind === 'option' ? mismatch.name === 'type' : mismatch.kind === 'operation';
}

/**
 * The default faults omit partitions if the program's links cannot be cut. Request them explicitly, so that the item
 * is withheld instead.
 */
function withPartitions(item: RubricItem, program: ProgramTraits): RubricItem {
  const { faults } = claimsOf(program);
  const { random } = item;
  if (
    random === undefined ||
    random.faults !== undefined ||
    program.nodes === 1 ||
    faults.includes('partition')
  )
    return item;
  return { ...item, random: { ...random, faults: ['partition', ...faults] } };
}
