/** A counter as in the course: one count per node, in memory. It ignores all other fields of a sync. */
import { CourseServer } from '../courseServer.ts';

export class CourseCounter extends CourseServer {
  private readonly index: number;
  private readonly values: number[];

  constructor(index: number, nodes: number) {
    super();
    this.index = index;
    this.values = Array.from({ length: nodes }, () => 0);
  }

  /** Simulates a restart, but keeps its own count, because a reused count would look like an older one. */
  forget(): void {
    this.values.forEach((count, at) => (this.values[at] = at === this.index ? count : 0));
  }

  private get value(): number {
    return this.values.reduce((sum, count) => sum + count, 0);
  }

  protected everything(): unknown {
    return { values: this.values };
  }

  protected answer(url: string, text: string): readonly [number, unknown] {
    const body = this.bodyOf(url, text);
    return [body === null ? 404 : 200, body];
  }

  private bodyOf(url: string, text: string): object | null {
    switch (url) {
      case '/value':
        return { value: this.value, components: this.values };
      case '/increment': {
        const { amount = 1 } = JSON.parse(text) as { amount?: number };
        this.values[this.index] = (this.values[this.index] ?? 0) + amount;
        return { status: 'success', new_value: this.value };
      }
      case '/sync': {
        const { values } = JSON.parse(text) as { values: number[] };
        if (values.length < this.values.length) throw new RangeError('list index out of range');
        this.values.forEach((count, at) => (this.values[at] = Math.max(count, values[at] ?? 0)));
        this.syncs += 1;
        return { status: 'sync_received' };
      }
      default:
        return null;
    }
  }
}
