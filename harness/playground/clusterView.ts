/** What there is to see of a cluster at one moment. */
import {
  messageLookOf,
  plainDisplay,
  type Display,
  type DisplayContext,
  type MessageLook,
  type NodeDisplay,
  type NodeLook,
} from '../../nodes/kernel/display.ts';
import type { NodeId } from '../base/ids.ts';
import type { Language } from '../contract/language.ts';
import type { Link } from '../campaign/session/cuts.ts';
import type { SessionRun } from '../campaign/session/sessionRun.ts';
import type { Flight } from '../simulator/flights.ts';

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

interface Followed {
  readonly incarnation: number;
  readonly display: NodeDisplay;
  readonly status: unknown;
  readonly looks: Partial<Record<Language, NodeLook>>;
}

/** Follows every status of every node, because most models report only what has changed. */
export class Displays {
  private readonly run: SessionRun;
  private readonly context: DisplayContext;
  private readonly byNode = new Map<NodeId, Followed>();
  private readonly byFlight = new WeakMap<Flight, Partial<Record<Language, MessageLook>>>();

  constructor(run: SessionRun) {
    const { model, config } = run.plan;
    // The planted bug may be a proxy's, which the model does not know.
    const bug = model.bugs.find(({ name }) => name === config.bug)?.name ?? null;
    this.run = run;
    this.context = { options: config.options, bug, nodes: run.roster.nodes };
  }

  update(node: NodeId, incarnation: number, status: unknown): void {
    // Writes that the history does not list would make converged nodes look different.
    if (this.run.director.isPastHistory) return;
    const { cluster } = this.run.simulation;
    const known = this.byNode.get(node);
    const display =
      known?.incarnation === incarnation
        ? known.display
        : this.displayOf(node).node(this.context, () => cluster.host(node).disk.recover());
    display.update?.(status);
    this.byNode.set(node, { incarnation, display, status, looks: {} });
  }

  ofNode(node: NodeId, language: Language): NodeLook {
    const known = this.byNode.get(node);
    return known === undefined
      ? { fields: {} }
      : (known.looks[language] ??= known.display.look(known.status, language));
  }

  ofMessage(flight: Flight, language: Language): MessageLook {
    const { from, to, content } = flight;
    // Traffic to and from a proxy belongs to the proxy's protocol.
    const owner = this.context.nodes.includes(from) ? to : from;
    const looks = this.byFlight.get(flight) ?? {};
    this.byFlight.set(flight, looks);
    return (looks[language] ??= messageLookOf(this.displayOf(owner), content, { ...this.context, language }));
  }

  private displayOf(node: NodeId): Display {
    return this.run.simulation.cluster.host(node).model.display ?? plainDisplay;
  }
}

function patienceOf(run: SessionRun, node: NodeId): number | null {
  const { nowUs, failoverTimeoutMs: shortestMs } = run;
  const dueUs = run.electionDueUs(node);
  if (dueUs === null || shortestMs === null) return null;
  const longestUs = 2 * shortestMs * 1000;
  return Math.min(1, Math.max(0, dueUs - nowUs) / longestUs);
}

export function clusterViewOf(run: SessionRun, displays: Displays, language: Language): ClusterView {
  const { simulation, flights, cuts } = run;
  const { all, network } = simulation.cluster;
  const isCut = (from: NodeId, to: NodeId): boolean => network.ruleOf(from, to).mode !== 'pass';
  return {
    nodes: all.map((host) => {
      const { id, isUp, isPaused, status, model } = host;
      return {
        id,
        condition: !isUp ? 'down' : isPaused ? 'paused' : 'up',
        isLeader: status !== null && model.leader(status)?.leader === id,
        patience: patienceOf(run, id),
        ...displays.ofNode(id, language),
      };
    }),
    links: cuts.links.map((ends) => ({ ends, isCut: isCut(...ends) })),
    messages: (run.director.isPastHistory ? [] : flights.all).map((flight) => {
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
        ...displays.ofMessage(flight, language),
      };
    }),
  };
}
