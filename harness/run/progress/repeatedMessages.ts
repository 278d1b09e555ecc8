/** Counts the messages on each link that differ only in their numbers. */
import type { NodeId } from '../../base/ids.ts';

const shapesMax = 200;
const lengthMax = 140;
const shownMax = 4;
const repeatsMin = 3;

export class RepeatedMessages {
  private readonly shapes = new Map<string, { readonly latest: string; readonly count: number }>();
  private readonly node: NodeId | undefined;

  /** With a `node`, only its links count. */
  constructor(node?: NodeId) {
    this.node = node;
  }

  get isEmpty(): boolean {
    return this.shapes.size === 0;
  }

  add(from: NodeId, to: NodeId, text: string): void {
    if (this.node !== undefined && from !== this.node && to !== this.node) return;
    const link = `${from} → ${to}`;
    const shown = text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;
    // Longer numbers push the end of a long message out of view.
    const shape = link + shown.replace(/\d+/g, '').slice(0, lengthMax / 2);
    const count = this.shapes.get(shape)?.count ?? 0;
    if (count > 0 || this.shapes.size < shapesMax)
      this.shapes.set(shape, { latest: `${link}: ${shown}`, count: count + 1 });
  }

  /** The most frequent, each with its latest example. */
  lines(): readonly string[] {
    return [...this.shapes.values()]
      .filter(({ count }) => count >= repeatsMin)
      .sort((one, other) => other.count - one.count)
      .slice(0, shownMax)
      .map(({ count, latest }) => `${count}× ${latest}`);
  }
}
