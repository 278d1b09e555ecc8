/** A client that makes one attempt per request and reports its outcome. */
import type { WireRequest } from '../../contract/wire.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { ClientProtocol } from './capture/clientCapture.ts';

export interface NodeClient {
  /** Receives the run's start time, from `process.hrtime`. */
  start?(startedNs: bigint): void;
  /** Always resolves, shortly after `timeoutMs` at the latest. */
  send(endpoint: Endpoint, request: WireRequest, timeoutMs: number): Promise<WireOutcome>;
  /** How a request travels. Absent if requests only stand for calls of a client library. */
  protocolOf?(request: WireRequest): ClientProtocol;
  /** Closes every connection; requests in flight end as broken. */
  close(): void;
}

/** The address that a node listens on. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** The client for a manifest's `proto`, and the methods that it declares. */
export interface GrpcService {
  readonly client: Pick<NodeClient, 'send'>;
  readonly methods: readonly string[];
}
