/** What `init` asks of a worker process, and what it learns. */
import type { DeclaredRefusals } from './apiProfile.ts';
import type { ApiOperation } from './apiProfile.ts';
import type { ClientRecord, ClientSetting, Demonstration, DemonstrationRequest } from './demonstration.ts';
import type { Phrase } from './messages/message.ts';
import type { ApiOverrides } from './submission.ts';

export type InitRequest = TrialRequest | DemonstrationRequest | PastedClientRequest;
export type InitResponse = Findings | Demonstration | ClientRecord;

export type Request = Pick<ApiOperation, 'method' | 'path' | 'body'>;

export interface Candidates {
  readonly writes: readonly Request[];
  readonly reads: readonly Request[];
  /** The program's own client sent them, so the model's API is not tried. */
  readonly areDemonstrated?: boolean;
}

/** A named profile whose routes belong to one model. */
export interface BuiltInApi {
  readonly profile: string;
  readonly model: string;
  /** The operation that changes its data. */
  readonly update: 'write' | 'increment';
}

export interface TrialRequest {
  /** For the nodes' copies and logs. */
  readonly folder: string;
  readonly candidates: Candidates;
  /** Tried first, in this order. */
  readonly builtIns: readonly BuiltInApi[];
  /** The build may use the machine's network. */
  readonly mayDownload: boolean;
  /** Kill all nodes at the end, to see whether they keep their data. */
  readonly kills: boolean;
  /** Cut off each node in turn, to see whether the others serve. */
  readonly cuts: boolean;
  /** Set if the manifest's mapping is known to work. */
  readonly only?: 'restart' | undefined;
}

/** Starts the nodes of a manifest, and records the client's commands. `folder` is for the nodes' copies and logs. */
export interface PastedClientRequest extends ClientSetting, Pick<TrialRequest, 'mayDownload'> {
  /** For each process, the port of localhost at which the commands reach it. */
  readonly published: readonly number[];
}

/** Yes, no, or why the trial could not tell. Only the first two enter a manifest. */
export type Answer = boolean | { readonly untold: Phrase };

export type Findings = Recognised | Restarted | Searched;

/** The program seems to have a built-in API. The trial ends there, since the nodes were started for another. */
export interface Recognised {
  readonly kind: 'recognised';
  readonly api: BuiltInApi;
}

/** The trial of only a restart. */
export interface Restarted extends Pick<Mapped, 'losesData'> {
  readonly kind: 'restarted';
}

export type Searched = (Unmapped | Mapped) & {
  /** The built-in APIs whose route exists, but does not work. */
  readonly unfinished?: readonly BuiltInApi[];
};

export interface Unmapped {
  readonly kind: 'unmapped';
  readonly speaksGrpc?: boolean;
  /** The step that failed. */
  readonly step?: 'write' | 'read' | 'overwrite';
  /** The most telling requests, each with its response. */
  readonly exchanges: readonly string[];
}

/** Written values were read back. */
export interface Mapped {
  readonly kind: 'mapped';
  /** Empty if the program has the API that the manifest describes. */
  readonly api: ApiOverrides;
  readonly slowestMs: number;
  /** Each operation starts the program's own client. */
  readonly runsClient?: boolean;
  /** The exchange, if clients cannot use the response to a read of a missing key. */
  readonly unclearMissing?: string | undefined;
  /** The exchange, if `api` has a rule for that whole response. */
  readonly learntMissing?: string | undefined;
  /** The optional operations that the program does not serve, each with the exchange that showed it. */
  readonly unserved?: Readonly<Record<string, string>>;
  /** The responses that only a cas which had to be refused got. */
  readonly refusals?: DeclaredRefusals | undefined;
  /** The numbers of the processes that accepted a write, among those that clients talk to. */
  readonly writers: readonly number[];
  /** The others all responded that the write had no effect. */
  readonly refusesClearly: boolean;
  /** The numbers of those that returned a value written once, and of those that kept returning something else. */
  readonly readers: readonly number[];
  readonly behind: readonly number[];
  /** Those among the readers that returned it only after the write had been repeated. */
  readonly missed?: readonly number[];
  /** Some process sent something to another. */
  readonly hasTraffic: boolean;
  /** The value was gone after all nodes had been killed. */
  readonly losesData: Answer;
  /** An adapter's `setup` had joined the nodes, and writes no longer spread once they had been killed. */
  readonly forgetsSetup?: boolean;
  /** Absent if the nodes were not cut off. */
  readonly takeover?: Takeover | undefined;
}

/** What happened when each node was cut off in turn. */
export interface Takeover {
  /** For each node without which the others accepted a write, how long that took. */
  readonly servedMs: readonly number[];
  /** The number of the node without which they accepted none. It ended the turns. */
  readonly needed?: number;
  /** The number of the node that opened its port meanwhile. */
  readonly heir?: number;
  /** The others responded to nothing meanwhile, which does not show that they would not take over. */
  readonly wereSilent?: boolean;
}
