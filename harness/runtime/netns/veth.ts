/**
 * Builds shell commands that connect the harness's namespace to a node's with a veth pair. The harness's end is named
 * after the node. No I/O.
 */
import type { NodeId } from '../../base/ids.ts';
import { addressOf, harnessAddress, pairRange, ranges } from './addressPlan.ts';

/** Script for the harness's namespace: creates a veth pair whose other end is in the namespace of `processId`. */
export function hostVeth(node: NodeId, processId: number): string {
  // The namespace of an earlier cluster's node, and so its pair, lasts until its sockets have timed out.
  return `ip link delete ${node} 2>/dev/null || true
ip -batch - <<'END'
link add ${node} type veth peer name eth0 netns ${processId}
address add ${harnessAddress} peer ${addressOf(node)} dev ${node}
link set ${node} up
route add ${pairRange(node)} via ${addressOf(node)}
END`;
}

/** Script for the node's namespace: configures the node's end of the pair. */
export function nodeVeth(node: NodeId): string {
  return `ip -batch - <<'END'
link set lo up
address add ${addressOf(node)} peer ${harnessAddress} dev eth0
link set eth0 up
route add ${ranges.interfaces} via ${harnessAddress}
route add ${ranges.standIns} via ${harnessAddress}
END`;
}
