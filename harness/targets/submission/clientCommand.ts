/**
 * Runs a program's own client for one operation of an adapter. The client dials the addresses that it always does. Each leads
 * to the node of the operation, so that the history names the node that responded, whichever servers the client tries.
 */
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import type { ClientCommand } from '../../contract/adapter.ts';
import { NotApplied } from '../../contract/definiteErrors.ts';
import { messageOf } from '../../contract/exit.ts';
import { allProcesses, socketInodes, stateOf, tcpSockets } from '../../runtime/platform.ts';
import type { Endpoint } from '../../runtime/process/nodeClient.ts';
import { outputMax, startClient, type ClientPlace, type ClientProcess } from './clientProcess.ts';
import { replyOf, type Traffic } from './clientReply.ts';

export interface CommandSetting extends ClientPlace {
  readonly node: Endpoint;
  readonly limitMs: number;
}

/** Receives the `command` and the `output` of each client that has ended. */
export const clientChannel = channel('ordeal.client');

/** One run of the client. */
interface Invocation extends Pick<CommandSetting, 'node'>, Pick<ClientCommand, 'mark' | 'once'> {
  readonly client: ClientProcess;
  readonly sockets: Socket[];
  /** What it has sent of its requests, as it arrived. */
  readonly requests: string[];
  /** The connections on which its latest request has no response. */
  readonly waiting: Set<Socket>;
  readonly connections: Traffic[];
  isRepeated: boolean;
}

/** A shorter piece may be a field or a length, which one request can have twice. */
const requestBytesMin = 8;
const idBytesMax = 8;
/** Hexadecimal ids, UUIDs and decimal numbers. */
const numbers = /[\da-f-]{8,36}|\d+/gi;
/** By the id of the shell. A process has the listeners only once, so all its clients share these. */
const invocations = new Map<number, Invocation>();
const listeners = new Map<string, Promise<unknown>>();

/** Clients have process groups of their own, which would outlive the run. */
function killAll(): void {
  for (const { client } of invocations.values()) client.kill();
}

/** Throws NotApplied if the client was not started, and an ordinary error if the outcome is unknown. */
export async function runClientCommand(call: ClientCommand, setting: CommandSetting): Promise<string> {
  const { node, limitMs } = setting;
  await Promise.all(call.addresses.map(listenAt)).catch((error: unknown) => {
    throw new NotApplied(`an address of the client is taken; use --network netns: ${messageOf(error)}`);
  });
  const client = await startClient(call.command, setting, limitMs);
  const invocation: Invocation = {
    client,
    node,
    mark: call.mark,
    once: call.once,
    sockets: [],
    requests: [],
    waiting: new Set(),
    connections: [],
    isRepeated: false,
  };
  if (invocations.size === 0) process.once('exit', killAll);
  invocations.set(client.id, invocation);
  const { code, output } = await client.ended;
  clientChannel.publish({ command: call.command, output });
  invocations.delete(client.id);
  if (invocations.size === 0) process.off('exit', killAll);
  for (const socket of invocation.sockets) socket.destroy();
  if (code === null) throw new Error('the client did not finish');
  if (invocation.isRepeated) throw new Error('the client tried to repeat its request');
  const reply = replyOf(code, output, invocation.connections);
  // Many clients print the same for a node that is down as for a success or a missing key.
  if (invocation.requests.length === 0 || invocation.waiting.size > 0 || reply === '')
    throw new Error(
      `the node did not respond to the client, which printed ${JSON.stringify(output.replace(/(?<=^[^]{200})[^]+(?=[^]{200}$)/, '…'))}`,
    );
  return reply;
}

function listenAt(address: string): Promise<unknown> {
  const [host, port] = address.split(':');
  if (!listeners.has(address)) {
    const server = createServer({ allowHalfOpen: true }, relay).listen(Number(port), host).unref();
    listeners.set(address, once(server, 'listening'));
  }
  return listeners.get(address)!;
}

/** Lets a write through only once. A second copy could take effect after another client's write. */
function relay(caller: Socket): void {
  const invocation = invocationOf(caller);
  if (invocation === undefined) return void caller.destroy();
  const { node, mark, sockets, requests, waiting } = invocation;
  const server = connect({ ...node, allowHalfOpen: true });
  let carriesRequest = false;
  // The mark may arrive in pieces.
  let tail = '';
  const traffic: Traffic = { sent: '', received: '' };
  invocation.connections.push(traffic);
  sockets.push(caller, server);
  caller.on('error', () => server.destroy()).on('end', () => server.end());
  server.on('error', () => caller.destroy()).pipe(caller);
  server.on('data', (chunk: Buffer) => {
    waiting.delete(caller);
    if (traffic.received.length < outputMax) traffic.received += chunk.toString('latin1');
  });
  caller.on('data', (chunk: Buffer) => {
    if (traffic.sent.length < outputMax) traffic.sent += chunk.toString('latin1');
    const text = tail + chunk.toString('latin1');
    if (mark !== undefined) tail = text.slice(Math.max(0, text.length - mark.length + 1));
    if (text.includes(mark ?? '')) {
      const isCopy = text.length >= requestBytesMin && requests.some((earlier) => resembles(earlier, text));
      const goesOn = mark === undefined && carriesRequest && !isCopy;
      invocation.isRepeated ||= invocation.once === true && requests.length > 0 && !goesOn;
      carriesRequest = true;
      requests.push(text);
      waiting.add(caller);
    }
    if (invocation.isRepeated) caller.destroy();
    else if (!server.write(chunk)) caller.pause();
  });
  server.on('drain', () => caller.resume());
}

/**
 * Whether a request may be an earlier one with another id or time. In text, only its numbers differ, and it has words besides them.
 * In binary, only one short field does. A false match leaves the outcome unknown.
 */
function resembles(earlier: string, text: string): boolean {
  const words = text.replaceAll(numbers, '0');
  if (/[a-z]/i.test(words) && words === earlier.replaceAll(numbers, '0')) return true;
  if (earlier.length !== text.length) return false;
  const differing = text.split('').flatMap((byte, at) => (byte === earlier[at] ? [] : [at]));
  if (differing.length === 0) return true;
  const fieldBytes = differing.at(-1)! - differing[0]! + 1;
  return /[^\s -~]/.test(text) && fieldBytes <= Math.min(idBytesMax, text.length / 4);
}

/** Undefined if the caller is no client, or has ended already. */
function invocationOf({ remotePort }: Socket): Invocation | undefined {
  const inodes = (tcpSockets() ?? []).filter(({ port }) => port === remotePort).map(({ inode }) => inode);
  const rootOf = (id: number): number | undefined =>
    id <= 1 ? undefined : invocations.has(id) ? id : rootOf(stateOf(id)?.parent ?? 0);
  for (const { id } of allProcesses()) {
    const root = rootOf(id);
    if (root !== undefined && socketInodes(id).some((inode) => inodes.includes(inode)))
      return invocations.get(root);
  }
  return undefined;
}
