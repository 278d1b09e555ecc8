/**
 * A directed test is a fixed sequence of operations and faults that exposes one specific bug, however fast or slow
 * the program is. It is plain data. Each step starts when the previous one has finished, so the outcome does not
 * depend on luck.
 *
 * Nodes are referred to by number. If the system has a leader, node 1 is the initial leader, or each node in turn if
 * that is unknown (attempts.ts). Otherwise it is n1.
 */
import type { Guarantee } from '../contract/guarantee.ts';
import type { Message } from '../contract/messages/index.ts';
import type { OptionValues } from '../contract/system.ts';
import type { RuleName } from '../contract/statement.ts';
import type { Symptom } from '../contract/symptom.ts';
import type { Json } from '../base/json.ts';
import type { Boundary } from '../contract/breakpoint.ts';
import type { ClockOrder } from '../checkers/clockOrder.ts';
import type { Bound } from '../checkers/expectations.ts';
import type { InvariantName } from '../checkers/raft/finding.ts';

export interface DirectedTest {
  readonly name: string;
  /** The bug, as a sentence without its subject: `answers reads from its own memory`. */
  readonly mistake: Message;
  /** The symptoms that show the bug. Any other belongs to a different one. Default: all but `incidental`. */
  readonly shownBy?: readonly Symptom[];
  /** The symptom that is the bug itself. A rubric's item with this test pays for it, in whichever test it is seen. */
  readonly owns?: Symptom;
  /**
   * Only a unit's test has this: the rules that it needs, but that are not its subject. If a promise with such a rule explains why a step has
   * failed, the item that made the promise pays (checkers/promises/testJudge.ts).
   */
  readonly reliesOn?: readonly RuleName[];
  /** The models that get the test by default. By name, it runs on any program that has its operations. */
  readonly models: readonly string[];
  /** The minimum number of nodes. Default: `nodesMinDefault`. */
  readonly nodesMin?: number;
  /** The workload that supplies the operations and checkers. */
  readonly workload: string;
  /**
   * The level that the bug violates, checked even if it is not claimed. With `none`, only the per-operation
   * expectations are checked. If absent, the claimed levels are checked.
   */
  readonly level?: Guarantee | 'none';
  /** With level `none`: what a program must claim for the expectations to apply to it. */
  readonly presumes?: Guarantee;
  /** The invariants on sampled states that the bug breaks. Any other that breaks in this test is a different bug. */
  readonly invariants?: readonly InvariantName[];
  /** The steps include all relevant reads. Final reads at other nodes could be wrong for an unrelated reason. */
  readonly readsAll?: true;
  /** A unit's statement makes n1 the first leader. So the test looks for no other, and is played once. */
  readonly isLeaderGiven?: true;
  /** Writes need not succeed after its faults, since other tests of its unit demand that. */
  readonly waivesRecovery?: true;
  /** The model options that the test requires. Options that the model lacks are ignored. */
  readonly options?: OptionValues;
  readonly steps: readonly Step[];
}

export const nodesMinDefault = 3;

export type Step = OperationStep | Call | Repeat | Start | Stop | Sweep | Turns | Wait | Renumber | Hold;

/**
 * - `virtual-time`: no node starts later than the others because the machine is slow.
 * - `sizes-passed`: the nodes are told the test's `r` and `w`. A manifest may have its own instead.
 */
export type RunCondition = 'virtual-time' | 'sizes-passed';

