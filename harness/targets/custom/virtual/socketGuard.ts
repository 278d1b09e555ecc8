/**
 * Planning needs a test's roles and options, so its file also runs outside the simulator. A driver that it creates at the top
 * level would connect to a real server there. This prevents that accident; it is no sandbox.
 */
import { Socket as DatagramSocket } from 'node:dgram';
import { Server, Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { message } from '../../../contract/messages/index.ts';
import { Unsupported } from '../../../guests/machine.ts';
import { isInUserCode } from '../../../runtime/userCode.ts';

/** Every other way to use the network, such as `fetch` or TLS, calls one of these. */
const openers = [
  [Socket.prototype, 'connect'],
  [Server.prototype, 'listen'],
  [DatagramSocket.prototype, 'bind'],
] as const;

let onAttempt: (() => void) | undefined;

/** From now on, sockets of a user's code never open in this process. Throws Unsupported if `load` tries to open one. */
export async function withoutSockets<Loaded>(load: () => Promise<Loaded>): Promise<Loaded> {
  if (onAttempt === undefined) for (const [prototype, name] of openers) disable(prototype, name);
  const attempted = new Promise<never>((_, reject) => {
    onAttempt = () => reject(new Unsupported(message('own.socket')));
  });
  // Drivers connect a tick after they were created.
  return Promise.race([attempted, load().then((loaded) => nextTurn(loaded))]);
}

function disable(prototype: object, name: string): void {
  const open = Reflect.get(prototype, name) as (...args: unknown[]) => unknown;
  Reflect.set(prototype, name, function (this: object, ...args: unknown[]): unknown {
    if (!isInUserCode()) return open.apply(this, args);
    onAttempt?.();
    // An error could go uncaught. A socket that is still connecting just keeps what is written to it.
    return Object.assign(this, { connecting: true });
  });
}
