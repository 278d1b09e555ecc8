/**
 * The evidence that updates had effects. A system that acknowledges them and keeps none violates few guarantees: its replicas
 * agree, its totals stay the same, and no read is older than another. So some read has to show an update. In a random run, some
 * key must also show a second one, because the first may be no more than its setup, like the opening of a bank.
 */
import { isObject, type Json } from '../../base/json.ts';
import { listOf, message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap, Sighting } from '../../contract/results.ts';
import type { History } from '../../history/columns/history.ts';
import { areAlike } from '../../run/viewProbe.ts';
import { nameOfValue } from '../../specs/describe.ts';
import { specs } from '../../specs/index.ts';
import { lock } from '../../specs/lock.ts';
import { shortened } from '../../text/truncate.ts';
import { accessesIn, hasData, type Access } from './accesses.ts';
import { causeOf, quoted } from './errors.ts';
import { seenUnless } from './ledger.ts';
import type { RunScene, Scene } from './scene.ts';

/** A small history may consist of a stale read or two. */
const missedMin = 3;
/** A few updates may fail, lose a conflict or cancel each other. */
const furtherMissedMin = 20;
const viewLengthMax = 100;

/** Ends at the first reads that show enough; at worst O(operations). */
export function updateSightings(scene: Scene): readonly Sighting[] {
  const { run, plan } = scene;
  const isOwnWorkload = run?.config.workload === 'custom';
  if (isOwnWorkload && plan.levels.includes('convergence')) return viewSightings({ ...scene, run });
  // Any other script may have a reason to leave a key as it is.
  const isRandom = run !== undefined && !isOwnWorkload && run.config.test === undefined;
  if (!isRandom) return firstSightings(scene);
  return scene.spec === lock
    ? releaseSightings(scene)
    : [...firstSightings(scene), ...furtherSightings(scene)];
}

/** Whether some read showed an update, however few there were. Null if the history has no reads. */
export function showsUpdate(history: History): boolean | null {
  let hasRead = false;
  for (const { role, outcome, result } of accessesIn(history, undefined)) {
    if (role !== 'read') continue;
    if (outcome === 'ok' && hasData(result)) return true;
    hasRead = true;
  }
  return hasRead ? false : null;
}

/** Whether the gap says only that a directed test never read its few updates. That prevents a pass, but explains no failure. */
export function isUnreadUpdate({ coded = [] }: Gap): boolean {
  return coded.some(({ code }) => code === 'no-written-value');
}

/** Due for the acknowledged updates that a read of their key followed. */
function firstSightings({ history, spec, run }: Scene): readonly Sighting[] {
  const { start, end } = history.operations;
  // Only a user's own spec knows what its empty state looks like.
  const isBuiltIn = spec !== undefined && specs.includes(spec);
  /** By key, the ends of the acknowledged updates that no read has followed yet. */
  const unread = new Map<string, number[]>();
  /** The keys to which 0 was written, so that a read of it is no empty result. */
  const zeroed = new Set<string>();
  let missed = 0;
  let areAllIgnored = true;
  for (const { row, key, role, outcome, argument, result } of accessesIn(history, spec)) {
    if (role === 'update' && argument === 0) zeroed.add(key);
    const isData = hasData(result) || (result === 0 && zeroed.has(key));
    const ends = unread.get(key) ?? [];
    unread.set(key, ends);
    if (role === 'removal') unread.delete(key);
    else if (role === 'update' && outcome === 'ok' && result !== false) ends.push(end[row]!);
    else if (role === 'read' && outcome !== 'other') {
      if (outcome === 'ok' && (!isBuiltIn || isData)) return [{ subject: 'first', seen: 1, due: 1 }];
      areAllIgnored &&= outcome === 'ignored';
      const concurrent = ends.filter((index) => index > start[row]!);
      missed += ends.length - concurrent.length;
      unread.set(key, concurrent);
    }
  }
  // A directed test waits for its few updates to show.
  const isDirected = run?.config.test !== undefined && run.workload?.isTestFunction !== true;
  if (missed < (areAllIgnored || isDirected ? 1 : missedMin)) return [];
  if (areAllIgnored) return [unseen('first', message('only-nil-reads'))];
  const text =
    missed < missedMin ? message('no-written-value') : message('no-update-read', { count: missed });
  return [unseen('first', text)];
}

