/** Prints whether the objects that Node's modules return look like the program's own, and that unused features do no harm. */
import { spawn } from 'node:child_process';
import { webcrypto } from 'node:crypto';
import { readdirSync } from 'node:fs';
import https from 'node:https';
import { PassThrough, Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import { isDeepStrictEqual } from 'node:util';
import { deserialize, serialize } from 'node:v8';

const original = { list: [1, { deep: true }] };
const source = JSON.stringify(original);
for (const copy of [
  await json(Readable.from([source])),
  await new Response(source).clone().json(),
  await Response.json(original).json(),
  await new Request('http://localhost', { method: 'POST', body: source }).json(),
  deserialize(serialize(original)),
])
  console.log(copy.constructor === Object, isDeepStrictEqual(copy, original));
console.log(Object.getPrototypeOf(Buffer.alloc(1).toJSON()) === Object.prototype);
console.log(isDeepStrictEqual(readdirSync(process.argv[2] ?? ''), []));
console.log(typeof spawn, Boolean(webcrypto.subtle), new https.Agent({ maxSockets: 2 }).maxSockets);
const { _handle: handle } = Object(new TLSSocket(Object(new PassThrough())));
console.log('what got does when it loads', typeof handle._parentWrap.constructor);
const emptyModule = Buffer.from('0061736d01000000', 'hex');
console.log(Object.keys(await Reflect.get(globalThis, 'WebAssembly').instantiate(emptyModule)).sort());
console.log('done');
