/** Which response gave a client the causal context that it sent with a request. */
import { contextKeysMax } from '../../contract/apiProfile.ts';
import { never } from '../../history/columns/operations.ts';
import { mismatchAccess, readAccess, type Accesses } from '../accesses.ts';
import { nodeOf } from './rows.ts';

export const noSource = -1;

/**
 * By access: its process's last successful access to the key. It is `noSource` if another node served that one, if it may
 * have returned no context, or if the client has used so many keys since then that it may have evicted it. O(n).
 */
export function contextSources({ history, length, kind, key, session, end, row }: Accesses): Int32Array {
  const sources = new Int32Array(length).fill(noSource);
  /** By session, the latest access to each key, least recently used first. */
  const sessions = new Map<number, Map<number, number>>();
  const gaveContext = (at: number): boolean => kind[at] === readAccess || !history.reading.writesLackContext;
  for (let at = 0; at < length; at++) {
    const latest = sessions.get(session[at]!) ?? new Map<number, number>();
    sessions.set(session[at]!, latest);
    const source = latest.get(key[at]!);
    if (
      source !== undefined &&
      gaveContext(source) &&
      nodeOf(history, row[source]!) === nodeOf(history, row[at]!)
    )
      sources[at] = source;
    if (end[at] === never || kind[at] === mismatchAccess) continue;
    latest.delete(key[at]!);
    latest.set(key[at]!, at);
    if (latest.size > contextKeysMax) latest.delete(latest.keys().next().value!);
  }
  return sources;
}
