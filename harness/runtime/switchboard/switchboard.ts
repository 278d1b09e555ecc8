/**
 * Carries the messages of programs that speak Maelstrom's protocol: nodes and clients, as they print and read them. Messages
 * between nodes travel over the network of the simulator in real time, which delays, loses, repeats and holds them as faults
 * want it; services take as long to reach, and are never cut off; clients are next to every node.
 *
 * What is wrong with a message is counted, and told by its first example; the next line is read as if nothing had been.
 */
import type { NodeId } from '../../../nodes/kernel/ids.ts';
import type { Prng } from '../../../nodes/kernel/prng.ts';
import type { JsonObject } from '../../../nodes/kernel/wire.ts';
import type { Legs, NetworkLatency } from '../../contract/latency.ts';
import type { LinkRule } from '../../contract/world.ts';
import { drawUs } from '../../latency/draw.ts';
import type { LinkTraffic } from '../process/links/link.ts';
import type { RealTime } from '../process/links/realTime.ts';
import { SimNetwork } from '../sim/network.ts';
import { calm } from '../sim/personality.ts';
import type { Journal, Letter } from './journal.ts';
import { exactBody, lineFor, messageIn } from './message.ts';
import { services } from './services/index.ts';
import type { Service } from './services/service.ts';

/** Writes a line to a process; answers false when that has not taken what it was told before, null when it has ended. */
export type Tell = (line: string) => boolean | null;

/** The body of an answer; null when none came in time. `refused`: there is nobody who could read the request. */
export type Answer = JsonObject | 'refused' | null;

export interface SwitchboardParts {
  readonly prng: Prng;
  readonly time: RealTime;
  /** Messages travel no time when null. */
  readonly latency: NetworkLatency | null;
}

export interface SwitchboardReport {
  /** What faults did to them, under the first two nodes. */
  readonly traffic: readonly LinkTraffic[];
  /** Messages that no client has sent or is to get. */
  readonly between: number;
  /** What was wrong, with its first example, and how often. */
  readonly problems: Readonly<Record<string, { readonly count: number; readonly first: string }>>;
  /** Processor time of the process that carries them. */
  readonly cpuMs: number;
}

interface Seat {
  readonly tell: Tell;
  /** What came before its `init`: that has to be the first thing that it reads. */
  held: string[] | null;
}

const exampleLength = 300;
/** For one request, of as many as let each node tell every other one; and in all. More are a storm. */
const stormRatio = 10;
const stormMin = 50_000;
/** Messages that a node does not read are kept up to so many; a storm must not fill the memory. */
const unreadMax = 100_000;

export class Switchboard {
  private readonly parts: SwitchboardParts;
  private readonly network: SimNetwork;
  private readonly seats = new Map<string, Seat>();
  private readonly services: ReadonlyMap<string, Service>;
  /** Who waits for the answer to which request; numbers are never used again, since some nodes know a request by its number. */
  private readonly waiting = new Map<number, (answer: Answer) => void>();
  private lastId = 0;
  private asked = 0;
  private between = 0;
  private firstBetween: string | undefined;
  private journal: Journal | undefined;
  private readonly done = { held: 0, dropped: 0, duplicated: 0, delayed: 0, reset: 0 };
  private readonly problems = new Map<string, { count: number; first: string }>();

  constructor(parts: SwitchboardParts) {
    this.parts = parts;
    const { prng, time, latency } = parts;
    const travel = latency === null ? {} : { travel: latency };
    this.network = new SimNetwork(
      time.scheduler,
      { ...calm.network, latency: { minUs: 0, meanUs: 0, tailRatio: 0 }, ...travel },
      prng.fork('messages'),
      (_from, _to, letter) => this.deliver(letter as Letter),
      (_from, _to, what, letter) => {
        this.done[what] += 1;
        // The second one tells of itself when it arrives.
        if (what !== 'duplicated') this.journal?.note(what, letter as Letter);
      },
    );
    this.services = new Map(Object.entries(services).map(([name, make]) => [name, make(prng.fork(name))]));
  }

  /** From now on the journal tells what becomes of messages. */
  keep(journal: Journal): void {
    this.journal = journal;
  }

  /** A process sits down at a place; whoever sat there is gone. */
  seat(node: NodeId, tell: Tell): void {
    const { held } = this.seats.get(node) ?? {};
    this.seats.set(node, { tell, held: held ?? [] });
  }

  /** Asks a node as a client does. */
  ask(node: NodeId, body: JsonObject, timeoutMs: number): Promise<Answer> {
    const id = ++this.lastId;
    this.asked += 1;
    return new Promise((resolve) => {
      const end = (answer: Answer): void => {
        clearTimeout(timer);
        this.waiting.delete(id);
        resolve(answer);
      };
      const timer = setTimeout(() => end(null), timeoutMs);
      this.waiting.set(id, end);
      const client = `c${id}`;
      const line = lineFor(id, client, node, { ...body, msg_id: id });
      const seat = this.seats.get(node);
      if (seat !== undefined && body['type'] === 'init') {
        this.expect((body['node_ids'] ?? []) as readonly NodeId[]);
        seat.tell(line);
        for (const held of seat.held ?? []) seat.tell(held);
        seat.held = null;
      } else if (!this.deliver(this.letter(client, node, line))) end('refused');
    });
  }

