/** The functions with which a written adapter sends its requests, as source text. They hold no recorded data. */

export const imports = "import { connect } from 'node:net';\nimport { NotApplied } from 'ordeal';";

export const overTcp = String.raw`// Sends one request on a new connection. Returns the reply once isKnown accepts it, or no more of it arrives.
function overTcp(node, { opening = [], request, halfCloses = false }, isKnown) {
  return new Promise((resolve, reject) => {
    const socket = connect(node.port, node.address);
    const steps = [...opening];
    let [reply, isSent, timer] = ['', false, undefined];
    const finish = () => {
      clearTimeout(timer);
      socket.destroy();
      if (isSent) resolve(reply);
      else reject(new NotApplied('connection refused'));
    };
    const finishIn = (ms) => {
      clearTimeout(timer);
      timer = setTimeout(finish, ms);
    };
    const sendNext = () => {
      reply = '';
      isSent = steps.length === 0;
      const bytes = isSent ? request : steps[0].send;
      if (bytes !== '') socket.write(Buffer.from(bytes, 'latin1'));
      if (isSent && halfCloses) socket.end();
    };
    finishIn(30000);
    socket.on('connect', sendNext).on('error', finish).on('close', finish);
    socket.on('data', (chunk) => {
      reply += chunk.toString('latin1');
      if (reply.length > 65536) return finish();
      if (!isSent) {
        if (!steps[0].until.test(reply)) return;
        steps.shift();
        return sendNext();
      }
      if (!isKnown(reply)) return finishIn(150);
      // A reply that ends in the middle of a word may go on.
      return /\w$/.test(reply) ? finishIn(50) : finish();
    });
  });
}`;

export const overHttp = String.raw`// Sends one request. Returns the status of the response, a space and its body.
async function overHttp(node, { request }) {
  const end = request.indexOf('\r\n\r\n');
  const [start, ...lines] = request.slice(0, end).split('\r\n');
  const [method, path] = start.split(' ');
  const headers = Object.fromEntries(lines.map((line) => line.split(/: *(.*)/, 2)));
  const body = request.length > end + 4 ? Buffer.from(request.slice(end + 4), 'latin1') : undefined;
  const url = 'http://' + node.address + ':' + node.port + '/' + path.slice(1);
  const response = await fetch(url, { method, headers, body, redirect: 'manual' });
  return response.status + ' ' + Buffer.from(await response.arrayBuffer()).toString('latin1');
}`;

/** A string literal of printable ASCII. Recorded bytes enter an adapter only through this, or as a shape. */
export function quoted(bytes: string): string {
  const escaped = (character: string): string =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return JSON.stringify(String(bytes)).replaceAll(/[^ -~]/g, escaped);
}
