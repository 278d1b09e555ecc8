/** Combinators that control when other generators start and end. */
import { restrictTo, withThread, type ThreadSet } from './context.ts';
import { mapRest, pending, type Generator, type Invocation } from './generator.ts';
import { exhausted } from './leaves.ts';

/**
 * Runs generators in sequence. There is no barrier: each starts as soon as the previous one is exhausted, even if its
 * last operations are still in flight.
 */
export function concat(generators: readonly Generator[]): Generator {
  const [current, ...others] = generators;
  if (current === undefined) return exhausted;
  if (others.length === 0) return current;
  return {
    next(context) {
      const step = current.next(context);
      if (step.kind === 'exhausted') return concat(others).next(context);
      return mapRest(step, (rest) => concat([rest, ...others]));
    },
    update(context, event) {
      const after = current.update(context, event);
      return after === current ? this : concat([after, ...others]);
    },
  };
}

/** The first `count` operations. */
export function limit(count: number, generator: Generator): Generator {
  if (count <= 0) return exhausted;
  return {
    next(context) {
      const step = generator.next(context);
      return mapRest(step, (rest) => limit(step.kind === 'op' ? count - 1 : count, rest));
    },
    update(context, event) {
      const after = generator.update(context, event);
      return after === generator ? this : limit(count, after);
    },
  };
}

/** Passes each operation through `change`. */
export function mapOperations(change: (op: Invocation) => Invocation, generator: Generator): Generator {
  return {
    next(context) {
      const step = mapRest(generator.next(context), (rest) => mapOperations(change, rest));
      return step.kind === 'op' ? { ...step, op: change(step.op) } : step;
    },
    update(context, event) {
      const after = generator.update(context, event);
      return after === generator ? this : mapOperations(change, after);
    },
  };
}

/** Runs a generator on some of the threads, and shows it only their events. */
export function onThreads(set: ThreadSet, generator: Generator): Generator {
  return {
    next(context) {
      const own = restrictTo(context, set);
      if (own.free.length === 0) return pending(this);
      const step = mapRest(generator.next(own), (rest) => onThreads(set, rest));
      return step.kind === 'op' ? { ...step, op: withThread(step.op, own) } : step;
    },
    update(context, event) {
      if (event.process === 'nemesis' || !set.includes(context.threadOf(event.process))) return this;
      return onThreads(set, generator.update(restrictTo(context, set), event));
    },
  };
}

/** Ends once one of its own operations has succeeded. */
export function untilOk(generator: Generator): Generator {
  return awaitingOk(generator, []);
}

/** `own` are the processes that have an operation of this generator in flight. */
function awaitingOk(generator: Generator, own: readonly number[]): Generator {
  return {
    next(context) {
      const step = generator.next(context);
      if (step.kind === 'exhausted') return step;
      if (step.kind === 'pending') return pending(awaitingOk(step.rest, own), step.untilNs);
      const op = withThread(step.op, context);
      const process = context.processOf(op.thread as number);
      return { kind: 'op', op, rest: awaitingOk(step.rest, [...own, process]) };
    },
    update(context, event) {
      const after = generator.update(context, event);
      const isOwn = event.type !== 'invoke' && own.some((process) => process === event.process);
      if (!isOwn) return after === generator ? this : awaitingOk(after, own);
      if (event.type === 'ok') return exhausted;
      const others = own.filter((process) => process !== event.process);
      return awaitingOk(after, others);
    },
  };
}
