/**
 * The wall-clock offset of one node. A reference node receives it by `POST /host/clock`, and on its command
 * line when it restarts. Other programs get it from libfaketime, which reads a file. Monotonic time is
 * unaffected.
 */
import { renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { message } from '../../contract/messages/index.ts';
import { clearFaketime } from './faketime.ts';
import { postToHost } from './hostRequests.ts';
import type { NodeProgram } from './program.ts';
import type { Endpoint } from './nodeClient.ts';

export class NodeClock {
  private readonly file: string;
  /** The offset in effect; null if unknown. */
  private currentMs: number | null = 0;
  /** The requested offset. */
  private targetMs = 0;
  /** Whether the program was started with libfaketime. */
  private isPreloaded = false;

  /** `folder` holds the offset file for libfaketime. */
  constructor(folder: string) {
    this.file = join(folder, 'clock');
  }

  get offsetMs(): number {
    return this.targetMs;
  }

  /** Requests an offset. Under libfaketime it applies at once; a reference node needs `settle`. */
  setTarget(offsetMs: number, program: Pick<NodeProgram, 'clock'>): void {
    if (offsetMs === this.targetMs) return;
    if (program.clock === undefined) throw new Error(message('no-clock-faults').text);
    this.targetMs = offsetMs;
    if (program.clock === 'told') return;
    this.write();
    this.currentMs = offsetMs;
  }

  /** Sends the offset to a running node. Throws if the node does not confirm it. */
  async settle(endpoint: Endpoint): Promise<void> {
    const { targetMs } = this;
    if (targetMs === this.currentMs) return;
    // After a timeout the node's offset is unknown, so the next offset must be sent even if it is unchanged.
    this.currentMs = null;
    const problem = await postToHost(endpoint, '/host/clock', { offsetMs: targetMs });
    if (problem !== null) throw new Error(`the node did not change its clock: ${problem}`);
    this.currentMs = targetMs;
  }

  /** The environment variables for a program that is about to start. */
  environment(program: Pick<NodeProgram, 'clock'>): Readonly<Record<string, string>> {
    // A reference node reads the offset from its command line.
    this.currentMs = this.targetMs;
    this.isPreloaded = typeof program.clock === 'object';
    if (program.clock === undefined || program.clock === 'told') return {};
    this.write();
    return {
      LD_PRELOAD: program.clock.preload,
      FAKETIME_TIMESTAMP_FILE: this.file,
      FAKETIME_NO_CACHE: '1',
      FAKETIME_DONT_FAKE_MONOTONIC: '1',
      // Otherwise condition waits on the monotonic clock return immediately.
      FAKETIME_FORCE_MONOTONIC_FIX: '0',
      // A clock jump does not change file timestamps.
      NO_FAKE_STAT: '1',
    };
  }

  /** What changes in `environment` for a program that sees the clock's folder at another path. */
  seenIn(folder: string): Readonly<Record<string, string>> {
    return this.isPreloaded ? { FAKETIME_TIMESTAMP_FILE: join(folder, basename(this.file)) } : {};
  }

  /** Removes the shared memory that a dead process left behind. */
  clear(processId: number): void {
    if (this.isPreloaded) clearFaketime(processId);
  }

  /** Written atomically, because libfaketime reads it on every call. */
  private write(): void {
    const sign = this.targetMs < 0 ? '-' : '+';
    writeFileSync(`${this.file}.new`, `${sign}${(Math.abs(this.targetMs) / 1000).toFixed(3)}\n`);
    renameSync(`${this.file}.new`, this.file);
  }
}
