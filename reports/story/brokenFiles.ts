/** Tells a missing sync from a file that its program does sync, but that a power loss has broken. */
import type { BrokenFile } from '../../harness/contract/brokenFile.ts';
import type { Band } from '../data/bands.ts';
import type { Cause } from './causeNames.ts';
import { hits } from './relevantFault.ts';
import type { Loss } from './witness.ts';

/** The file that explains a loss better than `cause`, whose advice would be to sync. */
export function brokenFileBehind(
  cause: Cause | undefined,
  loss: Loss | undefined,
  bands: readonly Band[],
): BrokenFile | undefined {
  if (loss === undefined || (cause !== 'unsynced-write' && cause !== 'volatile-state')) return undefined;
  const { crashes } = loss;
  const [direct] = crashes.flatMap(({ broken = [] }) => broken);
  if (direct !== undefined) return direct;
  // A torn record that stays in a log hides the later ones, which shows only at the node's next restart.
  for (const { broken = [], fromNs } of bands)
    for (const file of broken)
      if (file.how === 'torn' && crashes.some((crash) => crash.fromNs > fromNs && hits(crash, file.node)))
        return file;
  return undefined;
}
