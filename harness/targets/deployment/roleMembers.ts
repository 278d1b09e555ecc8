/**
 * Answers a run's membership requests by calling the `join` and `leave` hooks of a role. The run decides when a call is
 * repeated (harness/run/memberChanges.ts).
 */
import { appendFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { orElse } from '../../base/orElse.ts';
import type { NotApplied } from '../../contract/definiteErrors.ts';
import { hookCallIn, hookedFault, type HookCall } from '../../contract/memberHooks.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { NodeClient } from '../../runtime/process/nodeClient.ts';
import { callHook, describeUserError } from '../../runtime/userCode.ts';
import type { HeldNodes } from './heldNodes.ts';
import { NodeHandle } from './nodeHandle.ts';
import type { RoleNodes } from './roleNodes.ts';

export class RoleMembers implements NodeClient {
  private readonly client: NodeClient;
  private readonly nodes: RoleNodes;
  private readonly held: HeldNodes;
  private readonly closing = new AbortController();
  /** The nodes that may have left, and are not known to be back. */
  private readonly away = new Set<NodeId>();
  /** The warning for each hook whose last call failed. */
  private readonly failures = new Map<HookCall['hook'], Phrase>();

  /** `client` gets all other requests. */
  constructor(client: NodeClient, nodes: RoleNodes, held: HeldNodes) {
    this.client = client;
    this.nodes = nodes;
    this.held = held;
    // Many servers exit when they are removed, or when they start before they have been added.
    held.claimExit = (node, why) => {
      if (!this.away.has(node)) return undefined;
      this.note(node, `exited: ${why}`);
      return hookedFault;
    };
  }

  get warnings(): readonly Phrase[] {
    return [...this.failures.values()];
  }

  readonly send: NodeClient['send'] = (endpoint, request, timeoutMs) => {
    const call = hookCallIn(request);
    return call === undefined ? this.client.send(endpoint, request, timeoutMs) : this.attempt(call);
  };

  close(): void {
    this.closing.abort();
    this.client.close();
  }

  private async attempt({ hook, node }: HookCall): Promise<WireOutcome> {
    const wasAway = this.away.has(node);
    this.away.add(node);
    try {
      await (hook === 'join' ? this.join(node) : this.call({ hook, node }));
    } catch (error) {
      const why = describeUserError(error);
      this.noteFailure({ hook, node }, why);
      const isRefusal = (error as Partial<NotApplied> | undefined)?.applied === false;
      if (!isRefusal || wasAway || this.held.isHeld(node, hookedFault)) return { kind: 'broken', why };
      this.away.delete(node);
      return { kind: 'refused' };
    }
    this.note(node, `${hook} succeeded`);
    this.failures.delete(hook);
    return { kind: 'answer', status: 200, body: {} };
  }

  private async join(node: NodeId): Promise<void> {
    await this.held.holdIfFailed(node, hookedFault);
    await this.call({ hook: 'join', node });
    const [problem] = await this.held.release(node, hookedFault);
    if (problem !== undefined) throw new Error(problem);
    if (this.held.isHeld(node, hookedFault)) throw new Error(`${node} exited at once`);
    this.away.delete(node);
  }

  private async call({ hook, node }: HookCall): Promise<void> {
    const { role, own } = this.nodes.at(node);
    const handle = new NodeHandle(this.held, node, hookedFault);
    try {
      await callHook(`${hook} on ${node}`, () => role.hooks?.[hook]?.({ ...own, ...handle.control }), {
        deadlineMs: role.readyMs,
        extraMs: () => (handle.wasUsed ? role.readyMs : 0),
        signal: this.closing.signal,
      });
    } finally {
      // A call that was given up on must not erase a node that has since joined.
      handle.revoke(`a node can be stopped or started only while ${hook} runs`);
      await handle.problems();
    }
  }

  private noteFailure({ hook, node }: HookCall, error: string): void {
    if (this.closing.signal.aborted) return;
    this.note(node, `${hook} failed: ${error}`);
    this.failures.set(hook, message('member-hook-failed', { hook, node, error, log: this.logOf(node) }));
  }

  /** As with other logs, a full disk must not end the run. */
  private note(node: NodeId, line: string): void {
    orElse(() => appendFileSync(this.logOf(node), `${new Date().toISOString()} ${line}\n`), undefined);
  }

  private logOf(node: NodeId): string {
    return join(dirname(this.nodes.at(node).node.folder), 'membership.log');
  }
}
