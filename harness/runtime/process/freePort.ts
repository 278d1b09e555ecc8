/**
 * Finds free loopback ports below the kernel's ephemeral range. An ephemeral port could be given to an
 * outgoing connection while its node is down, and the restart would fail.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { HarnessError } from '../../contract/exit.ts';
import { orElse } from '../../contract/orElse.ts';

const host = '127.0.0.1';
const lowestPort = 10_240;
const attemptsMax = 50;
/** How long to wait for one of our ports to become free again. */
const reopenMs = 2_000;

/** Makes `server` listen on a free port and returns the port. */
export async function listenOnFreePort(server: Server): Promise<number> {
  const end = firstOutgoingPort();
  for (let attempt = 0; attempt < attemptsMax; attempt++) {
    // If there are too few ports below the ephemeral range, let the kernel choose.
    const port = end > lowestPort * 2 ? randomInt(lowestPort, end) : 0;
    if (await tryListen(server, port)) return portOf(server);
  }
  throw new HarnessError(
    `no free port was found in ${attemptsMax} attempts; stop some of the servers on this machine`,
  );
}

/** Makes `server` listen on this port, retrying briefly if it is in use. */
export async function listenOnPort(server: Server, port: number): Promise<void> {
  const deadline = performance.now() + reopenMs;
  while (!(await tryListen(server, port))) {
    if (performance.now() > deadline) throw new HarnessError(`port ${port} was taken by another program`);
    await sleep(10);
  }
}

/** A port that is free now. It is not reserved, so another program may still take it. */
export async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listenOnFreePort(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Whether the port can be bound now. */
export async function isPortFree(port: number): Promise<boolean> {
  const server = createServer();
  if (!(await tryListen(server, port))) return false;
  await new Promise((resolve) => server.close(resolve));
  return true;
}

async function tryListen(server: Server, port: number): Promise<boolean> {
  try {
    await once(server.listen({ port, host }), 'listening');
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EADDRINUSE' || code === 'EACCES') return false;
    throw error;
  }
}

function portOf(server: Server): number {
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

let outgoing: number | undefined;

/** The start of the ephemeral range; 32768 if it cannot be read. */
function firstOutgoingPort(): number {
  const read = (): string => readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8');
  return (outgoing ??= Number.parseInt(orElse(read, '32768'), 10));
}
