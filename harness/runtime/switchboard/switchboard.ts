/**
 * Routes Maelstrom messages between nodes, clients and services. Messages between nodes go through the
 * simulator's network in real time, which applies latency and faults. Services have latency but are never
 * partitioned. Clients have neither.
 *
 * Protocol errors are counted, with the first example of each, and do not stop the node.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import type { Legs, NetworkLatency } from '../../contract/latency.ts';
import { message } from '../../contract/messages/forSupervisor.ts';
import type { Message as Sentence } from '../../contract/messages/message.ts';
import type { LinkRule } from '../../contract/runtime.ts';
import { sampleUs } from '../../latency/sample.ts';
import type { LinkTraffic } from '../process/links/link.ts';
import type { RealTime } from '../process/links/realTime.ts';
import { sampleUs as sampleSimulatedUs } from '../../simulator/latency.ts';
import { SimNetwork, type NetworkConditions } from '../../simulator/network.ts';
import { quietPersonality } from '../../simulator/personality.ts';
import type { Journal, Envelope } from './journal.ts';
import {
  exactBody,
  lineFor,
  messageIn,
  replyIn,
  type ClientResponse,
  type ClientRequest,
  type Reply,
} from './message.ts';
import { exampleLength, Problems, type ProtocolErrors } from './problems.ts';
import { services } from './services/index.ts';
import type { Service } from './services/service.ts';

/** Writes a line to a process. Returns false if its input buffer is full, null if it has exited. */
export type WriteLine = (line: string) => boolean | null;

export interface SwitchboardParts {
  readonly prng: Prng;
  readonly time: Pick<RealTime, 'scheduler' | 'now'>;
  /** Null for no latency. */
  readonly latency: NetworkLatency | null;
  /** Set in the simulator: the network chosen by the seed. Timeouts then use virtual time. */
  readonly simulated?: NetworkConditions;
}

export interface SwitchboardReport {
  /** Fault statistics for all links, reported under the first pair of nodes. */
  readonly traffic: readonly LinkTraffic[];
  /** The number of messages among nodes and services. */
  readonly between: number;
  readonly problems: ProtocolErrors;
  /** The supervisor's CPU time. */
  readonly cpuMs: number;
}

interface NodePipe {
  readonly write: WriteLine;
  /** Messages held until `init`, which must be the first message that a node reads. */
  held: string[] | null;
}

const clientName = /^c\d+$/;
/** A storm is at least `stormMin` messages, and at least `stormRatio` × nodes² per client request. */
const stormRatio = 10;
const stormMin = 50_000;
/** The limit on messages held for a node before its `init`. */
const unreadMax = 100_000;

export class Switchboard {
  readonly network: SimNetwork;
  private readonly parts: SwitchboardParts;
  private readonly pipes = new Map<string, NodePipe>();
  private readonly services: ReadonlyMap<string, Service>;
  /** The latest request of each client. `end` is set while the request is pending. */
  private readonly requests = new Map<
    string,
    { readonly id: number; end?: (response: ClientResponse) => void }
  >();
  private lastId = 0;
  private requestCount = 0;
  private between = 0;
  private firstInternalLine: string | undefined;
  private journal: Pick<Journal, 'nowNs' | 'note'> | undefined;
  private readonly faultCounts = { held: 0, dropped: 0, duplicated: 0, delayed: 0, reset: 0 };
  private readonly problems = new Problems();

  constructor(parts: SwitchboardParts) {
    this.parts = parts;
    const { prng, time, latency } = parts;
    const travel = latency === null ? {} : { travel: latency };
    this.network = new SimNetwork(
      time.scheduler,
      parts.simulated ?? {
        ...quietPersonality.network,
        latency: { minUs: 0, meanUs: 0, tailRatio: 0 },
        ...travel,
      },
      prng.fork('messages'),
      (_from, _to, envelope) => this.deliver(envelope as Envelope),
      (_from, _to, what, envelope) => {
        this.faultCounts[what] += 1;
        // A duplicate is logged when it arrives.
        if (what !== 'duplicated') this.journal?.note(what, envelope as Envelope);
      },
    );
    this.services = new Map(Object.entries(services).map(([name, make]) => [name, make(prng.fork(name))]));
  }

  /** Starts logging messages. */
  keep(journal: Pick<Journal, 'nowNs' | 'note'>): void {
    this.journal = journal;
  }

  /** Connects a node's process, replacing the previous incarnation. */
  attach(node: NodeId, write: WriteLine): void {
    const { held } = this.pipes.get(node) ?? {};
    this.pipes.set(node, { write, held: held ?? [] });
  }

  /** Sends a client request. The client must have no other request pending. */
  request({ src: client, dest: node, body }: ClientRequest, timeoutMs: number): Promise<ClientResponse> {
    const id = body.msg_id;
    this.requestCount += 1;
    return new Promise((resolve) => {
      const end = (response: ClientResponse): void => {
        cancel();
        this.requests.set(client, { id });
        resolve(response);
      };
      const cancel = this.timeout(timeoutMs, () => end(null));
      this.requests.set(client, { id, end });
      const line = lineFor(++this.lastId, client, node, body);
      const pipe = this.pipes.get(node);
      if (pipe !== undefined && body['type'] === 'init') {
        this.expect((body['node_ids'] ?? []) as readonly NodeId[]);
        pipe.write(line);
        for (const held of pipe.held ?? []) pipe.write(held);
        pipe.held = null;
      } else if (!this.deliver(this.envelope(client, node, line))) end('refused');
    });
  }

