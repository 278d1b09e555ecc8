/** The edges of a directed graph, each labelled with its reason: usually the read that implies it. */
import { GrowableArray } from '../../history/columns/growing.ts';

/** A growing list of edges; edge i leads from `before.at(i)` to `after.at(i)`. */
export class Edges {
  readonly before = new GrowableArray(Int32Array);
  readonly after = new GrowableArray(Int32Array);
  readonly because = new GrowableArray(Int32Array);

  get length(): number {
    return this.before.length;
  }

  add(before: number, after: number, because: number): void {
    this.before.push(before);
    this.after.push(after);
    this.because.push(because);
  }
}
