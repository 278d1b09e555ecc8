/** Sends one request of a `protocol` on a new connection. */
import { connect } from 'node:net';
import { NotApplied } from '../../../contract/definiteErrors.ts';
import type { Sending } from '../../../contract/protocol.ts';

interface Receiver {
  readonly address: string;
  readonly port: number;
}

/** Nothing else shows that a reply has ended, unless it is known or the node closes the connection. */
export const silenceMs = 150;
/** A known reply that ends in the middle of a word may go on. */
const wordMs = 50;
const replyBytesMax = 65_536;

export function isHttp(bytes: string): boolean {
  return /^[A-Z]+ \/\S* HTTP\/1/.test(bytes);
}

/** Returns the reply as UTF-8, once `isKnown` accepts it or no more arrives. Throws NotApplied if the request was not sent. */
export function exchange(
  node: Receiver,
  request: string,
  { opening = [], halfCloses = false }: Sending,
  isKnown: (reply: string) => boolean,
  limitMs = 30_000,
): Promise<string> {
  if (isHttp(request)) return overHttp(node, request, limitMs);
  return new Promise((resolve, reject) => {
    const socket = connect(node.port, node.address);
    const steps = [...opening];
    let [received, isSent] = [Buffer.alloc(0), false];
    let pause: NodeJS.Timeout | undefined;
    const finish = (): void => {
      for (const timer of [limit, pause]) clearTimeout(timer);
      socket.destroy();
      if (isSent) resolve(String(received));
      else reject(new NotApplied('connection refused'));
    };
    const limit = setTimeout(finish, limitMs);
    const sendNext = (): void => {
      [received, isSent] = [Buffer.alloc(0), steps.length === 0];
      const bytes = steps[0]?.send ?? request;
      if (bytes !== '') socket.write(Buffer.from(bytes, 'latin1'));
      if (isSent && halfCloses) socket.end();
    };
    socket.on('connect', sendNext).on('error', finish).on('close', finish);
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      const reply = String(received);
      clearTimeout(pause);
      if (received.length > replyBytesMax) finish();
      else if (!isSent) {
        if (!new RegExp(steps[0]!.until).test(reply)) return;
        steps.shift();
        sendNext();
      } else if (!isKnown(reply)) pause = setTimeout(finish, silenceMs);
      else if (/\w$/.test(reply)) pause = setTimeout(finish, wordMs);
      else finish();
    });
  });
}

async function overHttp({ address, port }: Receiver, request: string, limitMs: number): Promise<string> {
  const [head = '', body = ''] = request.split(/\r\n\r\n([^]*)/);
  const [start = '', ...lines] = head.split('\r\n');
  const [method = '', path = ''] = start.split(' ');
  const response = await fetch(`http://${address}:${port}${path}`, {
    method,
    headers: Object.fromEntries(lines.map((line) => line.split(/: *(.*)/, 2) as [string, string])),
    ...(body !== '' && { body: Buffer.from(body, 'latin1') }),
    redirect: 'manual',
    signal: AbortSignal.timeout(limitMs),
  });
  return `${response.status} ${await response.text()}`;
}
