/**
 * Depth-first search for a linearization, just in time, over the in-flight operations (Wing & Gong 1993; Lowe 2017).
 *
 *     process 0   |-- write(1) --|      |-- read() → 2 --|
 *     process 1           |----- write(2) -----|                    order: write(1), write(2), read() → 2
 *
 * A configuration consists of the next completion to reach, the state, the in-flight operations that have taken
 * effect, and the number of open operations used. Its size depends on concurrency, not on history length. From each
 * configuration, the search tries every operation that may take effect before that completion. A stack frame holds a
 * memo entry and a cursor over its candidates, so backtracking has nothing to undo.
 *
 * The pruning rules are exact. Each argument swaps or drops operations in a given valid order:
 * 1. An observer that fits the current state is applied at once, without branching. It has started and changes no
 *    state, so moving it earlier is harmless. (An observer that reveals an unknown state is an ordinary candidate.)
 * 2. Among in-flight operations with the same code, the first to complete goes first, since swapping them keeps both
 *    within their intervals. Among open operations, the first to start goes first (openGroups.ts).
 * 3. An open operation is skipped if it changes nothing, or leaves a state that no operation depends on.
 * 4. A configuration is skipped if it used more open operations than an otherwise equal one (memo.ts).
 * 5. States that no operation depends on are merged (reach.ts).
 * 6. A configuration is skipped if an operation needs a state that cannot be produced in time (lookAhead.ts).
 */
import { dead, inconsistent, none, unchanged, type Automaton, type MemoryAllowance } from './automaton.ts';
import { resized, zeros } from '../graph/arrays.ts';
import { LookAhead } from './lookAhead.ts';
import { alreadyVisited, maskWord, Memo, numberWord, stateWord } from './memo.ts';
import { OpenGroups } from './openGroups.ts';
import type { Problem } from './problem.ts';
import { Reach } from './reach.ts';
import { Window } from './window.ts';

export type SearchStatus = 'searching' | 'linearizable' | 'not-linearizable' | 'out-of-memory';

export interface SearchOptions {
  /** Number of completions to reach. Operations that complete later are optional. */
  readonly limit?: number;
  /** If false, states are not merged and look-ahead is off, so the search visits every reachable state. */
  readonly prunes?: boolean;
  /** Tries candidates in completion order, so that an order shown to the user follows real time where possible. */
  readonly inCompletionOrder?: boolean;
  /**
   * Assumes nothing about the history before this event: any state is possible, and any in-flight operation may have
   * taken effect. Requires an automaton whose states are all known. `choices` then does not give an order.
   */
  readonly since?: number;
  /** An open operation may take effect any number of times. That allows more orders, so only a refutation counts. */
  readonly reusesOpen?: boolean;
  /** The search gives up at once if there are more groups of open operations than this. */
  readonly groupsMax?: number;
}

/** A step yields after skipping this many groups of open operations, and the next step resumes there. */
const skippedMax = 4_096;
/** Frame layout: a memo entry, the cursor over its candidates, and the last candidate taken. */
const frameWords = 3;

export class Search {
  status: SearchStatus = 'searching';
  /** Number of configurations tried. */
  nodes = 0;
  /** The highest completion number awaited so far. All earlier completions were reached. */
  farthest = 0;
  /** Whether look-ahead pruned a configuration. If so, completions beyond `farthest` may be reachable. */
  hasPruned = false;
  readonly problem: Problem;
  readonly window: Window;
  readonly groups: OpenGroups;
  readonly automaton: Automaton;
  readonly memo: Memo;
  private readonly reach: Reach | undefined;
  private readonly lookAhead: LookAhead | undefined;
  private readonly allowance: MemoryAllowance;
  private readonly limit: number;
  private readonly isNeedFirst: boolean;
  private readonly reusesOpen: boolean;

  /** The current configuration: the awaited completion, the state, and the mask and counts. */
  private number = 0;
  private state: number;
  private readonly current: Int32Array;

  private stack = zeros(frameWords * 64);
  private depth = 0;
  /** Per code, the last generation in which an operation with that code was a candidate. */
  private readonly seen: Int32Array;
  private generation = 0;
  /** Number of groups of open operations examined in this step. */
  private skipped = 0;

