/** Wraps an exception thrown by a spec. It indicates a problem in the spec or the history, not in the checker. */
import type { Input, SequentialSpec } from '../../specs/spec.ts';

/** The spec threw an exception, so the result for the operations being checked is unknown. */
export class SpecError extends Error {
  override name = 'SpecError';

  /** `input` is the operation on which the spec threw, or undefined if it threw in `init`. */
  constructor(spec: SequentialSpec, input: Input | undefined, thrown: unknown) {
    const message = thrown instanceof Error ? thrown.message : String(thrown);
    const where = input ? `on '${input.f}'` : 'in init';
    super(`the spec ${spec.name} threw an error ${where}: ${message}`, { cause: thrown });
  }
}
