/** What a runtime observed during one run. It is plain JSON, and with the plan it is all that a verdict depends on. */
import type { Disturbance } from './disturbance.ts';
import type { Op } from './event.ts';
import type { Observed } from './evidence.ts';
import type { Phrase } from './messages/message.ts';
import type { InternalFailure, Problem } from './results.ts';
import type { StateFindings } from './state.ts';

export interface Recorded {
  readonly history: readonly Op[];
  /** The first failure inside the cluster. The history need not show it. */
  readonly failure: InternalFailure | null;
  /** Set if the program did not start or did not understand its requests. Its responses are then no evidence. */
  readonly problem?: Problem;
  /** Why the runtime gave the run up. Its history can then show a violation, but not the absence of one. */
  readonly abandoned?: Phrase;
  /** Whether the user or a deadline ended the run early. */
  readonly interrupted?: boolean;
  /** What happened to the run from outside. Absent if nothing did. */
  readonly disturbances?: readonly Disturbance[];
  /** What samples of the nodes' state were checked for. Absent if the state was not asked for. */
  readonly sampled?: Pick<StateFindings, 'hasState' | 'invariants' | 'warnings'> | undefined;
  /** Counts of notable events, such as elections. */
  readonly probes?: Readonly<Record<string, number>>;
  /** Counts of what the links did to messages. Absent in virtual time. */
  readonly linkCounts?: Readonly<Record<string, number>>;
  /** The share of the machine's processor time that was in use, by anything. Absent in virtual time. */
  readonly busyShare?: number;
  /** Absent for a folder without a record, whose faults are taken to have done what its history says. */
  readonly observed?: Observed | undefined;
  /** The faults that Ordeal chose, because nobody named any. One that cannot apply leaves no gap. */
  readonly defaultFaults?: readonly string[] | undefined;
  /** Only the doubts among them affect the verdict (doubts.ts). */
  readonly warnings?: readonly Phrase[];
}
