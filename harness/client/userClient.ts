/**
 * Turns a `ClientDefinition` into a client for the `operations` API profile. Each request calls one operation and has
 * exclusive use of a connection. A connection is discarded after a timeout or an indeterminate error.
 */
import { nodeId } from '../base/ids.ts';
import { errorResponse, type WireRequest } from '../contract/wire.ts';
import { fieldsOf } from '../base/json.ts';
import type { ActionKind } from '../contract/action.ts';
import type { ClientDefinition, NodeAddress } from '../contract/clientDefinition.ts';
import type { NotApplied, Refused } from '../contract/definiteErrors.ts';
import { isRefusal } from '../contract/event.ts';
import { unknownReply, unknownReplyCode } from '../contract/operationError.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import { stateCall } from '../contract/state.ts';
import { causeOf, copyAsJson, isConnectionRefused, resultOfOperation } from './userResults.ts';
import { realTimers, type Timers } from './timers.ts';

type Operation<Connection, Node> = (connection: Connection, action: object, node: Node) => unknown;

/** Boxed, because a connection may be any value, including null or one that equals another. */
interface Lease<Connection> {
  readonly connection: Connection;
}

export class UserClient<Connection, Node extends NodeAddress = NodeAddress> {
  private readonly definition: ClientDefinition<Connection, Node>;
  private readonly nodes: readonly Node[];
  private readonly timers: Timers;
  private readonly idle = new Map<Node, Lease<Connection>[]>();
  private readonly open = new Set<Lease<Connection>>();
  private readonly errors = new Map<Node, string>();
  /** Runs once, before the connections are closed. */
  onClose: (() => void) | undefined;
  /** Set if it is only a guess that a read which returns null found no key. */
  guessesAbsence = false;

  constructor(definition: ClientDefinition<Connection, Node>, nodes: readonly Node[], timers = realTimers) {
    this.timers = timers;
    this.definition = definition;
    this.nodes = nodes;
  }

  async send(
    { host, port }: { readonly host: string; readonly port: number },
    request: WireRequest,
    timeoutMs: number,
  ): Promise<WireOutcome> {
    const node = this.nodes.find((one) => one.address === host && one.port === port);
    if (node === undefined) throw new Error(`${host}:${port} is not a node of the cluster`);
    const name =
      request === stateCall ? 'state' : request.method === 'GET' ? 'status' : request.path.slice(1);
    return this.attempt(node, name, timeoutMs, (connection) => this.perform(connection, request, node));
  }

  /** Calls the definition's `setup` once, on this node. If that fails, `lastError` returns the reason. */
  async setUp(node: Node, timeoutMs: number): Promise<boolean> {
    if (this.definition.setup === undefined) return true;
    const outcome = await this.attempt(node, 'setup', timeoutMs, async (connection) => {
      await this.definition.setup?.(connection, node);
      return { kind: 'answer', status: 200, body: {} };
    });
    return outcome.kind === 'answer' && outcome.status === 200;
  }

  /** The most recent error for this node, such as `connect threw: password authentication failed`. */
  lastError(node: Node): string | undefined {
    return this.errors.get(node);
  }

  close(): void {
    this.onClose?.();
    this.onClose = undefined;
    this.idle.clear();
    for (const lease of this.open) this.discard(lease);
  }

  private async attempt(
    node: Node,
    name: string,
    timeoutMs: number,
    use: (connection: Connection) => Promise<WireOutcome>,
  ): Promise<WireOutcome> {
    let cancel = (): void => undefined;
    const overdue = new Promise<null>(
      (resolve) => (cancel = this.timers.after(timeoutMs, () => resolve(null))),
    );
    const noteTimeout = (step: string): unknown =>
      this.errors.set(node, `${step} took more than ${Math.round(timeoutMs)} ms`);
    try {
      const connecting = this.acquire(node);
      const lease = await Promise.race([connecting, overdue]);
      if (lease === null) {
        // A connection that opens after the deadline is not used.
        connecting.then((late) => this.discard(late)).catch(() => undefined);
        noteTimeout('connect');
        return { kind: 'refused' };
      }
      const ended = use(lease.connection).catch((error: unknown) => {
        // An error after the timeout usually comes from closing the connection.
        if (this.open.has(lease)) this.errors.set(node, `${name} threw: ${causeOf(error)}`);
        return this.outcomeOf(error);
      });
      const outcome = (await Promise.race([ended, overdue])) ?? { kind: 'timeout' };
      if (outcome.kind === 'timeout') noteTimeout(name);
      if (outcome.kind === 'answer') this.idle.get(node)?.push(lease);
      else this.discard(lease);
      return outcome;
    } catch (error) {
      const why = causeOf(error);
      this.errors.set(node, `connect threw: ${why}`);
      return { kind: 'refused', ...(!isConnectionRefused(error) && { why }) };
    } finally {
      cancel();
    }
  }

