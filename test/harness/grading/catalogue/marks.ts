/**
 * What each mistake of the catalogue gets in the base program with a state route, under its model's rubric in the simulator.
 * The fields `must`, `mark` and `loses` are those of a unit's mistakes.yaml (harness/grading/units/README.md).
 */
import type { Losses } from '../../../../harness/grading/calibration/expectedLosses.ts';
import type { MeasuredMark } from '../../../../harness/grading/calibration/measuredMark.ts';

type Row = Pick<Losses, 'must'> & Partial<MeasuredMark>;

/** By model, then by mistake. */
export const catalogueMarks: Readonly<Record<string, Readonly<Record<string, Row>>>> = {
  causal: {
    'never-loads': { must: ['durable'], mark: 95, loses: { durable: 5 } },
    'ignores-causes': { must: ['causes'], mark: 90, loses: { causes: 10 } },
    'last-arrival-wins': { must: ['conflicts'], mark: 75, loses: { conflicts: 15, faults: 10 } },
    'no-tie-break': { must: ['conflicts'], mark: 75, loses: { conflicts: 15, faults: 10 } },
    'wall-clock': { must: ['clocks'], mark: 90, loses: { clocks: 10 } },
    'ranks-as-text': { must: ['newer-wins'], mark: 65, loses: { causes: 10, 'newer-wins': 15, faults: 10 } },
    'history-capped': {
      must: ['catches-up'],
      mark: 65,
      loses: { 'catches-up': 15, 'newer-wins': 15, durable: 5 },
    },
    'journal-capped': { must: ['durable'], mark: 95, loses: { durable: 5 } },
  },
  crdt: {
    'never-loads': { must: ['durable'], mark: 75, loses: { durable: 25 } },
    'merge-adds': {
      must: ['once'],
      mark: 10,
      loses: { sum: 25, once: 5, 'catches-up': 10, durable: 25, faults: 25 },
    },
    'one-total': { must: ['sum'], mark: 50, loses: { sum: 25, faults: 25 } },
    'sends-once': {
      must: ['catches-up'],
      mark: 15,
      loses: { sum: 25, 'catches-up': 10, durable: 25, faults: 25 },
    },
    'shares-as-text': { must: ['sum'], mark: 50, loses: { sum: 25, faults: 25 } },
    'share-wraps': { must: ['sum'], mark: 50, loses: { sum: 25, durable: 25 } },
    'journal-capped': { must: ['durable'], mark: 75, loses: { durable: 25 } },
  },
  eventual: {
    'never-loads': { must: ['durable'], mark: 90, loses: { durable: 10 } },
    'last-arrival-wins': {
      must: ['newer-wins'],
      mark: 35,
      loses: { 'catches-up': 15, 'newer-wins': 15, clocks: 10, durable: 10, faults: 15 },
    },
    'no-tie-break': { must: ['conflicts'], mark: 70, loses: { conflicts: 15, faults: 15 } },
    'wall-clock': { must: ['clocks'], mark: 90, loses: { clocks: 10 } },
    'sends-once': {
      must: ['catches-up'],
      mark: 30,
      loses: { 'catches-up': 15, conflicts: 15, 'newer-wins': 15, durable: 10, faults: 15 },
    },
    'needs-a-peer': {
      must: ['alone'],
      mark: 50,
      loses: { alone: 10, conflicts: 15, 'newer-wins': 15, durable: 10 },
    },
    'versions-as-text': { must: ['newer-wins'], mark: 85, loses: { 'newer-wins': 15 } },
    'version-wraps': { must: ['newer-wins'], mark: 85, loses: { 'newer-wins': 15 } },
    'journal-capped': { must: ['durable'], mark: 90, loses: { durable: 10 } },
  },
  'leader-follower': {
    'never-loads': { must: ['durable'], mark: 80, loses: { 'leader-lost': 5, replaced: 5, durable: 10 } },
    'leader-reads-locally': {
      must: ['fresh-reads'],
      mark: 60,
      loses: { 'fresh-reads': 20, replaced: 5, faults: 15 },
    },
    'acknowledges-at-once': {
      must: ['majority'],
      mark: 60,
      loses: { majority: 15, 'leader-lost': 5, replaced: 5, faults: 15 },
    },
    'compares-before-the-log': { must: ['whole'], mark: 80, loses: { whole: 5, faults: 15 } },
    'needs-all': {
      must: ['available'],
      mark: 20,
      loses: {
        'fresh-reads': 20,
        majority: 15,
        available: 10,
        'leader-lost': 5,
        replaced: 5,
        durable: 10,
        faults: 15,
      },
    },
    'keeps-own-log': {
      must: ['leader-lost'],
      mark: 65,
      loses: { majority: 15, 'leader-lost': 5, faults: 15 },
    },
    'longest-log-wins': { must: ['leader-lost'], mark: 80, loses: { 'leader-lost': 5, faults: 15 } },
    'followers-forget': { must: ['durable'], mark: 85, loses: { 'leader-lost': 5, durable: 10 } },
    'never-fails-over': {
      must: ['available'],
      mark: 26,
      loses: {
        'fresh-reads': 20,
        majority: 15,
        available: 4,
        'leader-lost': 5,
        replaced: 5,
        durable: 10,
        faults: 15,
      },
    },
    'catch-up-capped': { must: ['leader-lost'], mark: 85, loses: { 'leader-lost': 5, durable: 10 } },
    'journal-capped': { must: ['durable'], mark: 90, loses: { durable: 10 } },
  },
  quorum: {
    'never-loads': { must: ['durable'], mark: 90, loses: { durable: 10 } },
    'last-arrival-wins': { must: ['versions'], mark: 75, loses: { versions: 10, faults: 15 } },
    'no-tie-break': { must: ['versions'], mark: 70, loses: { versions: 10, 'read-repair': 5, faults: 15 } },
    'reads-locally': {
      must: ['fresh-reads'],
      mark: 50,
      loses: { 'fresh-reads': 20, versions: 10, 'read-repair': 5, faults: 15 },
    },
    'no-write-back': { must: ['read-repair'], mark: 85, loses: { 'read-repair': 5, faults: 10 } },
    'never-repairs': {
      must: ['read-repair', 'catches-up'],
      mark: 80,
      loses: { 'read-repair': 5, 'catches-up': 5, faults: 10 },
    },
    'version-from-own-copy': { must: ['versions'], mark: 90, loses: { versions: 10 } },
    'one-version-twice': { must: ['versions'], mark: 75, loses: { versions: 10, faults: 15 } },
    'greatest-value-wins': { must: ['fresh-reads'], mark: 80, loses: { 'fresh-reads': 20 } },
    'ignores-failures': {
      must: ['majority'],
      mark: 45,
      loses: { 'fresh-reads': 20, majority: 15, 'read-repair': 5, faults: 15 },
    },
    'needs-all': {
      must: ['available'],
      mark: 40,
      loses: { 'fresh-reads': 20, majority: 15, available: 10, versions: 10, 'catches-up': 5 },
    },
    'versions-as-text': { must: ['versions'], mark: 90, loses: { versions: 10 } },
    'version-wraps': { must: ['versions'], mark: 90, loses: { versions: 10 } },
    'journal-capped': { must: ['durable'], mark: 90, loses: { durable: 10 } },
  },
  raft: {
    'never-loads': { must: ['durable'], mark: 80, loses: { 'leader-lost': 5, replaced: 5, durable: 10 } },
    'leader-reads-locally': {
      must: ['fresh-reads'],
      mark: 60,
      loses: { 'fresh-reads': 20, replaced: 5, faults: 15 },
    },
    'acknowledges-at-once': {
      must: ['majority'],
      mark: 50,
      loses: { majority: 15, 'leader-lost': 5, replaced: 5, durable: 10, faults: 15 },
    },
    'compares-before-the-log': { must: ['whole'], mark: 80, loses: { whole: 5, faults: 15 } },
    'needs-all': {
      must: ['available'],
      mark: 20,
      loses: {
        'fresh-reads': 20,
        majority: 15,
        available: 10,
        'leader-lost': 5,
        replaced: 5,
        durable: 10,
        faults: 15,
      },
    },
    'votes-twice': { must: ['replaced'], mark: 80, loses: { replaced: 5, faults: 15 } },
    'vote-in-memory': { must: ['replaced'], mark: 95, loses: { replaced: 5 } },
    'counts-late-votes': { must: ['replaced'], mark: 95, loses: { replaced: 5 } },
    'compares-terms-only': {
      must: ['leader-lost'],
      mark: 70,
      loses: { 'leader-lost': 5, durable: 10, faults: 15 },
    },
    'longer-log-wins': {
      must: ['leader-lost'],
      mark: 75,
      loses: { 'leader-lost': 5, replaced: 5, faults: 15 },
    },
    'fixed-leader': {
      must: ['available'],
      mark: 26,
      loses: {
        'fresh-reads': 20,
        majority: 15,
        available: 4,
        'leader-lost': 5,
        replaced: 5,
        durable: 10,
        faults: 15,
      },
    },
    'follows-old-leader': {
      must: ['replaced'],
      mark: 75,
      loses: { 'leader-lost': 5, replaced: 5, faults: 15 },
    },
    'commits-old-terms': { must: ['leader-lost'], mark: 80, loses: { 'leader-lost': 5, faults: 15 } },
    'keeps-conflicts': {
      must: ['replaced'],
      mark: 50,
      loses: { majority: 15, 'leader-lost': 5, replaced: 5, durable: 10, faults: 15 },
    },
    'truncates-always': { must: ['leader-lost'], mark: 95, loses: { 'leader-lost': 5 } },
    'truncates-in-memory': { must: ['durable'], mark: 90, loses: { durable: 10 } },
    'catch-up-capped': { must: ['leader-lost'], mark: 95, loses: { 'leader-lost': 5 } },
    'snapshot-loses-keys': {
      must: ['durable'],
      mark: 65,
      loses: { 'fresh-reads': 20, 'leader-lost': 5, durable: 10 },
    },
    'journal-capped': { must: ['durable'], mark: 90, loses: { durable: 10 } },
  },
};
