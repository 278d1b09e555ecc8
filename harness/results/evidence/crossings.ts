/**
 * The evidence that partitions separated the nodes. A value has *crossed* a cut if clients first gave it to one side, and a node
 * that this side could not reach returned it before the healing. It went some way that no fault touches, such as a shared file.
 * An increment has crossed if a counter's value there is more than all the other increments add up to.
 *
 * Whatever a client may have carried is left out. A request takes its own values to every node that it may have tried. If nodes give
 * out session tokens or causal contexts, it may also hold anything that its client's earlier responses held.
 */
import type { Json } from '../../base/json.ts';
import { pauseMinMs } from '../../client/nodeChoice.ts';
import { nsPerMs } from '../../contract/event.ts';
import { message, messagesIn, phraseOf, withCoded } from '../../contract/messages/index.ts';
import type { Results, Sighting } from '../../contract/results.ts';
import { faultsOf } from '../../faults/index.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { failOutcome, noEvent } from '../../history/columns/operations.ts';
import { counter } from '../../specs/counter.ts';
import { append, kv } from '../../specs/kv.ts';
import { log } from '../../specs/log.ts';
import { pageOf } from '../../specs/offsets.ts';
import { queue } from '../../specs/queue.ts';
import { casRegister, register } from '../../specs/register.ts';
import { set } from '../../specs/set.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { listAppend, rwRegister } from '../../specs/txn.ts';
import { accessesIn, type Access } from './accesses.ts';
import { cutPeriods, type Period } from './cuts.ts';
import { injectedFaults } from './faults.ts';
import { seenUnless } from './ledger.ts';
import type { RunScene } from './scene.ts';

export interface Crossing {
  readonly key: string;
  readonly value: Json;
  readonly from: string;
  readonly to: string;
}

/** The data types whose reads return what was written. A balance may equal an argument by chance. */
const copyingSpecs: readonly SequentialSpec[] = [
  register,
  casRegister,
  kv,
  append,
  set,
  queue,
  log,
  listAppend,
  rwRegister,
];

/** Unlike unused links, a crossing leaves a gap even if the partition was a default: the other seeds of a campaign may not show it. */
export function separationSightings(scene: RunScene): readonly Sighting[] {
  const isExplained = scene.sightingsOf('links-used').some(({ seen }) => seen === 0);
  if (isExplained || hasOtherCarriers(scene)) return [];
  const { description, observed } = scene.run;
  const crossing = crossingIn(
    scene,
    cutPeriods(scene.history, description.roster.all, observed?.healingLagNs),
  );
  if (crossing === undefined) return seenUnless(undefined);
  const code = scene.spec === counter ? 'sum-crossed' : 'value-crossed';
  const text = message(code, { ...crossing, value: JSON.stringify(crossing.value) });
  return seenUnless(withCoded({ code: 'no-fault', text, faults: ['partition'] }));
}

/** Such a run also discredits the partitions of the runs beside it, so a pass of many cannot do without it. */
export function hasCrossing({ gaps }: Pick<Results, 'gaps'>): boolean {
  const said = gaps.flatMap((gap) => messagesIn(phraseOf(gap, gap.text)));
  return said.some(({ code }) => code === 'value-crossed' || code === 'sum-crossed');
}

/** Whether something that the history does not show may rightly take values from one side to the other. */
function hasOtherCarriers({ run: { config, description, workload }, events }: RunScene): boolean {
  // A user's code may ask any node, whichever the history names. A test file may also use a database beside its nodes.
  const hasOwnClient =
    config.system !== undefined ||
    config.submission?.manifest.client !== undefined ||
    workload?.isTestFunction === true;
  // No partition cuts the links of a node that is not a member at its start.
  const changesMembers = faultsOf('members').some((fault) => injectedFaults(events).has(fault));
  const hasServices = config.maelstrom !== undefined;
  return hasOwnClient || changesMembers || hasServices || description.roster.fronts.length > 0;
}

