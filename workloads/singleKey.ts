/**
 * Shared code for single-key workloads: how threads share keys, when keys are retired, and which keys get final
 * reads.
 */
import {
  delay,
  inVisits,
  limit,
  perKeyGroups,
  repeat,
  untilOk,
  type Generator,
  type GeneratorContext,
} from '../harness/generator/index.ts';
import type { UsedKey, WorkloadOptions } from '../harness/generator/workload.ts';
import { settlingReads, type FinalRead } from './settlingReads.ts';

/**
 * Every crashed operation stays open forever and doubles the cost of checking its key, so a key is retired after this
 * many. Operations in flight at that point may add a few more.
 */
export const crashesMax = 8;

/** The keys of a workload, and the operations on each. */
export interface KeyedWork {
  /** The name of key number `index`. */
  readonly key: (index: number) => string;
  /** An endless generator of operations on a key. */
  readonly generator: (onlyReads: OnlyReads, key: string) => Generator;
  /** A key is retired after about this many operations, so that checking it stays cheap. */
  readonly operationsMax: number;
  /** How a key is read. */
  readonly read?: FinalRead;
  /** For a service with a single unnamed object: its name in the history. It is never retired. */
  readonly onlyKey?: string | null;
}

/**
 * At the default rate, replicas that sync at least this often do so several times while a key is in use. With a
 * longer interval, the workload would move on before a key had been replicated.
 */
const fastSyncMaxMs = 1000;

/** The sync interval, if it is so long that workloads must wait for it. Otherwise null. */
export function slowSyncMs({ converges }: Pick<WorkloadOptions, 'converges'>): number | null {
  return converges !== undefined && converges.intervalMs > fastSyncMaxMs ? converges.intervalMs : null;
}

/**
 * Assigns each key to a group of threads. If replicas sync rarely, each key is set aside and revisited later, and all
 * threads write so that every node has something to replicate.
 */
export function onKeys(work: KeyedWork, options: WorkloadOptions): Generator {
  const { key, generator, operationsMax, read = plainRead, onlyKey = null } = work;
  if (onlyKey !== null)
    return perKeyGroups({
      groups: 1,
      key: (index) => (index === 0 ? onlyKey : null),
      generator: () => generator(readersOf(0), onlyKey),
    });
  const exchangeMs = slowSyncMs(options);
  const visited = (name: string, exchangeMs: number): Generator =>
    inVisits({ exchangeMs, look: { f: read.f, value: read.value(name) } }, generator(noReaders, name));
  return perKeyGroups({
    groups: groupsOf(options),
    key,
    generator: (name, index) =>
      exchangeMs === null ? generator(readersOf(index), name) : visited(name, exchangeMs),
    operationsMax,
    crashesMax,
    retiresSpared: true,
    suspendsKeys: exchangeMs !== null,
  });
}

/**
 * The number of keys in use at a time. A group has about one thread per node, and at least three if available, so
 * that racing clients access every key at every node. However, there are always at least two keys if each can get two
 * threads.
 */
export function groupsOf({ nodes, concurrency }: WorkloadOptions): number {
  const severalIfPossible = Math.min(2, Math.floor(concurrency / 2));
  return Math.max(1, severalIfPossible, Math.floor(concurrency / Math.max(3, nodes)));
}

/** Whether a thread only reads a key. */
export type OnlyReads = (thread: number, context: GeneratorContext) => boolean;

const noReaders: OnlyReads = () => false;

/**
 * Makes a third of the group's threads read-only, with a different third for each key. A reader never blocks in a
 * write, so it keeps querying a partitioned node, which is where stale reads come from.
 */
function readersOf(index: number): OnlyReads {
  return (thread, { threads }) => {
    const position = (threads.indexOf(thread) + index) % threads.length;
    return position < Math.floor(threads.length / 3);
  };
}

/** Maximum number of keys that get a final read, and of spared keys in addition. */
const finalKeysMax = 400;
/** The most recent keys are always included, since they would reveal writes lost during the last faults. */
const finalLastKeys = 100;
/** Maximum number of attempts per final read. */
export const finalAttempts = 20;
export const finalRetryMs = 250;

const plainRead: FinalRead = { f: 'read', value: () => null };

/**
 * Reads each key until one read succeeds, to reveal lost writes however late they were lost. A long-retired key can
 * lose its value to a bad snapshot or a truncated log, so old keys are read too: all of them, or a sample spread
 * evenly over the run.
 */
export function finalReads(
  keys: readonly UsedKey[],
  options: WorkloadOptions,
  read: FinalRead = plainRead,
): Generator {
  const { concurrency, converges, stretch = 1 } = options;
  // Read all keys. For a skipped key, reads made before the nodes could converge would count as final.
  if (converges !== undefined) return settlingReads(keys, options, converges, read);
  const chosen = finalKeys(keys);
  return perKeyGroups({
    groups: concurrency,
    key: (index) => chosen[index]?.key ?? null,
    generator: (key) =>
      untilOk(
        limit(finalAttempts, delay(finalRetryMs * stretch, repeat({ f: read.f, value: read.value(key) }))),
      ),
  });
}

/** The keys to read at the end, in order of use: a sample, and those that were spared for this purpose. */
export function finalKeys(keys: readonly UsedKey[]): readonly UsedKey[] {
  const spared = keys.filter(({ isSpared }) => isSpared === true);
  const chosen = new Set([keys, spared].flatMap((some) => sampled(some, finalKeysMax, finalLastKeys)));
  return keys.filter((key) => chosen.has(key));
}

/** At most `max` keys, in their original order: the `last` most recent ones and an even sample of the rest. */
function sampled<Key>(keys: readonly Key[], max: number, last: number): readonly Key[] {
  if (keys.length <= max) return keys;
  const older = keys.slice(0, -last);
  const positions = Array.from({ length: max - last }, (_, at) =>
    Math.floor((at * older.length) / (max - last)),
  );
  return [...older.filter((_, at) => positions.includes(at)), ...keys.slice(-last)];
}
