/**
 * A slow reference for the window search: the textbook Wing & Gong search with Lowe's memo. It tries every operation,
 * including open ones, that starts before the first remaining completion, and memoises each set of linearized
 * operations with the resulting state. It does no other pruning.
 */
import type { Call } from '../calls.ts';
import type { SequentialSpec } from '../../../../harness/specs/spec.ts';

/** Whether the completed calls and some of the open ones have a legal order. Undefined if `turnsMax` is exceeded. */
export function wingGongLowe(
  spec: SequentialSpec,
  calls: readonly Call[],
  turnsMax = 1_000_000,
): boolean | undefined {
  const done = calls.map(() => false);
  const known = new Set<string>();
  const stack: { readonly at: number; readonly state: unknown }[] = [];
  let state: unknown = spec.init();
  let next = 0;
  for (let turn = 0; turn < turnsMax; turn++) {
    const left = calls.filter((_, at) => !done[at]);
    const firstEnd = left.reduce((first, { end }) => Math.min(first, end), Infinity);
    if (firstEnd === Infinity) return true;
    const call = calls[next];
    if (!call || call.start > firstEnd) {
      const last = stack.pop();
      if (!last) return false;
      done[last.at] = false;
      state = last.state;
      next = last.at + 1;
      continue;
    }
    const after = done[next] ? 'inconsistent' : spec.step(state, call.input, call.output);
    if (after !== 'inconsistent') {
      done[next] = true;
      const name = `${done.map(Number).join('')} ${spec.nameOf(after)}`;
      if (!known.has(name)) {
        known.add(name);
        stack.push({ at: next, state });
        state = after;
        next = 0;
        continue;
      }
      done[next] = false;
    }
    next++;
  }
  return undefined;
}
