/**
 * The evidence that a power loss could reach a real program's data. Some writes cannot be undone, such as those outside a
 * node's folder. That is harmless for a log, but would let a store pass that never syncs. Such a file counts as data if
 *
 * - it kept unsynced writes through a power loss, and was then read,
 * - it may have kept such writes where Ordeal cannot follow them, as in a mapping, or
 * - no node synced any write that Ordeal watched, so that nothing else can be the durable data.
 *
 * The last rule is for the whole cluster, since an application may only log while its database syncs.
 */
import type { FaultEvent } from '../../contract/faultEvent.ts';
import { listOf, message, withCoded, type Phrase } from '../../contract/messages/index.ts';
import type { Gap } from '../../contract/results.ts';

type Count = Extract<FaultEvent, { kind: 'disk-writes' }>;

const namedMax = 3;

/** The gap of a run whose power losses spared the program's data. O(events). */
export function diskGap(events: readonly FaultEvent[]): Gap | undefined {
  const counts = countsIn(events);
  const readBack = filesIn(counts, 'readBack');
  if (readBack.length > 0) return gapFor(readBack, message('unsynced-survived'));
  const spared = filesIn(counts, 'spared');
  if (spared.length > 0 && counts.every(({ synced }) => synced === 0))
    return gapFor(spared, message('nothing-synced'));
  const unseen = filesIn(counts, 'unseen');
  return unseen.length > 0 ? gapFor(unseen, message('writes-unseen')) : undefined;
}

function countsIn(events: readonly FaultEvent[]): readonly Count[] {
  return events.filter((event) => event.kind === 'disk-writes');
}

function filesIn(counts: readonly Count[], list: 'spared' | 'readBack' | 'unseen'): readonly string[] {
  return [...new Set(counts.flatMap((count) => count[list]))];
}

function gapFor(files: readonly string[], evidence: Phrase): Gap {
  const advice = message('keep-data-inside');
  const text = message('data-unreached', { files: named(files), evidence, advice });
  return withCoded({ code: 'no-fault', text, faults: ['disk'], files });
}

function named(files: readonly string[]): Phrase {
  return listOf(
    files.length > namedMax ? [...files.slice(0, namedMax), message('other-files')] : files,
    'and',
  );
}
