/**
 * Signs that an invalid history comes from objects with other semantics than the inferred spec, or was logged wrongly.
 */
import { UsageError } from '../../../contract/exit.ts';
import { History } from '../../../history/columns/history.ts';
import type { Columns } from '../../../history/formats/columnRoles.ts';
import { columnLike, repeatedWrite } from '../../../history/formats/otherKeys.ts';
import { lock } from '../../../specs/lock.ts';
import type { CheckInput } from '../input.ts';
import { rejectUnknownInitialState } from './initialState.ts';
import { quickCheck } from './quickCheck.ts';
import { normalised } from './responses.ts';

/** Throws UsageError if such a sign could explain the violation. */
export function rejectOtherSemantics(input: CheckInput, columns: Columns | undefined): void {
  const { file, format, spec } = input;
  const repeated = unlessRejected(() => repeatedWrite(file, format, columns));
  if (repeated !== undefined)
    throw new UsageError(
      `${file}:${repeated}: this operation duplicates an earlier line, with the same client and ` +
        `times. If it was logged twice, remove one; otherwise pass --spec ${spec.name}`,
    );
  rejectUnsupportedRules(input);
  rejectSimilarKeys(input);
  rejectUnknownInitialState(input);
}

const expires = /^ttl|ttl$|lease|expir/i;
const shares = /^mode$|^lock[ _]?(?:mode|type|kind)$|shared|exclusive|permit/i;
/** Per-read consistency options. */
const asksForLess = /consist|read.?(?:mode|preference|concern|from)|freshness/i;
const less =
  /eventual|stale|local|follower|secondary|nearest|replica|weak|session|bounded|^(?:one|any|low)$/i;
const asksForPast = /as.?of|(?:max|allow).?stale|stale.?(?:ok|read)|snapshot/i;

/** Expiring and shared locks can have several holders, expiring values can vanish, and weak reads can be stale. */
function rejectUnsupportedRules({ file, format, spec }: CheckInput): void {
  const isLock = spec.name === lock.name;
  const named = (like: RegExp, cell?: RegExp): string | undefined =>
    unlessRejected(() => columnLike(file, format, like, cell));
  const expiring = isLock || spec.accesses ? named(expires) : undefined;
  if (expiring !== undefined)
    throw new UsageError(
      isLock
        ? `${file}: column '${expiring}' suggests that the lock expires, so it can be granted again without a ` +
            'release. Pass --spec fenced-lock to check only the tokens, or --spec lock if it never expired'
        : `${file}: column '${expiring}' suggests that values expire, which no ` +
            `spec supports. Pass --spec ${spec.name} if none expired`,
    );
  const loose = spec.accesses ? (named(asksForLess, less) ?? named(asksForPast, /^(?!false$)/i)) : undefined;
  if (loose !== undefined)
    throw new UsageError(
      `${file}: column '${loose}' suggests that some reads may be stale, but all reads ` +
        'are checked against one guarantee. Remove those reads, choose a weaker ' +
        `--guarantee, or pass --spec ${spec.name} if every read must be current`,
    );
  const shared = isLock ? named(shares) : undefined;
  if (shared !== undefined)
    throw new UsageError(
      `${file}: column '${shared}' suggests a shared lock, which no spec ` +
        'supports. Pass --spec lock if the lock is exclusive',
    );
}

/**
 * Throws if merging keys that differ only in spelling, such as `/x` and `x` or `a` and `A`, makes the history valid.
 */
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
      `${file}: the history is invalid only if ${other.map((name) => JSON.stringify(name)).join(' and ')} ` +
        `are different keys. Use one spelling, or pass --spec ${spec.name} if they are different`,
    );
}

/** Undefined if the file cannot be read this way. */
export function unlessRejected<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
