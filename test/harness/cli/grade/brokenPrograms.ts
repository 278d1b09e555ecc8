/** Broken submissions: single-node stores with one defect each. They touch only resources that the test owns. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

interface Program {
  /** Runs before the server listens. */
  readonly first?: string;
  /** Sends `body`. The correct program uses `response.end(JSON.stringify(body))`. */
  readonly answer?: string;
  /**
   * The start-up timeout. The default is generous, so that a busy machine does not hit it before the limit under
   * test.
   */
  readonly readySeconds?: number;
  /** The expected reason for losing the item; null if the program keeps its points. */
  readonly lostFor: RegExp | null;
}

const mebibyte = `' '.repeat(2 ** 20)`;
const markup = '</script><script>document.title = "taken over"</script>';

/** Keyed by folder name. */
export const brokenPrograms: Readonly<Record<string, Program>> = {
  right: { lostFor: null },
  'never-ready': {
    first: `await new Promise((done) => setTimeout(done, 1e9))`,
    readySeconds: 1,
    lostFor: /did not listen/,
  },
  'exits-at-start': { first: `throw new Error('no settings')`, lostFor: /exited with code 1[^]+no settings/ },
  hangs: { answer: '', readySeconds: 1, lostFor: /never responded/ },
  'ignores-sigterm': { first: `process.on('SIGTERM', () => undefined)`, lostFor: null },
  'leaves-children': {
    first: `spawn('sleep', ['1000', place], { detached: true, stdio: 'ignore' }).unref()`,
    lostFor: null,
  },
  'prints-without-end': {
    first: `for (;;) writeSync(1, 'still starting\\n'.repeat(2 ** 16))`,
    readySeconds: 1,
    lostFor: /did not listen[^]+still starting/,
  },
  'eats-memory': {
    // Only just over the limit, since other tests run concurrently.
    answer: `globalThis.kept ??= Buffer.alloc(1.2 * 2 ** 30, 1)`,
    lostFor: /killed for using more than 1024 MiB of memory/,
  },
  'answers-html': {
    answer: `response.writeHead(200, { 'Content-Type': 'text/html' }).end('<h1>It works!</h1>')`,
    lostFor: /must be a JSON object/,
  },
  'endless-body': {
    answer: `const more = () => response.write(${mebibyte}, more); more()`,
    lostFor: /more than \d+ bytes/,
  },
  'large-body': {
    answer: `response.setHeader('Content-Length', 2 ** 26); for (let i = 0; i < 64; i++) response.write(${mebibyte}); response.end()`,
    lostFor: /more than \d+ bytes/,
  },
  'half-an-answer': {
    answer: `response.writeHead(200, { 'Content-Length': 100 }).write('{"value"', () => response.destroy())`,
    lostFor: /the connection closed before a complete response/,
  },
  markup: {
    answer: `response.end(JSON.stringify({ value: ${JSON.stringify(markup)} }))`,
    lostFor: /taken over.*which was never written/,
  },
  constant: { answer: `response.end('{"value": 1}')`, lostFor: /returned 1, which was never written/ },
  'writes-outside': {
    first: `writeFileSync(place + '/written', '')`,
    lostFor: /exited with code 1[^]+no such file or directory/,
  },
};

function sourceOf({ first = '', answer = 'response.end(JSON.stringify(body))' }: Program): string {
  return `
import { spawn } from 'node:child_process';
import { writeFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';
const [port, place] = process.argv.slice(2);
${first};
const values = new Map();
createServer(async (request, response) => {
  let text = '';
  for await (const chunk of request) text += chunk;
  const { key = request.url.split('/').at(-1), value } = JSON.parse(text || '{}');
  if (request.method === 'POST') values.set(key, value);
  const body = { value: values.get(key) ?? null };
  ${answer};
}).listen(Number(port), '127.0.0.1');
`;
}

/** Creates a folder for each program. Each is given the path `outside`, which is not its own folder. */
export function makeBrokenPrograms(folder: string, outside: string, names: readonly string[]): void {
  for (const name of names) {
    const program = brokenPrograms[name] ?? { lostFor: null };
    const own = join(folder, name);
    mkdirSync(own, { recursive: true });
    writeFileSync(join(own, 'node.mjs'), sourceOf(program));
    const { readySeconds = 60 } = program;
    const run = ['node', 'node.mjs', '{port}', outside];
    writeFileSync(
      join(own, 'submission.json'),
      JSON.stringify({ name, model: 'eventual', nodes: 1, readySeconds, run }),
    );
  }
}
