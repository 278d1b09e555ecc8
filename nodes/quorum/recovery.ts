/** Recovers a node's state from its journal, and compacts the journal. */
import { assertNever } from '../../harness/base/assert.ts';
import { nodeNumber } from '../../harness/base/ids.ts';
import type { CoreInit } from '../kernel/model.ts';
import { Outbox } from '../kernel/outbox.ts';
import { rulesOf } from './bugs.ts';
import { HandoffHints } from './handoffHints.ts';
import { MerkleTree } from './merkle.ts';
import type { JournalRecord, QuorumProtocol } from './messages.ts';
import { parseOptions } from './options.ts';
import { storeInMemory, hintInMemory, type Replica } from './replica.ts';
import { Ring } from './ring.ts';
import { compareVersions } from './timestamps.ts';

/** The journal is compacted once it has at least this many records, and twice as many as it needs. */
const recordsMin = 1000;

export function recover(init: CoreInit<QuorumProtocol>): Replica {
  const { self, peers } = init;
  const nodes = [self, ...peers].sort((left, right) => nodeNumber(left) - nodeNumber(right));
  const options = parseOptions(init.options, nodes.length);
  const comparesTrees = options.antiEntropyInterval > 0 && options.n > 1;
  const commonTree = options.n === nodes.length ? new MerkleTree() : undefined;
  const replica: Replica = {
    self,
    options,
    rules: rulesOf(init.bug),
    ring: new Ring(nodes, options.n, options.regions),
    sendsToSelf: init.deliversToSelf === true,
    out: new Outbox(),
    now: { monotonicMs: 0, wallMs: 0 },
    incarnation: 0,
    versions: new Map(),
    issued: new Map(),
    hints: new HandoffHints(),
    recordCount: init.recovered.length,
    coordinations: new Map(),
    storing: new Map(),
    operationCount: 0,
    lastTick: 0,
    trees: new Map((comparesTrees ? peers : []).map((peer) => [peer, commonTree ?? new MerkleTree()])),
    commonTree,
    leaves: new Map(),
    comparisons: 0,
    changes: [],
  };
  for (const record of init.recovered) replay(replica, record);
  // Discard the timers set during replay. `onStart` sets them.
  replica.out.drain();
  replica.changes = recoveredChanges(replica);
  return replica;
}

function replay(replica: Replica, record: JournalRecord): void {
  const { versions, issued } = replica;
  switch (record.type) {
    case 'incarnation':
      replica.incarnation = Math.max(replica.incarnation, record.number);
      return;
    case 'version':
      if (compareVersions(record.version, versions.get(record.key) ?? null) > 0)
        storeInMemory(replica, record.key, record.version);
      for (const node of record.missing ?? []) hintInMemory(replica, node, record.key, record.version);
      return;
    case 'issued':
      issued.set(record.key, record.timestamp);
      return;
    case 'hint':
      for (const node of record.nodes) hintInMemory(replica, node, record.key, record.version);
      return;
    default:
      assertNever(record);
  }
}

/** The recovered state, expressed as changes for the invariants. */
function recoveredChanges({ versions, hints }: Replica): Replica['changes'] {
  return [
    ...[...versions].map(([key, { timestamp }]) => ({ type: 'stored', key, timestamp }) as const),
    ...hints
      .entries()
      .map(
        ({ node, key, version }) => ({ type: 'hinted', node, key, timestamp: version.timestamp }) as const,
      ),
  ];
}

/** Compacts the journal once at least half of its records are obsolete. Amortised O(1) per record. */
export function maybeCompact(replica: Replica): void {
  const { versions, issued, hints, recordCount } = replica;
  if (recordCount < recordsMin) return;
  if (recordCount < 2 * (versions.size + issued.size + hints.size)) return;
  const records = compactedJournal(replica);
  replica.recordCount = records.length;
  replica.out.compact(records);
  replica.out.probe('journal-compacted');
}

function compactedJournal({ incarnation, versions, issued, hints }: Replica): JournalRecord[] {
  return [
    { type: 'incarnation', number: incarnation },
    ...[...versions].map(([key, version]): JournalRecord => ({ type: 'version', key, version })),
    ...[...issued].map(([key, timestamp]): JournalRecord => ({ type: 'issued', key, timestamp })),
    ...hints
      .entries()
      .map(({ node, key, version }): JournalRecord => ({ type: 'hint', nodes: [node], key, version })),
  ];
}
