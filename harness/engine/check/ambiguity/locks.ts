/** Why a history of a lock may be one of another lock, or mean something else by its answers. */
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

/** What speaks against a lock whose holders are named by those who ask; undefined if nothing does. */
export function lockAmbiguity(history: History, initial: Json): string | undefined {
  return (
    unclearGrants(history, initial) ??
    unmatchedOwners(history) ??
    failedReleases(history, initial) ??
    reentrantAcquires(history, initial) ??
    possibleTokens(history, initial)
  );
}

/** What a lock may answer who got it, or who has to wait. */
const unclearGrant = /held|taken|lock|wait|queue|pending|already/i;

/**
 * Whether a lock was given twice, and one of those who asked was told nothing while others got a yes, or a word that may
 * mean a refusal.
 */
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
  return `acquire answers ${unclear === undefined ? 'nothing once, and something another time' : describeValue(unclear)}; write true where the lock was given, and false where it was not`;
}

/** Whether a lock was given again to who had not released it, or to several at a time. */
export function ownerLockAmbiguity(history: History): string | undefined {
  const { operations, events } = history;
  const { f, outcome, output, process, key } = operations;
  const acquire = events.fNames.find('acquire');
  /** By process and key: the owner that was named last, while no release was tried. */
  const holding = new Map<string, string>();
  for (let row = 0; row < operations.length; row++) {
    const place = `${process[row]} ${key[row]}`;
    if (f[row] !== acquire) holding.delete(place);
    if (f[row] !== acquire || outcome[row] !== okOutcome || output[row] === falseId) continue;
    const owner = describeValue(ownerIn(events.values.get(output[row] ?? nullId)) ?? null);
    if (holding.get(place) === owner)
      return `${owner} acquired a lock that it held, which only a reentrant-lock allows`;
    holding.set(place, owner);
  }
  // Semaphores answer the same, but have no tokens.
  const hasTokens = operations.output.some((id) => tokenOf(events.values.get(id)) !== undefined);
  const [overlap] = hasTokens ? [] : mutualExclusion(ownerLock).check(history, unlimited).anomalies;
  return overlap && `${overlap.explanation}; that is wrong of a lock, and right of a semaphore`;
}

/** Whether no release names an owner that had acquired: then the names are others, such as ids of requests. */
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
  return `a lock is released by the name that acquired it, and nobody acquired it as ${describeValue(events.values.get(input[first] ?? nullId))}`;
}

/** Whether a lock without names refused a release, which is right only if it belongs to the client that acquired it. */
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
    ? 'release answers false while the lock is held, perhaps by another client; if it belongs to who acquired it, write the name ' +
        'of the client as the value of each operation, or say --columns value=NAME'
    : undefined;
}

/** Whether clients acquired what they held, and released it as often. */
function reentrantAcquires(history: History, initial: Json): string | undefined {
  const { operations, events } = history;
  const { f, outcome, output } = operations;
  const acquire = events.fNames.find('acquire');
  const done = f.filter((_, row) => outcome[row] === okOutcome && output[row] !== falseId);
  const acquired = done.filter((id) => id === acquire).length;
  if (2 * acquired !== done.length || quickCheck(history, lock, initial) !== false) return undefined;
  return quickCheck(inUsualAnswers(history, reentrantLock), reentrantLock) === true
    ? 'clients acquired a lock that they held, and released it as often; that is wrong of a lock, and right of a reentrant-lock'
    : undefined;
}

/**
 * Whether acquisitions answer what may be fencing tokens: numbers that would be wrong as such, or tokens of a lock that was
 * given again before it was released, as one is that expires.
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
  // One and the same number says that it worked.
  if (new Set(responses).size < 2) return undefined;
  const [first] = mutualExclusion(fencedLock).check(history, unlimited).anomalies;
  const areNamed = responses.some((id) => typeof events.values.get(id) !== 'number');
  if (first !== undefined)
    return areNamed
      ? undefined
      : `${first.explanation}; that is wrong of a fenced-lock, and says nothing of a lock`;
  return quickCheck(history, lock, initial) === false
    ? 'it was acquired again before it was released, each time with a greater token; that is wrong of a lock, and right of a fenced-lock, which expires'
    : undefined;
}
