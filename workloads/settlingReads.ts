/**
 * Final reads for replicas that claim to converge. Every key is read at every node, in rounds, until all nodes agree
 * in two consecutive rounds. A key on which they disagree is abandoned at the deadline, or once nothing has changed
 * for five sync intervals and for enough rounds to prove divergence (harness/checkers/objects/convergence.ts).
 * If the interval is only assumed, it is kept until the deadline.
 *
 * A single endpoint, such as a proxy, may reach a different node each time, so it must return the same value for five
 * intervals.
 *
 * Each round reads all unsettled keys on whichever threads are free, and the next round starts after all of its reads
 * have completed. The first round in which the nodes agree therefore gives the convergence time, to within one
 * interval.
 */
import type { Generator, GeneratorContext, Invocation } from '../harness/generator/index.ts';
import type { Op } from '../harness/contract/event.ts';
import { nameOfValue } from '../harness/specs/describe.ts';
import { nodesOf, type UsedKey, type WorkloadOptions } from '../harness/generator/workload.ts';
import type { NodeId } from '../harness/base/ids.ts';
import type { ConvergenceTiming } from '../harness/contract/claim.ts';
import type { Json } from '../harness/base/json.ts';

/** How to read a key, and whether the response is an unordered list. */
export interface FinalRead {
  readonly f: string;
  readonly value: (key: string) => Json;
  readonly isUnordered?: boolean;
  /** Set for a user's operation. A field named `values` holds no siblings. */
  readonly isExact?: boolean;
}

const agreeingRounds = 2;
export const quietIntervals = 5;

/** The state of an unsettled key. `names` holds the canonical name of each node's last response. */
interface Watched {
  readonly key: string;
  /** The number of unchanged rounds needed to prove divergence. */
  readonly quietRoundsMin: number;
  readonly names: ReadonlyMap<NodeId, string>;
  readonly agreed: number;
  /** The number of complete rounds without a change, and the time of the last change. */
  readonly quietRounds: number;
  readonly quietSinceNs: number;
}

interface ReadTarget {
  readonly key: string;
  readonly node: NodeId;
}

interface State {
  readonly startNs: number;
  readonly watched: readonly Watched[];
  /** The reads that this round has yet to send. */
  readonly targets: readonly ReadTarget[];
  /** How many reads are in flight. */
  readonly open: number;
  /** The canonical names of this round's responses, by key and node. */
  readonly responses: ReadonlyMap<string, ReadonlyMap<NodeId, string>>;
  /** The earliest start of the next round. */
  readonly nextNs: number;
  /** The time of the last change of any key. */
  readonly changedNs: number;
}

interface Plan {
  readonly read: FinalRead;
  readonly settling: ConvergenceTiming;
  readonly nodes: readonly NodeId[];
  /** Whether each session must stay at one node. */
  readonly isSticky: boolean;
}

export function settlingReads(
  keys: readonly UsedKey[],
  options: WorkloadOptions,
  settling: ConvergenceTiming,
  read: FinalRead,
): Generator {
  const { sessions = 'roaming' } = options;
  const plan: Plan = {
    read,
    settling,
    nodes: nodesOf(options),
    isSticky: sessions !== 'roaming',
  };
  const watched = keys.map(({ key, crashes }) => ({
    key,
    // Each operation with an unknown outcome may explain one change, so there must be more rounds than such
    // operations.
    quietRoundsMin: Math.max(quietIntervals + 1, crashes + 2),
    names: new Map<NodeId, string>(),
    agreed: 0,
    quietRounds: 0,
    quietSinceNs: 0,
  }));
  return settlingIn(plan, {
    startNs: -1,
    watched,
    targets: [],
    open: 0,
    responses: new Map(),
    nextNs: 0,
    changedNs: 0,
  });
}

function settlingIn(plan: Plan, state: State): Generator {
  return {
    next(context) {
      const { timeNs } = context;
      let current = state.startNs < 0 ? startRound(plan, { ...state, startNs: timeNs }) : state;
      if (current.open === 0 && current.targets.length === 0) {
        const isLate = timeNs >= current.startNs + plan.settling.deadlineMs * 1e6;
        if (current.watched.length === 0 || isLate) return { kind: 'exhausted' };
        if (timeNs < current.nextNs)
          return { kind: 'pending', rest: settlingIn(plan, current), untilNs: current.nextNs };
        current = startRound(plan, current);
      }
      const chosen = nextTarget(plan, current, context);
      if (chosen === null) return { kind: 'pending', rest: settlingIn(plan, current) };
      const { target, op } = chosen;
      const targets = current.targets.filter((other) => other !== target);
      return { kind: 'op', op, rest: settlingIn(plan, { ...current, targets, open: current.open + 1 }) };
    },
    update(_context, event) {
      if (event.type === 'invoke' || event.key === undefined) return this;
      return settlingIn(plan, afterEvent(plan, state, event));
    },
  };
}

