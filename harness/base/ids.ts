/**
 * Branded identifier types, so that node names and request handles cannot be confused with other strings and numbers.
 */

/** A node name: `n1`, `n2`, … The number is the `{id}` on the node's command line, starting at 1. */
export type NodeId = string & { readonly brand: 'NodeId' };

/** A host's handle for an open client request. Unique within an incarnation, and never sent over the wire. */
export type RequestId = number & { readonly brand: 'RequestId' };

/** `3` → `n3`. Numbers start at 1. */
export function nodeId(number: number): NodeId {
  return `n${number}` as NodeId;
}

/** `n3` → `3`. */
export function nodeNumber(node: NodeId): number {
  return Number(node.slice(1));
}

/** n1 … n`count`. */
export function nodeIds(count: number): NodeId[] {
  return Array.from({ length: count }, (_, at) => nodeId(at + 1));
}

export function requestId(value: number): RequestId {
  return value as RequestId;
}
