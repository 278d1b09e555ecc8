/**
 * Builds shell commands that connect the harness's namespace (10.77.0.254) to node i (10.77.0.i) with a veth pair.
 * The harness's end is named after the node. No I/O.
 */
import { nodeNumber, type NodeId } from '../../base/ids.ts';

export const harnessAddress = '10.77.0.254';

export function addressOf(node: NodeId): string {
  return `10.77.0.${nodeNumber(node)}`;
}

/** Script for the harness's namespace: creates a veth pair whose other end is in the namespace of `processId`. */
export function hostVeth(node: NodeId, processId: number): string {
  return `ip -batch - <<'END'
link add ${node} type veth peer name eth0 netns ${processId}
address add ${harnessAddress} peer ${addressOf(node)} dev ${node}
link set ${node} up
END`;
}

/** Script for the node's namespace: configures the node's end of the pair. */
export function nodeVeth(node: NodeId): string {
  return `ip -batch - <<'END'
link set lo up
address add ${addressOf(node)} peer ${harnessAddress} dev eth0
link set eth0 up
END`;
}
