/**
 * The protocol's decisions, each a small named function. The core makes these decisions only through the rules, so a
 * planted bug (bugs.ts) just overrides a rule.
 */
import type { ErrorName } from '../../harness/contract/errors.ts';
import type { NodeId } from '../../harness/base/ids.ts';
import type { JournalRecord, Version } from './messages.ts';
import { compareVersions } from './timestamps.ts';

/** The inputs for deciding whether a quorum is reached. */
export interface QuorumProgress {
  /** The nodes that have responded, including duplicates. */
  readonly answered: readonly NodeId[];
  readonly replicas: number;
  /** The number of replicas that have not responded within `patienceMs`. */
  readonly silent: number;
  /** Whether hints are kept for the silent replicas. */
  readonly areHinted: boolean;
}

export interface Rules {
  /** The record to persist before a version is acknowledged or sent. Null persists nothing. */
  versionRecord(record: JournalRecord): JournalRecord | null;
  /** Dynamo §4.6: hints survive a crash of the node that keeps them. */
  journalsHints: boolean;
  /** Last writer wins: whether the offered version replaces the stored one. */
  replaces(offered: Version, held: Version | null, isHandoff: boolean): boolean;
  /** Lynch & Shvartsman: a writer first queries a quorum for the highest timestamp. */
  queriesHighest: boolean;
  /** ABD write-back: a read responds only once a write quorum holds the version that it returns. */
  awaitsRepair: boolean;
  /** The number of responses that count towards the quorum. */
  count(reached: QuorumProgress): number;
  /** The number of responses required. */
  needed(quorum: number, reached: QuorumProgress): number;
  /** The error for an issued write that missed its quorum. It is indefinite, as the write may still take effect. */
  outcomeOfIssued: Extract<ErrorName, 'timeout' | 'temporarily-unavailable'>;
  /** Dynamo §4.7: which of the differing subtrees to descend into. */
  differing(positions: readonly number[]): readonly number[];
}

export const correctRules: Rules = {
  versionRecord: (record) => record,
  journalsHints: true,
  replaces: (offered, held) => compareVersions(offered, held) > 0,
  queriesHighest: true,
  awaitsRepair: true,
  // Count distinct nodes, because messages may be duplicated or retried.
  count: ({ answered }) => new Set(answered).size,
  needed: (quorum) => quorum,
  outcomeOfIssued: 'timeout',
  differing: (positions) => positions,
};
