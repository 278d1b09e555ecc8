/** Whoever asks nodes for a run or a person: one attempt goes out, and how it ended comes back. */
import type { WireRequest } from '../../../nodes/kernel/wire.ts';
import type { WireOutcome } from '../../contract/world.ts';

export interface NodeClient {
  /** Is told when the clock of the run starts, by `process.hrtime`. */
  begin?(startedNs: bigint): void;
  /** Resolves, never later than `timeoutMs` plus a little. */
  send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome>;
  /** Closes every connection; requests in flight end as broken. */
  close(): void;
}

/** Where a node listens. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}
