/** Chooses the turns of a program that bear on a failure. Only times, messages and states decide, never names in the program. */
import { groupedBy } from '../../harness/base/groups.ts';
import { fieldsOf, type Json } from '../../harness/base/json.ts';
import { stallKind, type InternalFailure } from '../../harness/contract/results.ts';
import type { Turn } from '../../harness/contract/source.ts';
import { traceEntriesMax, type NodeState, type RaftField } from '../../harness/contract/trace.ts';
import type { TimedOperation } from '../data/view.ts';
import { mentions, type Transit } from '../messages/transit.ts';
import type { Violation } from '../story/failedRun.ts';
import { isRead, observationOf, readNames } from '../story/observations.ts';
import { observationsOf } from '../story/witness.ts';
import { routeOf, type Timeline } from './timeline.ts';

/** Some turns, and why they are of interest. */
export type Occasion = { readonly turns: readonly Turn[] } & (
  | {
      /** They responded to the offending operation, or ran during it or during one that it contradicts. */
      readonly kind: 'response' | 'offending' | 'update';
      readonly operation: TimedOperation;
    }
  | {
      /** They ran just before a node's state showed a new value, or sent what arrived then. */
      readonly kind: 'change' | 'cause';
      readonly node: string;
      readonly field: string;
      readonly value: Json;
    }
  /** They sent or received a message that names the key. */
  | { readonly kind: 'carried' }
  /** They started a program whose nodes then sent nothing of their own accord. */
  | { readonly kind: 'silence' }
  /** They answered a kind of request that nodes seldom send, such as one for a vote, or received such an answer. */
  | { readonly kind: 'rareRequest' | 'rareReply' }
  /** They ran while no client was waiting, at a restart, or at the end. */
  | { readonly kind: 'background' | 'restart' | 'last' }
);

const lastNs = 2e9;
/** Longer than the period of a usual timer. */
export const quietNs = 5e9;
const operationsMax = 3;
const exchangesMax = 6;
/** A state is sampled a few turns after it has changed. */
const turnsBeforeSample = 6;
/** A reply this soon after a client's request is taken to serve it. */
const promptNs = 5e6;
/** Of all replies. */
const rareShare = 0.3;

const fieldOfInvariant: ReadonlyMap<string, RaftField> = new Map([
  ['election-safety', 'role'],
  ['leader-completeness', 'role'],
  ['one-vote-per-term', 'votedFor'],
  ['leader-append-only', 'log'],
  ['log-matching', 'log'],
  ['durable-log', 'log'],
  ['state-machine-safety', 'commit'],
]);

export function occasionsOf(timeline: Timeline, violation: Violation | undefined): readonly Occasion[] {
  const failure = timeline.run.results.internalFailure;
  if (violation === undefined) return failure === undefined ? [] : aroundFailure(timeline, failure);
  const observed = observationsOf(violation.diagnosis.witness).map(({ operation }) => operation);
  const [offending, ...others] = observed.length > 0 ? observed : (violation.offending ?? []).toReversed();
  if (offending !== undefined) return aroundOperation(timeline, offending, others);
  // The request is not among the history's operations.
  return [
    ...carrying(timeline, violation.anomaly.key, 0, Infinity),
    { kind: 'last', turns: timeline.between(0, Infinity) },
  ];
}

function aroundOperation(
  timeline: Timeline,
  offending: TimedOperation,
  witnesses: readonly TimedOperation[],
): readonly Occasion[] {
  const { key } = offending.operation.invocation;
  const { startNs, endNs } = offending;
  const during = (kind: 'offending' | 'update', operation: TimedOperation): Occasion => ({
    kind,
    operation,
    turns: timeline.between(operation.startNs, Math.min(operation.endNs, endNs)),
  });
  const own: Occasion[] = [
    { kind: 'response', operation: offending, turns: timeline.responding(offending) },
    during('offending', offending),
    ...rareExchanges(timeline, endNs),
  ];
  // Only what a read returns depends on earlier operations.
  if (!isRead(offending) && witnesses.length === 0) return own;
  const earlier = timeline.run.operations.filter(
    (one) => one.operation.invocation.key === key && one.index < offending.index,
  );
  const lastUpdate = earlier.filter((one) => !isReading(one)).slice(-1);
  const updates = [...new Set([...witnesses, ...lastUpdate])].slice(0, operationsMax);
  const fromNs = Math.min(startNs, ...updates.map((one) => one.startNs));
  return [
    ...own,
    ...updates.map((one) => during('update', one)),
    ...carrying(timeline, key, fromNs, endNs),
    { kind: 'restart', turns: timeline.restarts(fromNs, endNs) },
    ...whileWaiting(timeline, updates[0] ?? offending, startNs),
  ];
}

