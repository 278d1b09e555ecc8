/**
 * Reachability analysis for specs with footprints: which states later operations depend on, and which operations can
 * produce them.
 *
 * All states that no remaining operation depends on are equivalent (`dead`). A configuration is a dead end if a
 * mandatory operation needs a state that is neither current nor producible in time. Look-ahead detects this long
 * before the operation is due.
 */
import { never } from '../../history/columns/operations.ts';
import { zeros } from '../graph/arrays.ts';
import { dead, grown, none, unchanged, type Automaton } from './automaton.ts';
import { OpenGroups } from './openGroups.ts';
import type { Problem } from './problem.ts';
import { Producers } from './producers.ts';
import { noDependent, Targets } from './targets.ts';
import type { Window } from './window.ts';

const unseen = 2;
const noTargets = new Int32Array(0);
/**
 * Maximum depth to follow a chain of open operations that depend on each other. The rest are assumed to be useful.
 */
const passesMax = 32;

export class Reach {
  readonly targets: Targets;
  readonly groups: OpenGroups;
  /**
   * Per number, the first mandatory operation at or after it that needs a state, or the operation count if none does.
   */
  readonly nextNeeding: Int32Array;
  /** Whether any mandatory operation avoids a state. If so, even a state that no operation needs can be useful. */
  readonly hasAvoiding: boolean;
  /** Whether look-ahead pays off from the start: most needed states are needed by few operations, or lists grow. */
  readonly paysOffEarly: boolean;
  /** Whether look-ahead can prune at all. It cannot if states grow and the spec has no `pathOf`. */
  readonly canPrune: boolean;
  private readonly window: Window;
  private readonly automaton: Automaton;
  private cachedProducers: Producers | undefined;

  constructor(problem: Problem, window: Window, automaton: Automaton) {
    const { grows, needs, avoids, stateCount } = automaton;
    const { count, code } = window;
    this.window = window;
    this.automaton = automaton;
    const targets = new Targets(automaton, grows ? targetStatesOf(problem, automaton) : noTargets, grows);
    this.targets = targets;
    const nextNeeding = zeros(count + 1);
    nextNeeding[count] = count;
    const isNeeded = new Uint8Array(stateCount);
    let distinct = 0;
    let needing = 0;
    let hasAvoiding = false;
    for (let number = count - 1; number >= 0; number--) {
      const opCode = code[number] as number;
      const needed = needs[opCode] as number;
      const avoided = avoids[opCode] as number;
      nextNeeding[number] = needed === none ? (nextNeeding[number + 1] as number) : number;
      if (needed !== none) {
        needing++;
        distinct += 1 - (isNeeded[needed] as number);
        isNeeded[needed] = 1;
        targets.addDependent(needed, number);
      }
      if (avoided !== none) {
        hasAvoiding = true;
        targets.addDependent(avoided, number);
      }
    }
    this.nextNeeding = nextNeeding;
    this.hasAvoiding = hasAvoiding;
    this.canPrune = needing > 0 && (!grows || automaton.spec.pathOf !== undefined);
    this.paysOffEarly = this.canPrune && (grows || distinct * 4 > needing);
    const isUseful = hasAvoiding ? undefined : this.usefulCodes(problem);
    this.groups = new OpenGroups(
      problem,
      (opCode) => automaton.leaves[opCode] !== unchanged && isUseful?.[opCode] !== 0,
    );
    if (hasAvoiding) addOpenTargets(this.groups, automaton, targets, count);
  }

  /** The producers of the target states. Computed lazily, because many searches never need them. */
  get producers(): Producers {
    const { window, groups, automaton, targets } = this;
    return (this.cachedProducers ??= new Producers(window, groups, automaton, targets));
  }

  /**
   * Per code, 1 if its open operations can be useful, meaning that an operation that completes after the first of
   * them starts depends on the state they leave. The state that a useful one needs becomes a target with no deadline.
   */
  private usefulCodes({ length, end, code, start }: Problem): Int32Array {
    const { window, automaton } = this;
    const isUseful = zeros(automaton.codeCount).fill(unseen);
    const first: number[] = [];
    for (let at = 0; at < length; at++) {
      const opCode = code[at] as number;
      if (end[at] !== never || isUseful[opCode] !== unseen) continue;
      isUseful[opCode] = 0;
      first.push(at);
    }
    for (let before = -1, useful = 0, pass = 0; useful > before; pass++) {
      before = useful;
      for (const at of first) {
        const opCode = code[at] as number;
        if (isUseful[opCode] === 1) continue;
        const last =
          pass === passesMax ? window.count : this.lastDependentOf(automaton.leaves[opCode] as number);
        if (last !== window.count && (last < 0 || (window.end[last] as number) < (start[at] as number)))
          continue;
        isUseful[opCode] = 1;
        useful++;
        const needed = automaton.needs[opCode] as number;
        if (needed !== none) this.targets.addDependent(needed, window.count);
      }
    }
    return isUseful;
  }

  /** The last operation that depends on state `left`, or the operation count if that cannot be determined. */
  private lastDependentOf(left: number): number {
    if (left === grown) return this.window.count;
    return left === unchanged ? noDependent : this.targets.lastDependent(left);
  }

  /** Returns the state, or `dead` if no operation from `number` on depends on a state that it leads to. */
  collapsed(state: number, number: number): number {
    return state !== dead && this.targets.lastDependent(state) < number ? dead : state;
  }
}

/** The states that any operation needs or avoids. */
function targetStatesOf({ code, length }: Problem, { needs, avoids }: Automaton): Int32Array {
  const states = zeros(2 * length);
  let count = 0;
  for (let at = 0; at < length; at++) {
    const needed = needs[code[at] as number] as number;
    const avoided = avoids[code[at] as number] as number;
    if (needed !== none) states[count++] = needed;
    if (avoided !== none) states[count++] = avoided;
  }
  return states.subarray(0, count);
}

function addOpenTargets(
  { count, code }: OpenGroups,
  { needs }: Automaton,
  targets: Targets,
  number: number,
): void {
  for (let group = 0; group < count; group++) {
    const needed = needs[code[group] as number] as number;
    if (needed !== none) targets.addDependent(needed, number);
  }
}
