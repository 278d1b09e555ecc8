/**
 * The evidence that a power loss could reach a real program's data. Some writes cannot be undone, such as those outside a
 * node's folder. That is harmless for a log, but would let a store pass that never syncs. Such a file counts as data if
 *
 * - it kept unsynced writes through a power loss, and was then read, or
 * - no node synced any write that Ordeal watched, so that nothing else can be the durable data.
 *
 * The second rule is for the whole cluster, since an application may only log while its database syncs.
 */
import { listed } from '../../checkers/describe.ts';
import type { FaultEvent } from '../../contract/faultEvent.ts';
import type { Gap } from '../../contract/results.ts';

type Count = Extract<FaultEvent, { kind: 'disk-writes' }>;

const namedMax = 3;

/** The gap of a run whose power losses spared the program's data. O(events). */
export function diskGap(events: readonly FaultEvent[]): Gap | undefined {
  const counts = countsIn(events);
  const readBack = filesIn(counts, 'readBack');
  if (readBack.length > 0)
    return gapFor(readBack, 'unsynced writes survived there, and were read afterwards');
  const spared = filesIn(counts, 'spared');
  if (spared.length === 0 || counts.some(({ synced }) => synced > 0)) return undefined;
  return gapFor(spared, 'the program wrote there, and synced nothing that Ordeal could follow');
}

/** What a pass assumes about the files that were spared, if they leave no gap. */
export function diskAssumptions(events: readonly FaultEvent[]): readonly string[] {
  const spared = filesIn(countsIn(events), 'spared');
  if (spared.length === 0 || diskGap(events) !== undefined) return [];
  return [`power loss could not reach ${named(spared)}; a pass assumes that the program keeps no data there`];
}

function countsIn(events: readonly FaultEvent[]): readonly Count[] {
  return events.filter((event) => event.kind === 'disk-writes');
}

function filesIn(counts: readonly Count[], list: 'spared' | 'readBack'): readonly string[] {
  return [...new Set(counts.flatMap((count) => count[list]))];
}

function gapFor(files: readonly string[], evidence: string): Gap {
  const advice =
    "Keep the data in the node's data folder, outside .cache, and write it without mmap or O_DIRECT";
  const text = `power loss could not reach ${named(files)}: ${evidence}. ${advice}`;
  return { code: 'no-fault', text, faults: ['disk'], files };
}

function named(files: readonly string[]): string {
  return listed(files.length > namedMax ? [...files.slice(0, namedMax), 'other files'] : files, 'and');
}
