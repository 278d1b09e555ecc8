/**
 * The evidence that partitions separated the nodes. A value has *crossed* a cut if clients first gave it to one side, and a node
 * that this side could not reach returned it before the healing. It went some way that no fault touches, such as a shared file.
 * An increment has crossed if a counter's value there is more than all the other increments add up to, and a sale if the stock is less
 * than the other sales leave. Locks and balances do not show where they come from. But no safe system lets both sides take one lock, or
 * commit transfers on one account, unless they hear of each other.
 *
 * Whatever a client may have carried is left out. A request takes its own values to every node that it may have tried. If nodes give
 * out session tokens or causal contexts, it may also hold anything that its client's earlier responses held.
 */
import { fieldsOf, type Json } from '../../base/json.ts';
import { pauseMinMs } from '../../client/nodeChoice.ts';
import { nsPerMs } from '../../contract/event.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { message, messagesIn, phraseOf, withCoded } from '../../contract/messages/index.ts';
import type { Results, Sighting } from '../../contract/results.ts';
import { faultsOf } from '../../faults/index.ts';
import type { History } from '../../history/columns/history.ts';
import { noName } from '../../history/columns/interner.ts';
import { failOutcome, noEvent } from '../../history/columns/operations.ts';
import { bank } from '../../specs/bank.ts';
import { counter } from '../../specs/counter.ts';
import { inventory, lotOf, unitsRead } from '../../specs/inventory.ts';
import { append, kv } from '../../specs/kv.ts';
import { lock } from '../../specs/lock.ts';
import { log } from '../../specs/log.ts';
import { pageOf } from '../../specs/offsets.ts';
import { queue } from '../../specs/queue.ts';
import { casRegister, register } from '../../specs/register.ts';
import { set } from '../../specs/set.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { listAppend, rwRegister } from '../../specs/txn.ts';
import { implies } from '../../verdict/levels.ts';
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

/** The data types whose updates conflict, each with the level that then needs both sides to agree. */
const exclusiveLevels = new Map<SequentialSpec, Guarantee>([
  [lock, 'mutual-exclusion'],
  [bank, 'snapshot-isolation'],
]);

const crossingCodes = ['value-crossed', 'sum-crossed', 'stock-crossed', 'both-sides-updated'] as const;

/** How a crossing shows in the run. Undefined if it cannot. */
function codeOf({ spec, plan }: RunScene): (typeof crossingCodes)[number] | undefined {
  if (spec === undefined) return undefined;
  if (copyingSpecs.includes(spec)) return 'value-crossed';
  if (spec === counter) return 'sum-crossed';
  if (spec === inventory) return 'stock-crossed';
  const needed = exclusiveLevels.get(spec);
  return needed && plan.levels.some((level) => implies(level, needed)) ? 'both-sides-updated' : undefined;
}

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
  const finding = message(codeOf(scene)!, { ...crossing, value: JSON.stringify(crossing.value) });
  const text = hasOwnClient(scene) ? message('unless-client-routes', { finding }) : finding;
  return seenUnless(withCoded({ code: 'no-fault', text, faults: ['partition'] }));
}

/** Such a run also discredits the partitions of the runs beside it, so a pass of many cannot do without it. */
export function hasCrossing({ gaps }: Pick<Results, 'gaps'>): boolean {
  const said = gaps.flatMap((gap) => messagesIn(phraseOf(gap, gap.text)));
  return said.some(({ code }) => crossingCodes.some((one) => one === code));
}

/** Whether something that the history does not show may rightly take values from one side to the other. */
function hasOtherCarriers(scene: RunScene): boolean {
  const { config, observed, workload } = scene.run;
  const mayAskAnyNode =
    workload?.isTestFunction === true || (hasOwnClient(scene) && observed?.asksGivenNode !== true);
  // No partition cuts the links of a node that is not a member at its start.
  const changesMembers = faultsOf('members').some((fault) => injectedFaults(scene.events).has(fault));
  const hasServices = config.maelstrom !== undefined;
  return mayAskAnyNode || changesMembers || hasServices;
}

function hasOwnClient({ run: { config } }: RunScene): boolean {
  return config.system !== undefined || config.submission?.manifest.client !== undefined;
}