  private async acquire(node: Node): Promise<Lease<Connection>> {
    const idle = this.idle.get(node) ?? [];
    this.idle.set(node, idle);
    for (let last = idle.pop(); last !== undefined; last = idle.pop()) {
      if (this.definition.isOpen?.(last.connection) ?? true) return last;
      this.discard(last);
    }
    const lease = { connection: await this.definition.connect(node) };
    this.open.add(lease);
    return lease;
  }

  private discard(lease: Lease<Connection>): void {
    if (!this.open.delete(lease)) return;
    // Closing a broken connection often fails; ignore the error.
    new Promise((resolve) => resolve(this.definition.close?.(lease.connection))).catch(() => undefined);
  }

  private async perform(
    connection: Connection,
    { method, path, body }: WireRequest,
    node: Node,
  ): Promise<WireOutcome> {
    if (path === stateCall.path) {
      const state = await this.definition.state?.(connection, node);
      return { kind: 'answer', status: 200, body: copyAsJson(state, 'the state') };
    }
    if (method === 'GET') return this.statusOf(connection, path, node);
    const kind = path.slice(1) as ActionKind;
    const operation = (
      this.definition.operations as Partial<Record<ActionKind, Operation<Connection, Node>>>
    )[kind];
    if (operation === undefined) throw new Error(`the client has no operation ${kind}`);
    const returned = await operation(connection, { kind, ...fieldsOf(body) }, node);
    try {
      const result = resultOfOperation(kind, returned);
      return {
        kind: 'answer',
        status: 200,
        body: { result },
        ...(this.guessesAbsence && { isPrinted: true }),
      };
    } catch (error) {
      if (!(error instanceof TypeError)) throw error;
      this.errors.set(node, `${kind}: ${error.message}`);
      return { kind: 'broken', why: error.message, isSuccess: true };
    }
  }

  private async statusOf(connection: Connection, path: string, node: Node): Promise<WireOutcome> {
    const { isReady, leader, term } = (await this.definition.status?.(connection, node)) ?? { isReady: true };
    if (path === '/ready' && !isReady) {
      this.errors.set(node, "the client's status function reported that the node is not ready");
      return {
        kind: 'answer',
        ...errorResponse('temporarily-unavailable', 'the node has not joined the cluster yet'),
      };
    }
    // Null makes faults wait for an election. A ready node that omits the field will never name a leader.
    const leaderField = isReady && leader === undefined ? {} : { leader: this.nameOf(leader) };
    return {
      kind: 'answer',
      status: 200,
      body: { ...leaderField, ...(term !== undefined && { term }) },
    };
  }

  private outcomeOf(error: unknown): WireOutcome {
    const { applied, decided, refusal, leader } = (error ?? {}) as Partial<NotApplied & Refused>;
    const { code, reply, quote } = (error ?? {}) as { code?: unknown; reply?: unknown; quote?: string };
    const isUnknownReply = code === unknownReplyCode && typeof reply === 'string';
    const why = isUnknownReply ? unknownReply(reply, quote) : causeOf(error);
    if (applied !== false) return { kind: 'broken', why };
    // Drivers that connect on first use report an unreachable node here, not in `connect`.
    if (decided !== true && leader === undefined && !isUnknownReply && isConnectionRefused(error))
      return { kind: 'refused' };
    const leaderName = this.nameOf(leader);
    const name = decided === true ? 'precondition-failed' : 'temporarily-unavailable';
    const response = errorResponse(name, why, leaderName === null ? {} : { leader: leaderName });
    return { kind: 'answer', ...response, ...(decided === true && isRefusal(refusal) && { refusal }) };
  }

  /** Null unless exactly one node matches, since several may share an address. */
  private nameOf(given: string | null | undefined): string | null {
    const [node, other] = this.nodes.filter(({ number, name = nodeId(number), address, port }) =>
      [name, address, `${address}:${port}`].includes(given ?? ''),
    );
    return node === undefined || other !== undefined ? null : (node.name ?? nodeId(node.number));
  }
}
