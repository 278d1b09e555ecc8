/** Classifies a node's response as either final or a reason to try another node. */
import { isDefinite } from '../../harness/contract/errors.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { Json } from '../../harness/base/json.ts';
import type { WireResponse } from '../../harness/contract/wire.ts';
import type { LeaderInfo } from './messages.ts';

export type ResponseClass =
  /** The request succeeded or failed for good. The response is forwarded to the client unchanged. */
  | { readonly kind: 'final'; readonly answer: WireResponse }
  /** The node did not start the request. It may have named the leader. */
  | { readonly kind: 'refused'; readonly leader: NodeId | null }
  | { readonly kind: 'unclear' };

const temporarilyUnavailable = 11;

export function classifyResponse(answer: WireResponse | null): ResponseClass {
  if (answer === null) return { kind: 'unclear' };
  const code = fieldOf(answer.body, 'code');
  if (answer.status === 421 || code === temporarilyUnavailable) {
    const leader = fieldOf(answer.body, 'leader');
    return { kind: 'refused', leader: typeof leader === 'string' ? (leader as NodeId) : null };
  }
  const isFinal = answer.status < 500 || (typeof code === 'number' && isDefinite(code));
  return isFinal ? { kind: 'final', answer } : { kind: 'unclear' };
}

/** Parses `{leader, term}` from a node's response. Null if it names no leader. */
export function leaderInfoOf(response: WireResponse | null): LeaderInfo | null {
  if (response?.status !== 200) return null;
  const leader = fieldOf(response.body, 'leader');
  const term = fieldOf(response.body, 'term');
  if (typeof leader !== 'string' || typeof term !== 'number') return null;
  return { leader: leader as NodeId, term };
}

function fieldOf(body: Json, name: string): Json | undefined {
  if (typeof body !== 'object' || body === null || Array.isArray(body)) return undefined;
  return (body as { readonly [name: string]: Json })[name];
}
