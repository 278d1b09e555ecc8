/** Which tests restart nodes, and whether a program has shown that it does not survive that. */
import type { GradedTrial } from '../../contract/grading.ts';
import { faultsIn } from '../../directed/directedTest.ts';
import { namedTests } from '../../directed/index.ts';
import type { Finding } from './findings.ts';

/** The simplest test of durability. A program that fails it may go wrong in any way after a restart. */
export const restartTest = 'forgets-after-kill';

const testsThatKill = new Set(
  namedTests.filter((test) => faultsIn(test).includes('kill')).map(({ name }) => name),
);

export function killsNodes({ name }: Pick<GradedTrial, 'name'>): boolean {
  return testsThatKill.has(name);
}

/** Whether the program has lost points for forgetting its data at a restart. */
export function forgetsData(program: string | undefined, findings: readonly Finding[]): boolean {
  return findings
    .filter(
      ({ source, record }) => source.program === program && source.points > 0 && record.name === restartTest,
    )
    .some(({ trial, isExcused }) => trial.outcome === 'violated' && !isExcused);
}
