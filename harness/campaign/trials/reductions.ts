/** The ways to make a scenario simpler. Each yields candidates, the largest reduction first. */
import type { NodeId } from '../../base/ids.ts';
import type { Op } from '../../contract/event.ts';
import type { ScriptedOperation } from '../../generator/script.ts';
import { quietNetwork } from '../../simulator/network.ts';
import type { Scenario } from './scenario.ts';
import { restartAll } from '../../faults/restartAll.ts';

/**
 * The simplest failing scenario so far. It changes whenever a candidate is accepted, even while a reduction is
 * iterating.
 */
export interface Current {
  readonly scenario: Scenario;
  readonly history: readonly Op[];
  /** When and where it failed, if that was inside the cluster. */
  readonly failedNs?: number | undefined;
  readonly failedNode?: string | undefined;
}

export interface Constraints {
  /** The cluster sizes that may be tried, smallest first. */
  readonly sizes: readonly number[];
  /** The nodes that clients talk to in a cluster of this size. */
  readonly entrances: (nodes: number) => readonly NodeId[];
  /** The guarantee allows a client to change nodes, so the script may choose the node of each operation. */
  readonly isRoaming: boolean;
  /** A user's checker may report every write as lost if nothing reads it. */
  readonly keepsFinalReads?: boolean;
}

export type Reduction = (current: Current, constraints: Constraints) => Iterable<Scenario>;

/** Shorter differences are not worth an attempt. */
const resolutionMs = 50;

/** Bisects the time limit. */
export function* endEarlier(current: Current): Iterable<Scenario> {
  for (let passingMs = 0; current.scenario.timeLimitMs - passingMs > 2 * resolutionMs;) {
    const { schedule, operations, timeLimitMs } = current.scenario;
    const endMs = Math.round((passingMs + timeLimitMs) / 2);
    yield {
      ...current.scenario,
      timeLimitMs: endMs,
      schedule: schedule
        .filter(({ atMs }) => atMs < endMs)
        .map((entry) => ({ ...entry, durationMs: Math.min(entry.durationMs, endMs - entry.atMs) })),
      operations: operations?.filter(({ atUs }) => atUs < endMs * 1000) ?? null,
    };
    if (current.scenario.timeLimitMs !== endMs) passingMs = endMs;
  }
}

/** Delta debugging (Zeller and Hildebrandt 2002): removes the whole list, then halves, quarters and so on. */
export function* deltaDebug<Item, Candidate>(
  itemsOf: () => readonly Item[],
  keep: (items: readonly Item[]) => Candidate,
): Iterable<Candidate> {
  for (let size = itemsOf().length; size > 0; size = size === 1 ? 0 : Math.ceil(size / 2))
    for (let at = 0; at < itemsOf().length;) {
      const items = itemsOf();
      yield keep(items.toSpliced(at, size));
      if (itemsOf().length === items.length) at += size;
    }
}

export const fewerFaults: Reduction = (current) =>
  deltaDebug(
    () => current.scenario.schedule,
    (schedule) => ({ ...current.scenario, schedule }),
  );

/**
 * The values of a fault's parameters that affect a single node. Some other values need five nodes, and all are harder
 * to follow.
 */
const simplest: Readonly<Record<string, readonly string[]>> = {
  shape: ['isolate-leader', 'one'],
  target: ['leader', 'one'],
};

export function* simplerFaults(current: Current): Iterable<Scenario> {
  for (const at of current.scenario.schedule.keys())
    for (const [name, values] of Object.entries(simplest))
      for (const value of values) {
        const { schedule } = current.scenario;
        const entry = schedule[at];
        const given = entry?.params[name];
        if (entry === undefined || typeof given !== 'string' || [...values, 'new'].includes(given)) break;
        if (entry.fault === restartAll.name) break;
        const params = { ...entry.params, [name]: value };
        yield { ...current.scenario, schedule: schedule.with(at, { ...entry, params }) };
      }
}

export const fewerOperations: Reduction = (current) =>
  deltaDebug(
    () => current.scenario.operations ?? [],
    (operations) => ({ ...current.scenario, operations }),
  );

export const fewerKeys: Reduction = (current) => {
  const operationsOf = (): readonly ScriptedOperation[] => current.scenario.operations ?? [];
  return deltaDebug(
    () => [...new Set(operationsOf().map(({ key }) => key))],
    (keys) => ({ ...current.scenario, operations: operationsOf().filter(({ key }) => keys.includes(key)) }),
  );
};

/** For workloads that cannot be scripted. */
export function* lessLoad(current: Current): Iterable<Scenario> {
  for (const field of ['concurrency', 'rate'] as const)
    for (let tried; current.scenario.operations === null && current.scenario !== tried;) {
      tried = current.scenario;
      const value = tried[field] ?? 1000;
      if (value > 1) yield { ...tried, [field]: Math.ceil(value / 2) };
    }
}

