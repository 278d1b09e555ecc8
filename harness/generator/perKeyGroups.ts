/**
 * Several keys at a time: the threads are dealt out into groups, each group works on one key, and goes on to the next
 * key when it is done with it (Jepsen's independent/concurrent-generator).
 *
 *   threads 0 1 2 3 │ k0 k0 k0 … │ k2 k2 …          keys are numbered in the order in which
 *   threads 4 5 6 7 │ k1 k1 k1 k1 k1 … │ k3 …       they are taken
 *
 * A key also ends after a number of operations or of crashed operations (`info`): checking a key's history costs
 * little while it is short, and is exponential in the operations that stay open for ever.
 *
 * A key whose generator waits for a time can be laid aside meanwhile (`takesTurns`): its group goes on to another key,
 * and whichever group needs a key when the time has come takes it up again.
 */
import { assert } from '../../nodes/kernel/assert.ts';
import type { Op } from '../contract/event.ts';
import { assigned, dealOut, within, type ThreadSet } from './context.ts';
import { pending, type Generator, type GeneratorContext, type Step } from './generator.ts';
import { exhausted } from './leaves.ts';

export interface KeyGroups {
  /** How many keys are worked on at a time; at most one per thread. Sizes of groups differ by at most one thread. */
  readonly groups: number;
  /** The name of key number `index`, from 0; null when there are no more keys. */
  key(index: number): string | null;
  /** What is done to a key. Its operations get the key, and a thread of the group. */
  generator(key: string, index: number): Generator;
  /** A key ends after so many operations, less up to a tenth (drawn), so that keys do not end all at once. */
  readonly operationsMax?: number;
  /** A key ends when so many of its operations ended in info. (Those still in flight then may add to it.) */
  readonly crashesMax?: number;
  /** Whether a group works on other keys while its own one waits for a time. */
  readonly takesTurns?: boolean;
}

export function perKeyGroups(options: KeyGroups): Generator {
  assert(options.groups > 0, 'at least one group of threads is required');
  // The threads are known, and dealt out, when the first operation is asked for.
  const start: Generator = {
    next: (context) => new Keyed(options, startState(options, context)).next(context),
    update: () => start,
  };
  return start;
}

/** So many keys in a row without any operation are a mistake, which would otherwise hang the run. */
const emptyKeysMax = 10_000;

/** A group's work on its key. */
interface Work {
  readonly key: string;
  readonly generator: Generator;
  readonly operationsLeft: number;
  readonly crashesLeft: number;
}

/** Work on a key that nobody goes on with before its time. */
interface LaidAside {
  readonly work: Work;
  readonly untilNs: number;
}

interface State {
  /** The threads of each group: neighbours. */
  readonly groups: readonly ThreadSet[];
  /** What each group does; `idle` before its next key, null when there was none. */
  readonly work: readonly (Work | 'idle' | null)[];
  readonly laidAside: readonly LaidAside[];
  readonly keysTaken: number;
}

function startState(options: KeyGroups, { threads }: GeneratorContext): State {
  const groups = Math.min(options.groups, threads.length);
  return {
    groups: dealOut(threads, groups),
    work: Array.from({ length: groups }, () => 'idle' as const),
    laidAside: [],
    keysTaken: 0,
  };
}

function groupOf({ groups }: State, thread: number): number {
  return groups.findIndex((group) => group.includes(thread));
}

/** A class, as every event makes a new one (leaves.ts). */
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
    const after = learned(this.state, context, event);
    return after === this.state ? this : new Keyed(this.options, after);
  }
}

