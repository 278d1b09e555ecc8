/** Membership changes that the `join` and `leave` hooks of a role make. A run asks for them as it asks a reference model. */
import type { NodeId } from '../base/ids.ts';
import { fieldsOf } from '../base/json.ts';
import type { WireRequest } from './wire.ts';

export interface MemberHooks {
  /** The nodes that can leave and join again, in a cluster of this size. */
  nodesAt(nodes: number): readonly NodeId[];
  /** The limit for one call. A call that stops or starts its node gets as long again. */
  readonly limitMs: number;
}

export interface HookCall {
  readonly hook: 'join' | 'leave';
  readonly node: NodeId;
}

/** The only fault that calls the hooks. */
export const hookedFault = 'membership';

const path = '/member-hook';

/** They never reach a node. Each stands for one call of a hook. */
export const hookRequests = {
  add: (node: NodeId): WireRequest => ({ method: 'POST', path, body: { hook: 'join', node } }),
  remove: (node: NodeId): WireRequest => ({ method: 'POST', path, body: { hook: 'leave', node } }),
};

export function hookCallIn(request: WireRequest): HookCall | undefined {
  if (request.path !== path) return undefined;
  const { hook, node } = fieldsOf(request.body);
  return { hook, node } as HookCall;
}
