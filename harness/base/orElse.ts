/**
 * For lookups whose failures are all handled alike, such as a file that has disappeared or text that does not parse.
 */

/** The result of `attempt`, or `fallback` if it throws. */
export function orElse<T, Fallback>(attempt: () => T, fallback: Fallback): T | Fallback {
  try {
    return attempt();
  } catch {
    return fallback;
  }
}
