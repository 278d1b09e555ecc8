/** A node whose every start is preceded and followed by a hook, which runs in the client's process. */
import type { Damage } from '../contract/runtime.ts';
import type { Variables } from '../contract/variables.ts';
import type { DiskLoss, VirtualNode } from '../simulator/virtualCluster.ts';
import { message } from '../contract/messages/index.ts';
import type { ClientProcess } from './clientProcess.ts';
import type { VirtualProcess } from './virtualProcess.ts';

export class HookedNode implements VirtualNode {
  private readonly process: VirtualProcess;
  private readonly client: ClientProcess;
  /** How often it was told to end. That cancels a start which is still being prepared. */
  private ends = 0;

  constructor(process: VirtualProcess, client: ClientProcess) {
    this.process = process;
    this.client = client;
  }

  get isRunning(): boolean {
    return this.process.isRunning;
  }

  get clockOffsetMs(): number {
    return this.process.clockOffsetMs;
  }

  set clockOffsetMs(offsetMs: number) {
    this.process.clockOffsetMs = offsetMs;
  }

  start(ready: (problem: string | null) => void, env?: Variables): void {
    const { process, client, ends } = this;
    const { node } = process;
    if (process.isUp) return ready(null);
    // An incarnation that is still terminating must not write under the hook.
    process.kill();
    client.beforeStart(process, (prepared) => {
      if (this.ends !== ends) return ready(message('killed-before-ready', { node }).text);
      process.start(
        (problem) => (problem === null ? client.afterStart(node, ready) : ready(problem)),
        env,
        prepared,
      );
    });
  }

  kill(damage?: Damage): DiskLoss {
    this.ends++;
    return this.process.kill(damage);
  }

  get mayStop(): boolean {
    return this.process.mayStop;
  }

  setDisk(...setting: Parameters<VirtualProcess['setDisk']>): void {
    this.process.setDisk(...setting);
  }

  stop(): void {
    this.ends++;
    this.process.stop();
  }

  discard(): void {
    this.ends++;
    this.process.discard();
  }

  pause(): void {
    this.process.pause();
  }

  resume(): void {
    this.process.resume();
  }
}
