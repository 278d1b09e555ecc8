/**
 * Tests the host laws against hosts that each break one. flawedHosts.test.ts runs this in a separate mocha process,
 * where it must fail.
 */
import type { HostFlaw } from '../../../harness/simulator/flaws.ts';
import { describeHostLaws } from '../../nodes/host/laws.ts';
import { simulatedLawWorld } from './lawWorld.ts';

/** Each flaw, and the law whose tests must catch it. */
export const flaws: readonly { readonly flaw: HostFlaw; readonly law: number }[] = [
  { flaw: 'reentrant', law: 1 },
  { flaw: 'early-output', law: 2 },
  { flaw: 'timers-pile-up', law: 3 },
  { flaw: 'timers-survive', law: 3 },
  { flaw: 'resends', law: 4 },
  { flaw: 'lossy-disk', law: 5 },
  { flaw: 'requests-linger', law: 5 },
];

if (process.env['ORDEAL_FLAWED_HOSTS'] !== undefined) {
  for (const { flaw } of flaws) describeHostLaws(`flaw ${flaw}`, simulatedLawWorld(flaw));
}
