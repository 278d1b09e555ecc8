/**
 * Matches a stack's obstacles to its open pops. An open pop can remove any one obstacle at any moment after its start, so
 * a matching exists if and only if, by each deadline, at least as many open pops have started as obstacles are due.
 */
import { sizeOf, type Span, type Stack } from './stackElements.ts';
import { layersOf, type Deadline, type Layers, type Obstacle } from './stackLayers.ts';

/** More obstacles are due by `deadline` than open pops have started. */
export interface Shortage {
  readonly kind: 'shortage';
  readonly deadline: Deadline;
  /** One more than `openPops`, sorted by deadline. */
  readonly obstacles: readonly Obstacle[];
  readonly openPops: readonly Span[];
}

/** A proof that a stack is not linearizable. */
export type Fault = Exclude<Layers, { readonly kind: 'ordered' }> | Shortage;

/** Without open pops, a stack that has no fault is linearizable. */
export function faultOf(stack: Stack, layers: Layers = layersOf(stack)): Fault | undefined {
  return layers.kind === 'ordered' ? shortageOf(stack, layers.obstacles, 'latest') : layers;
}

function shortageOf(
  stack: Stack,
  given: readonly Obstacle[],
  by: 'soonest' | 'latest',
): Shortage | undefined {
  const obstacles = [...given].sort((a, b) => a[by].moment - b[by].moment);
  const at = obstacles.findIndex((one, index) => (stack.openPops[index]?.start ?? Infinity) > one[by].moment);
  const deadline = obstacles[at]?.[by];
  if (!deadline) return undefined;
  const openPops = stack.openPops.slice(0, at);
  return { kind: 'shortage', deadline, obstacles: obstacles.slice(0, at + 1), openPops };
}

/** Limits the operations peeled by all attempts together, to a few seconds. */
const workMax = 2_000_000;
/** A short history is left to the search much sooner. */
const attemptsPerOperation = 4;

/**
 * Looks for an order in which the open pops remove all obstacles in time; false only means that none was found. Where too
 * few have started, some pop must wait for the next one. That may put further leftovers in its way, so this backtracks.
 */
export function findsOrder(given: Stack, givenLayers: Layers): boolean {
  const pending = [(): Stack => given];
  const size = sizeOf(given) + 1;
  const attemptsMax = Math.max(2, Math.min(attemptsPerOperation * size, workMax / size));
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    const stack = pending.pop()?.();
    if (!stack) break;
    const layers = stack === given ? givenLayers : layersOf(stack);
    if (layers.kind !== 'ordered' || faultOf(stack, layers)) continue;
    const shortage = shortageOf(stack, layers.obstacles, 'soonest');
    if (!shortage) return true;
    // Without a fault, there are enough open pops in all.
    const { start } = stack.openPops[shortage.openPops.length] as Span;
    const canWait = layers.obstacles
      .filter(({ soonest, latest }) => soonest.moment < start && start <= latest.moment)
      .sort((a, b) => a.soonest.moment - b.soonest.moment);
    // The pop that has the shortest wait is tried first.
    for (const pop of new Set(canWait.map(({ soonest }) => soonest.pop)))
      pending.push(() => postponed(stack, pop, start));
  }
  return false;
}

function postponed(stack: Stack, pop: Span, start: number): Stack {
  const later = { ...pop, start };
  return {
    ...stack,
    elements: stack.elements.map((element) => (element.pop === pop ? { ...element, pop: later } : element)),
    empties: stack.empties.map((empty) => (empty === pop ? later : empty)),
  };
}
