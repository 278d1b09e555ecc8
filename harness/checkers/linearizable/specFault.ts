/** Wraps an exception thrown by a spec. It indicates a problem in the spec or the history, not in the checker. */
import type { Input, SequentialSpec } from '../../specs/spec.ts';

/** The spec threw an exception, so the result for the operations being checked is unknown. */
export class SpecFault extends Error {
  override name = 'SpecFault';

  /** `about` is the operation on which the spec threw, or undefined if it threw in `init`. */
  constructor(spec: SequentialSpec, about: Input | undefined, thrown: unknown) {
    const message = thrown instanceof Error ? thrown.message : String(thrown);
    const where = about ? `on '${about.f}'` : 'in init';
    super(`the spec ${spec.name} threw an error ${where}: ${message}`, { cause: thrown });
  }
}
