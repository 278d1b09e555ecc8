/**
 * A lock is a key that lives as long as the lease of its holder. A holder renews his lease until he releases the lock, and
 * does not ask whether it has ended meanwhile: then he believes that he holds what another one may have.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { fieldsOf, type Json } from '../../../../nodes/kernel/wire.ts';
import type { DatabaseNode } from '../database.ts';
import { NotApplied } from '../definiteErrors.ts';
import { ask, close, connect, type Connection } from './connection.ts';
import { commit, holds, put } from './store.ts';

interface Lock {
  readonly key: string;
  readonly owner: Json;
}

interface Lease {
  readonly id: string;
  /** How long it lives if nobody renews it. */
  readonly lifeMs: number;
  isReleased: boolean;
}

/** The leases of a cluster by lock and owner. All of its nodes share one list of addresses. */
const leases = new WeakMap<DatabaseNode['addresses'], Map<string, Lease>>();

const grantMs = 500;

/** Answers the revision at which it was acquired, which is its fencing token. */
export async function acquire(
  connection: Connection,
  { key, owner }: Lock,
  node: DatabaseNode,
): Promise<number> {
  // Without a lease nothing happens to the lock.
  const granted = await ask(connection, 'lease/grant', { TTL: node.options['ttl'] ?? 0 }, grantMs).catch(
    (error: Error) => {
      throw new NotApplied(error.message);
    },
  );
  const lease = { id: granted['ID'] as string, lifeMs: Number(granted['TTL']) * 1000, isReleased: false };
  void renew(lease, node);
  try {
    const token = await commit(
      connection,
      [put(key, owner, lease.id)],
      [holds(key, null)],
      `${key} is taken`,
    );
    leasesOf(node).set(nameOf(key, owner), lease);
    return token;
  } catch (error) {
    lease.isReleased = true;
    throw error;
  }
}

/** With the lease goes the lock. Whoever could not ask for that holds it still; nobody minds if it had ended before. */
export async function release(
  connection: Connection,
  { key, owner }: Lock,
  node: DatabaseNode,
): Promise<void> {
  const name = nameOf(key, owner);
  const lease = leasesOf(node).get(name);
  if (lease === undefined) throw new NotApplied(`${JSON.stringify(owner)} never held ${key}`);
  const error = await ask(connection, 'lease/revoke', { ID: lease.id }).then(
    () => null,
    (error: Error) => error,
  );
  if (error instanceof NotApplied) throw error;
  lease.isReleased = true;
  leasesOf(node).delete(name);
  if (error !== null && !error.message.includes('lease not found')) throw error;
}

const nameOf = (key: string, owner: Json): string => JSON.stringify([key, owner]);

function leasesOf({ addresses }: DatabaseNode): Map<string, Lease> {
  const known = leases.get(addresses) ?? new Map<string, Lease>();
  leases.set(addresses, known);
  return known;
}

/**
 * Renews a lease at the node where the lock was acquired, and at the next one when that fails, until the lock is released or
 * the lease has ended.
 */
async function renew(lease: Lease, { address, addresses, port }: DatabaseNode): Promise<void> {
  const { id, lifeMs } = lease;
  let at = addresses.indexOf(address);
  let endMs = performance.now() + lifeMs;
  for (;;) {
    await sleep(lifeMs / 3, undefined, { ref: false });
    const nowMs = performance.now();
    if (lease.isReleased || nowMs > endMs) return;
    const connection = await connect({ address: addresses[at % addresses.length] ?? address, port });
    const answer = await ask(connection, 'lease/keepalive', { ID: id }).catch(() => null);
    close(connection);
    if (answer === null) at++;
    else if (fieldsOf(answer['result'])['TTL'] === undefined) return;
    else endMs = nowMs + lifeMs;
  }
}
