/** Leaf generators, which produce operations rather than combine other generators. */
import type { Op } from '../contract/event.ts';
import { pending, type Generator, type GeneratorContext, type Invocation, type Step } from './generator.ts';

/** The empty generator. */
export const exhausted: Generator = {
  next: () => ({ kind: 'exhausted' }),
  update: () => exhausted,
};

/** Repeats this operation forever. */
export function repeat(op: Invocation): Generator {
  return fromFunction(() => op);
}

/** These operations, in order. */
export function list(ops: readonly Invocation[]): Generator {
  return fromState(0, {
    next(position) {
      const op = ops[position];
      return op === undefined ? 'exhausted' : { op, state: position + 1 };
    },
  });
}

/** Calls `make` for every operation. It must be a pure function of the context. */
export function fromFunction(make: (context: GeneratorContext) => Invocation): Generator {
  return {
    next(context) {
      return { kind: 'op', op: make(context), rest: this };
    },
    update() {
      return this;
    },
  };
}

/** A stateful leaf. Both functions must be pure, and states must be immutable. */
export interface Leaf<S> {
  next(
    state: S,
    context: GeneratorContext,
  ): { readonly op: Invocation; readonly state: S } | 'pending' | 'exhausted';
  /** The state after a history event. Returns the same value if nothing changed. */
  update?(state: S, event: Op, context: GeneratorContext): S;
}

/** Creates a generator from a leaf and its initial state. */
export function fromState<S>(state: S, leaf: Leaf<S>): Generator {
  return new StatefulLeaf(state, leaf);
}

/** A class, since every event creates an instance: an object literal would also allocate a closure per method. */
class StatefulLeaf<S> implements Generator {
  private readonly state: S;
  private readonly leaf: Leaf<S>;

  constructor(state: S, leaf: Leaf<S>) {
    this.state = state;
    this.leaf = leaf;
  }

  next(context: GeneratorContext): Step {
    const result = this.leaf.next(this.state, context);
    if (result === 'exhausted') return { kind: 'exhausted' };
    if (result === 'pending') return pending(this);
    return { kind: 'op', op: result.op, rest: new StatefulLeaf(result.state, this.leaf) };
  }

  update(context: GeneratorContext, event: Op): Generator {
    const after = this.leaf.update?.(this.state, event, context) ?? this.state;
    return after === this.state ? this : new StatefulLeaf(after, this.leaf);
  }
}
