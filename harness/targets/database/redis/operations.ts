/** Each action is one atomic command, script or transaction. Values are stored as JSON. */
import type { ChainableCommander } from 'ioredis';
import type { Json } from '../../../base/json.ts';
import type { DatabaseNode, Operations } from '../database.ts';
import { NotApplied, Refused } from '../../../contract/definiteErrors.ts';
import { notHeld } from '../../../contract/operationError.ts';
import type { Connection } from './connection.ts';

/** How long a write waits for replicas. */
const waitMs = 500;

const text = (value: Json): string => JSON.stringify(value);
const valueOf = (found: unknown): Json => (typeof found === 'string' ? (JSON.parse(found) as Json) : null);

const compareAndSet = `
local found = redis.call('GET', KEYS[1])
if (found or 'null') ~= ARGV[1] then return 0 end
redis.call('SET', KEYS[1], ARGV[2])
return 1`;

const compareAndDelete = `
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
return redis.call('DEL', KEYS[1])`;

export const operations: Operations<Connection> = {
  read: async (connection, { key }, node) => valueOf(await read(connection, node, (multi) => multi.get(key))),
  write: async (connection, { key, value }, node) => {
    await write(connection, node, () => connection.server.set(key, text(value)));
  },
  cas: async (connection, { key, from, to }, node) => {
    await write(connection, node, async () => {
      const isDone = await runScript(connection, compareAndSet, key, text(from), text(to));
      if (isDone !== 1) throw new Refused(notHeld(key, from));
    });
  },
  delete: async (connection, { key }, node) => {
    await write(connection, node, () => connection.server.del(key));
  },
  add: async (connection, { key, element }, node) => {
    await write(connection, node, () => connection.server.sadd(key, text(element)));
  },
  remove: async (connection, { key, element }, node) => {
    await write(connection, node, () => connection.server.srem(key, text(element)));
  },
  elements: async (connection, { key }, node) =>
    ((await read(connection, node, (multi) => multi.smembers(key))) as readonly string[]).map(valueOf),
  increment: async (connection, { key, amount }, node) => {
    await write(connection, node, () => connection.server.incrby(key, amount));
  },
  count: async (connection, { key }, node) =>
    valueOf(await read(connection, node, (multi) => multi.get(key))),
  enqueue: async (connection, { key, value }, node) => {
    await write(connection, node, () => connection.server.rpush(key, text(value)));
  },
  dequeue: async (connection, { key }, node) =>
    valueOf(await write(connection, node, () => connection.server.lpop(key))),
  acquire: async (connection, { key, owner }, node) => {
    await write(connection, node, async () => {
      const isDone = await connection.server.set(key, text(owner), 'NX');
      if (isDone !== 'OK') throw new Refused(`${key} is already locked`);
    });
  },
  release: async (connection, { key, owner }, node) => {
    await write(connection, node, async () => {
      const isDone = await runScript(connection, compareAndDelete, key, text(owner));
      if (isDone !== 1) throw new Refused(`${text(owner)} does not hold ${key}`);
    });
  },
};

type AddCommand = (multi: ChainableCommander) => ChainableCommander;

function read(connection: Connection, { options }: DatabaseNode, addCommand: AddCommand): Promise<unknown> {
  return withRole(connection, addCommand, options['reads'] === 'primary');
}

/** A replica runs a script up to its first write, so it would refuse on a stale value as if it were the primary. */
function runScript(connection: Connection, script: string, key: string, ...args: string[]): Promise<unknown> {
  return withRole(connection, (multi) => multi.eval(script, 1, key, ...args), true);
}

/** Replicas also serve reads, so the node's role is read in the same transaction. */
async function withRole(
  { server }: Connection,
  addCommand: AddCommand,
  needsPrimary: boolean,
): Promise<unknown> {
  const replies = await addCommand(server.multi().role()).exec();
  const [[, role] = [], [error, value] = []] = replies ?? [];
  if (needsPrimary) requirePrimary(role);
  if (error) throw error;
  return value;
}

function requirePrimary(role: unknown): void {
  const [kind, primary] = role as readonly unknown[];
  if (kind !== 'master') throw new NotApplied('the node is a replica', String(primary));
}

/** A rejected call changed nothing, so it does not wait for replicas. */
async function write<T>(
  { server }: Connection,
  { options }: DatabaseNode,
  call: () => Promise<T>,
): Promise<T> {
  const result = await call().catch(async (error: Error) => {
    // An error reply means that the command was not executed.
    if (error.name !== 'ReplyError') throw error;
    if (error.message.startsWith('READONLY')) requirePrimary(await server.role());
    throw new NotApplied(error.message);
  });
  const wanted = Number(options['wait']);
  if (wanted > 0) {
    const acknowledged = await server.wait(wanted, waitMs);
    if (acknowledged < wanted)
      throw new Error(`only ${acknowledged} of ${wanted} replicas acknowledged the write`);
  }
  return result;
}
