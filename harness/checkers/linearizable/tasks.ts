/**
 * Runs the searches of many keys round-robin, in growing slices. One hard key therefore cannot starve the others, and
 * a violation in any key is reported even if another stays unknown. When memory runs low, a search is discarded and
 * restarts on its next turn. Slices grow so fast that little work is lost.
 */
import type { Phrase } from '../../contract/messages/index.ts';
import type { Budget } from '../checker.ts';
import { budgetUsedUp, memoryUsedUp } from '../conclude.ts';
import type { MemoryAllowance } from './automaton.ts';
import { StallDetector } from './stallDetector.ts';
import type { Search } from './search.ts';
import { SpecError } from './specError.ts';

/** The size of the first slice, and the growth factor per round. */
const firstSliceNodes = 1_000;
const sliceGrowth = 8;
/** Maximum number of nodes between budget checks, so that a deadline is noticed. */
const nodesPerSpend = 1_024;

/** Once more than half of the memory is in use, searches that hold less than 1 / `largeSearchDivisor` of it are restarted. */
const largeSearchDivisor = 8;

/** A part to be searched. */
export interface Task {
  readonly part: number;
  /** Sets up the search. May throw SpecError. */
  readonly start: (allowance: MemoryAllowance) => Search;
}

interface Running extends Task {
  /** Undefined before the first turn, and after the search was discarded to free memory. */
  search?: Search | undefined;
  stallDetector?: StallDetector | undefined;
  /** The memory available during a slice, and the words taken so far. */
  readonly allowance: MemoryAllowance;
  taken: number;
}

export class Tasks {
  nodes = 0;
  readonly undecided: { part: number; reason: Phrase }[] = [];
  /** Whether the budget is used up. */
  isOver = false;
  private readonly budget: Budget;
  private readonly onViolation: (part: number, refuted: Search) => void;
  private readonly wordsMax: number;
  private wordsLeft: number;
  private unfinished: Running[] = [];

  constructor(budget: Budget, wordsMax: number, onViolation: (part: number, refuted: Search) => void) {
    this.budget = budget;
    this.wordsMax = wordsMax;
    this.wordsLeft = wordsMax;
    this.onViolation = onViolation;
  }

  /** Gives a task its first slice. */
  add(task: Task): void {
    const { part, start } = task;
    this.advance({ part, start, allowance: { wordsLeft: 0 }, taken: 0 }, firstSliceNodes);
  }

  /** Runs the tasks round-robin until all are decided or the budget is exhausted. */
  finish(): void {
    for (let slice = firstSliceNodes * sliceGrowth; this.unfinished.length > 0; slice *= sliceGrowth) {
      const round = this.unfinished;
      this.unfinished = [];
      for (const task of round) {
        if (this.isOver) this.giveUp(task, budgetUsedUp);
        else this.advance(task, slice);
      }
    }
  }

  private advance(task: Running, slice: number): void {
    task.allowance.wordsLeft = this.wordsLeft;
    const specError = this.runSlice(task, slice);
    task.taken += this.wordsLeft - task.allowance.wordsLeft;
    this.wordsLeft = task.allowance.wordsLeft;
    if (specError === undefined) this.settle(task);
    else this.giveUp(task, specError);
  }

  /** Runs until the slice, the search or the budget ends. Returns the error message if the spec throws. */
  private runSlice(task: Running, slice: number): string | undefined {
    try {
      const search = (task.search ??= task.start(task.allowance));
      const stallDetector = (task.stallDetector ??= new StallDetector(search));
      for (let done = 0; done < slice && !this.isOver && search.status === 'searching';) {
        let nodes = search.run(Math.min(nodesPerSpend, slice - done));
        if (search.status === 'searching') nodes += stallDetector.poll();
        done += nodes;
        this.nodes += nodes;
        this.isOver = !this.budget.spend(nodes);
      }
      return undefined;
    } catch (error) {
      if (error instanceof SpecError) return error.message;
      throw error;
    }
  }

  private settle(task: Running): void {
    const { search } = task;
    switch (search?.status) {
      case undefined:
        return;
      case 'linearizable':
        this.close(task);
        return;
      case 'not-linearizable':
        this.onViolation(task.part, search);
        this.close(task);
        return;
      case 'out-of-memory':
        this.close(task);
        // If the search already had all the memory, a retry cannot succeed.
        if (this.wordsLeft === this.wordsMax) this.giveUp(task, memoryUsedUp);
        else this.postpone(task);
        return;
      case 'searching':
        if (this.wordsLeft < this.wordsMax / 2 && task.taken < this.wordsMax / largeSearchDivisor)
          this.close(task);
        this.postpone(task);
    }
  }

  private postpone(task: Running): void {
    if (this.isOver) this.giveUp(task, budgetUsedUp);
    else this.unfinished.push(task);
  }

  private giveUp(task: Running, reason: Phrase): void {
    this.close(task);
    this.undecided.push({ part: task.part, reason });
  }

  private close(task: Running): void {
    task.search?.close();
    this.wordsLeft += task.taken;
    task.taken = 0;
    task.search = undefined;
    task.stallDetector = undefined;
  }
}
