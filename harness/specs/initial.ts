/** Validates a user-supplied initial value against a spec. */
import type { Json } from '../base/json.ts';
import type { SequentialSpec } from './spec.ts';

/** Returns why `initial` is invalid for this spec, or undefined if it is valid. */
export function whyNotInitial(spec: SequentialSpec, initial: Json): string | undefined {
  if (spec.startsEmpty === true) return `${spec.name} always starts empty and takes no initial value`;
  try {
    spec.init(initial);
    return undefined;
  } catch (error) {
    if (error instanceof TypeError) return `invalid initial value for ${spec.name}: ${error.message}`;
    throw error;
  }
}
