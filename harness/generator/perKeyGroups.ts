/**
 * Works on several keys concurrently, like Jepsen's independent/concurrent-generator. Threads are split into groups,
 * and each group works on one key and then moves on to the next.
 *
 *   threads 0 1 2 3 │ k0 k0 k0 … │ k2 k2 …          keys are numbered in the order in which
 *   threads 4 5 6 7 │ k1 k1 k1 k1 k1 … │ k3 …       they are taken
 *
 * A key is also retired after a maximum number of operations or of crashed (`info`) operations: short histories are
 * cheap to check, and the cost is exponential in the number of operations that never complete.
 *
 * With `suspendsKeys`, a key whose generator is waiting for a time is suspended. Its group moves on, and once the time
 * has come, the next group that needs a key resumes it.
 */
import { assert } from '../base/assert.ts';
import type { Op } from '../contract/event.ts';
import { withThread, splitThreads, restrictTo, type ThreadSet } from './context.ts';
import { pending, type Generator, type GeneratorContext, type Step } from './generator.ts';
import { exhausted } from './leaves.ts';

export interface KeyGroups {
  /** The number of concurrent keys, at most one per thread. Group sizes differ by at most one thread. */
  readonly groups: number;
  /** The name of key number `index`, from 0; null when there are no more keys. */
  key(index: number): string | null;
  /** The generator for one key. Its operations are assigned the key and one of the group's threads. */
  generator(key: string, index: number): Generator;
  /** Retires a key after this many operations, reduced at random by up to 10% so that keys do not all end at once. */
  readonly operationsMax?: number;
  /** Retires a key after this many `info` completions. Operations still in flight may exceed the limit. */
  readonly crashesMax?: number;
  /** Retires a key once the run has spared it (sparedKeys.ts). */
  readonly retiresSpared?: boolean;
  /** Whether a group switches to other keys while its own is waiting for a time. */
  readonly suspendsKeys?: boolean;
}

export function perKeyGroups(options: KeyGroups): Generator {
  assert(options.groups > 0, 'at least one group of threads is required');
  // The threads are not known until the first call of `next`, so the groups are formed then.
  const start: Generator = {
    next: (context) => new Keyed(options, startState(options, context)).next(context),
    update: () => start,
  };
  return start;
}

/** This many consecutive keys without an operation indicate a bug that would otherwise hang the run. */
const emptyKeysMax = 10_000;

/** A group's work on its key. */
interface Work {
  readonly key: string;
  readonly generator: Generator;
  readonly operationsLeft: number;
  readonly crashesLeft: number;
}

/** Work on a key, suspended until `untilNs`. */
interface Suspended {
  readonly work: Work;
  readonly untilNs: number;
}

interface State {
  /** The threads of each group, which are contiguous. */
  readonly groups: readonly ThreadSet[];
  /** Each group's current work: `idle` between keys, null once the keys have run out. */
  readonly work: readonly (Work | 'idle' | null)[];
  readonly suspended: readonly Suspended[];
  readonly keysTaken: number;
}

function startState(options: KeyGroups, { threads }: GeneratorContext): State {
  const groups = Math.min(options.groups, threads.length);
  return {
    groups: splitThreads(threads, groups),
    work: Array.from({ length: groups }, () => 'idle' as const),
    suspended: [],
    keysTaken: 0,
  };
}

function groupOf({ groups }: State, thread: number): number {
  return groups.findIndex((group) => group.includes(thread));
}

/** A class, because every event creates an instance (see leaves.ts). */
class Keyed implements Generator {
  private readonly options: KeyGroups;
  private readonly state: State;

  constructor(options: KeyGroups, state: State) {
    this.options = options;
    this.state = state;
  }

  next(context: GeneratorContext): Step {
    return nextStep(this.options, this.state, context);
  }

  update(context: GeneratorContext, event: Op): Generator {
    const after = afterEvent(this.state, context, event);
    return after === this.state ? this : new Keyed(this.options, after);
  }
}

/**
 * Polls the groups that have a free thread until one yields an operation, starting at a random free thread's group.
 */
function nextStep(options: KeyGroups, start: State, context: GeneratorContext): Step {
  let state = start;
  let untilNs = Infinity;
  const first = groupOf(state, context.prng.pick(context.free));
  for (let turn = 0; turn < state.groups.length; turn++) {
    const group = (first + turn) % state.groups.length;
    const restricted = restrictTo(context, state.groups[group] as ThreadSet);
    if (restricted.free.length === 0) continue;
    const polled = pollGroup(options, state, group, restricted);
    state = polled.state;
    if (polled.step.kind === 'op') return polled.step;
    if (polled.step.kind === 'pending') untilNs = Math.min(untilNs, polled.step.untilNs ?? Infinity);
  }
  if (state.work.every((work) => work === null)) return { kind: 'exhausted' };
  return pending(new Keyed(options, state), untilNs === Infinity ? undefined : untilNs);
}

