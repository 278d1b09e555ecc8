/** What a user's test function gets. A rubric or `--test` names the function as `FILE:NAME`. */
import type { Json } from '../base/json.ts';

/** It passes if it returns, and fails if an assertion throws. Any other error is a mistake in the test, and gives no verdict. */
export type TestFunction = (t: TestContext) => unknown;

/** A cluster that was started for this one function. Await every call. */
export interface TestContext {
  /** In order, without the proxies. */
  readonly nodes: readonly ClusterNode[];
  readonly proxies: readonly ClusterNode[];
  /** Writes through the program's `api` or adapter: at its proxy, or else at one node after another until one does not refuse. */
  readonly write: ClusterNode['write'];
  /** Reads in the same way. */
  readonly read: ClusterNode['read'];
  /** Cuts these nodes off from all others, in addition to earlier cuts. The test still reaches every node. */
  readonly partition: (nodes: readonly ClusterNode[], options?: PartitionOptions) => Promise<void>;
  /** Ends all partitions. Killed and paused nodes stay as they are. */
  readonly heal: () => Promise<void>;
  readonly sleep: (ms: number) => Promise<void>;
  /** Repeats `check` until it no longer throws, and returns its result. After `withinMs`, it throws the last error. */
  readonly eventually: <Result>(
    check: () => Result | PromiseLike<Result>,
    options?: EventuallyOptions,
  ) => Promise<Result>;
  /** Sets how long the whole function may take. Default: 120,000. At most 600,000. */
  readonly timeout: (ms: number) => void;
}

export interface ClusterNode {
  /** Such as `n2`. */
  readonly name: string;
  /** Its role in a `defineTest` system. Otherwise `nodes` or `proxy`. */
  readonly role: string;
  /** Where the test reaches it, for example with a client library. */
  readonly address: string;
  readonly port: number;
  /** `http://address:port`. */
  readonly url: string;
  /** `host:port` as the nodes know it. Use it in requests, responses and variables that name a node. */
  readonly peerAddress: string;
  /** Sends one request, and follows no redirect. A string or bytes are sent as they are, and any other body as JSON. */
  readonly request: <Body = Readonly<Record<string, Json>>>(
    method: string,
    path: string,
    body?: unknown,
    options?: RequestOptions,
  ) => Promise<NodeResponse<Body>>;
  /** Sends one write through the program's `api` or adapter. `key` has letters and digits, and `value` is a positive integer. */
  readonly write: (
    key: string,
    value: number,
    options?: Pick<RequestOptions, 'timeoutMs'>,
  ) => Promise<OperationResult>;
  readonly read: (key: string, options?: Pick<RequestOptions, 'timeoutMs'>) => Promise<OperationResult>;
  /** Sends SIGKILL. Does nothing if the node is down. */
  readonly kill: () => Promise<void>;
  /** Resolves once the node listens. Does nothing if it is up. */
  readonly start: (options?: StartOptions) => Promise<void>;
  readonly pause: () => Promise<void>;
  readonly resume: () => Promise<void>;
}

export interface RequestOptions {
  readonly headers?: Readonly<Record<string, string>>;
  /** Default: 5,000, or the program's `timeoutMs` if that is longer. */
  readonly timeoutMs?: number;
}

export interface NodeResponse<Body = Readonly<Record<string, Json>>> {
  /** 0 if there was no response. */
  readonly status: number;
  /** The parsed JSON, or `{}` if there is none or it is `null`. */
  readonly body: Body;
  /** The body as it was sent. */
  readonly text: string;
  /** By their names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
}

export interface OperationResult {
  /** `fail`: it had no effect. `info`: a write may have taken effect, or may do so later. */
  readonly outcome: 'ok' | 'fail' | 'info';
  /** What an `ok` read found: `null` if the key does not exist. */
  readonly value?: Json;
  /** Why it is not `ok`. */
  readonly error?: string;
}

export interface StartOptions {
  /** Variables that add to or replace the usual ones, for this start only. `undefined` removes one. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** The node loses all that it has stored. */
  readonly emptyDisk?: boolean;
}

export interface PartitionOptions {
  /**
   * Without a mode, the links are silent, and nothing sent meanwhile arrives later. `hold` is silent too, but delivers after
   * healing. `drop` resets a connection as soon as something is sent on it, and `reset` fails all connections at once.
   */
  readonly mode?: 'drop' | 'hold' | 'reset';
}

export interface EventuallyOptions {
  /** Default: 10,000. */
  readonly withinMs?: number;
}
