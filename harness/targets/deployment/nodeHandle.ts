/** The control that one call of a hook has over its node's process. It ends with the call. */
import type { NodeId } from '../../base/ids.ts';
import type { MemberControl } from '../database/database.ts';
import type { HeldNodes } from './heldNodes.ts';

export class NodeHandle {
  readonly control: MemberControl;
  /** How the error of a failed change begins. */
  readonly changeFailed: string;
  /** The results of the call's changes to the node, which it may not have awaited. */
  private readonly changes: Promise<readonly string[]>[] = [];
  private refusal: string | undefined;

  constructor(held: HeldNodes, node: NodeId, fault: string) {
    this.changeFailed = `${node} could not be stopped or started`;
    this.control = {
      kill: () => this.change(() => held.hold(node, fault, 'kill')),
      stop: () => this.change(() => held.hold(node, fault, 'stop')),
      erase: () => this.change(() => held.erase(node, fault)),
      start: () => this.change(() => held.release(node, fault)),
    };
  }

  get wasUsed(): boolean {
    return this.changes.length > 0;
  }

  /** Further changes throw `why`. */
  revoke(why: string): void {
    this.refusal ??= why;
  }

  /** Waits for the changes so far, and resolves with a message for each that failed. */
  async problems(): Promise<readonly string[]> {
    return (await Promise.all(this.changes)).flat();
  }

  private async change(perform: () => Promise<readonly string[]>): Promise<void> {
    if (this.refusal !== undefined) throw new Error(this.refusal);
    const change = perform();
    this.changes.push(change);
    const [problem] = await change;
    if (problem !== undefined) throw new Error(`${this.changeFailed}: ${problem}`);
  }
}
