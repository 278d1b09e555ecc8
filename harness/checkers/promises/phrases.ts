/** Names the requests of a search. */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { elideMiddle } from '../../specs/describe.ts';
import type { Request } from './record.ts';

export function shownValue({ value }: Request): string {
  return elideMiddle(JSON.stringify(value));
}

/** As in `write 7 to k1 at n2 (level ALL)`. */
export function requestPhrase(request: Request): Phrase {
  const { operation, key, node, level = null, omits = null, isOfLog = false } = request;
  const { f } = operation.invocation;
  return message('promise.request', { f, value: shownValue(request), key, node, level, omits, isOfLog });
}
