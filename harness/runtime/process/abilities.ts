/** The faults that can be injected into real processes. */
import type { Placement, RuntimeAbilities } from '../../contract/injection.ts';
import type { FaultKind } from '../../contract/system.ts';
import { missingForFaketime } from './faketime.ts';

const noPeerPlaceholder =
  'its command has no peer placeholder ({peerPorts}, {peerUrls}, {peers}), so the links between its nodes cannot be controlled';

export const processRuntime: RuntimeAbilities = {
  networkOf: ({ network }) => network,
  whyNotInjectable(kind, placement) {
    const { immune, isHosted } = placement.access;
    if (immune?.[kind] !== undefined) return immune[kind];
    if (kind === 'partitions' || kind === 'poor-links') return whyNoLinkFaults(kind, placement);
    return kind === 'disks' && !isHosted ? 'Ordeal cannot tell which data its nodes have synced' : undefined;
  },
  whyNotHere(kind, { access }) {
    const missing = kind === 'clocks' && !access.isHosted ? missingForFaketime() : [];
    return missing.length === 0 ? undefined : `shifting its clocks needs ${missing.join(', ')}`;
  },
};

function whyNoLinkFaults(kind: FaultKind, { access, network }: Placement): string | undefined {
  switch (access.peers) {
    case 'given':
      return undefined;
    case 'fixed':
      // In namespaces, the hard-coded ports are redirected to links.
      return network === 'netns' ? undefined : `${noPeerPlaceholder}. Use --network netns instead`;
    case 'direct':
      if (kind === 'poor-links')
        return 'its nodes connect directly, so Ordeal can block their traffic but cannot slow or disrupt it';
      return network === 'netns' ? undefined : 'partitions need network namespaces (--network netns)';
    case 'unknown':
      return noPeerPlaceholder;
  }
}
