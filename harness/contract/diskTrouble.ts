/** What a failing disk does to a node, in either runtime (faults/badDisks.ts). While it has any of these, the node may stop. */
import { fieldsOf, type Json } from '../base/json.ts';

export const badDiskFaults = ['disk-error', 'disk-full', 'corrupt'] as const;

export function isBadDisk(fault: string): boolean {
  return badDiskFaults.some((name) => name === fault);
}

export const failingCalls = ['sync', 'write', 'read'] as const;
export type FailingCall = (typeof failingCalls)[number];

export const corruptions = ['flip', 'zero', 'truncate'] as const;

export type Corrupt = {
  readonly kind: 'corrupt';
  readonly how: (typeof corruptions)[number];
  /** A glob for the base names of the files that it may change. */
  readonly files: string;
  /** A node without peers cannot tell damage to the last write of a file from a power loss, so that write is left alone. */
  readonly sparesEnd: boolean;
};

export type DiskTrouble =
  /**
   * Such calls fail with EIO: writes to the node's files, reads of those that it has synced, or syncs that have something to write. As on
   * Linux, a failed sync marks its pages clean. The next one succeeds, and the data is gone after a power loss.
   */
  | { readonly kind: 'error'; readonly call: FailingCall }
  /**
   * Writes fail with ENOSPC, but the first comes up short if it would make a file grow. Overwrites fail too, as under copy-on-write, or a
   * database that reserves its log would meet nothing. They fail whole, since a program may rely on a sector being atomic.
   */
  | { readonly kind: 'full' }
  /** One file changes while the node is down. What is left of the damage is repaired when the trouble ends. */
  | Corrupt
  /** No further call fails, but the node has yet to restart on a sound disk. */
  | { readonly kind: 'over' };

/** What a call meets instead of success. */
export type DiskError = 'EIO' | 'ENOSPC' | 'short';

/** The value of the nemesis event `disk-failed`, beside its node. A `file` is a base name, which comes from the program. */
export type DiskFailure =
  /** Only the first call of each trouble. */
  | { readonly call: FailingCall; readonly file: string; readonly error: DiskError }
  | { readonly how: Corrupt['how']; readonly file: string; readonly at: number; readonly bytes: number }
  /** The node exited, or did not start. */
  | { readonly stopped: string };

export const diskFailedEvent = 'disk-failed';

/** Whether a node meets this trouble as it loads its data, so that it has to be restarted first. */
export function needsRestart(trouble: DiskTrouble): boolean {
  return trouble.kind === 'corrupt' || (trouble.kind === 'error' && trouble.call === 'read');
}

/** Undefined for any other value. */
export function diskFailureIn(value: Json | undefined): DiskFailure | undefined {
  const { call, error, how, file, at, bytes, stopped } = fieldsOf(value ?? null);
  if (typeof stopped === 'string') return { stopped };
  if (typeof file !== 'string') return undefined;
  const failed = failingCalls.find((one) => one === call);
  if (failed !== undefined && (error === 'EIO' || error === 'ENOSPC' || error === 'short'))
    return { call: failed, file, error };
  const changed = corruptions.find((one) => one === how);
  return changed && { how: changed, file, at: Number(at), bytes: Number(bytes) };
}
