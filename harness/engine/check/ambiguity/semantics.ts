/** Objects that are others than their operations say, so that a verdict on them would be wrong. */
import { UsageError } from '../../../contract/exit.ts';
import { History } from '../../../history/columns/history.ts';
import type { Columns } from '../../../history/formats/columnRoles.ts';
import { columnLike, repeatedWrite } from '../../../history/formats/otherKeys.ts';
import { lock } from '../../../specs/lock.ts';
import type { CheckInput } from '../input.ts';
import { rejectUnknownInitialState } from './initialState.ts';
import { quickCheck } from './quickCheck.ts';
import { normalised } from './responses.ts';

/** Throws UsageError where a history is wrong, and its objects may have followed other rules, or less have happened to them. */
export function rejectOtherSemantics(input: CheckInput, columns: Columns | undefined): void {
  const { file, format, spec } = input;
  const repeated = unlessRejected(() => repeatedWrite(file, format, columns));
  if (repeated !== undefined)
    throw new UsageError(
      `${file}:${repeated}: the same operation stands in an earlier line, with the same client and times. If it was logged twice, ` +
        `leave one out; if not, say --spec ${spec.name}`,
    );
  rejectUnsupportedRules(input);
  rejectSimilarKeys(input);
  rejectUnknownInitialState(input);
}

const expires = /^ttl|ttl$|lease|expir/i;
const shares = /^mode$|^lock[ _]?(?:mode|type|kind)$|shared|exclusive|permit/i;
/** What some databases take with each read. */
const asksForLess = /consist|read.?(?:mode|preference|concern|from)|freshness/i;
const less =
  /eventual|stale|local|follower|secondary|nearest|replica|weak|session|bounded|^(?:one|any|low)$/i;
const asksForPast = /as.?of|(?:max|allow).?stale|stale.?(?:ok|read)|snapshot/i;

/**
 * Where locks expire, two may get one before it is released, and only tokens tell; where they are shared, several hold one;
 * where values expire, a read finds nothing.
 */
function rejectUnsupportedRules({ file, format, spec }: CheckInput): void {
  const isLock = spec.name === lock.name;
  const named = (like: RegExp, cell?: RegExp): string | undefined =>
    unlessRejected(() => columnLike(file, format, like, cell));
  const expiring = isLock || spec.accesses ? named(expires) : undefined;
  if (expiring !== undefined)
    throw new UsageError(
      isLock
        ? `${file}: ${expiring} says that a lock is given for a time, and then two may get it one after the other. ` +
            `Say --spec fenced-lock, which judges tokens alone, or --spec lock if none expired`
        : `${file}: ${expiring} says that values expire, which no spec allows for. Say --spec ${spec.name} if none did`,
    );
  const loose = spec.accesses ? (named(asksForLess, less) ?? named(asksForPast, /^(?!false$)/i)) : undefined;
  if (loose !== undefined)
    throw new UsageError(
      `${file}: ${loose} may say that some reads need not be up to date, and all are judged alike. Leave those out, ask for less with ` +
        `--guarantee, or say --spec ${spec.name} if all need to be`,
    );
  const shared = isLock ? named(shares) : undefined;
  if (shared !== undefined)
    throw new UsageError(
      `${file}: ${shared} may say that several hold a lock, which no spec allows for. Say --spec lock if only one may`,
    );
}

/** Whether keys that differ only in how they are written would make it right as one: `/x` and `x`, or `a` and `A`. */
function rejectSimilarKeys({ file, history, spec }: CheckInput): void {
  const { events, reading } = history;
  const { keyNames } = events;
  const firstIds = new Map<string, number>();
  let other: readonly [string, string] | undefined;
  const ids = Array.from({ length: keyNames.size }, (_, id) => {
    const name = keyNames.get(id);
    const plain = (normalised(name) ?? '').replace(/^\/+|\/+$/g, '');
    const first = firstIds.get(plain) ?? id;
    firstIds.set(plain, first);
    if (first !== id) other ??= [keyNames.get(first), name];
    return first;
  });
  if (other === undefined) return;
  const joined = new History({ ...events, key: events.key.map((id) => ids[id] ?? id) }, reading);
  if (quickCheck(joined, spec) === true)
    throw new UsageError(
      `${file}: it is wrong only if ${other.map((name) => JSON.stringify(name)).join(' and ')} are two keys. ` +
        `Spell them in one way, or say --spec ${spec.name} if they are`,
    );
}

/** Undefined where a file cannot be read so. */
export function unlessRejected<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
