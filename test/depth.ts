/**
 * How deep the tests go. `npm run test:long` runs every test file that imports this module once more, with
 * `ORDEAL_LONG` set. A full search thus stays beside the quick test that stands for it in CI.
 */
import type { Context } from 'mocha';
import { longTests } from './suite/channels.ts';

export const isLong = process.env['ORDEAL_LONG'] !== undefined;

/** A test that exists only in the long run. Elsewhere it is counted, but not as a skip, which would fail CI. */
export function itLong(title: string, body: (this: Context) => unknown): void {
  if (isLong) it(title, body);
  else longTests.publish(title);
}

/** For a table of similar tests: CI runs the rows that stand for the others. */
export function itLongUnless(isInCi: boolean): typeof itLong {
  return isInCi ? it : itLong;
}