/** The next step of one group, which first takes a new key if necessary. */
function pollGroup(
  options: KeyGroups,
  state: State,
  group: number,
  context: GeneratorContext,
): { readonly step: Step; readonly state: State } {
  let current = state;
  for (let skipped = 0; ; skipped++) {
    assert(skipped < emptyKeysMax, `${emptyKeysMax} consecutive keys had no operations`);
    let work = current.work[group];
    if (work === null || work === undefined) return { step: { kind: 'exhausted' }, state: current };
    if (work === 'idle') {
      const next = resumed(current, group, context) ?? takeKey(options, current, group, context);
      work = next.work[group];
      if (work === null && next.suspended.length > 0) {
        const untilNs = Math.min(...next.suspended.map((entry) => entry.untilNs));
        return { step: { kind: 'pending', rest: exhausted, untilNs }, state: current };
      }
      current = next;
      if (work === null || work === undefined || work === 'idle') continue;
    }
    const { key } = work;
    const isSpared = options.retiresSpared === true && context.spared.has(key);
    const step = (isSpared ? exhausted : work.generator).next(context);
    switch (step.kind) {
      case 'exhausted':
        current = withWork(current, group, 'idle');
        continue;
      case 'pending': {
        const waiting = advanced(work, step.rest);
        if (options.suspendsKeys !== true || step.untilNs === undefined)
          return { step, state: withWork(current, group, waiting) };
        const suspended = [...current.suspended, { work: waiting, untilNs: step.untilNs }];
        current = { ...withWork(current, group, 'idle'), suspended };
        continue;
      }
      case 'op': {
        const after = advanced(work, step.rest, { operations: 1 });
        const rest = new Keyed(options, withWork(current, group, isSpent(after) ? 'idle' : after));
        return { step: { kind: 'op', op: { key, ...withThread(step.op, context) }, rest }, state: current };
      }
    }
  }
}

/** Assigns the group a suspended key that is due; undefined if there is none. */
function resumed(state: State, group: number, { timeNs }: GeneratorContext): State | undefined {
  const at = state.suspended.findIndex(({ untilNs }) => untilNs <= timeNs);
  const due = state.suspended[at];
  return due && { ...withWork(state, group, due.work), suspended: state.suspended.toSpliced(at, 1) };
}

function takeKey(options: KeyGroups, state: State, group: number, { prng }: GeneratorContext): State {
  const index = state.keysTaken;
  const key = options.key(index);
  if (key === null) return withWork(state, group, null);
  const operationsMax = options.operationsMax ?? Infinity;
  const work: Work = {
    key,
    generator: options.generator(key, index),
    operationsLeft:
      operationsMax === Infinity ? Infinity : Math.max(1, Math.round(operationsMax * (1 - prng.next() / 10))),
    crashesLeft: options.crashesMax ?? Infinity,
  };
  return withWork({ ...state, keysTaken: index + 1 }, group, work);
}

/** Passes an event to its key's generator. Late events for retired keys are ignored. */
function afterEvent(state: State, context: GeneratorContext, event: Op): State {
  if (event.process === 'nemesis') return state;
  const threads = state.groups[groupOf(state, context.threadOf(event.process))];
  if (threads === undefined) return state;
  const after = (work: Work): Work => {
    const generator = work.generator.update(restrictTo(context, threads), event);
    const crashes = event.type === 'info' ? 1 : 0;
    return generator === work.generator && crashes === 0 ? work : advanced(work, generator, { crashes });
  };
  const group = state.work.findIndex((work) => isOn(work, event.key));
  const work = state.work[group];
  if (isOn(work, event.key)) {
    const next = after(work);
    return next === work ? state : withWork(state, group, isSpent(next) ? 'idle' : next);
  }
  const at = state.suspended.findIndex((entry) => entry.work.key === event.key);
  const entry = state.suspended[at];
  if (entry === undefined) return state;
  const next = after(entry.work);
  const suspended = isSpent(next)
    ? state.suspended.toSpliced(at, 1)
    : state.suspended.with(at, { ...entry, work: next });
  return { ...state, suspended };
}

function isOn(work: State['work'][number] | undefined, key: string | undefined): work is Work {
  return work !== null && work !== undefined && work !== 'idle' && work.key === key;
}

/** The work with its successor generator, and with operations and crashes deducted from its limits. */
function advanced(
  { key, operationsLeft, crashesLeft }: Work,
  generator: Generator,
  { operations = 0, crashes = 0 } = {},
): Work {
  return {
    key,
    generator,
    operationsLeft: operationsLeft - operations,
    crashesLeft: crashesLeft - crashes,
  };
}

function isSpent(work: Work): boolean {
  return work.operationsLeft <= 0 || work.crashesLeft <= 0;
}

/** Lists the fields explicitly: this runs on every event, and object spread is several times slower. */
function withWork(
  { groups, work: all, suspended, keysTaken }: State,
  group: number,
  work: Work | 'idle' | null,
): State {
  return { groups, work: all.map((other, at) => (at === group ? work : other)), suspended, keysTaken };
}
