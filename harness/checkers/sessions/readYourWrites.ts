/**
 * Read your writes: after a session writes a key, its reads of that key return neither the initial value nor one of
 * its own earlier writes. O(operations).
 */
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { violationsMax, type SessionViolation } from './violation.ts';

export function readYourWrites({
  length,
  session,
  key,
  keyCount,
  from,
  writes,
}: ReadsFrom): SessionViolation[] {
  const violations: SessionViolation[] = [];
  // The last write of each key. Sessions are scanned in turn, so an entry may be left over from an earlier session.
  const lastWrite = new Int32Array(keyCount).fill(none);
  for (let id = 0; id < length && violations.length < violationsMax; id++) {
    const source = from[id] ?? readsNothing;
    const own = lastWrite[key[id] ?? 0] ?? none;
    if (source !== readsNothing && own !== none && session[own] === session[id]) {
      const isOlder = source >= 0 && session[source] === session[id] && source < own;
      if (isOlder) violations.push({ steps: [source, own, id], missed: own });
      if (source === fromInitial) violations.push({ steps: [own, id], missed: own });
    }
    if (writes[id] === 1) lastWrite[key[id] ?? 0] = id;
  }
  return violations;
}
