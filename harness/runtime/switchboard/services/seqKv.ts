/**
 * `seq-kv`: a sequentially consistent store. A client may read a past state, but never a state older than one it has
 * already seen. Updates apply to the latest state.
 */
import type { Json } from '../../../base/json.ts';
import { canonicalText, step } from './requests.ts';
import type { MakeService } from './service.ts';

/** Reads lag by at most this many changes. */
const lagMax = 32;

interface Version {
  /** The sequence number of the change that wrote this version. */
  readonly at: number;
  readonly value: Json;
}

export const seqKv: MakeService = (prng) => {
  const versions = new Map<string, Version[]>();
  /** The sequence number of the newest state that each client has seen. */
  const seen = new Map<string, number>();
  let latest = 0;

  const valueAt = (key: string, moment: number): Json | undefined =>
    versions.get(key)?.findLast(({ at }) => at <= moment)?.value;
  const write = (key: string, value: Json): void => {
    latest += 1;
    const kept = versions.get(key) ?? [];
    // Keep the newest version outside the window, because it is still visible in the oldest readable state.
    const tooOld = kept.findLastIndex(({ at }) => at <= latest - lagMax);
    versions.set(key, [...kept.slice(Math.max(0, tooOld)), { at: latest, value }]);
  };

  return {
    respond: (client, request) => {
      const key = canonicalText(request['key'] ?? null);
      const first = Math.max(seen.get(client) ?? 0, latest - lagMax);
      const moment = prng.int(first, latest + 1);
      const past = step(request, valueAt(key, moment));
      if (past.written === undefined) {
        seen.set(client, moment);
        return past.response;
      }
      const { response, written } = step(request, valueAt(key, latest));
      if (written !== undefined) write(key, written);
      seen.set(client, latest);
      return response;
    },
  };
};
