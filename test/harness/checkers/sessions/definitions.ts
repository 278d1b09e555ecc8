/** Direct, set-based definitions of the session guarantees. */
import { happens, type Access } from '../causal/definitions.ts';
import type { SessionLevel } from '../../../../harness/checkers/sessions/sessionGuarantee.ts';

type At = number;

/** Whether the guarantee holds for some choice of open operations that includes every write that was read. */
export function holds(level: SessionLevel, accesses: readonly Access[]): boolean {
  const isWritten = (by: readonly Access[], { key, seen }: Access): boolean =>
    by.some((access) => access.key === key && access.left !== undefined && access.left === seen);
  return happens(
    accesses,
    (real) =>
      real.every(
        (access) => access.seen === undefined || isWritten(real, access) || !isWritten(accesses, access),
      ) && guarantees[level](real),
  );
}

const guarantees: Readonly<Record<SessionLevel, (accesses: readonly Access[]) => boolean>> = {
  'read-your-writes': (accesses) =>
    reads(accesses).every((read) => {
      const own = before(accesses, read).filter((at) => isWriteOf(accesses, at, read));
      const last = own.at(-1);
      if (last === undefined) return true;
      return (
        accesses[read]?.seen !== null &&
        !own.slice(0, -1).some((at) => accesses[at]?.left === accesses[read]?.seen)
      );
    }),

  'monotonic-reads': (accesses) =>
    reads(accesses).every((read) => {
      const earlier = before(accesses, read).filter(
        (at) => isReadOf(accesses, at, read) && sourceOf(accesses, at) !== undefined,
      );
      if (accesses[read]?.seen === null) return earlier.length === 0;
      const source = sourceOf(accesses, read);
      if (source === undefined) return true;
      const first = earlier.findIndex((at) => sourceOf(accesses, at) === source);
      const returns = first !== -1 && earlier.slice(first).some((at) => sourceOf(accesses, at) !== source);
      const older = earlier.some((at) => {
        const seen = sourceOf(accesses, at);
        return seen !== undefined && isBefore(accesses, source, seen);
      });
      return !returns && !older;
    }),

  'monotonic-writes': (accesses) =>
    reads(accesses).every((read) => {
      const seen = before(accesses, read).flatMap((at) => {
        const source = sourceOf(accesses, at);
        return source === undefined ? [] : [source, ...before(accesses, source)];
      });
      return !misses(accesses, read, new Set(seen), (a, b) => isBefore(accesses, a, b));
    }),

  'writes-follow-reads': (accesses) => {
    // a precedes b if b's session read from a before writing b, or in b itself (a cas).
    const direct = accesses.map((_, b) =>
      accesses[b]?.left === undefined
        ? []
        : [...before(accesses, b), b].flatMap((at) => sourceOf(accesses, at) ?? []),
    );
    const past = accesses.map((_, at) => reachable(direct, at));
    if (past.some((members, at) => members.has(at))) return false;
    return reads(accesses).every((read) => {
      const sources = before(accesses, read).flatMap((at) => sourceOf(accesses, at) ?? []);
      const seen = new Set(sources.flatMap((source) => [source, ...(past[source] ?? [])]));
      return !misses(accesses, read, seen, (a, b) => past[b]?.has(a) ?? false);
    });
  },
};

/** Whether a read returns the initial value or an older write although a newer write of its key was seen. */
function misses(
  accesses: readonly Access[],
  read: At,
  seen: ReadonlySet<At>,
  isOlder: (a: At, b: At) => boolean,
): boolean {
  const ofKey = [...seen].filter((at) => isWriteOf(accesses, at, read));
  if (accesses[read]?.seen === null) return ofKey.length > 0;
  const source = sourceOf(accesses, read);
  return source !== undefined && ofKey.some((at) => isOlder(source, at));
}

function reachable(direct: readonly (readonly At[])[], from: At): Set<At> {
  const found = new Set<At>();
  const open = [...(direct[from] ?? [])];
  for (let at = open.pop(); at !== undefined; at = open.pop()) {
    if (found.has(at)) continue;
    found.add(at);
    open.push(...(direct[at] ?? []));
  }
  return found;
}

function reads(accesses: readonly Access[]): At[] {
  return accesses.flatMap(({ seen }, at) => (seen === undefined ? [] : [at]));
}

function isBefore(accesses: readonly Access[], a: At, b: At): boolean {
  return accesses[a]?.session === accesses[b]?.session && a < b;
}

function before(accesses: readonly Access[], at: At): At[] {
  return accesses.flatMap((_, other) => (isBefore(accesses, other, at) ? [other] : []));
}

function isWriteOf(accesses: readonly Access[], at: At, read: At): boolean {
  return accesses[at]?.key === accesses[read]?.key && accesses[at]?.left !== undefined;
}

function isReadOf(accesses: readonly Access[], at: At, read: At): boolean {
  return accesses[at]?.key === accesses[read]?.key && accesses[at]?.seen !== undefined;
}

/** The write that an operation read from. */
function sourceOf(accesses: readonly Access[], read: At): At | undefined {
  const { key, seen } = accesses[read] as Access;
  const found = accesses.findIndex(
    (access) => access.key === key && access.left !== undefined && access.left === seen,
  );
  return seen === undefined || found === -1 ? undefined : found;
}
