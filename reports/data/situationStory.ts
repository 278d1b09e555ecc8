/**
 * Tells a turn of a situation in one line, from its recorded events: what was done to whom, and how the system reacted.
 *
 *   leader in a minority: n3 (leader) and n4 were cut off, and n1 took over after 0.4 s
 */
import { fieldsOf, type Json, type JsonObject } from '../../harness/base/json.ts';
import { nsPerMs, type Op } from '../../harness/contract/event.ts';
import { decodeFaultEvent, faultEventsIn } from '../../harness/contract/faultEvent.ts';
import type { Language } from '../../harness/contract/language.ts';
import { situationEvents, type TurnOutcome } from '../../harness/contract/situation.ts';
import { coveredNs, faultIntervals } from '../../harness/faults/intervals.ts';
import { decimal, listed } from './format.ts';
import { situationTitle } from './situations.ts';
import type { SituationSpan } from './situationSpans.ts';
import { storyWords, type NodeFault, type StoryWords } from './situationWords.ts';
import { visible } from './text.ts';

export interface StoryContext {
  /** The size of the cluster, without proxies. Infinite if it is unknown. */
  readonly nodes: number;
  readonly language: Language;
}

/** A fault that the turn started. */
interface Started {
  readonly fault: string;
  readonly fields: JsonObject;
  readonly nodes: readonly string[];
  /** Since the start of the turn. */
  readonly atMs: number;
}

const nodeFaults: readonly NodeFault[] = ['partition', 'kill', 'disk', 'pause'];
/** A longer list ends in a count. */
const namesMax = 5;
/** A shorter time without a successful write may be chance. */
const gapMinMs = 500;
/** A shorter pause would be shown as 0.0 s. */
const pauseMinMs = 50;

/** Undefined if the event that ends the turn is malformed. */
export function situationStory(span: SituationSpan, context: StoryContext): string | undefined {
  const { language } = context;
  const last = span.events.at(-1);
  if (last?.f !== situationEvents.ended) return storyOfFaults(span, context);
  const outcome = outcomeIn(last);
  if (outcome === undefined) return undefined;
  const words = storyWords[language];
  const told = startedIn(span, outcome.entries);
  const clauses =
    told.length === 0
      ? [words.noFault]
      : [whatWasDone(told, context), ...reaction(outcome, told, span, context)];
  const title = situationTitle(span.name, language);
  const heading = outcome.arose ? title : `${title} (${whyNotArisen(outcome, words)})`;
  return `${heading}: ${visible(clauses.join(words.and), 300)}`;
}

/** A simulated history records neither the reaction, nor which faults only prepare a turn. Those are mostly faults of links. */
function storyOfFaults(span: SituationSpan, context: StoryContext): string {
  const { language } = context;
  const entries = faultEventsIn(span.events).flatMap((event) =>
    event.kind === 'start' ? (event.entry ?? []) : [],
  );
  const started = startedIn(span, entries);
  const ofNodes = started.filter((one) => nodeFaultOf(one) !== undefined);
  const told = ofNodes.length > 0 ? ofNodes : started;
  const done = told.length === 0 ? storyWords[language].noFault : whatWasDone(told, context);
  return `${situationTitle(span.name, language)}: ${visible(done, 300)}`;
}

/** What the start of a fault did. Undefined unless it cut off, killed or paused whole nodes, or cut their power. */
export function nodeFaultStory(op: Op, context: StoryContext): string | undefined {
  const event = decodeFaultEvent(op);
  if (event.kind !== 'start') return undefined;
  const fields = fieldsOf(op.value);
  const started = { fault: event.fault, fields, nodes: namesIn(fields['nodes']), atMs: 0 };
  const fault = nodeFaultOf(started);
  // A power loss reports its effect in a later event.
  if (fault === undefined || started.nodes.length === 0 || (!event.changed && fault !== 'disk'))
    return undefined;
  const { subject, verb } = nodeClause(fault, [started], context.nodes > 1, context);
  return `${context.nodes === 1 ? started.nodes[0] : subject} ${verb}`;
}

function whyNotArisen({ ending }: TurnOutcome, words: StoryWords): string {
  return ending === 'cut-short' ? words.cutShort : words.missed;
}

