/** Validates that values are JSON, and deep-freezes them. */
import type { Json } from '../base/json.ts';

/** Deeper than any reasonable state, and well below the call stack limit. */
const depthMax = 1_000;

export class FrozenJson {
  /** Objects that were already validated and frozen. */
  private readonly known = new WeakSet();

  /**
   * Freezes and returns the value. Throws a TypeError that names `what` if it is not JSON. O(size of its new parts).
   */
  of<T extends Json>(value: T, what: string): T {
    this.freeze(value, what, 0);
    return value;
  }

  private freeze(value: unknown, what: string, depth: number): void {
    if (value === null || typeof value === 'boolean' || typeof value === 'string') return;
    if (typeof value === 'number') {
      if (!Number.isFinite(value)) throw new TypeError(`${what} contains ${value}, which is not JSON`);
      return;
    }
    if (typeof value !== 'object')
      throw new TypeError(
        `${what} contains ${typeof value === 'undefined' ? 'undefined' : `a ${typeof value}`}, which is not JSON`,
      );
    if (this.known.has(value)) return;
    if (depth === depthMax) throw new TypeError(`${what} is circular or nested too deeply`);
    const prototype: unknown = Object.getPrototypeOf(value);
    if (!Array.isArray(value) && prototype !== Object.prototype && prototype !== null)
      throw new TypeError(`${what} contains a ${value.constructor.name}, which is not JSON`);
    for (const inner of Object.values(value)) this.freeze(inner, what, depth + 1);
    this.known.add(Object.freeze(value));
  }
}
