/** Sends one request in a protocol whose replies are not known yet. Only a silence shows that a reply has ended. */
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Listener } from '../../contract/demonstration.ts';
import type { Call, Entry } from '../../contract/replay.ts';
import { headEnd } from '../../wire/httpHead.ts';
import { bytesOf, isHttp } from './templates.ts';

export interface Exchange {
  /** What the server said before it was asked. */
  readonly greeting: string;
  /** Empty if there was none. */
  readonly reply: string;
}

const replyMs = 4000;
const silenceMs = 150;
const replyBytesMax = 4000;

export async function exchange({ host, port }: Listener, call: Call, entry: Entry): Promise<Exchange> {
  const request = bytesOf(call.request, entry);
  if (isHttp(request))
    return { greeting: '', reply: await overHttp({ host, port }, request).catch(() => '') };
  const socket = connect({ host, port }).on('error', () => undefined);
  let [received, endMs] = ['', 0];
  socket.on('data', (chunk: Buffer) => {
    received += chunk.toString('latin1');
    endMs = performance.now() + silenceMs;
    if (received.length > replyBytesMax) socket.destroy();
  });
  const receive = async (waitMs: number): Promise<string> => {
    [received, endMs] = ['', performance.now() + waitMs];
    const limitMs = endMs + replyMs;
    while (!socket.destroyed && performance.now() < Math.min(endMs, limitMs)) await sleep(10);
    return received.length > replyBytesMax ? '' : received;
  };
  const greeting = await receive(silenceMs);
  for (const { sent } of call.opening) {
    socket.write(sent, 'latin1');
    await receive(replyMs);
  }
  socket.write(request, 'latin1');
  if (call.halfCloses) socket.end();
  const reply = await receive(replyMs);
  socket.destroy();
  return { greeting, reply };
}

async function overHttp({ host, port }: Listener, request: string): Promise<string> {
  const end = request.indexOf(headEnd);
  const [start = '', ...lines] = request.slice(0, end).split('\r\n');
  const [method = '', path = ''] = start.split(' ');
  const body = request.slice(end + headEnd.length);
  const response = await fetch(`http://${host}:${port}${path}`, {
    method,
    headers: lines.map((line) => line.split(/: *(.*)/, 2) as [string, string]),
    ...(body !== '' && { body: Buffer.from(body, 'latin1') }),
    redirect: 'manual',
    signal: AbortSignal.timeout(replyMs),
  });
  const text = Buffer.from(await response.arrayBuffer()).toString('latin1');
  return text.length > replyBytesMax ? '' : `${response.status} ${text}`;
}
