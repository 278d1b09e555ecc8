/** What a situation consists of: the systems that it suits, the faults that it needs, and its script. */
import type { LogExtent } from '../../contract/watcher.ts';
import type { Waits } from '../waits.ts';
import type { Means } from './means.ts';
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

/** What is known about a running system before a turn. */
export interface Circumstances {
  /** According to the leader's latest sample. */
  readonly leaderLog: LogExtent | undefined;
  readonly elapsedMs: number;
  readonly paceMs: number;
}

export interface Situation {
  suits(traits: Traits): boolean;
  /** Its turn is put off while this is false. Default: true. */
  canArise?(now: Circumstances): boolean;
  /** It is planned only if the run has a fault for each of these. */
  readonly needs: readonly Means[];
  /** These make it harder, if the run has them. */
  readonly adds?: readonly Means[];
  /** The `mode`s of a partition that serve it. Default: all. */
  readonly modes?: readonly string[];
  /** Returns whether the situation arose. Faults that it leaves active are stopped afterwards. */
  play(stage: Stage): Waits<boolean>;
}
