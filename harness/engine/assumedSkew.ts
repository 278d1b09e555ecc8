/** Up to revision 3, a program's clocks were skewed unless its options suggested otherwise. Those seeds keep their runs. */
import type { RunConfig, SystemConfig } from '../contract/config.ts';
import { message, type Phrase } from '../contract/messages/index.ts';
import { applies } from '../contract/revisions.ts';
import { claimsClockSkew } from '../contract/submission.ts';

function isAssumed({ submission }: SystemConfig, revision: number | undefined): boolean {
  if (submission === undefined || applies('claimed-skew', revision)) return false;
  return submission.manifest.survivesClockSkew === undefined;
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
