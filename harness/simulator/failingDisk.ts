/** Decides which calls of one simulated node fail (contract/diskTrouble.ts), and whether it may stop. */
import type { DiskError, DiskFailure, DiskTrouble, FailingCall } from '../contract/diskTrouble.ts';

/** `growth` is a write that would make its file longer. */
export type FileCall = FailingCall | 'growth';

export class FailingDisk {
  /** Some of its data was changed, and could not be repaired. The node is then never blamed for stopping. */
  isDamaged = false;
  private trouble: DiskTrouble | null = null;
  private report: (failure: DiskFailure) => void = () => undefined;
  private hasFailed = false;

  get mayStop(): boolean {
    return this.trouble !== null || this.isDamaged;
  }

  set(trouble: DiskTrouble | null, report: (failure: DiskFailure) => void): void {
    this.trouble = trouble;
    this.report = report;
    this.hasFailed = false;
  }

  /** Undefined if the call goes ahead. */
  errorOf(made: FileCall, file: string): DiskError | undefined {
    const { trouble, hasFailed } = this;
    const call = made === 'growth' ? 'write' : made;
    let error: DiskError;
    if (trouble?.kind === 'error' && trouble.call === call) error = 'EIO';
    else if (trouble?.kind === 'full' && call === 'write')
      error = made === 'growth' && !hasFailed ? 'short' : 'ENOSPC';
    else return undefined;
    this.hasFailed = true;
    if (!hasFailed) this.report({ call, file, error });
    return error;
  }

  /** Returns whether the node was allowed to stop. */
  excuses(why: string): boolean {
    if (this.mayStop) this.report({ stopped: why.split('\n', 1)[0]! });
    return this.mayStop;
  }
}