  constructor(
    automaton: Automaton,
    problem: Problem,
    allowance: MemoryAllowance,
    options: SearchOptions = {},
  ) {
    this.automaton = automaton;
    this.problem = problem;
    this.allowance = allowance;
    this.window = new Window(problem, allowance);
    const { window } = this;
    this.limit = Math.min(options.limit ?? window.count, window.count);
    this.reusesOpen = options.reusesOpen ?? false;
    const isHasty = options.prunes ?? true;
    this.isNeedFirst = isHasty && options.inCompletionOrder !== true;
    if (isHasty && automaton.hasFootprints && allowance.wordsLeft >= 0)
      this.reach = new Reach(problem, window, automaton);
    this.groups =
      this.reach?.groups ?? new OpenGroups(problem, (code) => automaton.leaves[code] !== unchanged);
    this.memo = new Memo(window.slotWords, this.groups.guards, allowance, window.count);
    this.current = zeros(window.slotWords + this.groups.words);
    if (this.reach?.canPrune)
      this.lookAhead = new LookAhead(automaton, window, this.reach, this.current, this.limit);
    this.seen = zeros(automaton.codeCount);
    this.state = automaton.initial;
    if (this.limit === 0) this.status = 'linearizable';
    else if (allowance.wordsLeft < 0 || this.groups.count > (options.groupsMax ?? Infinity))
      this.status = 'out-of-memory';
    else if (options.since === undefined) this.visit();
    else this.visitAllStarts(options.since);
  }

  /**
   * Moves the newest `frames` frames to the bottom of the stack, so that the search resumes further back. Frames are
   * self-contained, so this loses only the order that `choices` returns.
   */
  stepBack(frames: number): boolean {
    if (this.depth <= frames) return false;
    const to = frameWords * this.depth;
    const from = to - frameWords * frames;
    const newest = this.stack.slice(from, to);
    this.stack.copyWithin(newest.length, 0, from);
    this.stack.set(newest);
    return true;
  }

  /**
   * Explores about `nodesMax` configurations and returns the actual number. Skipping many open operations also
   * counts.
   */
  run(nodesMax: number): number {
    let nodes = 0;
    while (nodes < nodesMax && this.status === 'searching') {
      this.skipped = 0;
      if (this.choose()) this.visit();
      if (this.allowance.wordsLeft < 0 && this.status === 'searching') this.status = 'out-of-memory';
      nodes += 1 + (this.skipped >>> 6);
    }
    this.nodes += nodes;
    return nodes;
  }

  /** Ends the search, because the completion `farthest` was proved unreachable by other means. */
  refute(): void {
    this.status = 'not-linearizable';
    this.hasPruned = false;
  }

  /** The candidates taken: the number of a mandatory operation, or the bitwise complement of a group of open ones. */
  choices(): Int32Array {
    const taken = zeros(this.depth);
    for (let frame = 0; frame < this.depth; frame++)
      taken[frame] = this.stack[frameWords * frame + 2] as number;
    return taken;
  }

  /** Releases the memory. The search cannot be resumed afterwards. */
  close(): void {
    this.memo.close();
    this.stack = new Int32Array(0);
  }

  /**
   * Starts from every configuration that is possible after event `since`. In-flight observers count as applied and no
   * open operation counts as used, which subsumes all other choices.
   */
  private visitAllStarts(since: number): void {
    const { flightAt, inFlight, start, slot, code } = this.window;
    const observed = zeros(this.current.length);
    const optionalBits: number[] = [];
    for (let at = 0; at < (flightAt[1] as number); at++) {
      const operation = inFlight[at] as number;
      if ((start[operation] as number) > since) continue;
      const bit = slot[operation] as number;
      if (this.automaton.observes[code[operation] as number] === 0) optionalBits.push(bit);
      else observed[bit >>> 5] = (observed[bit >>> 5] as number) | (1 << (bit & 31));
    }
    for (let state = dead + 1; state < this.automaton.stateCount; state++)
      for (let chosen = 0; chosen < 2 ** optionalBits.length && this.status === 'searching'; chosen++) {
        this.number = 0;
        this.state = state;
        this.current.set(observed);
        for (const [at, bit] of optionalBits.entries())
          if ((chosen & (1 << at)) !== 0)
            this.current[bit >>> 5] = (this.current[bit >>> 5] as number) | (1 << (bit & 31));
        this.visit();
      }
  }

  /** Applies forced steps, then pushes the configuration unless it was already visited or is a dead end. */
  private visit(): void {
    this.settle();
    if (this.status !== 'searching') return;
    if (this.number > this.farthest) this.farthest = this.number;
    if (this.reach) this.state = this.reach.collapsed(this.state, this.number);
    if (this.lookAhead?.shouldPrune(this.number, this.state)) {
      this.hasPruned = true;
      return;
    }
    const entry = this.memo.add(this.number, this.state, this.current);
    if (entry !== alreadyVisited) this.push(entry);
  }

  /** Applies rule 1, and advances past the completions of operations that have taken effect. */
  private settle(): void {
    const { slot } = this.window;
    const { current, limit } = this;
    for (;;) {
      this.observe();
      let passed = this.number;
      for (; passed < limit; passed++) {
        const at = slot[passed] as number;
        const word = current[at >>> 5] as number;
        if ((word & (1 << (at & 31))) === 0) break;
        current[at >>> 5] = word & ~(1 << (at & 31));
      }
      if (passed === this.number) return;
      this.number = passed;
      if (passed === limit) {
        this.status = 'linearizable';
        return;
      }
    }
  }

