/**
 * The textbook ways in which quorums fail to be linearizable, as scripts of two or three operations. A script is only a
 * guess: it counts once the checker has found the violation in its run.
 */
import { quorumsOf } from '../../../nodes/quorum/levels.ts';
import { parseOptions, type QuorumOptions } from '../../../nodes/quorum/options.ts';
import { Ring } from '../../../nodes/quorum/ring.ts';
import { nodeIds, type NodeId } from '../../base/ids.ts';
import type { RunConfig } from '../../contract/config.ts';
import type { Needs } from '../../contract/redundancy.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { ScriptedOperation } from '../../generator/script.ts';

type Fault = Omit<ScheduleEntry, 'id' | 'seed'>;

export interface Script {
  readonly faults: readonly Fault[];
  /** Each waits for the previous one of its thread. */
  readonly operations: readonly ScriptedOperation[];
}

export const scriptMs = 600;
const key = 'x';
/** When the first operation begins. The first faults are in place by then. */
const startMs = 10;

export function scriptsFor(config: Pick<RunConfig, 'options' | 'nodes'>): readonly Script[] {
  const options = parseOptions(config.options, config.nodes);
  const nodes = nodeIds(config.nodes);
  const holders = new Ring(nodes, options.n, options.regions).replicas(key);
  const replicas = nodes.filter((node) => holders.includes(node));
  return [
    ...missedWrite(options, replicas),
    ...(options.timestamps === 'wall' ? slowClock(nodes) : []),
    ...(options.readRepair === 'sync' ? [] : newThenOld(replicas)),
  ];
}

/** A read asks only replicas that a completed write has not reached yet. */
function missedWrite(options: QuorumOptions, replicas: readonly NodeId[]): readonly Script[] {
  for (const writer of replicas)
    for (const reader of without(replicas, [writer]).toReversed()) {
      const { write: writeNeeds } = quorumsOf(options, { replicas, coordinator: writer });
      const { read: readNeeds } = quorumsOf(options, { replicas, coordinator: reader });
      const others = without(replicas, [writer, reader]);
      // The write takes the replicas that the read would choose last.
      const spared = quorumAmong(readNeeds, [reader, ...others.toReversed()]) ?? [];
      const written = quorumAmong(writeNeeds, [
        writer,
        ...without(others, spared),
        ...without(spared, [reader]),
      ]);
      if (written === null) continue;
      const missed = without(replicas, written);
      if (quorumAmong(readNeeds, missed) === null) continue;
      // A partition would also stop the query with which a write may begin.
      const delayMs = Math.min(100, options.requestTimeoutMs / 2);
      return [{ faults: [delay(written, missed, delayMs)], operations: [write(writer, 1), read(reader)] }];
    }
  return [];
}

/** The later of two writes gets the earlier timestamp. */
function slowClock([first, second]: readonly NodeId[]): readonly Script[] {
  if (first === undefined || second === undefined) return [];
  const params = { nodes: [second], offsetMs: -500 };
  return [
    {
      faults: [{ fault: 'clock', atMs: 0, durationMs: scriptMs, params }],
      operations: [write(first, 1), write(second, 2), read(first)],
    },
  ];
}

/**
 * A write reaches only its coordinator. One read sees it there, and the next does not. If the coordinator has to query
 * others, late responses leave time to lose what it sends next: first the write, and then the read's repair.
 */
function newThenOld([writer, ...others]: readonly NodeId[]): readonly Script[] {
  const reader = others.at(-1);
  if (writer === undefined || reader === undefined) return [];
  // Between the coordinator's retries, which come 100 and 200 ms after the write began.
  const readMs = 140;
  const reads = [read(writer), read(reader)].map((op) => ({ ...op, thread: 1, atUs: readMs * 1000 }));
  const operations = [write(writer, 1), ...reads];
  const lose = (atMs: number, untilMs: number): Fault => ({
    fault: 'partition',
    atMs,
    durationMs: untilMs - atMs,
    params: { from: [writer], to: others, mode: 'drop' },
  });
  return [
    { faults: [lose(0, scriptMs)], operations },
    {
      faults: [delay(others, [writer], 60), lose(startMs + 30, readMs - 10), lose(readMs + 30, scriptMs)],
      operations,
    },
  ];
}

/** The first nodes that meet the needs, or null if there are too few. */
function quorumAmong(needs: Needs, nodes: readonly NodeId[]): readonly NodeId[] | null {
  const chosen: NodeId[] = [];
  for (const { count, of } of needs) {
    const members = nodes.filter((node) => of.includes(node));
    if (members.length < count) return null;
    chosen.push(...members.slice(0, count));
  }
  return chosen;
}

function without(nodes: readonly NodeId[], excluded: readonly NodeId[]): readonly NodeId[] {
  return nodes.filter((node) => !excluded.includes(node));
}

function delay(from: readonly NodeId[], to: readonly NodeId[], delayMs: number): Fault {
  return { fault: 'slow', atMs: 0, durationMs: scriptMs, params: { from, to, delayMs } };
}

function write(node: NodeId, value: number): ScriptedOperation {
  return { f: 'write', key, value, node, thread: 0, atUs: startMs * 1000 };
}

function read(node: NodeId): ScriptedOperation {
  return { f: 'read', key, value: null, node, thread: 0, atUs: startMs * 1000 };
}
