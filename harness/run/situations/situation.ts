/** What a situation consists of: the systems that it suits, the faults that it needs, and its script. */
import type { Waits } from '../waits.ts';
import type { Stage } from './stage.ts';

/** What is known about a system before it starts. */
export interface Traits {
  readonly nodes: number;
  readonly hasLeader: boolean;
  /** Whether another node may take over from the leader. */
  readonly mayFailOver: boolean;
  /** Whether samples of the nodes' state may show how far their logs are compacted. */
  readonly showsLogs: boolean;
}

/** The kinds of fault that can do one job, best first. */
export type Means = readonly string[];

export const cut: Means = ['partition'];
export const crash: Means = ['kill', 'disk'];
export const powerLoss: Means = ['disk', 'kill'];
export const pause: Means = ['pause'];
/** Any way to keep a node from hearing of writes. */
export const absence: Means = ['partition', 'kill', 'disk', 'pause'];
export const delay: Means = ['slow'];
export const unreliability: Means = ['flaky'];

export interface Situation {
  suits(traits: Traits): boolean;
  /** It is planned only if the run has a fault for each of these. */
  readonly needs: readonly Means[];
  /** These make it harder, if the run has them. */
  readonly adds?: readonly Means[];
  /** The `mode`s of a partition that serve it. Default: all. */
  readonly modes?: readonly string[];
  /** Returns whether the situation arose. Faults that it leaves active are stopped afterwards. */
  play(stage: Stage): Waits<boolean>;
}
