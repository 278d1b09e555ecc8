/**
 * Tests that CI leaves to `npm run test:long`. They exist only if `ORDEAL_LONG` is set, and their titles end in their tier.
 *
 * A test cannot ask whether it is in the long run, which runs only the tests declared here. So none goes deeper unnoticed.
 */
import type { Context, Suite } from 'mocha';
import { longTests } from './suite/channels.ts';
import { tagged } from './suite/tiers.ts';

const isLongRun = process.env['ORDEAL_LONG'] !== undefined;

type Body = (this: Context) => unknown;

/** A check that a release needs. Outside the long run it is counted, but not as a skip, which would fail CI. */
export function itLong(title: string, body: Body): void {
  if (isLongRun) it(tagged(title, 'long'), body);
  else longTests.publish(title);
}

/** More seeds or rows for a check that CI or a long test already makes. A release does not wait for it. */
export function itFurther(title: string, body: Body): void {
  if (isLongRun) it(tagged(title, 'further'), body);
  else longTests.publish(title);
}

/** For a table of similar tests: CI runs the rows that stand for the others. */
export function itLongUnless(isInCi: boolean): typeof itLong {
  return isInCi ? it : itLong;
}

/** Declares a test twice: with `isDeep` false by `define`, and with it true as a further test. */
export function itDeeper(
  title: string,
  body: (this: Context, isDeep: boolean) => unknown,
  define: typeof itLong = it,
): void {
  define(title, function () {
    return body.call(this, false);
  });
  itFurther(title, function () {
    return body.call(this, true);
  });
}

/** The same for a suite. All tests of its deep copy are further tests. */
export function describeDeeper(title: string, body: (this: Suite, isDeep: boolean) => void): void {
  describe(title, function () {
    body.call(this, false);
  });
  if (!isLongRun) return longTests.publish(title);
  describe(tagged(title, 'further'), function () {
    body.call(this, true);
  });
}
