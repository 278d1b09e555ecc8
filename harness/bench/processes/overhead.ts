/**
 * The latency that virtual time leaves out: computation, syncs, system calls and the link proxies. It is measured by a latency
 * run on a network without delay.
 */
import type { Measured, Times } from '../../contract/bench.ts';
import { networkNamed } from '../../latency/networks.ts';
import { clientUs } from '../simulated/simulateLoad.ts';
import type { System } from '../system.ts';
import type { LoadOnce } from './loadOnce.ts';

export function withoutDelay(system: System): System {
  return { ...system, network: networkNamed('1us') };
}

export function overheadOf({
  read,
  write,
}: Pick<LoadOnce, 'read' | 'write'>): NonNullable<Measured['overhead']> {
  // The prediction already includes the round trip between client and node.
  const medianOf = ({ response: { at } }: Times): number | null =>
    at.p50 === null ? null : Math.max(0, at.p50 - (2 * clientUs) / 1000);
  return { readMs: medianOf(read), writeMs: medianOf(write) };
}
