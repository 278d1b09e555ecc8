/** A typed array that grows by doubling. */
interface NumberArray {
  readonly length: number;
  [index: number]: number;
  set(from: NumberArray): void;
  subarray(from: number, to: number): NumberArray;
}

export class GrowableArray<A extends NumberArray> {
  length = 0;
  private array: A;

  /** `capacity` is the initial capacity, and must be at least 1. */
  constructor(make: new (length: number) => A, capacity = 64) {
    this.array = new make(capacity);
  }

  push(value: number): void {
    if (this.length === this.array.length) this.array = enlarged(this.array);
    this.array[this.length++] = value;
  }

  at(index: number): number | undefined {
    return index < this.length ? this.array[index] : undefined;
  }

  /** A view of the pushed elements, without copying. */
  filled(): A {
    return this.array.subarray(0, this.length) as A;
  }
}

/** A copy with twice the capacity. */
export function enlarged<A extends NumberArray>(array: A): A {
  const larger = new (array.constructor as new (length: number) => A)(2 * array.length);
  larger.set(array);
  return larger;
}