/** Undefined if the event is malformed. */
function outcomeIn({ value }: Op): TurnOutcome | undefined {
  const { entries, takeovers, writes = {} } = fieldsOf(value);
  if (!Array.isArray(entries) || !Array.isArray(takeovers)) return undefined;
  const areObjects = [writes, ...(takeovers as readonly Json[])].every((one) => one === fieldsOf(one));
  return areObjects ? (value as unknown as TurnOutcome) : undefined;
}

function startedIn({ events, startNs }: SituationSpan, entries: readonly number[]): readonly Started[] {
  return events.flatMap((op) => {
    const event = decodeFaultEvent(op);
    if (event.kind !== 'start' || !entries.some((entry) => entry === event.entry)) return [];
    const fields = fieldsOf(op.value);
    const atMs = (op.timeNs - startNs) / 1e6 - event.tookMs;
    return [{ fault: event.fault, fields, nodes: namesIn(fields['nodes']), atMs }];
  });
}

function nodeFaultOf({ fault, fields }: Started): NodeFault | undefined {
  const isolates = fields['groups'] !== undefined && fields['bridge'] === undefined;
  if (fault === 'partition' && !isolates) return undefined;
  return nodeFaults.find((known) => known === fault);
}

function whatWasDone(told: readonly Started[], context: StoryContext): string {
  const words = storyWords[context.language];
  // Where every node that is named was the leader, the title says so.
  const marksLeader = told.some((one) => nodeFaultOf(one) !== undefined && !hitsOnlyLeader(one));
  const clauses: string[] = [];
  let lastSubject: string | undefined;
  for (const group of groupsOf(told)) {
    const fault = nodeFaultOf(group[0]!);
    if (fault === undefined) {
      clauses.push(linkClause(group, context));
      lastSubject = undefined;
      continue;
    }
    const { subject, verb } = nodeClause(fault, group, marksLeader, context);
    clauses.push(subject === lastSubject ? verb : `${subject} ${verb}`);
    lastSubject = subject;
  }
  return clauses.join(`, ${words.then} `);
}

function hitsOnlyLeader({ nodes, fields }: Started): boolean {
  return nodes.length === 1 && nodes[0] === fields['leader'];
}

/** Groups the consecutive faults that one clause can tell. */
function groupsOf(told: readonly Started[]): readonly (readonly Started[])[] {
  const groups: Started[][] = [];
  for (const one of told) {
    const group = groups.at(-1);
    if (group !== undefined && areAlike(group[0]!, one)) group.push(one);
    else groups.push([one]);
  }
  return groups;
}

/** Whether they do the same to one node each, or to the messages of the same senders. */
function areAlike(one: Started, other: Started): boolean {
  if (one.fault !== other.fault || nodeFaultOf(one) !== nodeFaultOf(other)) return false;
  if (nodeFaultOf(one) === undefined) return one.nodes.join() === other.nodes.join();
  return one.nodes.length === 1 && other.nodes.length === 1;
}

function nodeClause(
  fault: NodeFault,
  group: readonly Started[],
  marksLeader: boolean,
  { nodes: size, language }: StoryContext,
): { readonly subject: string; readonly verb: string } {
  const words = storyWords[language];
  const names = group.flatMap(({ nodes, fields }) =>
    nodes.map((node) => (marksLeader && node === fields['leader'] ? words.leader(node) : node)),
  );
  const verb = words.nodeVerbs[fault][names.length === 1 ? 0 : 1];
  if (group.length > 1) return { subject: nameList(names, language), verb: `${verb} ${words.inTurn}` };
  return { subject: names.length >= size ? words.allNodes : nameList(names, language), verb };
}

function linkClause(group: readonly Started[], context: StoryContext): string {
  const { fault, fields } = group[0]!;
  const { language } = context;
  const words = storyWords[language];
  const { ring, bridge, groups, mode } = fields;
  if (ring !== undefined) return words.ring;
  if (typeof bridge === 'string' && Array.isArray(groups)) {
    const sides = (groups as readonly Json[]).map((side) => nameList(namesIn(side), language));
    return words.bridge(sides[0] ?? '', sides[1] ?? '', bridge);
  }
  const verb = fault === 'slow' ? words.delayed : mode === 'hold' ? words.held : words.lost;
  const receivers = new Set(group.flatMap((one) => namesIn(one.fields['to'])));
  return `${messagesBetween(namesIn(fields['from']), [...receivers], context)} ${verb}`;
}

