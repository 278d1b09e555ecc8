/** Recognises a response with several values. */
import type { Json } from '../../base/json.ts';

/** The siblings in a response of the form `{values: […]}`: concurrent values that the replica did not resolve. */
export function siblingsIn(response: Json): readonly Json[] | undefined {
  if (typeof response !== 'object' || response === null || Array.isArray(response)) return undefined;
  const { values } = response as Readonly<Record<string, Json>>;
  return Array.isArray(values) ? (values as readonly Json[]) : undefined;
}
