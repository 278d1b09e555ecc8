/**
 * Finds free loopback ports below the kernel's ephemeral range. An ephemeral port could be given to an
 * outgoing connection while its node is down, and the restart would fail.
 *
 * A node's port is unbound while the node starts or is down. If a concurrent run took it then, the other run's listener
 * would be mistaken for the node. So every chosen port is reserved until `releasePort` is called or this process exits.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError } from '../../contract/exit.ts';
import { message } from '../../contract/messages/forSupervisor.ts';
import { orElse } from '../../base/orElse.ts';
import { isLinux } from '../platform.ts';

const loopback = '127.0.0.1';
const lowestPort = 10_240;
const attemptsMax = 50;
/** How long to wait for one of our ports to become free again. */
const reopenMs = 2_000;

/** The ports that this process has reserved, each with its lock. */
const reservations = new Map<number, Server>();

/** Makes `server` listen on a free port, and reserves and returns the port. */
export async function listenOnFreePort(server: Server, host: string = loopback): Promise<number> {
  const end = firstEphemeralPort();
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    // If there are too few ports below the ephemeral range, use that range too.
    const port = randomInt(lowestPort, end > lowestPort * 2 ? end : 65_536);
    if (!(await reservePort(port))) continue;
    if (await tryListen(server, port, host)) return port;
    releasePort(port);
  }
  throw new HarnessError(message('machine.no-free-port', { attempts: attemptsMax }));
}

/** Makes `server` listen on this port, retrying briefly if it is in use. */
export async function listenOnPort(server: Server, port: number, host: string = loopback): Promise<void> {
  const deadline = performance.now() + reopenMs;
  while (!(await tryListen(server, port, host))) {
    if (performance.now() > deadline) throw new HarnessError(message('machine.port-lost', { port }));
    await sleep(10);
  }
}

/** Reserves a port that is free now. Programs other than Ordeal ignore the reservation and may still take it. */
export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listenOnFreePort(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Lets other runs choose this port again. Does nothing if this process has not reserved it. */
export function releasePort(port: number): void {
  reservations.get(port)?.close();
  reservations.delete(port);
}

/**
 * Returns false if the port is already reserved. The lock is an abstract Unix socket: like the port, it belongs to a network
 * namespace, and the kernel frees it when its owner dies. Only Linux has those; elsewhere a reservation covers this process only.
 */
export async function reservePort(port: number): Promise<boolean> {
  if (reservations.has(port)) return false;
  const lock = createServer((socket) => socket.destroy()).unref();
  reservations.set(port, lock);
  try {
    if (isLinux) await once(lock.listen({ path: `\0ordeal-port-${port}`, exclusive: true }), 'listening');
    return true;
  } catch (error) {
    // A host that forbids such sockets can still run tests, without this protection.
    if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') return true;
    reservations.delete(port);
    return false;
  }
}

/** Whether the port can be bound now. */
export async function isPortFree(port: number): Promise<boolean> {
  const server = createServer();
  if (!(await tryListen(server, port, loopback))) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

async function tryListen(server: Server, port: number, host: string): Promise<boolean> {
  try {
    await once(server.listen({ port, host }), 'listening');
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE' || code === 'EACCES') return false;
    throw error;
  }
}

let ephemeralStart: number | undefined;

/** The start of the ephemeral range; 32768 if it cannot be read. */
function firstEphemeralPort(): number {
  const read = (): string => readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8');
  return (ephemeralStart ??= Number.parseInt(orElse(read, '32768'), 10));
}
