/**
 * Has the system recovered? Where nodes say themselves whether they have their place again, they are asked that. Else
 * everybody whom clients talk to is asked about a key that was never written, until each has
 * answered: with a value or its absence, or by naming the node that leads (which has to answer, too). Any other answer is
 * a sign of life as well: some systems refuse what they do not know. But one that has no leader yet refuses, too, so a
 * node that refuses is given a little more time. Not part of the history.
 */
import type { NodeId } from '../../nodes/kernel/ids.ts';
import type { WireRequest } from '../../nodes/kernel/wire.ts';
import { attemptOutcome, type AttemptOutcome } from '../client/outcome.ts';
import { toWire } from '../client/profile.ts';
import type { Workload } from '../generator/workload.ts';
import type { WireOutcome } from '../contract/world.ts';
import type { Action, Service } from '../contract/action.ts';
import type { NemesisEvent } from '../contract/event.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { BackgroundRequests } from './backgroundRequests.ts';
import { timingsDefault } from './runnerOptions.ts';

export interface RecoveryOptions {
  /** Whom clients can ask now. */
  readonly nodes: () => readonly NodeId[];
  /** Those of which nobody expects an answer, for they could not be started again. */
  readonly down: () => readonly NodeId[];
  readonly profile: ApiProfile;
  /** What every node is asked; null where a service cannot be asked for anything. */
  readonly probe: Action | null;
  readonly requests: BackgroundRequests;
  /** The clients' timeout. Probes use it too if it was raised above the default. */
  readonly attemptTimeoutMs?: number;
}

const probeKey = 'recovery-probe';
const probeTimeoutMs = 500;
const pauseMs = 50;
/** So long a node may refuse before that counts as its answer: most elections are over by then. */
const refusalMs = 3_000;

/** A question that changes nothing: of the kinds that the workload asks, if it asks any, for others may be refused. */
export function probeOf({ needs }: Pick<Workload, 'needs'>, service: Service): Action | null {
  const asked = needs.find((kinds) => kinds.every((kind) => service.knows(kind))) ?? [];
  const kinds = ['read', 'count', 'stock', 'elements'] as const;
  const kind =
    kinds.find((kind) => asked.includes(kind) && service.knows(kind)) ??
    kinds.find((kind) => service.knows(kind));
  return kind === undefined ? null : { kind, key: probeKey };
}

export class Recovery {
  private readonly options: RecoveryOptions;
  private readonly ready = new Set<NodeId>();
  /** Since when nodes refuse what they are asked. */
  private readonly refusingSinceNs = new Map<NodeId, number>();

  constructor(options: RecoveryOptions) {
    this.options = options;
  }

  /** Whether nobody is waited for any more. */
  get recovered(): boolean {
    return this.awaited.length === 0;
  }

  /** The nodes that have not answered, or did not start. Of a service that cannot be asked, its final reads say the rest. */
  get missing(): readonly NodeId[] {
    return [...new Set([...this.options.down(), ...this.awaited])];
  }

  /** What the history has to know: what nodes have on their disks that never answered again, is unknown. */
  get events(): readonly NemesisEvent[] {
    const nodes = this.missing;
    return nodes.length === 0 ? [] : [{ f: 'no-answer', value: { nodes } }];
  }

  private get awaited(): readonly NodeId[] {
    const { nodes, down, probe, profile } = this.options;
    if (probe === null && profile.ready === undefined) return [];
    return nodes().filter((node) => !this.ready.has(node) && !down().includes(node));
  }

  /** Asks the nodes that have not answered. The time of the next round. */
  poll(nowNs: number): number {
    const { probe, profile, requests } = this.options;
    const nextNs = nowNs + pauseMs * 1e6;
    if (profile.ready !== undefined) {
      for (const node of this.awaited) this.askWhetherReady(node, profile.ready, nowNs);
      return nextNs;
    }
    if (probe === null) return nextNs;
    for (const [node, sinceNs] of this.refusingSinceNs)
      if (nowNs >= sinceNs + refusalMs * 1e6) this.ready.add(node);
    const request = toWire(profile, probe);
    const { attemptTimeoutMs = 0 } = this.options;
    const timeoutMs = attemptTimeoutMs > timingsDefault.attemptTimeoutMs ? attemptTimeoutMs : probeTimeoutMs;
    for (const node of this.awaited) {
      const onOutcome = (outcome: WireOutcome): void =>
        this.learn(node, attemptOutcome(profile, probe, outcome), outcome, nowNs);
      requests.ask({ purpose: `probe ${node}`, node, request, timeoutMs, onOutcome }, nowNs);
    }
    return nextNs;
  }

  private askWhetherReady(node: NodeId, request: WireRequest, nowNs: number): void {
    const onOutcome = (outcome: WireOutcome): void => {
      if (outcome.kind === 'answer' && outcome.status === 200) this.ready.add(node);
    };
    const purpose = `ready ${node}`;
    this.options.requests.ask({ purpose, node, request, timeoutMs: probeTimeoutMs, onOutcome }, nowNs);
  }

  private learn(node: NodeId, ended: AttemptOutcome, outcome: WireOutcome, askedNs: number): void {
    const namesLeader = ended.kind === 'noEffect' && ended.leader !== undefined && ended.leader !== node;
    const knowsNothing = outcome.kind === 'answer' && outcome.status === 404;
    if (ended.kind === 'ok' || namesLeader || knowsNothing) this.ready.add(node);
    // A connection that breaks off is an answer, too: of a program that fails at such a key, or speaks otherwise.
    else if (outcome.kind !== 'answer' && outcome.kind !== 'broken') this.refusingSinceNs.delete(node);
    else if (!this.refusingSinceNs.has(node)) this.refusingSinceNs.set(node, askedNs);
  }
}
