/**
 * What each mistake of the catalogue gets in the base program with a state route, under its model's rubric in the simulator.
 * The fields are those of a unit's mistakes.yaml (harness/grading/units/README.md).
 */
import type { Losses } from '../../../../harness/grading/calibration/expectedLosses.ts';
import type { MeasuredMark } from '../../../../harness/grading/calibration/measuredMark.ts';

type Row = Pick<Losses, 'must'> & Partial<Losses & MeasuredMark>;

/** By model, then by mistake. */
export const catalogueMarks: Readonly<Record<string, Readonly<Record<string, Row>>>> = {
  causal: {
    'never-loads': { must: ['durable'], may: ['faults'] },
    'ignores-causes': { must: ['causes'], may: ['faults'] },
    'last-arrival-wins': { must: ['conflicts'], may: ['faults'] },
    'no-tie-break': { must: ['conflicts'], may: ['faults'] },
    'wall-clock': { must: ['clocks'], may: ['faults'] },
    'ranks-as-text': {
      must: ['newer-wins'],
      may: ['conflicts', 'clocks', 'catches-up', 'durable', 'causes', 'faults'],
    },
    'history-capped': { must: ['catches-up'], may: ['newer-wins', 'durable', 'faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
  crdt: {
    'never-loads': { must: ['durable'], may: ['faults'] },
    'merge-adds': { must: ['once'], may: ['sum', 'catches-up', 'durable', 'faults'] },
    'one-total': { must: ['sum'], mark: 50, loses: { sum: 25, faults: 25 } },
    'sends-once': { must: ['catches-up'], may: ['sum', 'durable', 'faults'] },
    'shares-as-text': { must: ['sum'], may: ['once', 'catches-up', 'durable', 'faults'] },
    'share-wraps': { must: ['sum'], may: ['once', 'catches-up', 'durable', 'faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
  eventual: {
    'never-loads': { must: ['durable'], may: ['faults'] },
    'last-arrival-wins': {
      must: ['newer-wins'],
      may: ['conflicts', 'clocks', 'catches-up', 'durable', 'faults'],
    },
    'no-tie-break': { must: ['conflicts'], may: ['faults'] },
    'wall-clock': { must: ['clocks'], may: ['faults'] },
    'sends-once': { must: ['catches-up'], may: ['conflicts', 'newer-wins', 'durable', 'faults'] },
    'needs-a-peer': { must: ['alone'], may: ['conflicts', 'newer-wins', 'durable', 'faults'] },
    'versions-as-text': {
      must: ['newer-wins'],
      may: ['conflicts', 'clocks', 'catches-up', 'durable', 'faults'],
    },
    'version-wraps': { must: ['newer-wins'], may: ['faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
  'leader-follower': {
    'never-loads': { must: ['durable'], may: ['leader-lost', 'replaced', 'refusals', 'faults'] },
    'leader-reads-locally': { must: ['fresh-reads'], may: ['replaced', 'faults'] },
    'acknowledges-at-once': {
      must: ['majority'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'whole', 'faults'],
    },
    'compares-before-the-log': { must: ['whole'], may: ['faults'] },
    'needs-all': {
      must: ['available'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'majority', 'refusals', 'faults'],
    },
    'keeps-own-log': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'longest-log-wins': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'followers-forget': { must: ['durable'], may: ['leader-lost', 'replaced', 'refusals', 'faults'] },
    'never-fails-over': {
      must: ['available'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'majority', 'refusals', 'faults'],
    },
    'catch-up-capped': { must: ['leader-lost'], may: ['available', 'faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
  quorum: {
    'never-loads': { must: ['durable'], may: ['faults'] },
    'last-arrival-wins': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'no-tie-break': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'reads-locally': { must: ['fresh-reads'], may: ['versions', 'read-repair', 'catches-up', 'faults'] },
    'no-write-back': { must: ['read-repair'], may: ['faults'] },
    'never-repairs': { must: ['read-repair', 'catches-up'], may: ['faults'] },
    'version-from-own-copy': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'one-version-twice': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'greatest-value-wins': {
      must: ['fresh-reads'],
      may: ['versions', 'read-repair', 'catches-up', 'faults'],
    },
    'ignores-failures': { must: ['majority'], may: ['fresh-reads', 'read-repair', 'versions', 'faults'] },
    'needs-all': {
      must: ['available'],
      may: ['fresh-reads', 'majority', 'versions', 'read-repair', 'catches-up', 'faults'],
    },
    'versions-as-text': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'version-wraps': { must: ['versions'], may: ['fresh-reads', 'read-repair', 'faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
  raft: {
    'never-loads': { must: ['durable'], may: ['leader-lost', 'replaced', 'refusals', 'faults'] },
    'leader-reads-locally': { must: ['fresh-reads'], may: ['replaced', 'faults'] },
    'acknowledges-at-once': {
      must: ['majority'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'whole', 'faults'],
    },
    'compares-before-the-log': { must: ['whole'], may: ['faults'] },
    'needs-all': {
      must: ['available'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'majority', 'refusals', 'faults'],
    },
    'votes-twice': { must: ['replaced'], may: ['leader-lost', 'durable', 'faults'] },
    'vote-in-memory': { must: ['replaced'], may: ['leader-lost', 'durable', 'faults'] },
    'counts-late-votes': { must: ['replaced'], may: ['leader-lost', 'durable', 'faults'] },
    'compares-terms-only': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'longer-log-wins': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'fixed-leader': {
      must: ['available'],
      may: ['leader-lost', 'replaced', 'durable', 'fresh-reads', 'majority', 'refusals', 'faults'],
    },
    'follows-old-leader': { must: ['replaced'], may: ['leader-lost', 'durable', 'faults'] },
    'commits-old-terms': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'keeps-conflicts': { must: ['replaced'], may: ['leader-lost', 'durable', 'faults'] },
    'truncates-always': { must: ['leader-lost'], may: ['replaced', 'durable', 'faults'] },
    'truncates-in-memory': { must: ['durable'], may: ['leader-lost', 'replaced', 'faults'] },
    'catch-up-capped': { must: ['leader-lost'], may: ['available', 'faults'] },
    'snapshot-loses-keys': { must: ['durable'], may: ['leader-lost', 'faults'] },
    'journal-capped': { must: ['durable'], may: ['faults'] },
  },
};