/** O(nodes² · events + nodes · the size of the values). */
export function crossingIn(scene: RunScene, periods: readonly Period[]): Crossing | undefined {
  const { spec, run } = scene;
  if (spec === undefined || (spec !== counter && !copyingSpecs.includes(spec))) return undefined;
  const hasContexts = run.observed?.lacksContexts !== true;
  let steps: readonly (Step | undefined)[] | undefined;
  for (const period of periods) {
    const { all } = run.description.roster;
    for (const origin of all.filter((node) => period.reachOf(node).length < all.length)) {
      steps ??= stepsOf(scene, periods);
      const crossing = crossingFrom(period.reachOf(origin), period, steps, hasContexts);
      if (crossing !== undefined) return crossing;
    }
  }
  return undefined;
}

/** A value of a key. */
interface Item extends Pick<Crossing, 'key' | 'value'> {
  /** The first request that had it. */
  readonly firstIndex: number;
}

/** A request with the nodes that may have got it, or a response with its node. */
interface Step {
  readonly isRequest: boolean;
  readonly process: number;
  readonly nodes: readonly string[];
  readonly items: Item[];
  /** For a read of a counter: by how much its value falls short of all increments so far. */
  sum?: Pick<Item, 'key' | 'value'> & { readonly lacking: number };
}

/** The first value that left `side`, from which no link leads to the other nodes. */
function crossingFrom(
  side: readonly string[],
  { first, end, reachOf }: Period,
  steps: readonly (Step | undefined)[],
  hasContexts: boolean,
): Crossing | undefined {
  /** By client, and by node outside: the latest event up to which it may know what the side knew. */
  const informedAt = new Map<number | string, number>();
  const informed = (one: number | string): number => informedAt.get(one) ?? noEvent;
  const inform = (one: number | string, index: number): unknown =>
    informedAt.set(one, Math.max(informed(one), index));
  /** The new values that only the side was given, each with the node that got it first. */
  const confined = new Map<Item, string>();
  for (let index = first; index < end; index++) {
    const step = steps[index];
    if (step === undefined) continue;
    const { isRequest, process, nodes, items, sum } = step;
    const outside = nodes.filter((node) => !side.includes(node));
    if (isRequest) {
      for (const node of outside.flatMap(reachOf)) inform(node, informed(process));
      for (const item of items) {
        if (outside.length > 0) confined.delete(item);
        else if (item.firstIndex === index) confined.set(item, nodes.at(-1)!);
      }
      continue;
    }
    const [to] = outside;
    if (hasContexts) inform(process, to === undefined ? index : informed(to));
    if (to === undefined) continue;
    const item = items.find((one) => confined.has(one) && informed(to) < one.firstIndex);
    if (item !== undefined) return { key: item.key, value: item.value, from: confined.get(item)!, to };
    if (sum === undefined) continue;
    const unheard = [...confined.keys()].filter(
      (one) => one.key === sum.key && informed(to) < one.firstIndex,
    );
    if (sum.lacking >= 0 && totalOf(unheard) > sum.lacking)
      return { key: sum.key, value: sum.value, from: confined.get(unheard[0]!)!, to };
  }
  return undefined;
}

