/** Assertions for programmer errors. A failed assertion stops the node immediately. */

export class AssertionFailed extends Error {
  override name = 'AssertionFailed';
}

/** Throws unless `condition` holds. Use it for internal invariants, never to validate input. */
export function assert(condition: boolean, why: string): asserts condition {
  if (!condition) throw new AssertionFailed(why);
}

/** The `default` branch of a switch over a closed union; does not compile while a variant is missing. */
export function assertNever(value: never): never {
  throw new AssertionFailed(`unhandled variant: ${JSON.stringify(value)}`);
}
