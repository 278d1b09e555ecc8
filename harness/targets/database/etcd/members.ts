/**
 * Replaces a member as etcd's manual describes: remove it, erase its data, add it under a new id, and start it. Both hooks
 * can be repeated, because they first look up whether their change has been made.
 */
import { writeFileSync } from 'node:fs';
import type { JsonObject } from '../../../base/json.ts';
import { NotApplied } from '../../../contract/definiteErrors.ts';
import type { DatabaseNode, MemberControl } from '../database.ts';
import { close, connect, post, type Connection } from './connection.ts';
import { joinedFile, peerUrlOf } from './server.ts';
import { readKeys } from './store.ts';

/** etcd does not answer a change that an election has dropped. */
const changeTimeoutMs = 1500;

export async function leave(node: DatabaseNode & MemberControl): Promise<void> {
  await atPeer(node, async (peer) => {
    const ID = await memberId(peer, node);
    if (ID !== undefined) await post(peer, 'cluster/member/remove', { ID }, changeTimeoutMs);
  });
  await node.erase();
}

export async function join(node: DatabaseNode & MemberControl): Promise<void> {
  await atPeer(node, async (peer) => {
    if ((await memberId(peer, node)) !== undefined) return;
    // The removal may have succeeded although `leave` did not.
    await node.erase();
    await post(peer, 'cluster/member/add', { peerURLs: [peerUrlOf(node.address)] }, changeTimeoutMs);
  });
  writeFileSync(joinedFile(node), '');
  await node.start();
  // It listens before it has reached its peers, and exits if it cannot.
  await connectedTo(node, catchUp);
}

async function memberId(peer: Connection, { address }: DatabaseNode): Promise<string | undefined> {
  const { members } = await post(peer, 'cluster/member/list', {}, changeTimeoutMs);
  const member = (members as readonly JsonObject[]).find(({ peerURLs }) =>
    (peerURLs as readonly string[]).includes(peerUrlOf(address)),
  );
  return member?.['ID'] as string | undefined;
}

/** Uses another member that has a quorum. Throws NotApplied if there is none. */
async function atPeer(node: DatabaseNode, use: (peer: Connection) => Promise<void>): Promise<void> {
  const peers = node.addresses
    .filter((address) => address !== node.address)
    .map((address) => ({ address, port: node.port }));
  const current = peers.map((peer) => connectedTo(peer, catchUp).then(() => peer));
  const peer = await Promise.any(current).catch(() => {
    throw new NotApplied('no other member has a quorum');
  });
  await connectedTo(peer, use);
}

/** After a linearizable read, a node's own list of members has every earlier change. */
async function catchUp(connection: Connection): Promise<void> {
  await readKeys(connection, ['ready']);
}

async function connectedTo(
  node: Pick<DatabaseNode, 'address' | 'port'>,
  use: (connection: Connection) => Promise<void>,
): Promise<void> {
  const connection = await connect(node);
  await use(connection).finally(() => close(connection));
}
