/** A node's view of the cluster. */
import type { JsonObject } from '../../../base/json.ts';
import type { Status } from '../database.ts';
import { post, type Connection } from './connection.ts';
import { readKeys } from './store.ts';

/** A node is ready when it knows the leader and serves a linearizable read. */
export async function status(connection: Connection): Promise<Status> {
  const [{ leader: id, raftTerm }, { members }] = await Promise.all([
    post(connection, 'maintenance/status', {}),
    post(connection, 'cluster/member/list', {}),
  ]);
  const leader = (members as readonly JsonObject[]).find(({ ID }) => ID === id);
  if (leader === undefined) return { isReady: false };
  const isReady = await readKeys(connection, ['ready']).then(
    () => true,
    () => false,
  );
  const [url = ''] = leader['clientURLs'] as readonly string[];
  return { isReady, leader: new URL(url).hostname, term: Number(raftTerm) };
}
