/** The commands that `init` runs in namespaces to learn how a program is started and used, and what it sees. */
import type { Phrase } from './messages/message.ts';
import type { Entry, Protocol } from './protocol.ts';

/** How long a person takes to start the next node. By then, a lone first node has usually elected itself. */
export const personPauseSeconds = 4;

export interface DemonstrationRequest {
  /** The program's folder, without links in its path. The commands find `copy` in its place. */
  readonly folder: string;
  readonly copy: string;
  readonly scratch: string;
  /** Shell commands. */
  readonly start: readonly string[];
  readonly client: readonly string[];
  /** Their whole environment. */
  readonly env: Readonly<Record<string, string>>;
  readonly isSandboxed?: boolean;
  /** What each command starts with, to enter the sandbox once that is open. */
  readonly prefix?: readonly string[];
  /** How many processes must listen. */
  readonly serversMin: number;
  /** Wait between the start commands, as a person would. */
  readonly isPaced: boolean;
}

export interface Demonstration {
  /** In the order of their start. */
  readonly servers: readonly Server[];
  /** The start commands without a server that kept running, or that came last and sent no request. */
  readonly portless: readonly string[];
  /** The connections of the start commands that were requests, such as one to join. */
  readonly setup: readonly Conversation[];
  /** Undefined unless the client's requests also worked with other keys and values. */
  readonly samples: Samples | undefined;
  /** The client's connections, in each of two runs of its commands. */
  readonly takes: readonly (readonly Conversation[])[];
  /** The client's commands, with the end of their output. */
  readonly clientOutput: readonly Phrase[];
  /** The last exception that each start command had printed once the client had run. */
  readonly exceptions: readonly { readonly command: string; readonly line: string }[];
}

/** What the client's commands did, however the nodes were started. */
export type ClientRecord = Pick<Demonstration, 'takes' | 'clientOutput' | 'exceptions' | 'samples'>;

/** What a shell for the client's commands needs. */
export type ClientSetting = Pick<
  DemonstrationRequest,
  'folder' | 'scratch' | 'client' | 'env' | 'isSandboxed' | 'prefix'
>;

export interface Invocation {
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly directory: string;
}

/** The kernel counts the start of a process in ticks, so it is known only to within this time. */
export const startErrorMs = 20;

/** A process that listens. Times are since the Unix epoch. */
export interface Server extends Invocation {
  readonly parent: Invocation | undefined;
  /** The ports of the other servers that it started, itself or through other processes. */
  readonly childPorts: readonly number[];
  /** The start command, if it starts no other server and redirects the standard input of this one. */
  readonly feeder?: string | undefined;
  /** By port. */
  readonly listeners: readonly Listener[];
  readonly startedMs: number;
  readonly listenedMs: number;
  /** The files that it has open for writing, apart from its output. */
  readonly files: readonly string[];
}

export interface Listener {
  /** The IPv4 address at which it is reached. */
  readonly host: string;
  readonly port: number;
  /** Set only if a process has several ports, and this one responds to either. */
  readonly protocol?: 'http' | 'grpc' | undefined;
}

/** What a client sent without waiting, and what it then received. A greeting has nothing sent. */
export interface Turn {
  readonly sent: string;
  readonly received: string;
}

/** A reply, which is untrusted. `status` is the first line of `AdapterNode.run`, if the reply is a client's output. */
export interface Sample extends Entry {
  readonly reply: string;
  readonly status?: string;
}

export interface Samples {
  readonly requests: Protocol;
  /** Where the client wrote. */
  readonly entrance: Listener;
  /** The replies to writes that were read back, and to those reads. */
  readonly written: readonly Sample[];
  readonly found: readonly Sample[];
  /** The replies to writes that were not, as from followers. */
  readonly refused: readonly Sample[];
  /** The replies to reads of keys that were never written, from nodes that serve reads and from the others. */
  readonly missing: readonly Sample[];
  readonly unserved: readonly Sample[];
}

/** The bytes of one connection, as Latin-1. */
export interface Conversation {
  readonly host: string;
  readonly port: number;
  readonly sent: string;
  readonly received: string;
  /** The same bytes, in the order in which the two sides spoke. */
  readonly turns?: readonly Turn[];
  /** The client closed its side before the last reply. */
  readonly halfCloses?: boolean;
}
