/** What a runtime provides to a test function. */
import type { NodeId } from '../../base/ids.ts';
import type { NoResponse } from '../../contract/functionCalls.ts';
import type { ClusterNode, NodeResponse } from '../../contract/testFunction.ts';
import type { UserFrame } from '../watch/userPlace.ts';

export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: { readonly type: string; readonly bytes: Buffer } | undefined;
  readonly timeoutMs: number;
}

export type Outcome = Omit<NodeResponse, 'body'> | NoResponse;

export interface World {
  addressOf(node: NodeId): Pick<ClusterNode, 'address' | 'port' | 'peerAddress'>;
  /** Rejects only if the request cannot be sent as it is written. */
  send(node: NodeId, request: Request): Promise<Outcome>;
  /** That of the function's realm. `assert.deepEqual` tells equal objects of different realms apart. */
  readonly json: JSON;
  /** The frames of a stack trace in the user's own files, innermost first. */
  framesIn(stack: string): readonly UserFrame[];
}
