/** Prints what a program can observe of the event loop, its globals and its modules. */
const { EventEmitter, once } = require('node:events');
const { createInterface } = require('node:readline');
const { Readable } = require('node:stream');
const { setTimeout: sleep } = require('node:timers/promises');
const { isDeepStrictEqual, promisify } = require('node:util');

async function main() {
  console.log('main', require.main === module, require('node:path').basename(__filename));
  const { hasParent, main: mainFile } = require('./library.cjs');
  // @ts-expect-error TypeScript knows only `exports` of this object.
  console.log('parents', Boolean(module.parent), hasParent, mainFile === __filename);
  await sleep(1);
  await new Promise((resolve) => {
    setTimeout(() => {
      setTimeout(() => resolve(console.log('later timeout')), 40);
      clearTimeout(Number(setTimeout(() => console.log('cleared by number'), 1)));
      setImmediate(() => console.log('immediate'));
      void Promise.resolve().then(() => console.log('promise'));
      process.nextTick(() => console.log('tick'));
    });
  });

  const emitter = new EventEmitter();
  const order = ['emit'];
  void once(emitter, 'go').then(() => order.push('once'));
  emitter.emit('go');
  await promisify(setImmediate)();
  console.log('a promise of a built-in module settles in the same turn', order);

  const original = { list: [1, { at: new Date(0) }], map: new Map([['a', [1]]]) };
  const copy = structuredClone(original);
  console.log(
    'clone',
    copy.list instanceof Array,
    copy.constructor === Object,
    isDeepStrictEqual(copy, original),
  );
  class Own extends Error {}
  const aborted = await sleep(1000, null, { signal: AbortSignal.timeout(5) }).catch((error) => error);
  console.log(
    'errors',
    aborted.name,
    aborted instanceof Error,
    aborted instanceof Own,
    Buffer.alloc(1) instanceof Uint8Array,
  );

  console.log('two reads of the clock differ', process.hrtime.bigint() < process.hrtime.bigint());
  console.log(Object.prototype.toString.call(process));
  console.log('dates', new Date().constructor === Date);
  try {
    require(['an', 'optional', 'package'].join('-'));
  } catch (error) {
    console.log(/** @type {NodeJS.ErrnoException} */ (error).code);
  }

  const before = Date.now();
  while (Date.now() === before);
  console.log('a loop that waits for the clock ends');

  for await (const line of createInterface({ input: Readable.from(['a\nb', 'c\n']) }))
    console.log('line', line);
}

void main().then(() => console.log('done'));
