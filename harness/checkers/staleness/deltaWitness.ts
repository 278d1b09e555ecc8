/** Explains why a read was staler than allowed. */
import { nsPerMs } from '../../contract/event.ts';
import type { Accesses } from '../accesses.ts';
import { type Fact, describeKnown, describeNotRewritten, factOf } from '../linearizable/fast/facts.ts';
import type { Conflict, Slack, Zones } from './conflicts.ts';
import { anomaly } from './regularWitness.ts';
import { initialVersion } from './versions.ts';
import type { Anomaly } from '../../contract/verdict.ts';

export interface Context {
  readonly accesses: Accesses;
  readonly timeline: Int32Array;
  readonly zones: Zones;
}

const elapsedNs = (clock: Float64Array, from: number, to: number): number =>
  (clock[to] ?? 0) - (clock[from] ?? 0);

/**
 * Explains two versions, each of which completed an operation more than the slack before one on the other started.
 */
export function tooStale(context: Context, { outer, inner }: Conflict, { readsNs }: Slack): Anomaly {
  const { accesses, timeline, zones } = context;
  const { firstEnd, lastRead, writeStart } = zones.versions;
  const lastStart = (version: number): number => Math.max(lastRead[version] ?? 0, writeStart[version] ?? 0);
  const agoNs = (old: number, newer: number): number => {
    const [read, end] = [lastRead[old] ?? 0, firstEnd[newer] ?? 0];
    return read > end ? elapsedNs(zones.clock, end, read) : -1;
  };
  // At least one of the two versions was read too late. The initial version cannot have overwritten the other.
  const isTooLate = (old: number, newer: number): boolean =>
    newer !== initialVersion && agoNs(old, newer) > (readsNs === 0 ? -1 : readsNs);
  const isSwapped =
    !isTooLate(outer, inner) || (isTooLate(inner, outer) && (lastRead[inner] ?? 0) > (lastRead[outer] ?? 0));
  const [old, newer] = isSwapped ? [inner, outer] : [outer, inner];
  const at = (event: number): number => Math.abs(timeline[event] ?? 0) - 1;
  const fact = (event: number): Fact => factOf(accesses, at(event));
  const read = fact(lastRead[old] ?? 0);
  const overwriter = fact(firstEnd[newer] ?? 0);
  const others = [fact(lastStart(newer)), ...(old === initialVersion ? [] : [fact(firstEnd[old] ?? 0)])];
  const late =
    readsNs === 0 ? '' : ` (${agoNs(old, newer) / nsPerMs} ms before; the limit is ${readsNs / nsPerMs} ms)`;
  const why = `${describeKnown(overwriter, read)}${late}, and ${describeNotRewritten(accesses.history, read.seen)}`;
  return anomaly('staler-than-delta', [read, overwriter, ...others], why);
}
