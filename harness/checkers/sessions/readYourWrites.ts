/**
 * Read your writes: after a session writes a key, its reads of that key return neither the initial value nor one of
 * its own earlier writes. O(operations).
 */
import { fromInitial, none, readsNothing, type ReadsFrom } from '../readsFrom.ts';
import { breachesMax, type Breach } from './breach.ts';

export function readYourWrites({ length, session, key, keyCount, from, writes }: ReadsFrom): Breach[] {
  const breaches: Breach[] = [];
  // The last write of each key. Sessions are scanned in turn, so an entry may be left over from an earlier session.
  const lastWrite = new Int32Array(keyCount).fill(none);
  for (let id = 0; id < length && breaches.length < breachesMax; id++) {
    const source = from[id] ?? readsNothing;
    const own = lastWrite[key[id] ?? 0] ?? none;
    if (source !== readsNothing && own !== none && session[own] === session[id]) {
      const isOlder = source >= 0 && session[source] === session[id] && source < own;
      if (isOlder) breaches.push({ steps: [source, own, id], missed: own });
      if (source === fromInitial) breaches.push({ steps: [own, id], missed: own });
    }
    if (writes[id] === 1) lastWrite[key[id] ?? 0] = id;
  }
  return breaches;
}