/** An operation of the workload. */
export interface OperationStep {
  readonly ask: string;
  /** Default: `x`. Null for operations without a key. */
  readonly key?: string | null;
  readonly value?: Json;
  /** The target node. With `each`, every node in turn. */
  readonly at: number | 'each' | AnyOf;
  /** The number of the client that sends the request. Default: the target node's own client. */
  readonly by?: number;
  readonly expect?: Expectation;
  /** Why the outcome is expected, as the end of a sentence: `a majority was out of reach`. */
  readonly since?: Message;
  /** Repeats a read until it returns this value, for as long as replicas may take to converge. */
  readonly until?: Json;
  /** Lets a counter's value differ from `until` in one direction. */
  readonly bound?: Bound;
  /**
   * A deadline that replaces the program's pace, and by which the node has to respond. For a `repair`, it counts from the last
   * update or the end of the last fault, and only a read that starts after it can miss it. Otherwise it counts from the step's start.
   */
  readonly withinMs?: number;
  /** How the vector clock in a write's response must compare to those that the writes of these values returned. */
  readonly clock?: { readonly is: ClockOrder; readonly to: readonly Json[] };
  /** An optional field that the request leaves out, so that the program has to use its default. */
  readonly omits?: string;
  /** Replaces the consistency level that the run's options give the request. */
  readonly level?: string;
  /** Its consistency level decides what is expected, and so is recorded with that. */
  readonly dependsOnLevel?: true;
  /** A read of what a storage node has logged. Its read route may show a write only once the leader has confirmed it. */
  readonly isOfLog?: true;
  /**
   * A read that must be fresh at once, like one that expects `anything`, unless a node has already been late to show its own
   * write. Other reads wait for the last write to appear (lateReads.ts).
   */
  readonly isPrompt?: true;
  /** A write whose outcome is recorded as unknown, because other tests judge whether it may be acknowledged. */
  readonly isUnjudged?: true;
  /**
   * `withinMs` is when a request that is sent has to succeed. One that was sent earlier may have gone to the former leader,
   * so its failure proves nothing, however late it comes.
   */
  readonly awaitsFailover?: true;
  /** It is skipped in a run that does not meet this. */
  readonly onlyIf?: RunCondition;
  /** It gets no second attempt. */
  readonly isSentOnce?: true;
  /** It is skipped unless the previous operation succeeded, and returned its `until`. */
  readonly needsSuccess?: true;
  /**
   * Replaces the test's remaining steps if no attempt succeeds: another way to see the same property. It may use only operations
   * that the other steps use.
   */
  readonly otherwise?: readonly Step[];
  /** It only adds volume, and is skipped once such steps have failed or taken long. */
  readonly isFiller?: true;
  /** The next step starts without waiting for this one to complete. */
  readonly isLeftOpen?: true;
  /** Replaces the client's timeout, for a request that only has to arrive. */
  readonly timeoutMs?: number;
  /**
   * Starts or stops faults in the middle of the operation, after a message to or from node 1. `each` is the boundary of the
   * sweep's current round.
   */
  readonly interrupt?: { readonly after: Boundary | 'each'; readonly by: readonly (Start | Stop)[] };
}

/**
 * Steps that are repeated on fresh keys, once for each message boundary of the operation that is interrupted after `each`.
 * The first step must succeed at `any` node: leaders change between rounds, and this finds the next one.
 */
export interface Sweep {
  readonly sweep: readonly Exclude<Step, Sweep | Turns>[];
  /** No round starts after this time. */
  readonly seconds: number;
}

/**
 * Applies a fault to each node in turn, except a leader that the system never replaces. Meanwhile the steps go to the other
 * nodes, whatever their `at`.
 */
export interface Turns {
  readonly withoutEachNode: Start;
  /** Spares any leader, so that the test needs no failover. */
  readonly sparesLeader?: true;
  /** Only the first turn is played, so that the test does not depend on how its node recovers. */
  readonly isOnce?: true;
  /** The fault of that one turn is not ended. */
  readonly staysAway?: true;
  readonly steps: readonly OperationStep[];
}

/** Nodes that are tried in turn until one succeeds: all of them, all except node 1, or those listed. */
export type AnyOf = 'any' | 'others' | readonly number[];

/**
 * - `done` (default): retried until it succeeds. If it never does, the test is inconclusive.
 * - `answer`: retried likewise, but the test fails if it never succeeds.
 * - `eventually`: retried for several elections. If it never succeeds, or never returns `until`, the test's
 *   situation has not arisen.
 * - `repair`: a read of what only repair can have brought there. The test fails if it never returns `until`.
 * - `result`: a read that is retried like an `answer`. The test also fails unless its first result is `until`.
 * - `refusal`: sent once, and the test fails if it succeeds. With `until`, it fails only if the read returns that value. Behind
 *   a proxy, it counts only at `any` node.
 * - `anything`: sent once. The response is checked like that of any other operation.
 */
export type Expectation = 'done' | 'answer' | 'eventually' | 'repair' | 'result' | 'refusal' | 'anything';

/** A request that is no operation of the workload. Only the status of its response is checked. It is skipped behind a proxy. */
export interface Call {
  /** The path. */
  readonly call: string;
  /** With a body the request is a POST, and otherwise a GET. */
  readonly body?: Json;
  readonly at: number;
  /** With `error`, anything but a success will do. */
  readonly status: number | 'error';
  readonly since: Message;
  readonly timeoutMs: number;
}

/**
 * Resends the identical request for the operation with this value. Only for systems that must deduplicate requests.
 */
export interface Repeat {
  readonly repeat: Json;
  readonly at: number | AnyOf;
}

