/** Interprets the responses of list reads. */
import type { Json } from '../../base/json.ts';
import { asList } from './responses.ts';

/** The elements that a read returned. A response that is not a list is treated as a single element. */
export function elementsRead(response: Json): readonly Json[] {
  return response === '' ? [] : (asList(response) ?? [response]);
}
