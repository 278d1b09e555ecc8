/** The wiring and the client for Maelstrom nodes. Both go through the supervisor's switchboard. */
import type { NodeId } from '../../base/ids.ts';
import type { JsonObject } from '../../base/json.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { storedPhrase } from '../../contract/messages/stored.ts';
import type { WireRequest } from '../../contract/wire.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { LinkSetting } from '../../runtime/process/links/mesh.ts';
import type { Endpoint, NodeClient } from '../../runtime/process/nodeClient.ts';
import type { SupervisorClient } from '../../runtime/process/supervisorClient.ts';
import { within } from '../../runtime/process/supervisor/processGroup.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';
import type { ClientResponse, ClientRequest } from '../../runtime/switchboard/message.ts';
import type { SwitchboardReport } from '../../runtime/switchboard/switchboard.ts';
import { MaelstromClients } from './clients.ts';
import type { Dialect } from './dialects.ts';

export class MaelstromNodes implements Wiring, NodeClient {
  readonly network = undefined;
  private readonly supervisor: Pick<SupervisorClient, 'order'>;
  private readonly dialect: Dialect;
  private readonly journal: string | undefined;
  private readonly clients: MaelstromClients;

  /** `journal` is the path of messages.jsonl, if the run keeps one. */
  constructor(
    supervisor: Pick<SupervisorClient, 'order'>,
    dialect: Dialect,
    journal: string | undefined,
    clientsPerNode = 1,
  ) {
    this.supervisor = supervisor;
    this.dialect = dialect;
    this.journal = journal;
    this.clients = new MaelstromClients(dialect, clientsPerNode);
  }

  start(startedNs: bigint): void {
    if (this.journal === undefined) return;
    const order = { kind: 'keep-messages', file: this.journal, startedNs: String(startedNs) } as const;
    // A dead supervisor is reported to the run separately.
    this.supervisor.order(order).catch(() => undefined);
  }

  /** Nodes have no sockets and are addressed by name. */
  hostOf(node: NodeId): string {
    return node;
  }

  add(): Promise<void> {
    return Promise.resolve();
  }

  peersOf(): readonly [] {
    return [];
  }

  async set(settings: readonly LinkSetting[]): Promise<void> {
    await this.supervisor.order({ kind: 'set-links', settings });
  }

  async traffic(): Promise<readonly LinkTraffic[]> {
    return (await this.report()).traffic;
  }

  report(): Promise<SwitchboardReport> {
    return this.supervisor.order({ kind: 'messages' });
  }

  async problems(): Promise<readonly Phrase[]> {
    return this.problemsIn(await this.report());
  }

  /** One warning for each kind of protocol error that the switchboard or a client has seen. */
  problemsIn({ problems }: SwitchboardReport): readonly Phrase[] {
    const ofLines = Object.values(problems).map(({ what, count, first: example, rejectedFrom: node }) => {
      const first = storedPhrase(example);
      return node === undefined
        ? message('bad-messages', { what, count, first })
        : message('maelstrom.rejects', { node, what, count, first });
    });
    return [...ofLines, ...this.clients.responses.warnings, ...this.clients.otherPages.warnings];
  }

  /** Sends `init`, then `topology` if the workload uses it. Returns whether the node responded to both. */
  async handshake(
    node: NodeId,
    all: readonly NodeId[],
    neighbours: Readonly<Record<string, readonly NodeId[]>>,
    readyMs: number,
    isOver?: () => boolean,
  ): Promise<boolean> {
    const init = { type: 'init', node_id: node, node_ids: all };
    const response = await this.requestUntilExit(node, init, readyMs, isOver);
    if (response === null || response['type'] === 'error') return false;
    if (this.dialect.hasTopology !== true) return true;
    const topology = { type: 'topology', topology: neighbours };
    return (await this.requestUntilExit(node, topology, readyMs, isOver)) !== null && isOver?.() !== true;
  }

  async send({ host }: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const call = this.clients.call(host as NodeId, request);
    return call.finish(await this.sendRequest(call.request, timeoutMs));
  }

  close(): void {
    // The supervisor owns the pipes and closes them.
  }

  private sendRequest(request: ClientRequest, timeoutMs: number): Promise<ClientResponse> {
    return this.supervisor.order({ kind: 'ask', request, timeoutMs });
  }

  /** Stops waiting early if the process exits. */
  private async requestUntilExit(
    node: NodeId,
    body: JsonObject & { readonly type: string },
    readyMs: number,
    isOver?: () => boolean,
  ): Promise<JsonObject | null> {
    const request = this.clients.setUp(node, body);
    // Stop polling after the response, or the timer would keep this process alive.
    let hasResponded = false;
    const pending = this.sendRequest(request, readyMs).finally(() => (hasResponded = true));
    const exited =
      isOver && within(readyMs, () => hasResponded || isOver()).then(() => (hasResponded ? pending : null));
    const response = await Promise.race([pending, exited ?? pending]);
    if (response === 'refused' || response === null) return null;
    this.clients.responses.inspect(request, response, { type: body.type });
    return response.body;
  }
}