/** O(nodes² · events + nodes · the size of the values). */
export function crossingIn(scene: RunScene, periods: readonly Period[]): Crossing | undefined {
  const { run } = scene;
  if (codeOf(scene) === undefined) return undefined;
  // A user's code may keep a context of its own.
  const hasContexts = run.observed?.lacksContexts !== true || hasOwnClient(scene);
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
  /** For a read of a counter or a stock: how much of all increments or sales so far it does not show. */
  sum?: Pick<Item, 'key' | 'value'> & { readonly lacking: number };
  /** For a response that grants a lock or commits a transfer: the items of its request. */
  granted?: readonly Item[];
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
  /** By lock or account: the latest of those that the side has granted. */
  const taken = new Map<string, Item>();
  for (let index = first; index < end; index++) {
    const step = steps[index];
    if (step === undefined) continue;
    const { isRequest, process, nodes, items, sum, granted = [] } = step;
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
    if (to === undefined) {
      for (const item of granted) if (confined.has(item)) taken.set(item.key, item);
      continue;
    }
    // A request from before the cut may have been decided before it.
    const rivals = granted.flatMap(({ key, firstIndex }) => (firstIndex >= first && taken.get(key)) || []);
    const item = [...items, ...rivals].find((one) => confined.has(one) && informed(to) < one.firstIndex);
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
  if (!copyingSpecs.includes(spec!)) {
    const addInPeriod: Add = (index, row, items) => isInPeriod[index] === 1 && add(index, row, items);
    if (exclusiveLevels.has(spec!)) addGrants(scene, steps, addInPeriod);
    else addSums(history, spec === counter ? incrementsIn(history) : salesIn(scene), steps, addInPeriod);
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

type Add = (index: number, row: number, items: readonly Item[]) => unknown;

/** The lock of each acquisition is an item of its own, and so is each account of a transfer. */
function addGrants({ history, spec }: RunScene, steps: readonly (Step | undefined)[], add: Add): void {
  const { start, completion } = history.operations;
  for (const { row, key, f, outcome, argument, result } of accessesIn(history, spec)) {
    const { from, to } = fieldsOf(argument);
    const keys = f === 'acquire' ? [key] : f === 'transfer' && from !== to ? [from, to].map(String) : [];
    const items = keys.map((name) => ({ key: name, value: argument, firstIndex: start[row]! }));
    add(start[row]!, row, items);
    add(completion[row]!, row, []);
    const response = steps[completion[row]!];
    if (response !== undefined && outcome === 'ok' && result !== false) response.granted = items;
  }
}

/** An operation on a counter or a stock. */
interface Summand extends Pick<Access, 'row' | 'key'> {
  /** What an update adds to the sum. */
  readonly amount: number;
  /** What a read returned, and the sum that this shows. */
  readonly read?: { readonly value: Json; readonly sum: number } | undefined;
}

function incrementsIn(history: History): Iterable<Summand> {
  return Iterator.from(accessesIn(history, counter)).map(({ row, key, role, outcome, argument, result }) => ({
    row,
    key,
    amount: Number(argument),
    read: role === 'read' && outcome === 'ok' ? { value: result, sum: Number(result) } : undefined,
  }));
}

/**
 * A stock shows the units sold only if its product was stocked once, and 0 may mean that the node has not heard of that. A sale may be
 * a read and a write, so one that moves between nodes may carry the stock along.
 */
function salesIn(scene: RunScene): Iterable<Summand> {
  const { history } = scene;
  const accesses = [...accessesIn(history, inventory)];
  const unitsIn = (value: Json): number => lotOf(value)?.units ?? NaN;
  const stocked = new Map<string, number>();
  for (const { row, key, f, argument } of accesses) {
    if (history.operations.outcome[row] === failOutcome) continue;
    const hasMoved = f === 'sell' && new Set(triedNodes(scene, row)).size > 1;
    if (hasMoved || f === 'restock') stocked.set(key, hasMoved || stocked.has(key) ? NaN : unitsIn(argument));
  }
  return accesses.map(({ row, key, f, outcome, argument, result }) => {
    const left = f === 'read' && outcome === 'ok' ? (unitsRead(result) ?? 0) : 0;
    const read = left > 0 ? { value: left, sum: (stocked.get(key) ?? NaN) - left } : undefined;
    return { row, key, amount: f === 'sell' ? unitsIn(argument) : 0, read };
  });
}

/** Each positive amount is an item of its own. Decrements are left out, since a node need not have heard of any. */
function addSums(
  history: History,
  summands: Iterable<Summand>,
  steps: readonly (Step | undefined)[],
  add: Add,
): void {
  const { start, completion, outcome } = history.operations;
  const atEvent = new Map<number, Summand>();
  for (const summand of summands)
    atEvent.set(start[summand.row]!, summand).set(completion[summand.row]!, summand);
  const totals = new Map<string, number>();
  for (let index = 0; index < history.length; index++) {
    if (!atEvent.has(index)) continue;
    const { row, key, amount, read } = atEvent.get(index)!;
    const total = totals.get(key) ?? 0;
    const isIncrement = index === start[row] && amount > 0 && outcome[row] !== failOutcome;
    if (isIncrement) totals.set(key, total + amount);
    add(index, row, isIncrement ? [{ key, value: amount, firstIndex: index }] : []);
    const step = steps[index];
    if (step?.isRequest === false && read !== undefined)
      step.sum = { key, value: read.value, lacking: total - read.sum };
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