/** Asks the groups that have a free thread, beginning with the group of a random one, until one has an operation. */
function nextStep(options: KeyGroups, start: State, context: GeneratorContext): Step {
  let state = start;
  let untilNs = Infinity;
  const first = groupOf(state, context.prng.pick(context.free));
  for (let turn = 0; turn < state.groups.length; turn++) {
    const group = (first + turn) % state.groups.length;
    const narrowed = within(context, state.groups[group] as ThreadSet);
    if (narrowed.free.length === 0) continue;
    const asked = ask(options, state, group, narrowed);
    state = asked.state;
    if (asked.step.kind === 'op') return asked.step;
    if (asked.step.kind === 'pending') untilNs = Math.min(untilNs, asked.step.untilNs ?? Infinity);
  }
  if (state.work.every((work) => work === null)) return { kind: 'exhausted' };
  return pending(new Keyed(options, state), untilNs === Infinity ? undefined : untilNs);
}

/** One group's step, after it took its next key if it had to. */
function ask(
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
      if (work === null && next.laidAside.length > 0) {
        const untilNs = Math.min(...next.laidAside.map((aside) => aside.untilNs));
        return { step: { kind: 'pending', rest: exhausted, untilNs }, state: current };
      }
      current = next;
      if (work === null || work === undefined || work === 'idle') continue;
    }
    const { key } = work;
    const step = work.generator.next(context);
    switch (step.kind) {
      case 'exhausted':
        current = withWork(current, group, 'idle');
        continue;
      case 'pending': {
        const waiting = goingOn(work, step.rest);
        if (options.takesTurns !== true || step.untilNs === undefined)
          return { step, state: withWork(current, group, waiting) };
        const laidAside = [...current.laidAside, { work: waiting, untilNs: step.untilNs }];
        current = { ...withWork(current, group, 'idle'), laidAside };
        continue;
      }
      case 'op': {
        const after = goingOn(work, step.rest, { operations: 1 });
        const rest = new Keyed(options, withWork(current, group, isSpent(after) ? 'idle' : after));
        return { step: { kind: 'op', op: { key, ...assigned(step.op, context) }, rest }, state: current };
      }
    }
  }
}

/** The state in which the group goes on with a key whose time has come; undefined when there is none. */
function resumed(state: State, group: number, { timeNs }: GeneratorContext): State | undefined {
  const at = state.laidAside.findIndex(({ untilNs }) => untilNs <= timeNs);
  const due = state.laidAside[at];
  return due && { ...withWork(state, group, due.work), laidAside: state.laidAside.toSpliced(at, 1) };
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

/** What the work on a key learns from an event. Events on keys that have ended are late, and change nothing. */
function learned(state: State, context: GeneratorContext, event: Op): State {
  if (event.process === 'nemesis') return state;
  const threads = state.groups[groupOf(state, context.threadOf(event.process))];
  if (threads === undefined) return state;
  const after = (work: Work): Work => {
    const generator = work.generator.update(within(context, threads), event);
    const crashes = event.type === 'info' ? 1 : 0;
    return generator === work.generator && crashes === 0 ? work : goingOn(work, generator, { crashes });
  };
  const group = state.work.findIndex((work) => isOn(work, event.key));
  const work = state.work[group];
  if (isOn(work, event.key)) {
    const next = after(work);
    return next === work ? state : withWork(state, group, isSpent(next) ? 'idle' : next);
  }
  const at = state.laidAside.findIndex((aside) => aside.work.key === event.key);
  const aside = state.laidAside[at];
  if (aside === undefined) return state;
  const next = after(aside.work);
  const laidAside = isSpent(next)
    ? state.laidAside.toSpliced(at, 1)
    : state.laidAside.with(at, { ...aside, work: next });
  return { ...state, laidAside };
}

function isOn(work: State['work'][number] | undefined, key: string | undefined): work is Work {
  return work !== null && work !== undefined && work !== 'idle' && work.key === key;
}

/** The work with the generator that follows, after so many more operations and crashes. */
function goingOn(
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

/** Named one by one: this happens at every event, and to spread an object takes several times as long. */
function withWork(
  { groups, work: all, laidAside, keysTaken }: State,
  group: number,
  work: Work | 'idle' | null,
): State {
  return { groups, work: all.map((other, at) => (at === group ? work : other)), laidAside, keysTaken };
}
