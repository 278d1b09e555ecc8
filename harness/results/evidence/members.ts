/** The evidence that a cluster's members changed, and that `join` and `leave` hooks restored them. */
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { hookedFault } from '../../contract/memberHooks.ts';
import { message, withCoded } from '../../contract/messages/index.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import { seenUnless } from './ledger.ts';
import type { RunScene } from './scene.ts';

/** The fault starts before any change is requested, so its start alone shows nothing. O(events). */
export function memberSightings({ events, run }: RunScene): readonly Sighting[] {
  if (run.config.system !== undefined) return seenUnless(hookGap(events));
  // A reference model rightly refuses a change while another fault leaves it without a majority.
  return [{ seen: events.filter(({ kind }) => kind === 'members-changed').length, due: 0 }];
}

function hookGap(events: readonly FaultEvent[]): Gap | undefined {
  if (events.some(({ kind }) => kind === 'members-given-up'))
    return withCoded({ code: 'no-restart', text: message('members-not-restored') });
  if (events.some((event) => event.kind === 'members-changed' && event.hasLeft)) return undefined;
  return withCoded({ code: 'no-fault', text: message('no-member-left'), faults: [hookedFault] });
}
