/** A kill leaves unsynced writes in place, so a pass without power losses says nothing about a durable program's syncs. */
import type { RunConfig } from '../contract/config.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { losesPower } from '../faults/disk.ts';

/** The warning for a pass, if it needs one. A directed test makes no claim beyond its steps. */
export function untestedSyncs({ submission, maelstrom, test, faults }: RunConfig): readonly Phrase[] {
  if (test !== undefined || losesPower(faults)) return [];
  const { survivesPowerLoss } = submission?.manifest ?? maelstrom ?? {};
  const isDurable = submission ? submission.manifest.durable !== false : maelstrom?.isDurable === true;
  if (!isDurable) return [];
  return [survivesPowerLoss === true ? message('syncs-left-out') : message('syncs-untested')];
}
