/**
 * Finds the core of a violation: a minimal set of operations that cannot all hold. It relaxes operations by delta
 * debugging (Zeller & Hildebrandt 2002).
 *
 * A completed operation constrains a history in two ways: it took effect within its interval, and it returned a given
 * output. Relaxing it removes both constraints. An observer is dropped, and any other operation becomes open, so it
 * may take effect at any time after its start, or never. Relaxing preserves linearizability. So if the history is
 * still not linearizable with all but a few operations relaxed, those few prove the violation.
 */
import { never } from '../../history/columns/operations.ts';
import { zeros } from '../graph/arrays.ts';
import type { Automaton } from './automaton.ts';
import { attempt, operationsPerNode } from './attempt.ts';
import type { Effort } from './effort.ts';
import { cutAfter, type Problem } from './problem.ts';

/** Node limit for one check, plus two nodes per operation. If a check exceeds it, the operations are not relaxed. */
const nodesPerCheckMax = 2_000;
/**
 * Node limit for all checks of one core, plus `nodesPerOperation` per operation. Setting up a check also counts, and
 * new states cost one node per `wordsPerNode` words.
 */
const nodesMax = 50_000;
const nodesPerOperation = 8;
const wordsPerNode = 256;
/** Memory limit in words. It matters for the states of long lists. */
const wordsMax = 8 * 1024 * 1024;
/** With more distinct open operations than this, every node is slow and few checks reach a result. */
const groupsMax = 512;
/**
 * A long history is first relaxed in bulk, keeping only its last `firstKept` operations. If the violation disappears,
 * the number kept grows by `keptGrowth`.
 */
const firstKept = 16;
const keptGrowth = 4;

/**
 * Returns the positions of the conflicting operations in ascending order, including `blocked`. If the limits run out,
 * the result is either `blocked` alone or not minimal.
 *
 * Operations that started after `blocked` completed are ignored. Those in flight at that point are optional, but keep
 * their outputs if they take effect.
 */
export function coreOf(automaton: Automaton, problem: Problem, blocked: number, effort: Effort): number[] {
  if (effort.isCutShort) return [blocked];
  const cut = cutAfter(problem, problem.end[blocked] as number);
  const relaxer = new Relaxer(automaton, cut, blocked, effort);
  const others = Array.from({ length: relaxer.problem.length }, (_, place) => place).filter(
    (place) => place !== blocked,
  );
  const last = relaxer.lastOf(others);
  if (!last) return [blocked];
  let kept = last;
  for (let size = Math.ceil(kept.length / 2); size >= 1; size = nextSize(size)) {
    for (let from = 0; from < kept.length && relaxer.nodesLeft > 0;) {
      const without = [...kept.slice(0, from), ...kept.slice(from + size)];
      const isSame = kept.slice(from, from + size).every((place) => relaxer.isRelaxed(place));
      if (isSame || relaxer.isViolated(without)) kept = without;
      else from += size;
    }
  }
  return [...kept, blocked].sort((a, b) => a - b);
}

const nextSize = (size: number): number => (size === 1 ? 0 : Math.ceil(size / 2));

/** Checks variants of a problem in which all but some operations are relaxed. */
class Relaxer {
  readonly problem: Problem;
  nodesLeft: number;
  private readonly automaton: Automaton;
  private readonly blocked: number;
  private readonly effort: Effort;
  private readonly isKept: Uint8Array;

  constructor(automaton: Automaton, problem: Problem, blocked: number, effort: Effort) {
    this.automaton = automaton;
    this.problem = problem;
    this.nodesLeft = nodesMax + nodesPerOperation * problem.length;
    automaton.allowance.wordsLeft = Math.min(automaton.allowance.wordsLeft, wordsMax);
    this.blocked = blocked;
    this.effort = effort;
    this.isKept = new Uint8Array(problem.length);
  }

  /**
   * Returns a short suffix of `places` that still gives a violation, or undefined if none is found within the limits.
   */
  lastOf(places: readonly number[]): readonly number[] | undefined {
    for (let count = firstKept; count < places.length && this.nodesLeft > 0; count *= keptGrowth) {
      const last = places.slice(-count);
      if (this.isViolated(last)) return last;
    }
    return places.length <= firstKept || this.isViolated(places) ? places : undefined;
  }

  /** Whether an operation is open and has no output anyway, so that relaxing it changes nothing. */
  isRelaxed(place: number): boolean {
    const code = this.problem.code[place] as number;
    return this.problem.end[place] === never && this.automaton.withUnknownOutput(code) === code;
  }

  isViolated(kept: readonly number[]): boolean {
    this.isKept.fill(0);
    this.isKept[this.blocked] = 1;
    for (const place of kept) this.isKept[place] = 1;
    const { words } = this.automaton;
    const nodesMax = Math.min(nodesPerCheckMax + 2 * this.problem.length, this.nodesLeft);
    const search = attempt(this.automaton, this.relaxed(), nodesMax, this.effort, { groupsMax });
    const newWords = this.automaton.words - words;
    this.nodesLeft -=
      (search?.nodes ?? 0) + this.problem.length / operationsPerNode + newWords / wordsPerNode;
    // States stay allocated, so once they fill the memory, later checks would only pay for their setup.
    const isFull = search?.status === 'out-of-memory' && search.groups.count <= groupsMax;
    if (isFull || this.automaton.allowance.wordsLeft < 0 || this.effort.isCutShort) this.nodesLeft = 0;
    return search?.status === 'not-linearizable';
  }

  /** The problem with all but the kept operations relaxed. */
  private relaxed(): Problem {
    const { row, code, start, end } = this.problem;
    const length = this.problem.length;
    const [rows, codes, starts, ends] = [zeros(length), zeros(length), zeros(length), zeros(length)];
    let count = 0;
    for (let place = 0; place < length; place++) {
      const isKept = this.isKept[place] === 1;
      const opCode = code[place] as number;
      if (!isKept && this.automaton.isObserver(opCode)) continue;
      rows[count] = row[place] as number;
      codes[count] = isKept ? opCode : this.automaton.withUnknownOutput(opCode);
      starts[count] = start[place] as number;
      ends[count++] = isKept ? (end[place] as number) : never;
    }
    return {
      length: count,
      row: rows.subarray(0, count),
      code: codes.subarray(0, count),
      start: starts.subarray(0, count),
      end: ends.subarray(0, count),
    };
  }
}