/** Starts a fault (harness/faults). The other fields are its parameters, with nodes given by number. */
export interface Start {
  readonly start: string;
  /** A name by which a later step can stop it. */
  readonly as?: string;
  readonly nodes?: Group;
  /** For a one-way partition: only messages from the `from` nodes to the `to` nodes are cut. */
  readonly from?: Group;
  readonly to?: Group;
  readonly mode?: 'hold' | 'silent' | 'drop' | 'reset';
  readonly offsetMs?: number;
  /** For `kill`: the node restarts without its data. */
  readonly erases?: true;
  /** For `slow`: all links, or those from `from` to `to`, on which later messages then overtake the delayed ones. */
  readonly target?: 'all';
  readonly delayMs?: number;
  readonly jitterMs?: number;
  readonly bytesPerSecond?: null;
}

/** Nodes by number. `others` means all except node 1. */
export type Group = readonly number[] | 'all' | 'others';

/** Stops every active instance of a fault: killed nodes are restarted and links are restored. */
export interface Stop {
  readonly stop: string;
  /** Stops only the oldest instance. */
  readonly isFirst?: true;
  /** Stops only the instances that were started with this name. */
  readonly as?: string;
}

/**
 * Waits for a number of milliseconds, for replicas to synchronize (`exchange`), for all operations to complete
 * (`answers`), or until any election timer must have expired (`timeout`). That time is estimated from how long the first
 * `eventually` operation at the `others` took.
 */
export interface Wait {
  readonly wait: number | 'exchange' | 'answers' | 'timeout';
  /** For `timeout`: the part of it to wait for. Default: 1. */
  readonly share?: number;
  /** For milliseconds that stand for an election timeout or a heartbeat: they are stretched for a slow program. */
  readonly isPaced?: true;
}

/** The current leader becomes node 1. The other nodes keep their order, so a replaced leader becomes node 2. */
export interface Renumber {
  readonly renumber: 'leader';
}

/** Holds all messages to and from a node once its traffic, counted from now, reaches a boundary. Null releases them. */
export interface Hold {
  readonly hold: { readonly node: number; readonly after: Boundary } | null;
}

/** A test's steps, including those inside sweeps, turns and interruptions. */
export function stepsIn({ steps }: Pick<DirectedTest, 'steps'>): readonly Step[] {
  return steps
    .flatMap((step): readonly Step[] => ('sweep' in step ? step.sweep : [step]))
    .flatMap((step) => ('withoutEachNode' in step ? [step.withoutEachNode, ...step.steps] : [step]))
    .flatMap((step) => [step, ...(('ask' in step ? step.interrupt?.by : undefined) ?? [])]);
}

/** The faults in force after a step, oldest first. It is the same list if the step neither starts nor stops one. */
export function faultsAfter(step: Step, faults: readonly Start[]): readonly Start[] {
  if ('start' in step) return [...faults, step];
  if (!('stop' in step)) return faults;
  const matching = faults.filter(({ start, as }) => start === step.stop && (step.as ?? as) === as);
  const stopped = step.isFirst === true ? matching.slice(0, 1) : matching;
  return faults.filter((fault) => !stopped.includes(fault));
}

/** Whether a request that is not served is the mistake that a test looks for. Other tests only need it to be served. */
export function testsAvailability(test: Pick<DirectedTest, 'steps' | 'level'>): boolean {
  return test.level === 'none' && stepsIn(test).some((step) => 'ask' in step && step.expect === 'answer');
}

/** A history is judged in full despite these, so they say nothing about most tests' bugs. */
const incidental: readonly Symptom[] = ['aborted-read', 'misordered-read'];

export function isShownBy({ shownBy }: Pick<DirectedTest, 'shownBy'>, symptom: Symptom): boolean {
  return shownBy?.includes(symptom) ?? !incidental.includes(symptom);
}

/** Whether a test has to tell a lost write from a stale read, and so looks for a write that a read has missed. */
export function looksAgain({ shownBy = [] }: Pick<DirectedTest, 'shownBy'>): boolean {
  return shownBy.includes('lost-write') && !shownBy.includes('stale-read');
}

/** Whether a test sends duplicate requests. */
export function sendsDuplicates(test: Pick<DirectedTest, 'steps'>): boolean {
  return stepsIn(test).some((step) => 'repeat' in step);
}

/** The names of the faults that a test uses. */
export function faultsIn(test: Pick<DirectedTest, 'steps'>): readonly string[] {
  const steps = stepsIn(test).flatMap((step) => ('ask' in step ? (step.otherwise ?? []) : [step]));
  return [...new Set(steps.flatMap((step) => ('start' in step ? [step.start] : [])))];
}
