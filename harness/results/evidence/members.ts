/** The evidence that `join` and `leave` hooks changed a cluster, and restored it. */
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { hookedFault } from '../../contract/memberHooks.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';
import { injectedFaults } from './faults.ts';

/** The fault starts before any hook is called, so its start alone shows nothing. O(events). */
export function memberGap(events: readonly FaultEvent[]): Gap | undefined {
  if (!injectedFaults(events).has(hookedFault)) return undefined;
  if (events.some(({ kind }) => kind === 'members-given-up'))
    return withCoded({ code: 'no-restart', text: message('members-not-restored') });
  if (events.some((event) => event.kind === 'members-changed' && event.hasLeft)) return undefined;
  return withCoded({ code: 'no-fault', text: message('no-member-left'), faults: [hookedFault] });
}
