/**
 * The intervals during which each fault was active, from the `start-FAULT` and `stop-FAULT` events that the nemesis
 * records with the schedule entry's number (harness/faults/nemesis.ts). A fault that never stops lasts until the end
 * of the history. An unexpected node exit is treated as a fault until the cluster is healed, and so is the time for
 * which a user's own fault keeps its node down.
 */
import type { Op } from '../../harness/contract/event.ts';
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import type { Language } from '../../harness/contract/language.ts';
import { aimInWords, isBetweenEnds, losesMemory } from '../../harness/faults/faultReports.ts';
import { aimIn } from './faultNames.ts';
import { visible, visibleJson } from './text.ts';
import { brokenFileIn, type BrokenFile } from '../../harness/contract/brokenFile.ts';

export interface Band {
  readonly fault: string;
  /** For a fault that takes nodes down, when it began to do so. */
  readonly fromNs: number;
  readonly toNs: number;
  /** When a partition began to heal, if that is recorded. From then on, some of its links may have been open. */
  readonly healingNs?: number;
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

type OpenBand = Omit<Band, 'toNs'>;

/** The bands of a history, ordered by start time. O(events). */
export function bandsOf(history: readonly Op[], endNs: number, language: Language = 'en'): Band[] {
  const open = new Map<string, OpenBand>();
  const bands: Band[] = [];
  const close = (id: string, timeNs: number, tookNs = 0): void => {
    const started = open.get(id);
    const healing = tookNs > 0 && { healingNs: timeNs - tookNs };
    if (started) bands.push({ ...started, toNs: Math.max(timeNs, started.fromNs), ...healing });
    open.delete(id);
  };
  for (const op of history) {
    if (op.process !== 'nemesis') continue;
    const { verb, fault } = eventOf(op.f);
    const id = identityOf(fault, fieldsOf(op.value));
    if (verb === 'start') {
      close(id, op.timeNs);
      open.set(id, openBand(op, fault, language));
    } else if (verb === 'stop') close(id, op.timeNs, tookNsOf(op));
    else if (op.f === 'disk-damaged') noteDamage(open, fieldsOf(op.value));
    else if (op.f === 'node-ready' || op.f === 'node-not-ready') extendCrash(bands, op);
    else if (op.f === 'heal') for (const openId of [...open.keys()]) close(openId, op.timeNs);
  }
  for (const openId of [...open.keys()]) close(openId, endNs);
  return bands.sort((a, b) => a.fromNs - b.fromNs || a.index - b.index);
}

/** How long before the event its actions began. */
function tookNsOf({ value }: Op): number {
  const { tookMs } = fieldsOf(value);
  return typeof tookMs === 'number' ? Math.max(0, tookMs) * 1e6 : 0;
}

/** Until when a fault is known to have been in full effect. A cause that needs a closed link must not rely on a later time. */
export function heldUntilNs({ healingNs, toNs }: Band): number {
  return healingNs ?? toNs;
}

/** A node is down until its restart has ended, which may be after its fault has. */
function extendCrash(bands: Band[], { value, timeNs }: Op): void {
  const { node } = fieldsOf(value);
  const at = bands.findLastIndex(
    ({ fault, nodes }) => (fault === heldDown || losesMemory(fault)) && nodes.some((one) => one === node),
  );
  if (at >= 0) bands[at] = { ...bands[at]!, toNs: timeNs };
}

function noteDamage(open: Map<string, OpenBand>, fields: JsonObject): void {
  const id = identityOf('disk', fields);
  const [band, node] = [open.get(id), fields['node']];
  if (band === undefined || typeof node !== 'string') return;
  const name = visible(node, 30);
  const file = brokenFileIn(fields);
  const broken = file && [...(band.broken ?? []), { ...file, node: name }];
  open.set(id, { ...band, unsynced: [...(band.unsynced ?? []), name], ...(broken && { broken }) });
}

/** The bands that overlap an interval. */
export function activeIn(bands: readonly Band[], fromNs: number, toNs: number): Band[] {
  return bands.filter((band) => band.fromNs <= toNs && band.toNs >= fromNs);
}

const exited = 'exited';
/** The band of a node that a user's own fault keeps down. */
export const heldDown = 'held down';

function eventOf(f: string): { readonly verb: 'start' | 'stop' | 'other'; readonly fault: string } {
  // Jepsen's simple nemeses record only `start` and `stop`.
  const [, verb, fault = 'nemesis'] = /^(start|stop)(?:-(.+))?$/su.exec(f) ?? [];
  if (verb !== undefined) return { verb: verb === 'start' ? 'start' : 'stop', fault: visible(fault, 40) };
  if (f === 'node-stopped' || f === 'node-released')
    return { verb: f === 'node-stopped' ? 'start' : 'stop', fault: heldDown };
  return { verb: f === 'node-exited' ? 'start' : 'other', fault: exited };
}

function identityOf(fault: string, fields: JsonObject): string {
  return JSON.stringify([
    fault,
    fields['entry'] ?? fields['node'] ?? null,
    fault === heldDown && fields['fault'],
  ]);
}

function openBand(op: Op, fault: string, language: Language): OpenBand {
  const detail = `${visible(op.f, 60)} ${visibleJson(withoutPlaceholders(op.value), 400)}`;
  const fields = fieldsOf(op.value);
  const fromNs = Math.max(0, op.timeNs - tookNsOf(op));
  const band = { fault, fromNs, ...labelsOf(fields, language), detail, index: op.index };
  return fields['mode'] === 'erase' ? { ...band, erases: true } : band;
}

/** A `target` or `shape` of `named` says only that the event lists its nodes. */
export function withoutPlaceholders(value: Json): Json {
  if (value !== fieldsOf(value)) return value;
  return Object.fromEntries(Object.entries(fieldsOf(value)).filter(([, field]) => field !== 'named'));
}

/** `isolate-leader n3 (hold)`, `minority n1 n4`. */
function labelsOf(
  fields: JsonObject,
  language: Language,
): Pick<Band, 'label' | 'shortLabel' | 'nodes' | 'peers' | 'cutOff' | 'leader'> {
  const { nodes, node, mode, leader, to = null } = fields;
  const affected = namesIn(Array.isArray(nodes) ? nodes : [node ?? null]);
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
