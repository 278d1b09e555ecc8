/**
 * A directed test: operations and faults in an order that forces one mistake to show, on a fast program as on a slow one. It
 * is plain data. Each step begins when the one before it has ended, so nothing depends on luck.
 *
 * Nodes are numbers. Where somebody leads, number 1 is whoever led at the start; else number 1 is n1.
 */
import type { Guarantee, OptionValues } from '../../nodes/kernel/model.ts';
import type { Json } from '../../nodes/kernel/wire.ts';
import type { Boundary } from '../contract/breakpoint.ts';

export interface DirectedTest {
  readonly name: string;
  /** What a program does that has it, in a sentence without a subject: `answers reads from its own memory`. */
  readonly mistake: string;
  /** The models whose programs it is made for. */
  readonly models: readonly string[];
  /** How many nodes it takes; `nodesUsual` when absent. */
  readonly nodesMin?: number;
  /** Whose operations are used, and whose checkers judge. */
  readonly workload: string;
  /**
   * The level that the mistake breaks: judged even where it is not claimed. `none`: only what is expected of operations is
   * judged. Absent where it is about whatever is claimed.
   */
  readonly level?: Guarantee | 'none';
  /** The steps read all that it is about. What other nodes answer in the end may be wrong for another reason. */
  readonly readsAll?: true;
  /** What it needs of the options of the model, as far as that has them. */
  readonly options?: OptionValues;
  readonly steps: readonly Step[];
}

export const nodesUsual = 3;

export type Step = Ask | Repeat | Start | Stop | Sweep | Wait;

/** An operation of the workload. */
export interface Ask {
  readonly ask: string;
  /** Default: `x`; null for operations without one. */
  readonly key?: string | null;
  readonly value?: Json;
  /** The node that is asked. `each`: all of them, one after the other. */
  readonly at: number | 'each' | AnyOf;
  /** Each node has a client of its own. This is the number of another one that asks instead. */
  readonly by?: number;
  readonly expect?: Expectation;
  /** Why that is expected, as the end of a sentence: `a majority was out of reach`. */
  readonly since?: string;
  /** A read is repeated until it answers this, for as long as replicas may take to agree. */
  readonly until?: Json;
  /** The next step does not wait for its end. */
  readonly isLeftOpen?: true;
  /** Starts faults in the middle of the operation, after a message of node 1. `each` is the boundary of the sweep's round. */
  readonly interrupt?: { readonly after: Boundary | 'each'; readonly by: readonly Start[] };
}

/**
 * Steps that are repeated on fresh keys, once for each message boundary of the operation that is interrupted after `each`.
 * The first step must succeed at `any` node: leaders change between rounds, and this finds the next one.
 */
export interface Sweep {
  readonly sweep: readonly Exclude<Step, Sweep>[];
  /** No round starts after this time. */
  readonly seconds: number;
}

/** They are asked in turn until one has done it: all nodes, or all but number 1. */
export type AnyOf = 'any' | 'others';

/**
 * - `done`: asked again until it succeeds; a test in which it never does shows nothing. The default;
 * - `answer`: the same, and the program is wrong if it never succeeds;
 * - `refusal`: asked once, and wrong if it succeeds;
 * - `anything`: asked once. What is answered is judged like any other operation.
 */
export type Expectation = 'done' | 'answer' | 'refusal' | 'anything';

/** The operation with this value comes once more, as the same request: only where nodes are to notice that. */
export interface Repeat {
  readonly repeat: Json;
  readonly at: number | AnyOf;
}

/** A fault (harness/faults) begins. Other members are its parameters, with numbers for nodes. */
export interface Start {
  readonly start: string;
  readonly nodes?: Group;
  /** Of a partition: only messages from these nodes to those are cut. */
  readonly from?: Group;
  readonly to?: Group;
  readonly mode?: 'hold' | 'drop' | 'reset';
  readonly offsetMs?: number;
  /** Of slow links: all of them, and how much later messages arrive. */
  readonly target?: 'all';
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly bytesPerSecond?: null;
}

/** Nodes by their numbers; `others`: all but number 1. */
export type Group = readonly number[] | 'all' | 'others';

/** All that is left of a fault ends: killed nodes are started again, links pass. */
export interface Stop {
  readonly stop: string;
  /** Only what began first of it ends. */
  readonly isFirst?: true;
}

/** So many milliseconds, or until replicas have exchanged what they have, or until all operations have ended. */
export interface Wait {
  readonly wait: number | 'exchange' | 'answers';
}

/** Its steps, with those inside sweeps and interruptions. */
export function stepsIn({ steps }: Pick<DirectedTest, 'steps'>): readonly Step[] {
  return steps
    .flatMap((step) => ('sweep' in step ? step.sweep : [step]))
    .flatMap((step) => [step, ...(('ask' in step ? step.interrupt?.by : undefined) ?? [])]);
}

/** Whether it sends requests twice. */
export function repeats(test: Pick<DirectedTest, 'steps'>): boolean {
  return stepsIn(test).some((step) => 'repeat' in step);
}

/** The faults of a test, by their names. */
export function faultsIn(test: Pick<DirectedTest, 'steps'>): readonly string[] {
  return [...new Set(stepsIn(test).flatMap((step) => ('start' in step ? [step.start] : [])))];
}
