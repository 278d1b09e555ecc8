/**
 * The cables between the namespace of the harness, at 10.77.0.254, and those of the nodes: node i is 10.77.0.i, and its cable is
 * named after it where the harness is. Pure: the text of commands.
 */
import { nodeNumber, type NodeId } from '../../../nodes/kernel/ids.ts';

export const harnessAddress = '10.77.0.254';

export function addressOf(node: NodeId): string {
  return `10.77.0.${nodeNumber(node)}`;
}

/** In the namespace of the harness: a cable to the namespace that a process lives in. */
export function hostVeth(node: NodeId, processId: number): string {
  return `ip -batch - <<'END'
link add ${node} type veth peer name eth0 netns ${processId}
address add ${harnessAddress} peer ${addressOf(node)} dev ${node}
link set ${node} up
END`;
}

/** There: its other end. */
export function nodeVeth(node: NodeId): string {
  return `ip -batch - <<'END'
link set lo up
address add ${addressOf(node)} peer ${harnessAddress} dev eth0
link set eth0 up
END`;
}
