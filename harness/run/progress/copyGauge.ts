/**
 * Finds a node that is behind by what it serves or logs, for a system that shows no commit index. Each register is read at
 * every node, outside the history. A node is behind if it has an overwritten value and another has not, or if it no longer
 * serves the reads that other followers serve. Where only the leader serves them, nothing can be told.
 */
import type { NodeId } from '../../base/ids.ts';
import type { Json } from '../../base/json.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import { listOf, message, type Phrase } from '../../contract/messages/index.ts';
import { describeValue, nameOfValue } from '../../specs/describe.ts';
import { casRegister } from '../../specs/register.ts';
import { askEach } from '../actions.ts';
import type { FinishedRun } from '../followUp.ts';
import type { Waits } from '../waits.ts';
import type { Gauge, Lag } from './lag.ts';
import { overwrittenValues } from './overwrittenValues.ts';

/** The values of the nodes that served a read. */
type Copies = ReadonlyMap<NodeId, Json>;
type Finding = Pick<Lag, 'node' | 'position' | 'detail'>;

const keysMax = 100;
/** A follower may have to wait for its leader's next message. */
const pacesPerRead = 4;

/** Called if copies cannot be compared. `why` is absent if they never could. */
export type OnBlind = (why?: Phrase) => void;

/** Undefined if it does not apply. A check of convergence has compared the replicas already. */
export function copyGauge(run: FinishedRun, onBlind: OnBlind): Gauge | undefined {
  const { history, workload, roster, levels } = run;
  if (levels.includes('convergence')) return undefined;
  if (workload.spec !== casRegister.name || roster.isProxied) {
    onBlind();
    return undefined;
  }
  return gaugeOf(run, overwrittenValues(history), onBlind);
}

/** Finds a node that lacks the only write of a key, once other copies have been compared. */
export function newKeyGauge(run: FinishedRun, key: string): Gauge {
  const onBlind = (): void => void run.progress.caveats.push(readsFailed(run, key));
  return gaugeOf(run, new Map([[key, new Set([nameOfValue(null)])]]), onBlind);
}

function gaugeOf(
  run: FinishedRun,
  overwrittenByKey: ReadonlyMap<string, ReadonlySet<string>>,
  onBlind: OnBlind,
): Gauge {
  const { history, roster, progress } = run;
  const unchecked = [...overwrittenByKey].slice(-keysMax);
  const successes = history.filter(({ type }) => type === 'ok');
  const readers = roster.nodes.filter((one) => successes.some(({ f, node }) => f === 'read' && node === one));
  let { nodes } = roster;
  let hasCompared = false;
  return function* (pauseMs) {
    yield* progress.watch.until(() => false, pauseMs);
    for (; unchecked.length > 0; unchecked.pop()) {
      const [key, overwritten] = unchecked.at(-1)!;
      const copies = yield* copiesOf(run, nodes, key);
      if (copies.size < 2) {
        onBlind(hasCompared ? readsFailed(run, key) : undefined);
        return undefined;
      }
      hasCompared = true;
      // A node that has never served a read need not. A fixed leader has nobody to catch up with.
      const unread = nodes.filter((node) => !copies.has(node) && !readers.includes(node));
      nodes = nodes.filter((node) => !unread.includes(node));
      for (const node of unread)
        if (node !== run.fixedLeader) progress.caveats.push(message('catch-up-no-reads', { node }));
      const finding = staleCopy(key, copies, overwritten) ?? missingCopy(key, copies, nodes);
      // Reads may go through the log too.
      if (finding !== undefined) return { ...finding, entries: successes.length, isProven: true };
    }
    return undefined;
  };
}

function readTimeoutMs({ timings, progress }: FinishedRun): number {
  return Math.max(timings.attemptTimeoutMs, pacesPerRead * progress.paceMs);
}

function readsFailed(run: FinishedRun, key: string): Phrase {
  return message('catch-up-reads-failed', { key, seconds: Math.ceil(readTimeoutMs(run) / 1000) });
}

function* copiesOf(run: FinishedRun, nodes: readonly NodeId[], key: string): Waits<Copies> {
  const { profile } = run;
  const action = { kind: 'read', key } as const;
  const request = { ...toWire(profile, action), isOfOwnCopy: true } as const;
  const outcomes = yield* askEach(run, nodes, request, readTimeoutMs(run));
  const copies = new Map<NodeId, Json>();
  for (const node of nodes) {
    const attempt = attemptOutcome(profile, action, outcomes.get(node) ?? { kind: 'timeout' });
    if (attempt.kind === 'ok') copies.set(node, attempt.result);
  }
  return copies;
}

function staleCopy(key: string, copies: Copies, overwritten: ReadonlySet<string>): Finding | undefined {
  const stale = [...copies].find(([, value]) => overwritten.has(nameOfValue(value)));
  const current = [...copies].find(([, value]) => !overwritten.has(nameOfValue(value)));
  if (stale === undefined || current === undefined) return undefined;
  const [node, value] = [stale[0], describeValue(stale[1])];
  const detail = message('copy-behind', {
    key,
    value,
    otherNode: current[0],
    otherValue: describeValue(current[1]),
  });
  return { node, position: `${key} ${node} ${value}`, detail };
}

function missingCopy(key: string, copies: Copies, nodes: readonly NodeId[]): Finding | undefined {
  const node = nodes.find((one) => !copies.has(one));
  if (node === undefined) return undefined;
  const detail = message('copy-not-served', { key, others: listOf([...copies.keys()], 'and') });
  return { node, position: `${key} ${node}`, detail };
}
