/** Asks a port which protocol it speaks. */
import { connect } from 'node:net';
import type { Listener } from '../contract/demonstration.ts';
import type { Endpoint } from '../runtime/process/nodeClient.ts';

const timeoutMs = 2000;
/** RFC 9113 §3.4: a client starts with this text and a SETTINGS frame, and a server with such a frame. */
export const http2Preface = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const emptySettings = '\0\0\0\x04\0\0\0\0\0';

/** A server that speaks HTTP/2 but not HTTP/1 is taken for gRPC. */
export async function protocolAt(endpoint: Endpoint): Promise<Listener['protocol']> {
  const page = await replyTo('GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n', endpoint);
  if (page.startsWith('HTTP/1')) return 'http';
  const frame = await replyTo(http2Preface + emptySettings, endpoint);
  return frame.startsWith(emptySettings.slice(3), 3) ? 'grpc' : undefined;
}

/** Enough of the reply to recognise it, or what came before the connection ended. */
function replyTo(text: string, { host, port }: Endpoint): Promise<string> {
  return new Promise((resolve) => {
    let reply = '';
    const socket = connect({ host, port, signal: AbortSignal.timeout(timeoutMs) });
    socket.on('data', (chunk: Buffer) => {
      reply += chunk.toString('latin1');
      if (reply.length >= emptySettings.length) socket.destroy();
    });
    socket.on('error', () => undefined).on('close', () => resolve(reply));
    socket.write(text, 'latin1');
  });
}
