/** The nodes of a Maelstrom program, as a cluster and as clients see them: behind the switchboard of the supervisor. */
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
  private readonly supervisor: SupervisorClient;
  private readonly dialect: Dialect;
  private readonly journal: string;

  /** `journal` is the file that tells what became of messages. */
  constructor(supervisor: SupervisorClient, dialect: Dialect, journal: string) {
    this.supervisor = supervisor;
    this.dialect = dialect;
    this.journal = journal;
  }

  begin(startedNs: bigint): void {
    const order = { kind: 'keep-messages', file: this.journal, startedNs: String(startedNs) } as const;
    // If the supervisor is gone, the run hears of that by itself.
    this.supervisor.order(order).catch(() => undefined);
  }

  /** Nobody listens there: a node is known by its name. */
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

  /** What was wrong with messages, a sentence for each kind. */
  async problems(): Promise<readonly string[]> {
    return Object.entries((await this.report()).problems).map(
      ([what, { count, first }]) => `${count} of the messages: ${what}. The first: ${first}`,
    );
  }

  /** Whether the node has answered `init`, and has been told its neighbours where it wants to know them. */
  async handshake(
    node: NodeId,
    all: readonly NodeId[],
    neighbours: Readonly<Record<string, readonly NodeId[]>>,
    readyMs: number,
    isOver: () => boolean,
  ): Promise<boolean> {
    const init = { type: 'init', node_id: node, node_ids: all };
    const response = await this.askUntil(node, init, readyMs, isOver);
    if (response === null || response['type'] === 'error') return false;
    if (this.dialect.hasTopology !== true) return true;
    const topology = { type: 'topology', topology: neighbours };
    return (await this.askUntil(node, topology, readyMs, isOver)) !== null && !isOver();
  }

  async send({ host }: Endpoint, { path, body }: WireRequest, timeoutMs: number): Promise<WireOutcome> {
    const type = path.slice(1);
    const phrase = Object.values(this.dialect.phrases).find((one) => one.type === type);
    if (phrase === undefined) throw new Error(`${this.dialect.name} has no ${type}`);
    const action = fieldsOf(body);
    const answer = await this.ask(host as NodeId, { type, ...phrase.said?.(action) }, timeoutMs);
    if (answer === null) return { kind: 'timeout' };
    if (answer === 'refused') return { kind: 'refused' };
    return answer['type'] === 'error' ? refusalIn(answer) : resultIn(answer, phrase, action);
  }

  close(): void {
    // The supervisor ends all of it.
  }

  private ask(node: NodeId, body: JsonObject, timeoutMs: number): Promise<Answer> {
    return this.supervisor.order({ kind: 'ask', node, body, timeoutMs });
  }

  /** A process that has ended answers nothing, and nobody has to wait for that. */
  private async askUntil(
    node: NodeId,
    body: JsonObject,
    readyMs: number,
    isOver: () => boolean,
  ): Promise<JsonObject | null> {
    // Who waits on would keep this process alive.
    let isAnswered = false;
    const answer = this.ask(node, body, readyMs).finally(() => (isAnswered = true));
    const over = within(readyMs, () => isAnswered || isOver()).then(() => (isAnswered ? answer : null));
    const response = await Promise.race([answer, over]);
    return response === 'refused' ? null : response;
  }
}

function resultIn(answer: JsonObject, { type, result, heard }: Phrase, action: JsonObject): WireOutcome {
  const wanted = `${type}_ok`;
  if (answer['type'] !== wanted)
    return unclear(`an answer of type ${exactText(answer['type'] ?? null)}, not "${wanted}"`);
  if (result === undefined) return { kind: 'answer', status: 200, body: { result: null } };
  const found = answer[result];
  const meant = heard === undefined ? found : heard(found, action);
  if (meant !== undefined) return { kind: 'answer', status: 200, body: { result: meant } };
  return unclear(`${wanted} with "${result}": ${found === undefined ? 'absent' : exactText(found)}`);
}

/** The codes are those of our own nodes. A code that is not listed says nothing about what has happened. */
function refusalIn({ code = null, text = null }: JsonObject): WireOutcome {
  const known = errorKinds.find((kind) => kind.code === code);
  const said = text === null ? '' : `: ${typeof text === 'string' ? text : exactText(text)}`;
  if (known === undefined) return unclear(`error with code ${exactText(code)}${said}`);
  // Whom the node has not found is another node, and not what it was asked for.
  const status = known.name === 'node-not-found' ? 503 : known.status;
  return { kind: 'answer', status, body: { error: known.name + said, code } };
}

function unclear(error: string): WireOutcome {
  return { kind: 'answer', status: 500, body: { error } };
}