export function* fewerNodes({ scenario }: Current, { sizes, entrances }: Constraints): Iterable<Scenario> {
  const [nodes = Infinity] = sizes.filter((size) => size < scenario.nodes).slice(-1);
  if (nodes === Infinity) return;
  // Operations that went to different nodes still do, as long as enough nodes remain.
  const used = [...new Set(scenario.operations?.flatMap(({ node, entry }) => node ?? entry ?? []))].sort();
  const left = entrances(nodes);
  const moved = (node: NodeId): NodeId => left[used.indexOf(node) % left.length] ?? node;
  const operations = scenario.operations?.map(({ node, entry, ...op }) => ({
    ...op,
    ...(node !== undefined && { node: moved(node) }),
    ...(entry !== undefined && { entry: moved(entry) }),
  }));
  yield { ...scenario, nodes, operations: operations ?? null };
}

export function* noSlowSyncs({ scenario: { slowSyncs, ...rest } }: Current): Iterable<Scenario> {
  if (slowSyncs !== undefined) yield rest;
}

export function* lessNoise(current: Current, { keepsFinalReads }: Constraints): Iterable<Scenario> {
  if (current.scenario.hasFinalReads && !keepsFinalReads) yield { ...current.scenario, hasFinalReads: false };
  const { world, script } = current.scenario;
  const network = { ...world.network, ...quietNetwork };
  if (script.kind === 'schedule' && JSON.stringify(network) !== JSON.stringify(world.network))
    yield { ...current.scenario, world: { ...world, network } };
}

/**
 * A client remembers the node that last responded, so an operation may be needed only to steer a later one. Sending each
 * operation straight to the node that served it makes those removable.
 */
export function* directRequests(
  { scenario, history }: Current,
  { isRoaming }: Constraints,
): Iterable<Scenario> {
  const { operations, concurrency } = scenario;
  if (!isRoaming || operations === null) return;
  const completions = history.filter(({ process, type }) => process !== 'nemesis' && type !== 'invoke');
  const direct = operations.map((op) => {
    const at = completions.findIndex(
      ({ process, f, key }) => Number(process) % concurrency === op.thread && f === op.f && key === op.key,
    );
    const entry = at < 0 ? undefined : completions.splice(at, 1)[0]?.node;
    return entry === undefined || op.entry !== undefined || op.node !== undefined ? op : { ...op, entry };
  });
  if (direct.some((op, at) => op !== operations[at])) yield { ...scenario, operations: direct };
}

/** Reassigns the operations of the last client to an earlier one, for as long as the scenario still fails. */
export function* fewerClients(current: Current): Iterable<Scenario> {
  for (let tried; current.scenario !== tried;) {
    tried = current.scenario;
    const { operations, concurrency } = tried;
    if (operations === null || concurrency === 1) return;
    const last = concurrency - 1;
    const targetCount = operations.some(({ thread }) => thread === last) ? last : 1;
    for (let target = 0; target < targetCount && current.scenario === tried; target++)
      yield {
        ...tried,
        concurrency: last,
        operations: operations.map((op) => (op.thread === last ? { ...op, thread: target } : op)),
      };
  }
}

/** A run with more events than this is too far from minimal for its pauses to matter. */
const timedEventsMax = 24;

/** Cuts time out of each pause between two consecutive events. */
export function* shorterPauses(current: Current): Iterable<Scenario> {
  for (let at = 1; at < Math.min(timesOf(current.scenario).length, timedEventsMax);) {
    const tried = current.scenario;
    const [fromMs = 0, toMs = 0] = timesOf(tried).slice(at - 1);
    for (const keptMs of [resolutionMs, (toMs - fromMs) / 2])
      if (current.scenario === tried && toMs - fromMs > 4 * resolutionMs)
        yield withoutTime(tried, toMs, Math.floor(toMs - fromMs - keptMs));
    if (current.scenario === tried) at++;
  }
}

function timesOf({ schedule, operations, timeLimitMs }: Scenario): readonly number[] {
  const faults = schedule.flatMap(({ atMs, durationMs }) => [atMs, atMs + durationMs]);
  const invocations = (operations ?? []).map(({ atUs }) => atUs / 1000);
  return [0, ...faults, ...invocations, timeLimitMs].sort((a, b) => a - b);
}

/** Moves everything at or after `fromMs` earlier. */
function withoutTime(scenario: Scenario, fromMs: number, byMs: number): Scenario {
  const shift = (timeMs: number): number => (timeMs >= fromMs ? byMs : 0);
  return {
    ...scenario,
    timeLimitMs: scenario.timeLimitMs - shift(scenario.timeLimitMs),
    schedule: scenario.schedule.map(({ atMs, durationMs, ...entry }) => ({
      ...entry,
      atMs: atMs - shift(atMs),
      durationMs: durationMs - shift(atMs + durationMs) + shift(atMs),
    })),
    operations:
      scenario.operations?.map((op) => ({ ...op, atUs: op.atUs - 1000 * shift(op.atUs / 1000) })) ?? null,
  };
}
