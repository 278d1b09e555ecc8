/**
 * The protocol between the harness and its supervisor: JSON lines over stdin and stdout. Both ends are built
 * from this file, so messages are not validated.
 */
import type { Writable } from 'node:stream';
import type { NodeId } from '../../../base/ids.ts';
import type { Breakpoint, ObservedMessage } from '../../../contract/breakpoint.ts';
import type { Limits } from './limits.ts';
import type { ClientResponse, ClientRequest } from '../../switchboard/message.ts';
import type { SwitchboardReport } from '../../switchboard/switchboard.ts';
import type { PortPair } from '../bypass/ownConnections.ts';
import type { LinkTraffic } from '../links/link.ts';
import type { LinkAddress, LinkSetting } from '../links/mesh.ts';
import type { Routing } from '../links/route.ts';

/** How to start a node or a job. */
export interface Launch {
  readonly node: NodeId;
  readonly command: readonly string[];
  /** The complete environment of the process; nothing is inherited. */
  readonly env: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  /** The port that links forward to. Null for a job. */
  readonly port: number | null;
  /** The reference model that the process runs; null for other programs. */
  readonly model: string | null;
  /** The files that the process's output is appended to. */
  readonly stdout: string;
  readonly stderr: string;
  /** Its exit is reported only once its output is in those files. */
  readonly awaitsOutput?: boolean;
  /** Written to the process's standard input, which is then closed. */
  readonly stdin: string;
  /** Set if stdin and stdout carry Maelstrom messages. Otherwise output is only logged. */
  readonly speaksLines?: true;
  /** Resource limits and writable folders; null without a sandbox. */
  readonly sandbox: { readonly limits: Limits; readonly writable: readonly string[] } | null;
}

export type Order =
  | { readonly kind: 'add-links'; readonly nodes: readonly NodeId[]; readonly routing?: Routing | undefined }
  | { readonly kind: 'set-links'; readonly settings: readonly LinkSetting[] }
  | { readonly kind: 'breakpoint'; readonly breakpoint: Breakpoint | null }
  | { readonly kind: 'traffic' }
  /** Returns the connections that the links have opened since the last such order. */
  | { readonly kind: 'connections' }
  | { readonly kind: 'launch'; readonly launch: Launch }
  /** The node's port is open, so links to it stop refusing connections. */
  | { readonly kind: 'listening'; readonly node: NodeId }
  /** Sends SIGKILL to all of the node's processes. Completes when they are gone. */
  | { readonly kind: 'kill'; readonly node: NodeId }
  /** Sends SIGTERM, then SIGKILL after `graceMs`. Completes when they are gone. */
  | { readonly kind: 'stop'; readonly node: NodeId; readonly graceMs: number }
  /** Sends SIGSTOP. Completes when they have stopped. */
  | { readonly kind: 'pause'; readonly node: NodeId }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** Sends a client request to a Maelstrom node. */
  | { readonly kind: 'ask'; readonly request: ClientRequest; readonly timeoutMs: number }
  /** Starts logging Maelstrom messages, with times relative to `startedNs`. */
  | { readonly kind: 'keep-messages'; readonly file: string; readonly startedNs: string }
  /** Returns statistics and protocol errors for Maelstrom messages. */
  | { readonly kind: 'messages' }
  /** Kills every node in preparation for shutdown. */
  | { readonly kind: 'close' };

/** The result type of each order. */
export interface OrderResult {
  'add-links': LinkAddress[];
  'set-links': null;
  breakpoint: null;
  traffic: LinkTraffic[];
  connections: PortPair[];
  /** The process id, which is also the process group id. */
  launch: number;
  listening: null;
  kill: null;
  stop: null;
  pause: null;
  resume: null;
  ask: ClientResponse;
  'keep-messages': null;
  messages: SwitchboardReport;
  close: null;
}

export interface OrderLine {
  readonly id: number;
  readonly order: Order;
}

/** The exit of a node's process, for any reason. */
export interface Exit {
  readonly node: NodeId;
  readonly processId: number;
  readonly code: number | null;
  readonly signal: string | null;
  /** The limit that the process was killed for exceeding, as in "using more than …"; otherwise null. */
  readonly broken: string | null;
  /** True if the harness did not kill or stop the process. */
  readonly isUnexpected: boolean;
  /** The last lines of the process's stderr. */
  readonly stderrTail: string;
}

export type SupervisorMessage =
  | { readonly kind: 'ready' }
  | { readonly kind: 'done'; readonly id: number; readonly result: unknown }
  | { readonly kind: 'failed'; readonly id: number; readonly why: string }
  | { readonly kind: 'message'; readonly message: ObservedMessage }
  | { readonly kind: 'exited'; readonly exit: Exit };

/**
 * Splits a stream of chunks into lines and calls `onLine` for each that is not empty. A line longer than `lengthMax`
 * may arrive in pieces.
 */
export function lineReader(
  onLine: (line: string) => void,
  lengthMax: number = Infinity,
  onEmptyLine?: () => void,
): (chunk: string) => void {
  let partial = '';
  return (chunk) => {
    // Scan only the new chunk; rescanning a long line would take quadratic time.
    if (!chunk.includes('\n') && partial.length + chunk.length <= lengthMax) {
      partial += chunk;
      return;
    }
    const lines = (partial + chunk).split('\n');
    partial = lines.length === 1 ? '' : (lines.pop() ?? '');
    for (const line of lines) {
      if (line === '') onEmptyLine?.();
      else onLine(line);
    }
  };
}

/**
 * Batches the lines of one event-loop turn into a single write, because the cost per write far exceeds the cost per
 * line.
 */
export function lineWriter(stream: Pick<Writable, 'write'>): (line: string) => void {
  let lines = '';
  const flush = (): void => {
    stream.write(lines);
    lines = '';
  };
  return (line) => {
    if (lines === '') process.nextTick(flush);
    lines += `${line}\n`;
  };
}
