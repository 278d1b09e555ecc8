/** What there is to see of a cluster at one moment. */
import {
  displayOf,
  messageLookOf,
  type MessageLook,
  type NodeDisplay,
  type NodeLook,
} from '../../nodes/kernel/display.ts';
import type { NodeId } from '../base/ids.ts';
import type { Link } from '../engine/sim/session/cuts.ts';
import { electionTimer, type SessionRun } from '../engine/sim/session/sessionRun.ts';
import type { Flight } from '../runtime/sim/flights.ts';

export interface NodeView extends NodeLook {
  readonly id: NodeId;
  /** A node that is down keeps its last look. */
  readonly condition: 'up' | 'down' | 'paused';
  /** It believes that it is. */
  readonly isLeader: boolean;
  /** The time left on its election timer, as a share of the longest timeout; null if it has none. */
  readonly patience: number | null;
}

export interface MessageView extends MessageLook, Pick<Flight, 'id' | 'from' | 'to' | 'content'> {
  /** From 0 at its sender to 1 at its receiver. */
  readonly progress: number;
  readonly isHeld: boolean;
  /** It will be lost unless its link is healed before it arrives. */
  readonly isCut: boolean;
}

export interface ClusterView {
  readonly nodes: readonly NodeView[];
  readonly links: readonly { readonly ends: Link; readonly isCut: boolean }[];
  readonly messages: readonly MessageView[];
}

/** Follows every status of every node, because most models report only what has changed. */
export class Displays {
  private readonly run: SessionRun;
  private readonly byNode = new Map<NodeId, { incarnation: number; display: NodeDisplay; look?: NodeLook }>();
  private readonly byFlight = new WeakMap<Flight, MessageLook>();

  constructor(run: SessionRun) {
    this.run = run;
  }

  update(node: NodeId, incarnation: number, status: unknown): void {
    const { simulation, plan, roster } = this.run;
    const known = this.byNode.get(node);
    const display =
      known?.incarnation === incarnation
        ? known.display
        : displayOf(simulation.cluster.host(node).model).node(plan.config.options, roster.nodes);
    display.update(status);
    this.byNode.set(node, { incarnation, display });
  }

  ofNode(node: NodeId): NodeLook {
    const known = this.byNode.get(node);
    return known === undefined ? { fields: {} } : (known.look ??= known.display.look());
  }

  ofMessage(flight: Flight): MessageLook {
    const look = this.byFlight.get(flight) ?? messageLookOf(this.run.plan.model, flight.content);
    this.byFlight.set(flight, look);
    return look;
  }
}

export function clusterViewOf(run: SessionRun, displays: Displays): ClusterView {
  const { simulation, flights, cuts, plan, nowUs } = run;
  const { all, network } = simulation.cluster;
  const isCut = (from: NodeId, to: NodeId): boolean => network.ruleOf(from, to).mode !== 'pass';
  const timeoutMaxUs = 2000 * (plan.model.failoverTimeoutMs?.(plan.config.options) ?? Infinity);
  return {
    nodes: all.map((host) => {
      const { id, isUp, isPaused, status, model } = host;
      const dueUs = host.dueUs(electionTimer);
      return {
        id,
        condition: !isUp ? 'down' : isPaused ? 'paused' : 'up',
        isLeader: status !== null && model.leader(status)?.leader === id,
        patience: dueUs === null ? null : Math.min(1, Math.max(0, dueUs - nowUs) / timeoutMaxUs),
        ...displays.ofNode(id),
      };
    }),
    links: cuts.links.map((ends) => ({ ends, isCut: isCut(...ends) })),
    messages: flights.all.map((flight) => {
      const { id, from, to, content, heldSinceUs } = flight;
      const progress = flights.progressOf(flight);
      return {
        id,
        from,
        to,
        content,
        progress,
        isHeld: heldSinceUs !== null,
        isCut: isCut(from, to),
        ...displays.ofMessage(flight),
      };
    }),
  };
}
