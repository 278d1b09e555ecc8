/** Prints what a program can observe of node:fs. Its argument is an empty folder. */
import { once } from 'node:events';
import fs from 'node:fs';
import { open, readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';

/** @type {(...names: string[]) => string} */
const at = (...names) => join(process.argv[2] ?? '', ...names);
/** @type {(act: () => unknown) => unknown} */
const codeOf = (act) => {
  try {
    return act();
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code;
  }
};

console.log('own file', fs.readFileSync(new URL(import.meta.url), 'utf8').length);
console.log(
  codeOf(() => fs.readFileSync(at('missing'))),
  codeOf(() => fs.writeFileSync(at('no', 'file'), '')),
);
fs.mkdirSync(at('a', 'b'), { recursive: true });
console.log(
  codeOf(() => fs.mkdirSync(at('a'))),
  codeOf(() => fs.rmdirSync(at('a'))),
  codeOf(() => fs.readFileSync(at('a'))),
);

const fd = fs.openSync(at('log'), 'w+');
fs.writeSync(fd, 'hello world');
fs.writeSync(fd, Buffer.from('xJx'), 1, 1, 0);
fs.writeSync(fd, '!', 13);
const buffer = Buffer.alloc(20);
console.log(fs.readSync(fd, buffer, 2, 18, 0), buffer.toString('hex'), fs.fstatSync(fd).size);
fs.ftruncateSync(fd, 5);
fs.closeSync(fd);
fs.appendFileSync(at('log'), 'ñ');
console.log(
  fs.readFileSync(at('log'), 'utf8'),
  codeOf(() => fs.closeSync(fd)),
  codeOf(() => fs.openSync(at('log'), 'wx')),
);

await writeFile(at('state.tmp'), '{"n":1}');
await rename(at('state.tmp'), at('state'));
const handle = await open(at('state'), 'a');
console.log((await handle.write('\n')).bytesWritten);
await handle.sync();
await handle.close();
console.log(
  JSON.stringify(await readFile(at('state'), 'utf8')),
  await readFile(at('state.tmp')).catch((error) => error.code),
);

const other = await open(at('state'), 'w');
await writeFile(other, 'through a handle');
await other.close();
console.log(await readFile(at('state'), 'utf8'));

fs.writeFileSync(at('secret'), '', { mode: 0o600 });
const { mode, uid, gid } = fs.statSync(at('secret'));
fs.chownSync(at('secret'), uid, gid);
fs.chmodSync(at('secret'), '640');
console.log(mode.toString(8), fs.statSync(at('secret')).mode.toString(8), uid === process.getuid?.());

const { ino } = fs.statSync(at('secret'));
const moved = await open(at('secret'), 'r+');
fs.renameSync(at('secret'), at('moved'));
console.log(fs.statSync(at('moved')).ino === ino, fs.statSync(at('log')).ino === ino);
console.log((await moved.stat({ bigint: true })).nlink, fs.statSync(at('log'), { bigint: true }).size);
fs.unlinkSync(at('moved'));
await moved.write('abc', 0);
console.log((await moved.stat()).nlink, (await moved.read({ buffer, position: 1 })).bytesRead);
await once(moved.createWriteStream().end('x'), 'close');
await moved.close();
console.log(await writeFile(at('log'), '', { signal: AbortSignal.abort() }).catch((error) => error.code));
console.log(
  fs.readdirSync(at('a'), 'buffer'),
  codeOf(() => fs.readdirSync(at('log'))),
);
await once(fs.createReadStream(at('log')).pipe(process.stdout), 'unpipe');
await pipeline(fs.createReadStream(at('log')), process.stdout, { end: false });
process.stdout.write(' and it is still open\n');

const sizes = new Set();
// In a real run, another thread may finish the write between two looks.
for (let attempt = 0; attempt < 1000 && !sizes.has(0); attempt++) {
  const write = { isOver: false };
  fs.writeFile(at('state'), 'new', () => (write.isOver = true));
  for (; !write.isOver; await new Promise(setImmediate)) sizes.add(fs.statSync(at('state')).size);
}
console.log('a file is empty while it is being replaced', sizes.has(0));

const stream = fs.createWriteStream(at('stream'), { flags: 'a' });
for (const word of ['one ', 'two ', 'three']) stream.write(word);
await once(stream.end(), 'close');
console.log(await text(fs.createReadStream(at('stream'), { start: 4 })));
console.log(await new Promise((resolve) => fs.stat(at('stream'), (_, stats) => resolve(stats.isFile()))));
fs.rmSync(at('a'), { recursive: true });
console.log(fs.readdirSync(at()).join(), fs.existsSync(at('a', 'b')));
console.log('done');
