/** The trials of an item that a teacher's rubric requires of a program. */
import type { RubricItem } from '../../contract/grading.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { DirectedTest } from '../../directed/directedTest.ts';
import { unmetNeeds, type Mismatch, type ProgramTraits } from '../../directed/applicable.ts';
import { faultNamed, faultsDefault } from '../../faults/index.ts';
import { filterTests, type FilteredItem } from './omissions.ts';

/** The item for a program that need not survive crashes. Its manifest must also say so. */
export function withoutCrashes(item: RubricItem): RubricItem {
  const { random } = item;
  const isCrash = (name: string): boolean =>
    ['crashes', 'disks', 'bad-disks'].includes(faultNamed(name)?.kind ?? '');
  if (random?.faults === undefined) return item;
  return { ...item, random: { ...random, faults: random.faults.filter((name) => !isCrash(name)) } };
}

/** The item's trials for a program under its graded manifest. */
export function requiredTrials(item: RubricItem, program: ProgramTraits): FilteredItem {
  return supportedTests(withPartitions(item, program), program);
}

/**
 * Drops the tests that target another data type, or that use an operation that the API lacks. `needed` has all those operations,
 * and `lacks` only those for the tests of the program's own model.
 */
export function supportedTests(
  item: RubricItem,
  program: ProgramTraits,
): FilteredItem & { readonly needed: readonly string[] } {
  const offered = Object.keys(program.profile.operations) as ActionKind[];
  const isOfModel = ({ models }: DirectedTest): boolean => models.includes(program.model.name);
  // For another model's test, an optional operation has to be declared.
  const exemptionFrom = (test: DirectedTest): Mismatch | undefined =>
    unmetNeeds(test, isOfModel(test) ? { ...program, offered } : program).find(isExemption);
  // If it is not, the rubric may be at fault, so the student does not lose the item.
  const { lacks } = filterTests(item, (test) => (isOfModel(test) ? exemptionFrom(test) : undefined));
  const filtered = filterTests(item, exemptionFrom);
  return { ...filtered, needed: filtered.lacks, lacks };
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
  const faults = program.faults.filter((fault) => faultsDefault.includes(fault));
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
