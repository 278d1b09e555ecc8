/**
 * Which faults a run gets has two independent halves. A system says which faults it claims to survive
 * (`System.survives`). A runtime says which faults it can inject, given how the system's nodes can be reached.
 */
import type { NetworkKind } from './config.ts';
import type { Phrase } from './messages/message.ts';
import type { FaultKind } from './system.ts';

/** The facts about a system's nodes that decide which faults a runtime can inject. */
export interface NodeAccess {
  /** The nodes run inside Ordeal's own host, which controls their journals and clocks. */
  readonly isHosted?: true;
  /**
   * How nodes find each other. `given`: Ordeal hands them the addresses of its links, or carries their messages.
   * `fixed`: they use known, hard-coded ports. `direct`: they exchange their real addresses. `unknown`: the manifest
   * does not say.
   */
  readonly peers: 'given' | 'fixed' | 'direct' | 'unknown';
  /** Further kinds of fault that cannot be injected into the real processes, each with the reason. */
  readonly immune?: Readonly<Partial<Record<FaultKind, Phrase>>>;
}

/** A system's nodes, and the network that its settings select. */
export interface Placement {
  readonly access: NodeAccess;
  readonly network: NetworkKind;
}

/** A runtime, as a planner sees it. */
export interface RuntimeAbilities {
  /** Whether it calls the `join` and `leave` hooks of a role. */
  readonly callsMemberHooks?: true;
  /** The network that the nodes will run on. */
  networkOf(placement: Placement): NetworkKind;
  /** Why faults of this kind cannot be injected, on any machine; undefined if they can. */
  whyNotInjectable(kind: FaultKind, placement: Placement): Phrase | undefined;
  /** Why this machine cannot inject them all the same, such as a missing package. */
  whyNotHere(kind: FaultKind, placement: Placement): Phrase | undefined;
}
