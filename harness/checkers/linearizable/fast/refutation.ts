/**
 * A negative decision whose proof is built lazily. A history may have thousands of violated keys, of which few are
 * explained.
 */

/** The rows that prove a violation, and its explanation. */
export interface Proof {
  readonly rows: readonly number[];
  readonly sentence: string;
}

export class Refutation {
  readonly valid = false;
  private readonly prove: () => Proof;
  private proof: Proof | undefined;

  /** `prove` is called later, so it must not read scratch arrays. */
  constructor(prove: () => Proof) {
    this.prove = prove;
  }

  get rows(): readonly number[] {
    return [...new Set(this.proved.rows)].sort((a, b) => a - b);
  }

  get sentence(): string {
    return this.proved.sentence;
  }

  private get proved(): Proof {
    return (this.proof ??= this.prove());
  }
}
