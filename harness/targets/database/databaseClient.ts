/**
 * The client for databases. Each action is one call of one operation, on a connection used for nothing else
 * at the time. A connection is discarded after a timeout or an indefinite error.
 */
import { nodeId } from '../../../nodes/kernel/ids.ts';
import { errorAnswer, fieldsOf, type JsonObject, type WireRequest } from '../../../nodes/kernel/wire.ts';
import type { ActionKind } from '../../contract/action.ts';
import type { WireOutcome } from '../../contract/world.ts';
import type { Endpoint, NodeClient } from '../../runtime/process/nodeClient.ts';
import type { Database, DatabaseNode } from './database.ts';
import type { NotApplied, Rejected } from './definiteErrors.ts';

type Operation<Connection> = (
  connection: Connection,
  action: object,
  node: DatabaseNode,
) => Promise<JsonObject[string] | void>;

export class DatabaseClient<Connection> implements NodeClient {
  private readonly database: Database<Connection>;
  private readonly nodes: ReadonlyMap<string, DatabaseNode>;
  /** Idle connections, by node. */
  private readonly idle = new Map<DatabaseNode, Connection[]>();
  private readonly open = new Set<Connection>();
  /** Stops the definition's `operate` task. */
  onClose: (() => void) | undefined;

  constructor(database: Database<Connection>, nodes: readonly DatabaseNode[]) {
    this.database = database;
    this.nodes = new Map(nodes.map((node) => [node.address, node]));
  }

  async send({ host }: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const node = this.nodes.get(host);
    if (node === undefined) throw new Error(`${host} is not a node of the cluster`);
    let timer: NodeJS.Timeout | undefined;
    const overdue = new Promise<null>((resolve) => (timer = setTimeout(() => resolve(null), timeoutMs)));
    try {
      const connecting = this.take(node);
      const connection = await Promise.race([connecting.catch(() => null), overdue]);
      if (connection === null) {
        // A connection that opens after the deadline is not used.
        connecting.then((late) => this.discard(late)).catch(() => undefined);
        return { kind: 'refused' };
      }
      const ended = this.ask(connection, request, node).catch((error: unknown) => this.failed(error));
      const outcome = (await Promise.race([ended, overdue])) ?? { kind: 'timeout' };
      if (outcome.kind === 'answer') this.idle.get(node)?.push(connection);
      else this.discard(connection);
      return outcome;
    } finally {
      clearTimeout(timer);
    }
  }

  close(): void {
    this.onClose?.();
    this.onClose = undefined;
    for (const connection of this.open) this.discard(connection);
  }

  private async take(node: DatabaseNode): Promise<Connection> {
    const idle = this.idle.get(node) ?? [];
    this.idle.set(node, idle);
    const { isOpen = () => true } = this.database;
    for (let last = idle.pop(); last !== undefined; last = idle.pop()) {
      if (isOpen(last)) return last;
      this.discard(last);
    }
    const connection = await this.database.connect(node);
    this.open.add(connection);
    return connection;
  }

  private discard(connection: Connection): void {
    this.open.delete(connection);
    this.database.close(connection);
  }

  private async ask(
    connection: Connection,
    { method, path, body }: WireRequest,
    node: DatabaseNode,
  ): Promise<WireOutcome> {
    if (method === 'GET') return this.statusOf(connection, path, node);
    const kind = path.slice(1) as ActionKind;
    const operation = this.database.operations[kind] as Operation<Connection> | undefined;
    if (operation === undefined) throw new Error(`${this.database.name} has no operation ${kind}`);
    const result = (await operation(connection, { kind, ...fieldsOf(body) }, node)) ?? null;
    return { kind: 'answer', status: 200, body: { result } };
  }

  private async statusOf(connection: Connection, path: string, node: DatabaseNode): Promise<WireOutcome> {
    const { isReady, leader, term } = (await this.database.status?.(connection, node)) ?? { isReady: true };
    if (path === '/ready' && !isReady)
      return {
        kind: 'answer',
        ...errorAnswer('temporarily-unavailable', 'the node has not joined the cluster yet'),
      };
    return {
      kind: 'answer',
      status: 200,
      body: { leader: this.nameOf(leader), ...(term !== undefined && { term }) },
    };
  }

  private failed(error: unknown): WireOutcome {
    const { message, applied, decided, leader } = error as Partial<NotApplied & Rejected>;
    const why = message ?? String(error);
    if (applied !== false) return { kind: 'broken', why };
    const known = this.nameOf(leader);
    const name = decided === true ? 'precondition-failed' : 'temporarily-unavailable';
    return { kind: 'answer', ...errorAnswer(name, why, known === null ? {} : { leader: known }) };
  }

  private nameOf(address: string | null | undefined): string | null {
    const node = this.nodes.get(address ?? '');
    return node === undefined ? null : nodeId(node.number);
  }
}
