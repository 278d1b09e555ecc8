/** Prints what bundling could change. */
import { basename } from 'node:path';
import sloppy from './sloppy.cjs';

class Vote {
  static empty = () => new Vote();
}
console.log(Vote.empty().constructor.name, basename(import.meta.filename));

try {
  /** @type {{ term: number }} */ (Object.freeze({ term: 1 })).term = 2;
} catch (error) {
  console.log('a module is strict', error instanceof TypeError);
}
console.log('a CommonJS file is not', sloppy);

process.nextTick(() => console.log('done'));
void Promise.resolve().then(() => console.log('in a module, promises precede the first tick'));
// Without a top-level await, the order of those two lines depends on the release of Node 26.
await Promise.resolve();