function isReading({ operation }: TimedOperation): boolean {
  return readNames.includes(operation.invocation.f);
}

function carrying(
  timeline: Timeline,
  key: string | undefined,
  fromNs: number,
  toNs: number,
): readonly Occasion[] {
  if (key === undefined) return [];
  const turns = timeline.transits
    .filter((one) => one.sentNs >= fromNs && one.sentNs <= toNs && mentions(one, key))
    .flatMap((one) => [...timeline.at(one.from, one.sentNs), ...timeline.receiving(one, toNs)]);
  return [{ kind: 'carried', turns: [...new Set(turns)] }];
}

/** What timers did while an update had time to spread. If they sent nothing, what matters is how they were set up. */
function whileWaiting(timeline: Timeline, update: TimedOperation, toNs: number): readonly Occasion[] {
  const fromNs = toNs - quietNs;
  if (update.startNs > fromNs && timeline.transits.length > 0) return [];
  const recent = timeline.transits.filter(({ sentNs }) => sentNs > fromNs && sentNs <= toNs);
  const turns = timeline.unprompted(timeline.between(fromNs, toNs), ([, timeNs]) => timeNs);
  const background: Occasion = { kind: 'background', turns };
  const isCutShort = timeline.run.trace?.messages.length === traceEntriesMax;
  if (isCutShort || timeline.unprompted(recent, ({ sentNs }) => sentNs).length > 0) return [background];
  const start = timeline.between(-1, toNs, observationOf(update).node).slice(0, 1);
  return [background, { kind: 'silence', turns: start }];
}

function aroundFailure(timeline: Timeline, failure: InternalFailure): readonly Occasion[] {
  const { kind, node, timeNs, explanation } = failure;
  const general: Occasion[] = [
    { kind: 'last', turns: timeline.between(timeNs - lastNs, timeNs) },
    ...rareExchanges(timeline, timeNs),
  ];
  if (kind === stallKind) return general;
  // An invariant may compare several nodes, so their names are taken from its explanation.
  const nodes = new Set([node, ...(explanation.match(/\bn\d+\b/g) ?? [])]);
  return [
    ...[...nodes].flatMap((one) => changeOf(timeline, one, failure)),
    { kind: 'restart', turns: timeline.restarts(0, timeNs).filter((turn) => nodes.has(turn[0])) },
    ...general,
  ];
}

/** The latest change of a node's state that concerns the invariant. */
function changeOf(timeline: Timeline, node: string, { kind, timeNs }: InternalFailure): readonly Occasion[] {
  const { states: all = [] } = timeline.run.trace ?? {};
  const states = all.filter((one) => one.node === node && one.timeNs <= timeNs);
  const wanted = fieldOfInvariant.get(kind);
  for (let at = states.length - 1; at > 0; at--) {
    const [before, after] = [states[at - 1]!, states[at]!];
    const change = changedFields(before, after).find(([field]) => wanted === undefined || field === wanted);
    if (change === undefined) continue;
    const [field, value] = change;
    const turns = timeline.between(before.timeNs, after.timeNs, node).slice(-turnsBeforeSample);
    return [
      { kind: 'change', node, field, value, turns },
      { kind: 'cause', node, field, value, turns: timeline.sendersTo(turns) },
    ];
  }
  return [];
}

function changedFields(before: NodeState, after: NodeState): readonly (readonly [string, Json])[] {
  const old = fieldsOf(before.raft ?? before.state);
  return Object.entries(fieldsOf(after.raft ?? after.state)).filter(
    ([field, value]) => JSON.stringify(value) !== JSON.stringify(old[field]),
  );
}

/** A request that nodes seldom send, and not on a client's behalf, tends to change how they go on. */
function rareExchanges(timeline: Timeline, toNs: number): readonly Occasion[] {
  const routeFor = ({ message }: Transit): string | undefined => routeOf(fieldsOf(message)['request']);
  const replies = timeline.transits.filter((one) => one.sentNs <= toNs && routeFor(one) !== undefined);
  const { operations } = timeline.run;
  const isForClient = ({ sentNs }: Transit): boolean =>
    operations.some(({ startNs }) => startNs <= sentNs && sentNs <= startNs + promptNs);
  const rare = groupedBy(replies, (one) => routeFor(one)!)
    .filter((all) => all.length < replies.length * rareShare)
    .map((all) => all.filter(({ sentNs }) => sentNs > 0).slice(-exchangesMax))
    .filter((latest) => latest.filter(isForClient).length < latest.length / 2)
    .flat();
  return [
    { kind: 'rareRequest', turns: rare.flatMap(({ from, sentNs }) => timeline.at(from, sentNs).slice(0, 1)) },
    { kind: 'rareReply', turns: rare.flatMap((one) => timeline.receiving(one, toNs)) },
  ];
}