function messagesBetween(from: readonly string[], to: readonly string[], context: StoryContext): string {
  const { nodes: size, language } = context;
  const words = storyWords[language];
  if (to.length === 0) return words.allMessages;
  // An end that has all the other nodes goes without saying.
  const hasAll = from.length + to.length >= size;
  return words.messages(
    hasAll && to.length === 1 && from.length > 1 ? undefined : nameList(from, language),
    hasAll && from.length === 1 && to.length > 1 ? undefined : nameList(to, language),
  );
}

/** Empty if nothing was observed, as in a workload without writes. */
function reaction(
  outcome: TurnOutcome,
  told: readonly Started[],
  span: SituationSpan,
  context: StoryContext,
): readonly string[] {
  const { nodes: size, language } = context;
  const words = storyWords[language];
  const { ending, takeovers, caughtUp, writes, operations } = outcome;
  const stall = ending === 'not-serving' && writes !== undefined ? [words.notRecovered] : [];
  // After a full restart, the length of the outage says more than the name of the leader.
  const isFullRestart = told.some((one) => nodeFaultOf(one) !== undefined && one.nodes.length >= size);
  if (caughtUp !== undefined) return [words.caughtUp, ...stall];
  if (takeovers.length > 0 && !isFullRestart)
    return [takeoverClause(outcome, told, span, language), ...stall];
  if (writes === undefined || stall.length > 0) return stall;
  if (writes.longestGapMs >= gapMinMs || isFullRestart)
    return [words.writesStopped(seconds(writes.longestGapMs, language))];
  // The run may have ended a moment after the turn began.
  if (writes.count === 0) return [];
  return [
    operations === undefined ? words.writesSucceeded(writes.count) : words.operationsSucceeded(operations),
  ];
}

/** The time counts from the last fault that hit the leader. A delay counts only if there was no other. */
function takeoverClause(
  { takeovers }: TurnOutcome,
  told: readonly Started[],
  span: SituationSpan,
  language: Language,
): string {
  const words = storyWords[language];
  const successors = takeovers.map(({ node }) => node);
  // A list that ends in a count must not count a node twice.
  const shown = successors.length > namesMax ? [...new Set(successors)] : successors;
  if (shown.length > 1) return words.severalTookOver(nameList(shown, language));
  const { node, atMs } = takeovers[0]!;
  const hits = told.filter((one) => one.fields['leaderHit'] === true && one.atMs <= atMs);
  const cause = hits.findLast(({ fault }) => fault !== 'slow') ?? hits.at(-1);
  if (cause === undefined) return words.tookOver(node);
  const time = seconds(atMs - cause.atMs, language);
  const pausedMs = pausedMsOf(node, span, cause.atMs, atMs);
  const pause = pausedMs < pauseMinMs ? '' : words.including(node, seconds(pausedMs, language));
  // Without a moment of its own, the time is read as counting from the last fault that the line tells.
  if (groupsOf(told).at(-1)!.includes(cause)) return words.tookOverAfter(node, time) + pause;
  const fault = nodeFaultOf(cause);
  if (fault === undefined) return words.tookOver(node);
  const event = `${nameList(cause.nodes, language)} ${words.nodeVerbs[fault][cause.nodes.length === 1 ? 0 : 1]}`;
  return words.tookOverSince(node, time, event) + pause;
}

/** How long the run itself kept a node paused between two times of a turn. */
function pausedMsOf(
  node: string,
  { events, startNs, endNs }: SituationSpan,
  fromMs: number,
  toMs: number,
): number {
  const pauses = faultIntervals(events, endNs)
    .filter(({ fault, nodes }) => fault === 'pause' && nodes.includes(node))
    .map(({ fromNs, toNs }) => ({
      fromNs: Math.max(fromNs, startNs + fromMs * nsPerMs),
      toNs: Math.min(toNs, startNs + toMs * nsPerMs),
    }));
  return coveredNs(pauses.filter(({ fromNs, toNs }) => fromNs < toNs)) / nsPerMs;
}

function nameList(names: readonly string[], language: Language): string {
  if (names.length <= namesMax) return listed(names, language);
  const shown = names.slice(0, namesMax - 2);
  return listed([...shown, storyWords[language].otherNodes(names.length - shown.length)], language);
}

function seconds(ms: number, language: Language): string {
  return `${decimal((ms / 1000).toFixed(1), language)} s`;
}

function namesIn(value: Json | undefined): readonly string[] {
  return Array.isArray(value) ? (value as readonly Json[]).filter((item) => typeof item === 'string') : [];
}
