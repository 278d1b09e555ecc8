/** The wiring and the client for Maelstrom nodes. Both go through the supervisor's switchboard. */
import { errorKinds } from '../../../nodes/kernel/errors.ts';
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import { fieldsOf, type JsonObject, type WireRequest } from '../../../nodes/kernel/wire.ts';
import { exactText } from '../../contract/exactJson.ts';
import type { WireOutcome } from '../../contract/world.ts';
import type { LinkTraffic } from '../../runtime/process/links/link.ts';
import type { LinkSetting } from '../../runtime/process/links/mesh.ts';
import type { Endpoint, NodeClient } from '../../runtime/process/nodeClient.ts';
import type { SupervisorClient } from '../../runtime/process/supervisorClient.ts';
import { within } from '../../runtime/process/supervisor/processGroup.ts';
import type { Wiring } from '../../runtime/process/wiring.ts';
import type { Dialect, Phrase } from './dialects.ts';
import type { Answer, SwitchboardReport } from '../../runtime/switchboard/switchboard.ts';

export class MaelstromNodes implements Wiring, NodeClient {
  readonly network = undefined;
  private readonly supervisor: Pick<SupervisorClient, 'order'>;
  private readonly dialect: Dialect;
  private readonly journal: string;

  /** `journal` is the path of messages.jsonl. */
  constructor(supervisor: Pick<SupervisorClient, 'order'>, dialect: Dialect, journal: string) {
    this.supervisor = supervisor;
    this.dialect = dialect;
    this.journal = journal;
  }

  begin(startedNs: bigint): void {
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

  async problems(): Promise<readonly string[]> {
    return problemsIn(await this.report());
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
    const response = await this.askUntil(node, init, readyMs, isOver);
    if (response === null || response['type'] === 'error') return false;
    if (this.dialect.hasTopology !== true) return true;
    const topology = { type: 'topology', topology: neighbours };
    return (await this.askUntil(node, topology, readyMs, isOver)) !== null && isOver?.() !== true;
  }

  async send({ host }: Endpoint, { path, body }: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const type = path.slice(1);
    const phrase = Object.values(this.dialect.phrases).find((one) => one.type === type);
    if (phrase === undefined) throw new Error(`${this.dialect.name} has no ${type}`);
    const action = fieldsOf(body);
    const answer = await this.ask(host as NodeId, { type, ...phrase.request?.(action) }, timeoutMs);
    if (answer === null) return { kind: 'timeout' };
    if (answer === 'refused') return { kind: 'refused' };
    return answer['type'] === 'error' ? errorOutcome(answer) : resultIn(answer, phrase, action);
  }

  close(): void {
    // The supervisor owns the pipes and closes them.
  }

  private ask(node: NodeId, body: JsonObject, timeoutMs: number): Promise<Answer> {
    return this.supervisor.order({ kind: 'ask', node, body, timeoutMs });
  }

  /** Stops waiting early if the process exits. */
  private async askUntil(
    node: NodeId,
    body: JsonObject,
    readyMs: number,
    isOver?: () => boolean,
  ): Promise<JsonObject | null> {
    // Stop polling after the response, or the timer would keep this process alive.
    let isAnswered = false;
    const answer = this.ask(node, body, readyMs).finally(() => (isAnswered = true));
    const over =
      isOver && within(readyMs, () => isAnswered || isOver()).then(() => (isAnswered ? answer : null));
    const response = await Promise.race([answer, over ?? answer]);
    return response === 'refused' ? null : response;
  }
}

/** One warning for each kind of protocol error. */
export function problemsIn({ problems }: SwitchboardReport): readonly string[] {
  return Object.entries(problems).map(
    ([what, { count, first }]) =>
      `${what} (${count} ${count === 1 ? 'message' : 'messages'}). First example: ${first}`,
  );
}

function resultIn(answer: JsonObject, { type, result, parse }: Phrase, action: JsonObject): WireOutcome {
  const wanted = `${type}_ok`;
  if (answer['type'] !== wanted)
    return unclear(`expected a response of type "${wanted}", got ${exactText(answer['type'] ?? null)}`);
  if (result === undefined) return { kind: 'answer', status: 200, body: { result: null } };
  const found = answer[result];
  const meant = parse === undefined ? found : parse(found, action);
  if (meant !== undefined) return { kind: 'answer', status: 200, body: { result: meant } };
  return unclear(
    found === undefined
      ? `${wanted} has no "${result}" field`
      : `${wanted} has an invalid "${result}": ${exactText(found)}`,
  );
}

/** Maelstrom's error codes are also ours. After an unlisted code the outcome is unknown. */
function errorOutcome({ code = null, text = null }: JsonObject): WireOutcome {
  const known = errorKinds.find((kind) => kind.code === code);
  const said = text === null ? '' : `: ${typeof text === 'string' ? text : exactText(text)}`;
  if (known === undefined) return unclear(`error with code ${exactText(code)}${said}`);
  // node-not-found refers to a peer, so it must not look like a missing key.
  const status = known.name === 'node-not-found' ? 503 : known.status;
  return { kind: 'answer', status, body: { error: known.name + said, code } };
}

function unclear(error: string): WireOutcome {
  return { kind: 'answer', status: 500, body: { error } };
}
