/** Checks that a run on real processes will test what its settings say. campaign/userOptions.ts does so for campaigns. */
import { UsageError } from '../contract/exit.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { withBugNeeds } from './bugNeeds.ts';
import { scheduledFaults } from './scheduleFile.ts';

/** The settings, with whatever a planted bug needs. Throws UsageError for one that would be ignored. */
export function effectiveSettings(settings: RunSettings): RunSettings {
  if (settings.test !== undefined && settings.tornWrites === true)
    throw new UsageError('--test defines its own operations and faults: omit --torn-writes');
  return withBugNeeds(settings, { isCampaign: false, given: scheduledFaults(settings) });
}
