/**
 * The environment of a scenario: Raft nodes in simulated hosts, and a network in which every message waits until the
 * script delivers it, drops it or advances time. Invariants are checked throughout.
 */
import assert from 'node:assert/strict';
import { nodeId, type NodeId } from '../../../../harness/base/ids.ts';
import type { NodeModel } from '../../../../nodes/kernel/model.ts';
import type { OptionValues } from '../../../../harness/contract/system.ts';
import { createPrng } from '../../../../harness/base/prng.ts';
import { english } from '../../../english.ts';
import { describeMessage, describeResponse } from '../describe.ts';
import type { Message, Request, Response, Status } from '../../../../nodes/raft/messages.ts';
import { raft } from '../../../../nodes/raft/model.ts';
import { SimHost } from '../../../../harness/simulator/host.ts';
import { watchInvariants } from '../../../../harness/simulator/invariants.ts';
import { Scheduler } from '../../../../harness/simulator/scheduler.ts';

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

export interface StageSettings {
  readonly nodes: number;
  /** The number of nodes that run but are not members. */
  readonly joining: number;
  readonly options: OptionValues;
  readonly bug: string | null;
}

/** The latency of a message during `run`. */
const hopUs = 1000;
/** Syncs take a microsecond, so all local effects of a step are complete after this long. */
const settleUs = 5;

export class Stage {
  /** The output since the last `take`, one line per event. */
  private lines: string[] = [];
  private readonly scheduler = new Scheduler();
  private readonly hosts = new Map<NodeId, SimHost>();
  private readonly waiting: Envelope[] = [];
  private readonly cuts = new Set<string>();
  private readonly watch = watchInvariants(raft as unknown as NodeModel, { nodes: [], fronts: [] });
  /** The last reported role of each node, to detect changes. */
  private readonly shown = new Map<NodeId, string>();
  private isRunning = false;
  private violated = false;

  constructor({ nodes, joining, options, bug }: StageSettings) {
    const members = Array.from({ length: nodes }, (_, at) => nodeId(at + 1));
    const all = Array.from({ length: nodes + joining }, (_, at) => nodeId(at + 1));
    for (const id of all) {
      const peers = members.includes(id) ? members.filter((other) => other !== id) : [];
      const setup = {
        id,
        model: raft as unknown as NodeModel,
        init: { peers, options, bug },
        prng: createPrng(`scenario/${id}`),
        scheduler: this.scheduler,
        fsync: { minUs: 1, meanUs: 0, tailRatio: 0 },
        crashKeeps: 'nothing' as const,
        wallOffsetMs: 0,
        flaw: null,
      };
      this.hosts.set(id, new SimHost(setup, this.ports()));
    }
    for (const host of this.hosts.values()) host.start();
    this.settle();
    this.lines = [];
  }

  /** The lines since the last call. */
  take(): readonly string[] {
    return this.lines.splice(0);
  }

  say(line: string): void {
    this.lines.push(line);
  }

  host(name: string): SimHost {
    const host = this.hosts.get(name as NodeId);
    assert(host, `there is no node ${name}`);
    return host;
  }

  get nodes(): readonly NodeId[] {
    return [...this.hosts.keys()];
  }

  status(node: NodeId): Status | null {
    return this.host(node).status as Status | null;
  }

  request(name: string, request: Request): void {
    this.host(name).request(request, (response, isBroken) => {
      this.say(
        `${name} ${isBroken ? 'breaks the connection' : `answers: ${describeResponse(response as Response)}`}`,
      );
    });
    this.settle();
  }

  /** Delivers the pending messages on this link or on all, in order. Messages that they cause stay pending. */
  deliver(from?: string, to?: string): number {
    const now = this.takeWaiting(from, to);
    for (const envelope of now) {
      this.say(`${envelope.from}→${envelope.to} ${describeMessage(envelope.message)}`);
      this.host(envelope.to).message(envelope.from, envelope.message);
      this.settle();
    }
    return now.length;
  }

  /** Delivers messages until none is pending. */
  deliverAll(): void {
    for (let rounds = 0; this.waiting.length > 0; rounds++) {
      assert(rounds < 200, 'the cluster does not quiesce');
      this.deliver();
    }
  }

  drop(from?: string, to?: string): number {
    return this.takeWaiting(from, to).length;
  }

  /** Advances time. Timers fire, and messages are delivered automatically. */
  run(ms: number): void {
    this.isRunning = true;
    for (const envelope of this.waiting.splice(0)) this.carry(envelope);
    this.scheduler.runUntil(this.scheduler.nowUs + ms * 1000);
    this.isRunning = false;
  }

  /** Advances all clocks, without firing timers or delivering messages. */
  wait(ms: number): void {
    for (const host of this.hosts.values()) host.postponeTimers(ms);
    this.scheduler.runUntil(this.scheduler.nowUs + ms * 1000);
  }

  /** Cuts both directions between two nodes, or a node from all others. */
  cut(node: string, other?: string): void {
    for (const peer of other === undefined ? this.nodes : [other]) {
      this.cuts.add(`${node}→${peer}`);
      this.cuts.add(`${peer}→${node}`);
    }
    this.dropCut();
  }

  /** Cuts one direction. */
  cutOneWay(from: string, to: string): void {
    this.cuts.add(`${from}→${to}`);
    this.dropCut();
  }

  heal(): void {
    this.cuts.clear();
  }

  /** Lets nodes complete their syncs and release their output. */
  settle(): void {
    this.scheduler.runUntil(this.scheduler.nowUs + settleUs);
  }

  private ports(): ConstructorParameters<typeof SimHost>[1] {
    return {
      send: ({ id: from }, to, message) => {
        const envelope = { from, to, message: message as Message };
        if (this.cuts.has(`${from}→${to}`) || !this.hosts.has(to)) return;
        if (this.isRunning) this.carry(envelope);
        else this.waiting.push(envelope);
      },
      stepping: () => undefined,
      released: (node, incarnation, status) => {
        this.onReleased(node, incarnation, status as Status);
      },
      probe: () => undefined,
      failed: (node, error) => {
        this.say(`${node} fails: ${String(error)}`);
      },
    };
  }

  private carry(envelope: Envelope): void {
    this.scheduler.after(hopUs, () => {
      if (this.cuts.has(`${envelope.from}→${envelope.to}`)) return;
      if (this.isRunning) this.host(envelope.to).message(envelope.from, envelope.message);
      else this.waiting.push(envelope);
    });
  }

  private onReleased(node: NodeId, incarnation: number, status: Status): void {
    const role = `${status.role} in term ${status.term}`;
    if (this.shown.get(node) !== role) {
      this.shown.set(node, role);
      this.say(`${node} is ${role}`);
    }
    const broken = this.watch(node, incarnation, status);
    if (broken === null || this.violated) return;
    this.violated = true;
    this.say(`INVARIANT ${broken.name}: ${english(broken.explanation)}`);
  }

  private takeWaiting(from?: string, to?: string): readonly Envelope[] {
    const isMeant = (envelope: Envelope): boolean =>
      (from === undefined || from === '*' || envelope.from === from) &&
      (to === undefined || to === '*' || envelope.to === to);
    const all = this.waiting.splice(0);
    this.waiting.push(...all.filter((envelope) => !isMeant(envelope)));
    return all.filter(isMeant);
  }

  private dropCut(): void {
    const all = this.waiting.splice(0);
    this.waiting.push(...all.filter(({ from, to }) => !this.cuts.has(`${from}→${to}`)));
  }
}
