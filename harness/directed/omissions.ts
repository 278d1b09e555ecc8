/**
 * The steps that a directed test can do without, when it has failed on one key. The expectations for that key must stay valid, so
 * that a correct program passes the shorter test too. Keys are independent, and so each other key is left out whole or not at all.
 */
import { faultsAfter, type DirectedTest, type OperationStep, type Start, type Step } from './directedTest.ts';

export interface Failed {
  /** As the test names it. */
  readonly key: string;
  /** Then the test's first operation finds out who leads, and its faults may replace the leader. */
  readonly hasLeader: boolean;
}

/** Each attempt after the first has keys of its own (attempts.ts). */
export function keyInTest(keyInHistory: string): string {
  return keyInHistory.replace(/-try\d+$/, '');
}

export function omissibleKeys(test: DirectedTest, failed: Failed): readonly string[] {
  const { steps } = test;
  const operations = steps.filter(isOperation);
  if (!operations.some((step) => keyOf(step) === failed.key)) return [];
  const needed = new Set([failed.key, ...keysOfNestedSteps(steps)]);
  if (failed.hasLeader) needed.add(keyOf(operations[0]!));
  for (const [at, step] of steps.entries()) {
    if (!isOperation(step)) continue;
    const next = steps.slice(at + 1).find(isOperation);
    const isCondition = next?.needsSuccess === true && keyOf(next) !== keyOf(step);
    if (!isPlain(step) || isCondition || mayPromptRepair(test, at, failed.key)) needed.add(keyOf(step));
  }
  return [...new Set(operations.map(keyOf))].filter((key) => key !== noKey && !needed.has(key));
}

/** The indexes of the steps on these keys. Without a leader, also of the faults that are over before any other operation. */
export function stepsOnKeys(
  { steps }: DirectedTest,
  keys: readonly string[],
  failed: Failed,
): readonly number[] {
  const isOnKeys = (step: Step): boolean => isOperation(step) && keys.includes(keyOf(step));
  const firstKept = steps.findIndex((step) => !isOnKeys(step) && !isFaultOrWait(step));
  const idleEnd = failed.hasLeader || keys.length === 0 ? 0 : lastCalm(steps.slice(0, firstKept));
  return [...steps.keys()].filter((at) => at < idleEnd || isOnKeys(steps[at]!));
}

export function withoutSteps(test: DirectedTest, omitted: readonly number[] = []): DirectedTest {
  return omitted.length === 0
    ? test
    : { ...test, steps: test.steps.filter((_, at) => !omitted.includes(at)) };
}

/** Stands for the only object of a workload without keys. */
const noKey = '';

function keyOf({ key = 'x' }: OperationStep): string {
  return key ?? noKey;
}

function isOperation(step: Step): step is OperationStep {
  return 'ask' in step;
}

function isFaultOrWait(step: Step): boolean {
  return 'start' in step || 'stop' in step || 'wait' in step;
}

function keysOfNestedSteps(steps: readonly Step[]): readonly string[] {
  return steps.flatMap((step) => {
    if ('withoutEachNode' in step) return step.steps.map(keyOf);
    if ('sweep' in step) return step.sweep.filter(isOperation).map(keyOf);
    return isOperation(step) ? (step.otherwise ?? []).filter(isOperation).map(keyOf) : [];
  });
}

/** False for a step that waits for an election, looks for a node that serves, or changes the course of the test. */
function isPlain({ at, expect, interrupt, otherwise, isLeftOpen }: OperationStep): boolean {
  const isAtGivenNode = typeof at === 'number' || at === 'each';
  return isAtGivenNode && expect !== 'eventually' && (interrupt ?? otherwise ?? isLeftOpen) === undefined;
}

/**
 * Whether a step is an update between the end of a fault and a read of the key. A correct program may pass on what a node has
 * missed only when something is written.
 */
function mayPromptRepair({ steps, level }: DirectedTest, at: number, key: string): boolean {
  const isOnKey = (step: Step): step is OperationStep => isOperation(step) && keyOf(step) === key;
  const isChange = (step: Step): boolean =>
    'start' in step || 'stop' in step || (isOnKey(step) && step.ask !== 'read');
  const lastChange = steps.slice(0, at).findLast(isChange);
  const next = steps.slice(at + 1).find(isOnKey);
  // A level is also checked against the final reads.
  const isReadNext = next === undefined ? level !== 'none' : next.ask === 'read';
  const isUpdate = (steps[at] as OperationStep).ask !== 'read';
  return isUpdate && lastChange !== undefined && 'stop' in lastChange && isReadNext;
}

/** The number of steps after which, for the last time, a fault has ended and none is active. */
function lastCalm(steps: readonly Step[]): number {
  let active: readonly Start[] = [];
  let calm = 0;
  for (const [at, step] of steps.entries()) {
    active = faultsAfter(step, active);
    if ('stop' in step && active.length === 0) calm = at + 1;
  }
  return calm;
}