/** The requests and responses within the periods, by the index of their event. */
function stepsOf(scene: RunScene, periods: readonly Period[]): readonly (Step | undefined)[] {
  const { history, spec } = scene;
  const { start, completion, process } = history.operations;
  const isInPeriod = new Uint8Array(history.length);
  for (const { first, end } of periods) isInPeriod.fill(1, first, end);
  const steps = Array.from<Step | undefined>({ length: history.length });
  const add = (index: number, row: number, items: readonly Item[]): void => {
    const isRequest = index === start[row];
    const nodes = isRequest ? triedNodes(scene, row) : [nodeAt(history, index) ?? []].flat();
    const step = (steps[index] ??= { isRequest, process: process[row]!, nodes, items: [] });
    for (const item of items) step.items.push(item);
  };
  if (spec === counter) {
    addSums(history, steps, (index, row, items) => isInPeriod[index] === 1 && add(index, row, items));
    return steps;
  }
  const known = new Map<string, Map<Json, Item>>();
  const responses: Access[] = [];
  for (const access of accessesIn(history, spec)) {
    const { row, key, argument } = access;
    const ofKey = known.get(key) ?? new Map<Json, Item>();
    known.set(key, ofKey);
    const items = scalarsIn(argument).map(
      (value) => ofKey.get(value) ?? { key: nameOf(access), value, firstIndex: start[row]! },
    );
    for (const item of items) ofKey.set(item.value, item);
    if (isInPeriod[start[row]!] === 1) add(start[row]!, row, items);
    if (isInPeriod[completion[row]!] === 1) responses.push(access);
  }
  for (const access of responses) {
    const items = returnedBy(access, spec).flatMap((value) => known.get(access.key)!.get(value) ?? []);
    add(completion[access.row]!, access.row, items);
  }
  return steps;
}

/** Each increment is an item of its own. Decrements are left out, since a node need not have heard of any. */
function addSums(
  history: History,
  steps: readonly (Step | undefined)[],
  add: (index: number, row: number, items: readonly Item[]) => unknown,
): void {
  const { start, completion, outcome } = history.operations;
  const atEvent = new Map<number, Access>();
  for (const access of accessesIn(history, counter))
    atEvent.set(start[access.row]!, access).set(completion[access.row]!, access);
  const totals = new Map<string, number>();
  for (let index = 0; index < history.length; index++) {
    if (!atEvent.has(index)) continue;
    const { row, key, role, outcome: ended, argument, result } = atEvent.get(index)!;
    const total = totals.get(key) ?? 0;
    const isIncrement = index === start[row] && Number(argument) > 0 && outcome[row] !== failOutcome;
    if (isIncrement) totals.set(key, total + Number(argument));
    add(index, row, isIncrement ? [{ key, value: argument, firstIndex: index }] : []);
    const step = steps[index];
    if (step?.isRequest === false && role === 'read' && ended === 'ok')
      step.sum = { key, value: result, lacking: total - Number(result) };
  }
}

const totalOf = (increments: readonly Item[]): number =>
  increments.reduce((sum, { value }) => sum + Number(value), 0);

/** A history has only the first and the last. Between those, a node that redirected an update did not take it, but a retry may have. */
function triedNodes({ history, run }: RunScene, row: number): readonly string[] {
  const { description, probes } = run;
  const [invoked, completed] = [history.operations.start[row]!, history.operations.completion[row]!];
  const [first, last] = [nodeAt(history, invoked), nodeAt(history, completed)];
  if (first === undefined || last === undefined) return description.roster.all;
  const { timeNs } = history.events;
  const hasRetries = description.deduplicates && (probes === undefined || (probes['retries'] ?? 0) > 0);
  const mayBeRetried = hasRetries && timeNs[completed]! - timeNs[invoked]! >= pauseMinMs * nsPerMs;
  return mayBeRetried ? description.roster.all : [first, last];
}

function nodeAt({ events }: History, index: number): string | undefined {
  const id = events.node[index] ?? noName;
  return id === noName ? undefined : events.nodeNames.get(id);
}

/** The key of a step of a transaction is a pair, whose second part is its name. */
function nameOf({ f, key }: Access): string {
  return f === 'txn' ? String((JSON.parse(key) as readonly [string, string | number])[1]) : key;
}

/** A log also returns offsets, which look like its messages. */
function returnedBy({ f, result }: Access, spec: SequentialSpec | undefined): readonly Json[] {
  if (spec !== log) return scalarsIn(result);
  return f === 'poll' ? (pageOf(result) ?? []).flatMap(([, sent]) => scalarsIn(sent)) : [];
}

/** Null, booleans, 0 and the empty string are left out, since a node can return them without having heard of them. */
function scalarsIn(value: Json): readonly Json[] {
  if (!value || value === true) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(scalarsIn) : [value];
}
