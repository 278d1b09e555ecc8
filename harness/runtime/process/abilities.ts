/** The faults that can be injected into real processes. */
import type { Placement, RuntimeAbilities } from '../../contract/injection.ts';
import type { FaultKind } from '../../contract/system.ts';
import { missingForPowerLoss } from '../power/unplug.ts';
import { joined, message, phrase, type Phrase } from '../../contract/messages/index.ts';
import { missingForFaketime } from './faketime.ts';

const noPeerPlaceholder = message('no-peer-placeholder');

export const processRuntime: RuntimeAbilities = {
  callsMemberHooks: true,
  networkOf: ({ network }) => network,
  whyNotInjectable(kind, placement) {
    const { immune } = placement.access;
    if (immune?.[kind] !== undefined) return immune[kind];
    return kind === 'partitions' || kind === 'poor-links' ? whyNoLinkFaults(kind, placement) : undefined;
  },
  whyNotHere(kind, { access }) {
    if (access.isHosted && kind !== 'bad-disks') return undefined;
    if (kind === 'disks' || kind === 'bad-disks')
      return ifMissing(message('power-loss-needs'), missingForPowerLoss());
    return kind === 'clocks' ? ifMissing(message('clocks-need'), missingForFaketime()) : undefined;
  },
};

function ifMissing(needs: Phrase, missing: readonly Phrase[]): Phrase | undefined {
  return missing.length === 0 ? undefined : phrase`${needs} ${joined(missing, ', ')}`;
}

function whyNoLinkFaults(kind: FaultKind, { access, network }: Placement): Phrase | undefined {
  switch (access.peers) {
    case 'given':
      return undefined;
    case 'fixed':
      // In namespaces, the hard-coded ports are redirected to links.
      return network === 'netns' ? undefined : message('use-netns', { why: noPeerPlaceholder });
    case 'direct':
      return network === 'netns'
        ? undefined
        : message('needs-namespaces', {
            faults: kind === 'partitions' ? message('partitions') : message('poor-links'),
          });
    case 'unknown':
      return noPeerPlaceholder;
  }
}