  /** Takes a line that a node has printed. */
  hear(node: NodeId, line: string): void {
    const message = messageIn(line);
    if (typeof message === 'string') return this.complain(message, `${node} printed ${line}`);
    const { dest } = message;
    const letter = this.letter(node, dest, line);
    if (this.seats.has(dest)) {
      this.between += 1;
      this.firstBetween ??= line;
      this.parts.time.now(() => this.network.send(node, dest as NodeId, letter));
      // What takes no time is there already.
      return this.parts.time.now();
    }
    const service = this.services.get(dest);
    if (service !== undefined) return this.serve(service, letter, node, exactBody(line, message));
    if (/^c\d+$/.test(dest)) return this.answerTo(letter, exactBody(line, message));
    this.complain('it is for nobody that there is', `${node} printed ${line}`);
  }

  setRule(from: NodeId, to: NodeId, rule: LinkRule): void {
    this.parts.time.now(() => this.network.setRule(from, to, rule));
  }

  report(): SwitchboardReport {
    const [from, to = from] = [...this.seats.keys()] as NodeId[];
    const traffic = from && to ? [{ from, to, ...this.done, passed: this.between }] : [];
    this.detectStorm();
    const { user, system } = process.cpuUsage();
    return {
      traffic,
      between: this.between,
      problems: Object.fromEntries(this.problems),
      cpuMs: (user + system) / 1000,
    };
  }

  /** There will be these nodes. What comes for them until their process is there waits for its `init`. */
  private expect(nodes: readonly NodeId[]): void {
    for (const node of nodes) if (!this.seats.has(node)) this.seat(node, () => null);
  }

  private letter(from: string, to: string, line: string): Letter {
    return { from, to, sentNs: this.journal?.nowNs() ?? 0, line };
  }

  private serve(service: Service, request: Letter, node: NodeId, body: JsonObject): void {
    const name = request.to;
    this.between += 1;
    this.travel(() => {
      this.journal?.note('arrived', request);
      const answer = service.answer(node, body);
      const { msg_id: id } = body;
      if (id === undefined || id === null) return;
      this.between += 1;
      const line = lineFor(++this.lastId, name, node, { ...answer, in_reply_to: id });
      const reply = this.letter(name, node, line);
      this.travel(() => this.deliver(reply));
    });
  }

  /** To a service, or back. */
  private travel(arrive: () => void): void {
    const { time, latency, prng } = this.parts;
    const legs = latency === null ? undefined : anyLegs(latency);
    if (legs === undefined) return arrive();
    time.now(() => time.scheduler.at(time.scheduler.nowUs + drawUs(legs.other, prng), arrive));
  }

  /** Late answers find nobody waiting. */
  private answerTo(letter: Letter, body: JsonObject): void {
    this.journal?.note('arrived', letter);
    const { in_reply_to: id = null } = body;
    const example = `${letter.from} printed ${letter.line}`;
    if (id === null) return this.complain('it is for a client, and has no "in_reply_to"', example);
    // Some programs make a string of it.
    this.waiting.get(Number(id))?.(body);
  }

  /** Whether the node will have it, as far as can be known. */
  private deliver(letter: Letter): boolean {
    const { to, line } = letter;
    const seat = this.seats.get(to);
    if (seat === undefined) return false;
    const isTaken = seat.held === null ? seat.tell(line) : seat.held.length < unreadMax;
    this.journal?.note(isTaken === true ? 'arrived' : 'dropped', letter);
    if (isTaken === false)
      this.complain('it was lost: the node does not read what it is sent', `to ${to}: ${line}`);
    if (isTaken === true) seat.held?.push(line);
    return isTaken === true;
  }

  private detectStorm(): void {
    const most = stormRatio * this.seats.size ** 2 * this.asked;
    if (this.between < stormMin || this.between < most) return;
    const what = 'they are a storm, as when nodes pass on what they have already';
    this.problems.set(what, {
      count: this.between,
      first: (this.firstBetween ?? '').slice(0, exampleLength),
    });
  }

  private complain(what: string, example: string): void {
    const known = this.problems.get(what);
    if (known === undefined) this.problems.set(what, { count: 1, first: example.slice(0, exampleLength) });
    else known.count += 1;
  }
}

/** Services have no place of their own: they are as far away as the first one is from itself. */
function anyLegs({ places: [place = ''], between }: NetworkLatency): Legs | undefined {
  return between[place]?.[place];
}
