/** The interface of a part that follows a run through all its phases. runParts.ts lists them. */
import type { NodeResponse } from '../client/client.ts';
import type { Op } from '../contract/event.ts';
import type { RunObservations } from '../contract/evidence.ts';
import type { Command, Report, Run } from '../contract/runtime.ts';

export interface WatchingPart extends Pick<Run, 'caveats'> {
  /** Receives each report before the run acts on it. */
  onReport?(report: Report, nowNs: number): void;
  onCommand?(command: Command): void;
  /** Receives each event of the history. */
  observe?(op: Op, nowNs: number): void;
  /** Receives each response to a client, before the event that it leads to. */
  onResponse?(response: NodeResponse): void;
  readonly observed?: Partial<RunObservations>;
}