/** Starts a new round. */
function startRound({ nodes }: Plan, state: State): State {
  const targets = state.watched.flatMap(({ key }) => nodes.map((node) => ({ key, node })));
  return { ...state, targets, responses: new Map() };
}

/** A read that a free thread can perform, or null. */
function nextTarget(
  { read, nodes, isSticky }: Plan,
  { targets }: State,
  { free, threads }: GeneratorContext,
): { readonly target: ReadTarget; readonly op: Invocation } | null {
  const hasOwnNode = isSticky && threads.length >= nodes.length;
  for (const thread of free) {
    const own = nodes[threads.indexOf(thread) % nodes.length];
    const target = hasOwnNode ? targets.find(({ node }) => node === own) : targets[0];
    if (target === undefined) continue;
    const { key, node } = target;
    // With fewer threads than nodes, a sticky session must end after each read.
    const endsSession = isSticky && !hasOwnNode;
    return { target, op: { f: read.f, key, value: read.value(key), node, thread, endsSession } };
  }
  return null;
}

function afterEvent(plan: Plan, state: State, event: Op): State {
  const { key = '', node, type, value } = event;
  const responses = new Map(state.responses);
  if (type === 'ok' && node !== undefined)
    responses.set(key, new Map(responses.get(key)).set(node, canonicalName(value, plan.read)));
  const after = { ...state, responses, open: Math.max(0, state.open - 1) };
  return after.open > 0 || after.targets.length > 0 ? after : finishRound(plan, after, event.timeNs);
}

/** Finishes a round: drops the settled keys and schedules the next round. */
function finishRound(plan: Plan, state: State, nowNs: number): State {
  const intervalNs = plan.settling.intervalMs * 1e6;
  const updated = state.watched.map((key) =>
    afterRound(key, state.responses.get(key.key) ?? new Map(), plan.nodes.length, nowNs),
  );
  const changedNs = updated.reduce((latest, key) => Math.max(latest, key.quietSinceNs), state.changedNs);
  const watched = updated.filter((key) => {
    // A user's system promises no sync of all keys in each interval: this key may be waiting behind those that change.
    const quietSinceNs = plan.read.isExact === true ? changedNs : key.quietSinceNs;
    const isQuiet = !plan.settling.isIntervalAssumed && nowNs - quietSinceNs >= quietIntervals * intervalNs;
    return key.agreed < agreeingRounds && !(key.quietRounds >= key.quietRoundsMin && isQuiet);
  });
  const rounds = Math.max(quietIntervals + 1, ...watched.map(({ quietRoundsMin }) => quietRoundsMin));
  return { ...state, watched, changedNs, nextNs: nowNs + (quietIntervals * intervalNs) / (rounds - 1) };
}

/** Updates a key's state after a round. The round is ignored if some node did not respond. */
function afterRound(key: Watched, names: ReadonlyMap<NodeId, string>, nodes: number, nowNs: number): Watched {
  if (names.size < nodes) return key;
  const isSame = [...names].every(([node, name]) => key.names.get(node) === name);
  return {
    ...key,
    names,
    agreed: nodes > 1 && new Set(names.values()).size === 1 ? key.agreed + 1 : 0,
    quietRounds: isSame ? key.quietRounds + 1 : 1,
    quietSinceNs: isSame ? key.quietSinceNs : nowNs,
  };
}

/** A canonical name for a response, ignoring the order of siblings and of unordered lists. */
function canonicalName(output: Json, { isUnordered = false, isExact = false }: FinalRead): string {
  if (isExact) return nameOfValue(output);
  const isSiblings = typeof output === 'object' && output !== null && Object.hasOwn(output, 'values');
  const list = isSiblings ? (output as { readonly values: Json }).values : output;
  if (!Array.isArray(list) || !(isSiblings || isUnordered)) return nameOfValue(output);
  return (list as readonly Json[]).map(nameOfValue).sort().join();
}
