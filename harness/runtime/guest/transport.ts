/**
 * The interface that a target implements so that its program can be simulated: the commands of its nodes, and their
 * transport.
 */
import type { NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { NodeProgram } from '../process/program.ts';
import type { RunSetup, Simulation } from '../sim/simulation.ts';
import type { VirtualCluster } from '../sim/virtualCluster.ts';
import type { Sockets } from './sockets/sockets.ts';

export interface VirtualProgram {
  /** The working directory of its nodes. */
  readonly folder: string;
  /** The program learns the cluster size at start-up, so seeds and shrinking may vary it. */
  readonly isResizable: boolean;
  /** How long a node may take to become ready. */
  readonly readyMs: number;
  /** A feature that the program needs and that is not simulated, if any. */
  readonly unsupported?: string | undefined;
  /** Groups of nodes, each of which starts when the one before it is ready. By default all start together. */
  startWaves?(config: RunConfig): readonly (readonly NodeId[])[];
  programOf(node: NodeId, config: RunConfig): Pick<NodeProgram, 'command' | 'env' | 'stdin'>;
  connect(parts: TransportParts): GuestTransport;
}

export interface TransportParts extends Pick<RunSetup, 'personality' | 'prng' | 'trace'> {
  readonly config: RunConfig;
  readonly simulation: Simulation;
}

/** A node, as its transport sees it. */
export interface GuestProcess {
  readonly node: NodeId;
  /** Writes to stdin. Returns false if the process is down. */
  input(text: string): boolean;
  /** Runs guest code in a separate step: after any pause, and never once this incarnation has ended. */
  schedule(delayUs: number, run: () => void): void;
}

export interface GuestTransport extends Pick<VirtualCluster, 'network' | 'ask'> {
  /** What a node must do to be ready. Completes "n1 did not …". */
  readonly readiness: string;
  /** Calls `ready` at most once. */
  started(process: GuestProcess, ready: (problem: string | null) => void): void;
  ended(process: GuestProcess): void;
  /** Present if stdout carries messages. Otherwise it is a log. */
  stdout?(process: GuestProcess, text: string): void;
  /** The sockets of a new incarnation, which `step` runs. Absent if programs have no network. */
  sockets?(node: NodeId, step: (run: () => void) => void): Sockets;
  /** Protocol errors of the program. */
  problems?(): readonly string[];
}