  /** Applies the in-flight observers that fit the current state. */
  private observe(): void {
    const { flightAt, inFlight, code, slot } = this.window;
    const { current, automaton, state } = this;
    const { observes } = automaton;
    const to = flightAt[this.number + 1] as number;
    for (let at = flightAt[this.number] as number; at < to; at++) {
      const operation = inFlight[at] as number;
      const kind = code[operation] as number;
      if (observes[kind] === 0) continue;
      const bit = slot[operation] as number;
      const word = current[bit >>> 5] as number;
      if ((word & (1 << (bit & 31))) !== 0) continue;
      if (automaton.step(state, kind) === state) current[bit >>> 5] = word | (1 << (bit & 31));
    }
  }

  /** Takes the next untried step from the newest frame that has one. */
  private choose(): boolean {
    while (this.depth > 0) {
      const frame = frameWords * (this.depth - 1);
      if (this.chooseInFlight(frame) || this.chooseOpen(frame)) return true;
      if (this.allowance.wordsLeft < 0 || this.skipped > skippedMax) return false;
      this.depth--;
    }
    this.status = 'not-linearizable';
    return false;
  }

  private chooseInFlight(frame: number): boolean {
    const { arena } = this.memo;
    const { flightAt, inFlight, code, slot } = this.window;
    const { seen, automaton } = this;
    const { needs } = automaton;
    const entry = this.stack[frame] as number;
    const resume = this.stack[frame + 1] as number;
    const number = arena[entry + numberWord] as number;
    const from = flightAt[number] as number;
    const count = (flightAt[number + 1] as number) - from;
    if (resume >= 2 * count) return false;
    const state = arena[entry + stateWord] as number;
    // Try operations that need this state first. Those that need no state can just as well go later.
    for (let tried = resume < count && this.isNeedFirst ? 0 : count; tried < 2 * count; tried += count) {
      const isNeeding = tried === 0;
      const generation = ++this.generation;
      for (let at = 0; at < count; at++) {
        const operation = inFlight[from + at] as number;
        const kind = code[operation] as number;
        if ((this.isNeedFirst && needs[kind] !== none) !== isNeeding || seen[kind] === generation) continue;
        const bit = slot[operation] as number;
        if (((arena[entry + maskWord + (bit >>> 5)] as number) & (1 << (bit & 31))) !== 0) continue;
        seen[kind] = generation;
        if (tried + at < resume) continue;
        const next = automaton.step(state, kind);
        if (next === inconsistent) continue;
        this.stack[frame + 1] = tried + at + 1;
        this.stack[frame + 2] = operation;
        this.load(entry, number, next);
        this.current[bit >>> 5] = (this.current[bit >>> 5] as number) | (1 << (bit & 31));
        return true;
      }
    }
    this.stack[frame + 1] = 2 * count;
    return false;
  }

  private chooseOpen(frame: number): boolean {
    const { arena } = this.memo;
    const { groups, automaton, reach } = this;
    const entry = this.stack[frame] as number;
    const number = arena[entry + numberWord] as number;
    const state = arena[entry + stateWord] as number;
    const end = this.window.end[number] as number;
    const inFlight = (this.window.flightAt[number + 1] as number) - (this.window.flightAt[number] as number);
    const count = 2 * inFlight;
    const counts = maskWord + this.window.slotWords;
    for (let group = (this.stack[frame + 1] as number) - count; group < groups.count; group++) {
      const first = groups.startsAt[group] as number;
      if ((groups.starts[first] as number) > end) break;
      if (++this.skipped > skippedMax) {
        this.stack[frame + 1] = count + group;
        return false;
      }
      const used = groups.used(arena, entry + counts, group);
      if (used === groups.size(group) || (groups.starts[first + used] as number) > end) continue;
      const next = automaton.step(state, groups.code[group] as number);
      // New states can be large and open operations numerous, so stop as soon as memory runs out.
      if (this.allowance.wordsLeft < 0) break;
      if (next === inconsistent || next === state) continue;
      if (reach && !reach.hasAvoiding && reach.collapsed(next, number) === dead) continue;
      this.stack[frame + 1] = count + group + 1;
      this.stack[frame + 2] = ~group;
      this.load(entry, number, next);
      if (this.reusesOpen) return true;
      const word = this.window.slotWords + (groups.word[group] as number);
      this.current[word] = (this.current[word] as number) + (1 << (groups.shift[group] as number));
      return true;
    }
    return false;
  }

  /** Loads the configuration of an entry, with `next` as its state. */
  private load(entry: number, number: number, next: number): void {
    const { arena } = this.memo;
    const { current } = this;
    for (let word = 0; word < current.length; word++)
      current[word] = arena[entry + maskWord + word] as number;
    this.number = number;
    this.state = next;
  }

  private push(entry: number): void {
    const frame = frameWords * this.depth++;
    if (frame === this.stack.length) {
      this.allowance.wordsLeft -= frame;
      this.stack = resized(this.stack, 2 * frame);
    }
    this.stack[frame] = entry;
    this.stack[frame + 1] = 0;
  }
}
