/**
 * A sequential spec compiled to small integers. States and operations are numbered on first use. Footprints are
 * stored in columns, and every other step is computed once and memoised, so a search only compares and hashes
 * integers.
 */
import type { Json } from '../../base/json.ts';
import type { Names, Values } from '../../history/columns/interner.ts';
import type { Input, Output, SequentialSpec } from '../../specs/spec.ts';
import { CodeTable } from './codeTable.ts';
import { PairMap } from './pairMap.ts';
import { SpecError } from './specError.ts';
import { resized, zeros } from '../graph/arrays.ts';

/** Returned instead of a state when the operation cannot produce its output. */
export const inconsistent = -1;
/** No state. */
export const none = -1;
/**
 * Special values in `leaves`: the operation keeps the state (`unchanged`), or derives a new one from it (`grown`).
 */
export const unchanged = -2;
export const grown = -3;

/** The output id of an open operation. */
export const unknownOutput = -1;

/**
 * Represents every state that no remaining operation needs or avoids. An operation that needs a state fails on it,
 * and one that avoids a state succeeds. Used only for specs with footprints.
 */
export const dead = 0;

/** Remaining memory in words, shared by several searches. */
export interface MemoryAllowance {
  wordsLeft: number;
}

/** The intern tables for operation names and values. */
export interface Tables {
  readonly fNames: Names;
  readonly values: Values;
}

export class Automaton {
  readonly spec: SequentialSpec;
  /** The number of the initial state. */
  readonly initial: number;
  /**
   * Per code, the state that it needs, avoids and leaves. Without footprints these are `none`, `none` and `grown`.
   */
  needs = zeros(64);
  avoids = zeros(64);
  leaves = zeros(64);
  /** Per code, 1 if the operation never changes the state, whatever its output. */
  observes = new Uint8Array(64);
  readonly hasFootprints: boolean;
  /** Whether any code derives its next state from the previous one. */
  grows = false;
  private readonly tables: Tables;
  /** The allowance that states, codes and steps are charged to. */
  readonly allowance: MemoryAllowance;
  /** Words charged so far. */
  words = 0;
  private readonly states: unknown[] = [undefined];
  private readonly names: string[] = ['no state'];
  private readonly paths: string[] = [];
  private readonly stateOfName = new Map<string, number>();
  private readonly codes = new CodeTable();
  private readonly steps = new PairMap();
  /** Number of codes whose columns are filled in. */
  private filledCount = 0;

  constructor(spec: SequentialSpec, tables: Tables, allowance: MemoryAllowance, initial: Json | undefined) {
    this.spec = spec;
    this.tables = tables;
    this.allowance = allowance;
    this.hasFootprints = spec.footprint !== undefined;
    try {
      this.initial = this.numberOf(initial === undefined ? spec.init() : spec.init(initial));
    } catch (error) {
      throw new SpecError(spec, undefined, error);
    }
  }

  get codeCount(): number {
    return this.codes.size;
  }

  get stateCount(): number {
    return this.states.length;
  }

  /** Interns an operation, given the ids of its f, input and output. Equal operations get equal codes. */
  codeOf(f: number, input: number, output: number): number {
    const code = this.codes.numberOf(f, input, output);
    if (code === this.needs.length) this.grow();
    if (code === this.filledCount) this.fillNextCode();
    return code;
  }

  /** The state after the operation, or `inconsistent`. */
  step(state: number, code: number): number {
    const needed = this.needs[code] as number;
    if (needed !== none) {
      if (needed !== state) return inconsistent;
    } else if (this.avoids[code] === state) return inconsistent;
    const left = this.leaves[code] as number;
    if (left >= 0) return left;
    if (left === unchanged || state === dead) return state;
    return this.stepBySpec(state, code);
  }

  nameOf(state: number): string {
    return this.names[state] ?? '';
  }

  /** Formats a state for display. */
  describeState(state: number, process?: string): string {
    return this.spec.describeState?.(this.states[state], process) ?? this.nameOf(state);
  }

  /** The path of a state (see `SequentialSpec.pathOf`); the spec must have paths. */
  pathOf(state: number): string {
    const known = this.paths[state];
    if (known !== undefined) return known;
    const path = this.spec.pathOf?.(this.states[state]) ?? '';
    this.charge(path.length);
    this.paths[state] = path;
    return path;
  }

  /** Decodes a code into its input and output. */
  operation(code: number): { readonly input: Input; readonly output: Output } {
    const { fNames, values } = this.tables;
    const output = this.codes.third(code);
    return {
      input: { f: fNames.get(this.codes.first(code)), value: values.get(this.codes.second(code)) },
      output: output === unknownOutput ? 'unknown' : { value: values.get(output) },
    };
  }

  /** Whether the spec lists this operation as an observer. Observers change no state and are dropped if open. */
  isObserver(code: number): boolean {
    return this.spec.observers.includes(this.tables.fNames.get(this.codes.first(code)));
  }

  /** The code of the same operation with an unknown output. */
  withUnknownOutput(code: number): number {
    return this.codeOf(this.codes.first(code), this.codes.second(code), unknownOutput);
  }

  private stepBySpec(state: number, code: number): number {
    const known = this.steps.get(state, code);
    if (known !== undefined) return known;
    const { input, output } = this.operation(code);
    const next = this.computeStep(state, input, output);
    this.steps.add(state, code, next);
    this.charge(wordsPerStep);
    return next;
  }

  private computeStep(state: number, input: Input, output: Output): number {
    try {
      const after = this.spec.step(this.states[state], input, output);
      return after === 'inconsistent' ? inconsistent : this.numberOf(after);
    } catch (error) {
      throw new SpecError(this.spec, input, error);
    }
  }

  private fillNextCode(): void {
    const code = this.filledCount++;
    this.needs[code] = none;
    this.avoids[code] = none;
    this.leaves[code] = grown;
    this.charge(wordsPerCode);
    const isObserver = this.isObserver(code);
    this.observes[code] = isObserver ? 1 : 0;
    if (!this.spec.footprint) return;
    const { input, output } = this.operation(code);
    try {
      const footprint = this.spec.footprint(input, output);
      if ('needs' in footprint) this.needs[code] = this.numberOf(footprint.needs);
      if ('avoids' in footprint) this.avoids[code] = this.numberOf(footprint.avoids);
      if ('leaves' in footprint) this.leaves[code] = this.numberOf(footprint.leaves);
      else if (!footprint.grows) this.leaves[code] = unchanged;
    } catch (error) {
      throw new SpecError(this.spec, input, error);
    }
    this.grows ||= this.leaves[code] === grown;
    this.observes[code] = isObserver || this.leaves[code] === unchanged ? 1 : 0;
  }

  private grow(): void {
    const length = 2 * this.needs.length;
    this.needs = resized(this.needs, length);
    this.avoids = resized(this.avoids, length);
    this.leaves = resized(this.leaves, length);
    const observes = new Uint8Array(length);
    observes.set(this.observes);
    this.observes = observes;
  }

  private charge(words: number): void {
    this.words += words;
    this.allowance.wordsLeft -= words;
  }

  /** Interns a state by its name. The name's length is the estimate for the memory of both name and state. */
  private numberOf(state: unknown): number {
    const name = this.spec.nameOf(state);
    const known = this.stateOfName.get(name);
    if (known !== undefined) return known;
    this.stateOfName.set(name, this.states.length);
    this.charge(wordsPerState + name.length);
    this.names.push(name);
    return this.states.push(state) - 1;
  }
}

/** Fixed overhead of a memoised step, a code and a state, in words. */
const wordsPerStep = 6;
const wordsPerCode = 16;
const wordsPerState = 32;