  /** Routes a line that a node has printed. `isCut` says that its output ended there, without a newline. */
  receive(node: NodeId, line: string, isCut = false): void {
    const parsed = messageIn(line);
    // A node that is killed while it prints is not to blame.
    const reject = (what: Sentence): void =>
      this.reportProblem(what, `${node} printed ${line}`, isCut ? undefined : node);
    if ('code' in parsed) return reject(parsed);
    const { src, dest, hasExtras } = parsed;
    if (!this.isAddress(src)) reject(message('message-without-src'));
    if (hasExtras) reject(message('message-with-extras'));
    const envelope = this.envelope(node, dest, line);
    if (this.pipes.has(dest)) {
      this.between += 1;
      this.firstInternalLine ??= line;
      this.parts.time.now(() => this.network.send(node, dest as NodeId, envelope));
      // Deliver zero-latency messages now.
      return this.parts.time.now();
    }
    const service = this.services.get(dest);
    if (service !== undefined) return this.serve(service, envelope, node, exactBody(line, parsed));
    if (clientName.test(dest)) return this.completeRequest(envelope, replyIn(line, parsed));
    reject(message('unknown-dest'));
  }

  /** Maelstrom takes an empty line for a message without `src` and `dest`. */
  rejectEmptyLine(node: NodeId): void {
    this.reportProblem(message('stdout-empty-line'), `${node} printed "\\n"`, node);
  }

  setRule(from: NodeId, to: NodeId, rule: LinkRule): void {
    this.parts.time.now(() => this.network.setRule(from, to, rule));
  }

  report(): SwitchboardReport {
    const [from, to = from] = [...this.pipes.keys()] as NodeId[];
    const traffic = from && to ? [{ from, to, ...this.faultCounts, passed: this.between }] : [];
    const { user, system } = process.cpuUsage();
    return {
      traffic,
      between: this.between,
      problems: { ...this.problems.all, ...this.storm() },
      cpuMs: (user + system) / 1000,
    };
  }

  /** A node may forward a message with its original `src`. */
  private isAddress(name: Json | undefined): boolean {
    if (typeof name !== 'string') return false;
    return this.pipes.has(name) || this.services.has(name) || clientName.test(name);
  }

  /** Returns a function that cancels the timeout. */
  private timeout(ms: number, expire: () => void): () => void {
    if (this.parts.simulated === undefined) return clearTimeout.bind(null, setTimeout(expire, ms));
    let isCancelled = false;
    this.parts.time.scheduler.after(Math.round(ms * 1000), () => isCancelled || expire());
    return () => void (isCancelled = true);
  }

  /** Registers nodes that have not started yet. Messages to them are held until their `init`. */
  private expect(nodes: readonly NodeId[]): void {
    for (const node of nodes) if (!this.pipes.has(node)) this.attach(node, () => null);
  }

  private envelope(from: string, to: string, line: string): Envelope {
    return { from, to, sentNs: this.journal?.nowNs() ?? 0, line };
  }

  private serve(service: Service, request: Envelope, node: NodeId, body: JsonObject): void {
    const name = request.to;
    this.between += 1;
    this.travel(() => {
      this.journal?.note('arrived', request);
      const response = service.respond(node, body);
      const { msg_id: id = null } = body;
      this.between += 1;
      const line = lineFor(++this.lastId, name, node, { ...response, in_reply_to: id });
      const reply = this.envelope(name, node, line);
      this.travel(() => this.deliver(reply));
    });
  }

  /** Applies the latency to or from a service. */
  private travel(arrive: () => void): void {
    const { time, latency, prng, simulated } = this.parts;
    if (simulated && latency === null)
      return time.scheduler.after(sampleSimulatedUs(simulated.latency, prng), arrive);
    const legs = latency === null ? undefined : anyLegs(latency);
    if (legs === undefined) return arrive();
    time.now(() => time.scheduler.at(time.scheduler.nowUs + sampleUs(legs.other, prng), arrive));
  }

  /** Completes a client request. Late responses are ignored. */
  private completeRequest(envelope: Envelope, reply: Reply): void {
    this.journal?.note('arrived', envelope);
    const { in_reply_to: id = null } = reply.body;
    const example = `${envelope.from} printed ${envelope.line}`;
    if (id === null) return this.reportProblem(message('no-in-reply-to'), example);
    // Some programs send the id as a string.
    const request = this.requests.get(envelope.to);
    if (Number(id) === request?.id) return request.end?.(reply);
    const isLate = request !== undefined && Number(id) < request.id;
    if (!isLate) this.reportProblem(message('stray-reply'), example);
  }

  /** Returns whether the message was written or queued. */
  private deliver(envelope: Envelope): boolean {
    const { to, line } = envelope;
    const pipe = this.pipes.get(to);
    if (pipe === undefined) return false;
    const isAccepted = pipe.held === null ? pipe.write(line) : pipe.held.length < unreadMax;
    this.journal?.note(isAccepted === true ? 'arrived' : 'dropped', envelope);
    if (isAccepted === false) this.reportProblem(message('stdin-unread'), `to ${to}: ${line}`);
    if (isAccepted === true) pipe.held?.push(line);
    return isAccepted === true;
  }

  private storm(): ProtocolErrors {
    const threshold = stormRatio * this.pipes.size ** 2 * this.requestCount;
    if (this.between < stormMin || this.between < threshold) return {};
    const what = message('message-storm');
    const first = (this.firstInternalLine ?? '').slice(0, exampleLength);
    return { [what.text]: { what, count: this.between, first } };
  }

  private reportProblem(what: Sentence, example: string, rejectedFrom?: NodeId): void {
    this.problems.add(what, () => example.slice(0, exampleLength), rejectedFrom);
  }
}

/** Services have no location, so they use the latency within the first location. */
function anyLegs({ places: [place = ''], between }: NetworkLatency): Legs | undefined {
  return between[place]?.[place];
}
