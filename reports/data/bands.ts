/** The intervals of faults (harness/faults/intervals.ts), with what a page says about each. */
import { awayEvent, type Op } from '../../harness/contract/event.ts';
import { refusesConnections } from '../../harness/contract/runtime.ts';
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import { aimInWords, isBetweenEnds } from '../../harness/faults/faultReports.ts';
import { faultIntervals, type FaultInterval } from '../../harness/faults/intervals.ts';
import { aimIn } from './faultNames.ts';
import { visible, visibleJson } from './text.ts';
import { brokenFileIn, type BrokenFile } from '../../harness/contract/brokenFile.ts';

export { heldDown } from '../../harness/faults/intervals.ts';

export interface Band extends Pick<FaultInterval, 'fault' | 'fromNs' | 'toNs' | 'healingNs' | 'backNs'> {
  /** A short description of the target: `isolate leader n3`. */
  readonly label: string;
  /** Only the node names, for narrow bands. */
  readonly shortLabel: string;
  /** The affected nodes. */
  readonly nodes: readonly string[];
  /** Set for a fault on the links between two roles or lists of nodes: the nodes at their other end. */
  readonly peers?: readonly string[];
  /** The nodes that were cut off from the majority. */
  readonly cutOff: readonly string[];
  /** The killed nodes restart without their data. */
  readonly erases?: true;
  /** The cut refuses new connections, which real links cannot count. */
  readonly refuses?: true;
  /** The nodes that lost unsynced data in this power loss. */
  readonly unsynced?: readonly string[];
  /** The files that it left truncated or torn. */
  readonly broken?: readonly (BrokenFile & { readonly node: string })[];
  /** The leader when the fault started, if known. */
  readonly leader: string | undefined;
  /** The start event, as the nemesis recorded it. */
  readonly detail: string;
  /** Index of the start event in the history. */
  readonly index: number;
}

/** The faults that could have caused something, ordered by start time. An isolation for the final reads only reveals it. */
export function bandsOf(history: readonly Op[], endNs: number, language: Language = 'en'): Band[] {
  return faultIntervals(history, endNs)
    .filter(({ fault }) => fault !== awayEvent)
    .map((interval) => bandOf(interval, language));
}

export function bandOf(interval: FaultInterval, language: Language): Band {
  const { fault, fromNs, toNs, healingNs, backNs, start, nodes, damage } = interval;
  const fields = fieldsOf(start.value);
  return {
    fault: visible(fault, 40),
    fromNs,
    toNs,
    ...(healingNs !== undefined && { healingNs }),
    ...(backNs && { backNs }),
    ...labelsOf(fields, nodes, language),
    ...damageOf(damage),
    ...(fields['mode'] === 'erase' && { erases: true }),
    ...(refusesConnections(fields) && { refuses: true }),
    detail: `${visible(start.f, 60)} ${visibleJson(withoutPlaceholders(start.value), 400)}`,
    index: start.index,
  };
}

/** Until when a fault is known to have been in full effect. A cause that needs a closed link must not rely on a later time. */
export function heldUntilNs({ healingNs, toNs }: Band): number {
  return healingNs ?? toNs;
}

function damageOf(events: readonly JsonObject[]): Pick<Band, 'unsynced' | 'broken'> {
  const damaged = events.flatMap((fields) => {
    const { node } = fields;
    return typeof node === 'string' ? [{ node: visible(node, 30), file: brokenFileIn(fields) }] : [];
  });
  const broken = damaged.flatMap(({ node, file }) => (file ? [{ ...file, node }] : []));
  return {
    ...(damaged.length > 0 && { unsynced: damaged.map(({ node }) => node) }),
    ...(broken.length > 0 && { broken }),
  };
}

/** The bands that overlap an interval. */
export function activeIn(bands: readonly Band[], fromNs: number, toNs: number): Band[] {
  return bands.filter((band) => band.fromNs <= toNs && band.toNs >= fromNs);
}

/** A `target` or `shape` of `named` says only that the event lists its nodes. */
export function withoutPlaceholders(value: Json): Json {
  if (value !== fieldsOf(value)) return value;
  return Object.fromEntries(Object.entries(fieldsOf(value)).filter(([, field]) => field !== 'named'));
}

/** `isolate-leader n3 (hold)`, `minority n1 n4`. */
function labelsOf(
  fields: JsonObject,
  affected: readonly string[],
  language: Language,
): Pick<Band, 'label' | 'shortLabel' | 'nodes' | 'peers' | 'cutOff' | 'leader'> {
  const { mode, leader, to = null } = fields;
  const text = (words: readonly (Json | undefined)[]): string =>
    visible(words.filter((word) => typeof word === 'string').join(' '), 60);
  const modeText = typeof mode === 'string' ? `(${aimIn(mode, language)})` : undefined;
  return {
    label: text([
      ...aimInWords({ ...fields, nodes: affected }).map((code) => aimIn(code, language)),
      modeText,
    ]),
    shortLabel: text(affected),
    nodes: affected.map((name) => visible(name, 30)),
    ...(isBetweenEnds(fields) && { peers: namesIn(to).map((name) => visible(name, 30)) }),
    cutOff: minorityOf(fields).map((name) => visible(name, 30)),
    leader: typeof leader === 'string' ? visible(leader, 30) : undefined,
  };
}

/** The smaller side of a partition. With a bridge node that reaches both sides, no node is cut off. */
function minorityOf({ groups, bridge }: JsonObject): readonly string[] {
  if (!Array.isArray(groups) || bridge !== undefined) return [];
  const [one = [], other = []] = (groups as readonly Json[]).map(namesIn);
  if (one.length === 0 || other.length === 0) return [];
  return one.length <= other.length ? one : other;
}

function namesIn(value: Json): readonly string[] {
  return Array.isArray(value) ? (value as readonly Json[]).filter((each) => typeof each === 'string') : [];
}