/** Due for the updates that were tried between a read that showed data and a later read of the same key. */
function furtherSightings({ history, spec }: Scene): readonly Sighting[] {
  /** By key, the first data that each kind of read showed, and the updates that no read has followed since. */
  const keys = new Map<string, { readonly shown: Map<string, string>; readonly unread: number[] }>();
  const missed: number[] = [];
  for (const access of accessesIn(history, spec)) {
    const { row, key, f, role, outcome, result } = access;
    if (role !== 'read') keys.get(key)?.unread.push(row);
    if (role !== 'read' || outcome !== 'ok') continue;
    for (const update of keys.get(key)?.unread.splice(0) ?? []) missed.push(update);
    if (!hasData(result)) continue;
    if (!keys.has(key)) keys.set(key, { shown: new Map(), unread: [] });
    const { shown } = keys.get(key)!;
    const data = nameOfValue(withoutEcho(access));
    if (!shown.has(f)) shown.set(f, data);
    if (shown.get(f) !== data) return [{ subject: 'further', seen: 1, due: 1 }];
  }
  if (missed.length < furtherMissedMin) return [];
  const cause = causeOf(history, missed);
  const text = message('no-further-update-read', { count: missed.length, cause: quoted(cause) });
  return [unseen('further', text, cause)];
}

/** A lock has no reads. Only the next acquisition shows that a release had an effect. */
function releaseSightings({ history, spec }: Scene): readonly Sighting[] {
  const acquired = new Set<string>();
  const released = new Set<string>();
  const missed: number[] = [];
  for (const { row, key, f, outcome } of accessesIn(history, spec)) {
    if (outcome !== 'ok') {
      if (f === 'acquire' && released.has(key)) missed.push(row);
    } else if (f === 'release') released.add(key);
    else if (acquired.has(key)) return [{ subject: 'further', seen: 1, due: 1 }];
    else acquired.add(key);
  }
  if (missed.length < furtherMissedMin) return [];
  const cause = causeOf(history, missed);
  return [
    unseen('further', message('never-reacquired', { count: missed.length, cause: quoted(cause) }), cause),
  ];
}

/** The result without the fields that only repeat the request, such as the region of a stock's reader. */
function withoutEcho({ argument, result }: Access): Json {
  if (!isObject(argument) || !isObject(result)) return result;
  return Object.fromEntries(Object.entries(result).filter(([field]) => !(field in argument)));
}

function unseen(subject: string, text: Phrase, more: Pick<Gap, 'nodes' | 'error'> = {}): Sighting {
  return { subject, seen: 0, due: 1, otherwise: withCoded({ code: 'no-success', text, ...more }) };
}

/** A user's read may return anything, so the run tries whether further updates change it (run/viewProbe.ts). */
function viewSightings({ history, plan, spec, run }: RunScene): readonly Sighting[] {
  const reads = [...accessesIn(history, spec)].filter(
    ({ f, outcome }) => outcome === 'ok' && plan.observers.includes(f),
  );
  const views = reads.map(({ row }) => history.operation(row).completion!);
  const [first] = views;
  if (first === undefined) return [];
  // Without a record of the probe, only a view that looks empty counts against the run.
  const hasChanged = run.observed === undefined ? hasData(first.value) : run.observed.viewChanged;
  if (hasChanged === true || !areAlike(views)) return seenUnless(undefined);
  const operations = [...new Set(views.map(({ f }) => f))];
  const value = shortened(JSON.stringify(first.value), viewLengthMax);
  const text = message('unchanged-views', { names: listOf(operations, 'and'), value });
  return seenUnless(withCoded({ code: 'no-success', owner: 'setup', text, operations }));
}
