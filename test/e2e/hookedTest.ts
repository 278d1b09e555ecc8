/** A small correct test file, in which the tests of deadlines replace one hook at a time. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../harness/runtime/process/freePort.ts';

const server = `import { createServer } from 'node:http';
const last = {};
createServer(({ url }, response) => response.end(String((last[url] = (last[url] ?? 0) + 1))))
  .listen(Number(process.argv[3]), process.argv[2]);`;

/** What `change` can use. `mark` tells the test that a hook was reached. */
const prelude = `import { execSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
const mark = () => writeFileSync(new URL('reached', import.meta.url), '');
const spin = (ms = Infinity) => { for (const end = Date.now() + ms; Date.now() < end; ); };
const block = (ms) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);`;

/** `change` is code that modifies `test`; it is on line 7. Returns the file's path. */
export async function writeHookedTest(folder: string, change: string): Promise<string> {
  const file = join(folder, 'hooked.mjs');
  writeFileSync(join(folder, 'server.mjs'), server);
  writeFileSync(
    file,
    `${prelude}
const test = correct(), { next } = test.operations, { step } = test.spec;
${change};
export default test;
function correct() {
  const command = (node) => [process.execPath, 'server.mjs', node.address, String(node.port)];
  return {
    nodes: { app: { port: ${await freePort()}, command } },
    faults: [],
    timeoutMs: 10_000,
    connect: (node) => node.url,
    operations: { next: async (url, _, key) => Number(await (await fetch(url + '/' + key)).text()) },
    generate: () => ({ f: 'next' }),
    spec: { init: 0, step: (last, _, out) => (out === 'unknown' || out.value === last + 1 ? last + 1 : 'inconsistent') },
  };
}`,
  );
  return file;
}
