/** Finds a node that is behind by its commit index. Nodes are compared only with each other, so it may count from anywhere. */
import type { NodeId } from '../../base/ids.ts';
import { message } from '../../contract/messages/index.ts';
import type { ClusterWatch } from './clusterWatch.ts';
import type { Gauge } from './lag.ts';
import type { ProgressCheck } from './progressCheck.ts';

/** Each node has to reach the highest commit index of now. Undefined unless the followers' states follow it. */
export function commitGauge(
  { watch, caveats }: Pick<ProgressCheck, 'watch' | 'caveats'>,
  nodes: readonly NodeId[],
): Gauge | undefined {
  const commitOf = (node: NodeId): number | undefined => watch.views.get(node)?.commit;
  const shown = nodes.filter((node) => commitOf(node) !== undefined);
  if (!watch.showsFollowersCommit || shown.length < 2) return undefined;
  const unseen = nodes.find((node) => !shown.includes(node));
  if (unseen !== undefined) caveats.push(message('catch-up-no-commit', { node: unseen }));
  const target = Math.max(...shown.map((node) => commitOf(node)!));
  const otherNode = shown.find((node) => commitOf(node) === target)!;
  let behind = shown;
  // A commit index may fall again.
  const isLevel = (): boolean => {
    behind = behind.filter((node) => (commitOf(node) ?? Infinity) < target);
    return behind.length === 0;
  };
  return function* (pauseMs) {
    yield* watch.until(isLevel, pauseMs);
    if (isLevel()) return undefined;
    const node = behind[0]!;
    const commit = commitOf(node)!;
    return {
      node,
      position: behind.map(commitOf).join(),
      entries: target - commit,
      // A majority holds every committed entry. If it does not show that, its commit indexes mean something else.
      isProven: 2 * behind.length < nodes.length,
      detail: message('commit-behind', { commit, otherNode, target }),
    };
  };
}

/** The lowest and the highest commit index, if they differ although none has been seen to rise at a follower. */
export function unfollowedCommit(
  { views, showsFollowersCommit }: ClusterWatch,
  nodes: readonly NodeId[],
): { node: NodeId; commit: number; otherNode: NodeId; target: number } | undefined {
  const shown = nodes
    .flatMap((node) => {
      const commit = views.get(node)?.commit;
      return commit === undefined ? [] : [{ node, commit }];
    })
    .sort((one, other) => one.commit - other.commit);
  const [lowest, highest] = [shown[0], shown.at(-1)];
  if (showsFollowersCommit || lowest === undefined || lowest.commit === highest!.commit) return undefined;
  return { ...lowest, otherNode: highest!.node, target: highest!.commit };
}

/** Whether all nodes show the same commit index, as they do in a run that was too short for it to rise. */
export function showsOneCommit({ views }: ClusterWatch, nodes: readonly NodeId[]): boolean {
  const commits = new Set(nodes.map((node) => views.get(node)?.commit));
  return commits.size === 1 && !commits.has(undefined);
}
