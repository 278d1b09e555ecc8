/** A program under test, as its submission.json describes it. */
import type { Guarantee } from './guarantee.ts';
import type { Statement } from './statement.ts';
import type { OptionValues } from './system.ts';
import type { Protocol } from './protocol.ts';
import type { Pace } from './pace.ts';
import type { RaftFieldNames } from './trace.ts';
import type { Transport } from './transport.ts';
import type { ApiContext, ApiOperation } from './apiProfile.ts';

export type Command = readonly string[];

/** `leader` is the first node, and `nodes` are the others. */
export type StartGroup = 'proxy' | 'leader' | 'nodes';

/** As in harness/contract/schemas/submission.schema.json. */
export interface Manifest {
  readonly name: string;
  readonly model: string;
  readonly nodes?: number;
  readonly transport?: Transport;
  /** The .proto file of its own gRPC service. */
  readonly proto?: string;
  readonly durable?: boolean;
  readonly survivesPowerLoss?: boolean;
  readonly survivesDiskFaults?: boolean;
  readonly syncsFolders?: boolean;
  readonly survivesClockSkew?: boolean;
  readonly deduplicates?: boolean;
  /** Whether the network may deliver a UDP datagram twice. */
  readonly duplicates?: boolean;
  readonly readySeconds?: number;
  /** How long a client waits for one response. */
  readonly timeoutMs?: number;
  /** How slow it is. `grade` measures this. */
  readonly pace?: Pace;
  /** With a node away, it must serve an operation within this time, including any failover. */
  readonly withinSeconds?: number;
  /** What `--test search` draws and checks. `grade` takes it from the rubric. */
  readonly statement?: Statement;
  readonly options?: OptionValues;
  readonly random?: RandomRuns;
  /** A folder, relative to the manifest, that is laid over a copy of the program before the build. */
  readonly overlay?: string | null;
  readonly build?: Command;
  readonly run: Command;
  readonly leader?: { readonly run: Command };
  readonly proxy?: { readonly count?: number; readonly run: Command };
  /** Whom clients connect to. With `nodes`, the proxy is only a controller. `leader` is the first node. Default: the proxy, if any. */
  readonly clients?: 'nodes' | 'proxy' | 'leader';
  /** What differs between processes, in the order of `ports`. */
  readonly processes?: readonly Partial<Pick<Manifest, 'run' | 'env'>>[];
  readonly stdin?: string;
  readonly ports?: readonly number[];
  /** Hard-coded host names or IPv4 addresses, in the order of `ports`. */
  readonly hosts?: readonly string[];
  /** A second port of each node, at which its peers reach it. */
  readonly peerPort?: number;
  readonly startOrder?: readonly StartGroup[];
  /** The processes first start one at a time, with this pause after each. */
  readonly startPauseSeconds?: number;
  /** Left by an `init` that failed, so that the next one knows its own file. Runs ignore it. */
  readonly draft?: { readonly checksum: string; readonly isModelGuessed: boolean };
  /** All processes run in one working copy. */
  readonly sharedFolder?: boolean;
  readonly env?: Readonly<Record<string, string>>;
  /** Overrides for the model's API profile, or the name of another profile. */
  readonly api?: ApiOverrides | string;
  /** The file of a client adapter, relative to the manifest. */
  readonly client?: string;
  readonly protocol?: Protocol;
  /** The GET route that returns a node's state, whether it reads all fields at one moment, and its own names for Raft's. */
  readonly state?: string | ({ readonly path: string; readonly atomic?: boolean } & RaftFieldNames);
}

/** What an assignment asks for in runs under random faults. Directed tests and a teacher's rubric ignore it. */
export interface RandomRuns
  extends Pick<Manifest, 'options' | 'timeoutMs'>, Pick<Pace, 'convergenceSeconds'> {
  /** Any other fault has to be named in the command. */
  readonly faults?: readonly string[];
  /** The number of clients. */
  readonly concurrency?: number;
  /** Operations a second, on real processes. */
  readonly rate?: number;
  /** The nodes without which the others accept no write. A run does not wait long for them to. */
  readonly needs?: readonly string[];
  /** The part of the model's claim that is checked. */
  readonly guarantees?: readonly Guarantee[];
  /** The program may retry a write after a timeout, and both attempts may take effect. */
  readonly repeatsWrites?: boolean;
}

export interface Submission {
  /** The program's folder. Absolute. */
  readonly folder: string;
  readonly manifest: Manifest;
  /** The file given to `--manifest`, which replaces the folder's submission.json. Absolute. */
  readonly manifestFile?: string;
  /** The fields that `--rules` overrode. `manifest` includes them. */
  readonly rules?: Partial<Manifest>;
}

/** `init` names these without knowing where a program keeps a key. Only in `rules` do they state that each node holds each key. */
export const guessedModels: ReadonlySet<string | undefined> = new Set(['eventual', 'raft']);

/** Every field may be omitted, or null. */
export type OperationOverride = { readonly [Part in keyof ApiOperation]?: ApiOperation[Part] | null };

export interface ApiOverrides {
  /** The profile to start from, instead of the model's. */
  readonly profile?: string;
  /** `string` sends written values as JSON strings. */
  readonly values?: 'number' | 'string';
  readonly valueBytes?: number;
  /** `leader` sends updates only to the first node. */
  readonly writes?: 'any' | 'leader';
  readonly operations?: Readonly<Record<string, OperationOverride | null>>;
  readonly contexts?: Readonly<Record<string, ApiContext>>;
  readonly leader?: { readonly method: 'GET'; readonly path: string } | null;
}

/** Whether it has an adapter: the user's, or the one that speaks its `protocol`. */
export function isAdapted({ client, protocol }: Pick<Manifest, 'client' | 'protocol'>): boolean {
  return (client ?? protocol) !== undefined;
}

/** Whether a manifest hands both `r` and `w` to its program. */
export function passesQuorumSizes(manifest: Manifest): boolean {
  const text = JSON.stringify(manifest);
  return text.includes('{option.r}') && text.includes('{option.w}');
}

/** Whether a manifest says that its program survives skewed clocks: by its field, the faults that it lists, or its kind of timestamps. */
export function claimsClockSkew({ survivesClockSkew, random, options }: Partial<Manifest>): boolean {
  const isListed = random?.faults?.includes('clock') === true;
  return survivesClockSkew ?? (isListed || options?.['timestamps'] === 'logical');
}

/** The `model` of a program that has none. Only test functions can test it. */
export const noModelName = 'none';
