/** Signs that a lock history belongs to another kind of lock, or that its responses mean something else. */
import type { Json } from '../../../../nodes/kernel/wire.ts';
import { unlimited } from '../../../checkers/budget.ts';
import { mutualExclusion } from '../../../checkers/objects/index.ts';
import { invokeType } from '../../../history/columns/events.ts';
import { History } from '../../../history/columns/history.ts';
import { falseId, nullId } from '../../../history/columns/interner.ts';
import { okOutcome } from '../../../history/columns/operations.ts';
import { inUsualAnswers } from '../../../history/usualAnswers.ts';
import { describeValue } from '../../../specs/describe.ts';
import { fencedLock, tokenOf } from '../../../specs/fencedLock.ts';
import { lock } from '../../../specs/lock.ts';
import { ownerIn, ownerLock, reentrantLock } from '../../../specs/ownerLock.ts';
import { quickCheck } from './quickCheck.ts';

/** Why the `lock` spec, in which requests name the owner, may not apply. */
export function lockAmbiguity(history: History, initial: Json): string | undefined {
  return (
    unclearGrants(history, initial) ??
    unmatchedOwners(history) ??
    failedReleases(history, initial) ??
    reentrantAcquires(history, initial) ??
    possibleTokens(history, initial)
  );
}

/** Responses that could mean either granted or still waiting. */
const unclearGrant = /held|taken|lock|wait|queue|pending|already/i;

/** An invalid history in which some acquires return null and others do not, or return a word that could mean denial. */
function unclearGrants(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const acquire = events.fNames.find('acquire');
  const responses = new Set(
    operations.output.filter(
      (output, row) =>
        operations.f[row] === acquire &&
        operations.outcome[row] === okOutcome &&
        (output !== operations.input[row] || output === nullId),
    ),
  );
  const isMixed = responses.has(nullId) && [...responses].some((id) => id !== nullId && id !== falseId);
  const unclear = [...responses]
    .map((id) => events.values.get(id))
    .find((response) => typeof response === 'string' && unclearGrant.test(response));
  if ((!isMixed && unclear === undefined) || quickCheck(history, lock, initial) !== false) return undefined;
  return (
    'acquire returned ' +
    `${unclear === undefined ? 'null in some operations and a value in others' : describeValue(unclear)}, so it is unclear whether the lock was granted; record true or false instead`
  );
}

/** An owner that acquired twice without releasing, or several owners at once. */
export function ownerLockAmbiguity(history: History): string | undefined {
  const { operations, events } = history;
  const { f, outcome, output, process, key } = operations;
  const acquire = events.fNames.find('acquire');
  /** For each process and key, the last owner granted since the last release attempt. */
  const holding = new Map<string, string>();
  for (let row = 0; row < operations.length; row++) {
    const place = `${process[row]} ${key[row]}`;
    if (f[row] !== acquire) holding.delete(place);
    if (f[row] !== acquire || outcome[row] !== okOutcome || output[row] === falseId) continue;
    const owner = describeValue(ownerIn(events.values.get(output[row] ?? nullId)) ?? null);
    if (holding.get(place) === owner)
      return `${owner} acquired a lock that it already held, which only reentrant-lock allows`;
    holding.set(place, owner);
  }
  // A semaphore returns the same responses, but no tokens.
  const hasTokens = operations.output.some((id) => tokenOf(events.values.get(id)) !== undefined);
  const [overlap] = hasTokens ? [] : mutualExclusion(ownerLock).check(history, unlimited).anomalies;
  return overlap && `${overlap.explanation}; this is invalid for a lock but valid for a semaphore`;
}

/** No release names an owner that acquired the lock, so the values may be something else, such as request ids. */
function unmatchedOwners({ operations, events }: History): string | undefined {
  const { f, outcome, input, output } = operations;
  const acquire = events.fNames.find('acquire');
  const granted = Array.from(f.keys()).filter(
    (row) => outcome[row] === okOutcome && output[row] !== falseId && input[row] !== nullId,
  );
  const owners = new Set(granted.flatMap((row) => (f[row] === acquire ? [input[row]] : [])));
  const releases = granted.filter((row) => f[row] !== acquire);
  const [first] = releases;
  if (first === undefined || owners.size === 0 || releases.some((row) => owners.has(input[row])))
    return undefined;
  return (
    'the lock was released by ' +
    `${describeValue(events.values.get(input[first] ?? nullId))}, which never acquired it; acquire and release must name the same owner`
  );
}

/** A failed anonymous release, which is valid only if the lock belongs to the client that acquired it. */
function failedReleases(history: History, initial: Json): string | undefined {
  const { operations, events, reading } = history;
  const { f, input, output } = operations;
  const release = events.fNames.find('release');
  const isRefused = f.some((id, row) => id === release && output[row] === falseId && input[row] === nullId);
  if (!isRefused || quickCheck(history, lock, initial) !== false) return undefined;
  const value = events.value.map((id, index) =>
    events.type[index] === invokeType ? events.values.idOf(events.process[index] ?? 0) : id,
  );
  return quickCheck(new History({ ...events, value }, reading), lock, initial) === true
    ? 'release returned false while the lock was held, possibly by another client. If only the holder may ' +
        'release it, use the client name as the value of each operation, or pass --columns value=NAME'
    : undefined;
}

/** Clients acquired a lock that they held, and released it the same number of times. */
function reentrantAcquires(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const { f, outcome, output } = operations;
  const acquire = events.fNames.find('acquire');
  const done = f.filter((_, row) => outcome[row] === okOutcome && output[row] !== falseId);
  const acquired = done.filter((id) => id === acquire).length;
  if (2 * acquired !== done.length || quickCheck(history, lock, initial) !== false) return undefined;
  return quickCheck(inUsualAnswers(history, reentrantLock), reentrantLock) === true
    ? 'clients acquired a lock that they already held and released it as many ' +
        'times; this is invalid for lock but valid for reentrant-lock'
    : undefined;
}

/**
 * Acquires return what may be fencing tokens: either numbers that would be invalid as tokens, or valid tokens of a lock
 * that was granted again without a release, as an expiring lock is.
 */
function possibleTokens(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const acquire = events.fNames.find('acquire');
  const responses = operations.output.filter(
    (output, row) =>
      operations.f[row] === acquire &&
      operations.outcome[row] === okOutcome &&
      output !== operations.input[row] &&
      tokenOf(events.values.get(output)) !== undefined,
  );
  // A constant number is just a success code.
  if (new Set(responses).size < 2) return undefined;
  const [first] = mutualExclusion(fencedLock).check(history, unlimited).anomalies;
  const areNamed = responses.some((id) => typeof events.values.get(id) !== 'number');
  if (first !== undefined)
    return areNamed
      ? undefined
      : `${first.explanation}; this is invalid for fenced-lock, whereas lock ignores tokens`;
  return quickCheck(history, lock, initial) === false
    ? 'the lock was acquired again without a release, each time with a higher token; ' +
        'this is invalid for lock but valid for fenced-lock, which can expire'
    : undefined;
}
