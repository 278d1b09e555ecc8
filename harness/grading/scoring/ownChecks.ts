/**
 * Tells whether a directed test that did not pass has still met its own level and expectations. A run checks more than those:
 * all that the program claims, and that it recovers after the steps. Whatever is in doubt counts as not met.
 */
import { workloadNamed } from '../../../workloads/index.ts';
import { nodeBudget } from '../../checkers/budget.ts';
import type { Op } from '../../contract/event.ts';
import { guarantees, type Guarantee } from '../../contract/guarantee.ts';
import type { Gap, Results } from '../../contract/results.ts';
import { stepsIn, testsAvailability, type DirectedTest } from '../../directed/directedTest.ts';
import { History } from '../../history/columns/history.ts';
import { showsUpdate } from '../../results/evidence/updates.ts';
import { decidingVerdicts } from '../../results/standing.ts';
import { implies } from '../../verdict/levels.ts';

/** The budget of a checker's search. It is far more than the few overlapping operations of a directed test need. */
export const searchNodesMax = 100_000;

/** The levels that are read from the final reads, in a way that depends on the program's claim. */
const levelsOfFinalState: readonly Guarantee[] = ['convergence', 'no-lost-writes'];

export function meetsOwnChecks(test: DirectedTest, results: Results, ops: readonly Op[]): boolean {
  const { level } = test;
  const { problem, gaps } = results;
  // A test without a level asks for the whole claim, and one of availability for recovery too.
  if (level === undefined || testsAvailability(test) || problem !== undefined) return false;
  if (!gaps.every((gap) => followsSteps(gap, test))) return false;
  const own = decidingVerdicts(results).filter(([name]) => !isOtherLevel(name, level));
  if (own.some(([, { valid }]) => valid !== true)) return false;
  const history = History.of(ops);
  if (showsUpdate(history) === false) return false;
  return level === 'none' || holds(level, test, results, history);
}

function levelNamed(checker: string): Guarantee | undefined {
  return guarantees.find((level) => level === checker);
}

function isOtherLevel(checker: string, own: Guarantee | 'none'): boolean {
  const level = levelNamed(checker);
  return level !== undefined && own !== 'none' && !implies(own, level);
}

/** Whether the history meets the level. Only the verdicts that decided the run are read, since the simulator computes no others. */
function holds(level: Guarantee, { workload }: DirectedTest, results: Results, history: History): boolean {
  const held = decidingVerdicts(results).filter(([, { valid }]) => valid === true);
  if (held.flatMap(([name]) => levelNamed(name) ?? []).some((one) => implies(one, level))) return true;
  if (levelsOfFinalState.includes(level)) return false;
  const checker = workloadNamed(workload)!.checker(level);
  return checker?.check(history, nodeBudget(searchNodesMax)).valid === true;
}

/** Whether the missing evidence is about the time after the steps, and the test has its answer without it. */
function followsSteps({ code, coded = [] }: Gap, test: DirectedTest): boolean {
  if (code === 'no-write') return true;
  if (needsFinalReads(test)) return false;
  // A node that never responds would pass a step that accepts any outcome.
  if (code === 'no-response')
    return !stepsIn(test).some((step) => 'ask' in step && step.expect === 'anything');
  return code === 'no-final' || coded.some((reason) => reason.code === 'replicas-unread');
}

/** Whether the test's answer comes from the reads at the end of the run, and not from its own steps. */
function needsFinalReads(test: DirectedTest): boolean {
  if (test.level === 'none' || test.readsAll === true) return false;
  if (levelsOfFinalState.some((level) => level === test.level)) return true;
  const last = stepsIn(test).at(-1);
  return last === undefined || !('ask' in last) || last.ask !== 'read';
}
