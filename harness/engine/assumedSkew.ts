/** Up to revision 3, a program's clocks were skewed unless its options suggested otherwise. Those seeds keep their runs. */
import type { RunConfig, SystemConfig } from '../contract/config.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { applies } from '../contract/revisions.ts';
import { claimsClockSkew } from '../contract/submission.ts';
import type { System } from '../contract/system.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';

function isAssumed({ submission }: SystemConfig, revision: number | undefined): boolean {
  if (submission === undefined || applies('claimed-skew', revision)) return false;
  return submission.manifest.survivesClockSkew === undefined;
}

/** What replaces the faults that a program claims to survive, if anything. */
export function assumedSurvival(
  { model, baseModel }: Pick<SystemUnderTest, 'model' | 'baseModel'>,
  config: SystemConfig,
  revision: number | undefined,
): Partial<Pick<System, 'survives'>> {
  if (!isAssumed(config, revision) || config.submission?.manifest.random?.faults !== undefined) return {};
  // A program with this option was taken to order its writes by the clock, unless it said how it does.
  if (baseModel.options.some(({ name }) => name === 'timestamps')) return {};
  const claimed = model.survives(config.options);
  // A seed draws from these in their order, in which a program's power losses come last.
  const others = baseModel
    .survives(config.options)
    .filter((kind) => kind === 'clocks' || (kind !== 'disks' && claimed.includes(kind)));
  return { survives: () => [...others, ...claimed.filter((kind) => kind === 'disks')] };
}

/** Whether no skew is added to a schedule, because textbooks build leases and last-writer-wins on synchronised clocks. */
export function isSparedSkew(config: SystemConfig, revision: number | undefined): boolean {
  const { reads, resolve, type } = config.options;
  const mayRelyOnClocks = reads === 'lease' || resolve === 'lww' || String(type).startsWith('lww');
  return isAssumed(config, revision) && mayRelyOnClocks;
}

/** For a failure inside the cluster, such as a stall. One in the history is unknown instead (results/assumptions.ts). */
export function assumedSkewWarnings(config: RunConfig, revision: number | undefined): readonly Phrase[] {
  if (!isAssumed(config, revision) || claimsClockSkew(config.submission!.manifest)) return [];
  return config.faults.includes('clock') ? [message('assumed-skew')] : [];
}
