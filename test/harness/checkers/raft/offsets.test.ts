/** Which readings each sign in the samples leaves. readings.test.ts has the verdicts on whole runs. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../../harness/base/ids.ts';
import { read, readingsOf, type Shown } from '../../../../harness/checkers/raft/readings.ts';
import { Terms } from '../../../../harness/checkers/raft/terms.ts';

/** A leader with this many entries. */
function shown(commit: number | undefined, entries: number, more: Partial<Shown> = {}): Shown {
  const sample = { node: nodeId(1), life: 0, askedNs: 0, timeNs: 0, isAtomic: true };
  const log = {
    terms: Terms.of(Array<number>(entries).fill(1), 1),
    logFrom: undefined,
    hasPlaceholder: false,
  };
  return { ...sample, ...log, role: 'leader', term: 1, votedFor: undefined, commit, ...more };
}

const padded = { hasPlaceholder: true };
const follows = { role: 'follower' } as const;

describe('the offsets of a commit index', () => {
  const rows: Record<string, readonly [samples: Shown[], fitting: number[], possible?: number[]]> = {
    'starts at 0 and reaches the end of the log': [[shown(0, 0), shown(2, 2)], [0]],
    'starts at -1 and stays one short': [[shown(-1, 0), shown(1, 2)], [1]],
    'starts at 1 and goes one beyond': [[shown(1, 0), shown(3, 2)], [-1]],
    'starts at 0 and stays short': [
      [shown(0, 0), shown(1, 5)],
      [0, 1],
    ],
    'starts at 1 and stays short': [
      [shown(1, 0), shown(1, 2)],
      [-1, 0, 1],
    ],
    'starts at 0 and goes beyond': [[shown(0, 0), shown(1, 0), shown(3, 2)], [0]],
    'is first seen at 1, with an entry': [[shown(1, 1), shown(2, 0, follows)], [0]],
    'is first seen beyond the log': [[shown(3, 2)], [0], [-1]],
    'is seen only after a snapshot': [[shown(6, 2, { logFrom: 5 })], [0], [-1]],
    'is never shown': [[shown(undefined, 2)], [0]],
    'is missing from one sample': [
      [shown(undefined, 2), shown(1, 2)],
      [0, 1],
    ],
    'counts a placeholder that comes with the first entry': [
      [shown(0, 0), shown(3, 2, padded)],
      [-1, 0],
    ],
    'goes beyond, but only some logs have a placeholder': [[shown(0, 1), shown(3, 2, padded)], [0]],
    'counts a placeholder only at a follower': [
      [shown(3, 2, { ...padded, ...follows }), shown(0, 2, padded)],
      [0, 1],
      [-1],
    ],
    'may start at a placeholder with index 1': [
      [shown(2, 2), shown(2, 2, { ...padded, logFrom: 2 })],
      [0],
      [-1],
    ],
    'starts below a placeholder with index 1': [[shown(0, 1, { ...padded, logFrom: 2 })], [0, 1]],
    'follows a placeholder with index 0': [[shown(2, 2, { ...padded, logFrom: 1 })], [0]],
    'reaches the end only at a follower': [
      [shown(2, 2, follows), shown(2, 3)],
      [0, 1],
    ],
    "reaches the end in a follower's last sample": [[shown(1, 2), shown(2, 2, follows)], [0]],
    'reaches the end at a node without a role': [[shown(2, 2, { role: undefined }), shown(2, 3)], [0]],
  };
  for (const [name, [samples, fitting, possible = []]] of Object.entries(rows))
    it(`are ${fitting.join(', ')} if it ${name}`, () => {
      const found = readingsOf(samples);
      const offsets = [found.fitting, found.possible].map((all) => [
        ...new Set(all.map((one) => one.commitOffset)),
      ]);
      assert.deepEqual(offsets, [fitting, possible]);
    });
});

describe('the offsets of the start of a log', () => {
  const whole = (logFrom?: number): Shown => shown(2, 2, { logFrom });
  /** It has the entries 5 and 6. */
  const compacted = (logFrom: number, more?: Partial<Shown>): Shown => shown(6, 2, { logFrom, ...more });
  const rows: Record<string, readonly [samples: Shown[], offsets: number[]]> = {
    'is never shown': [[whole()], [0]],
    'is always 0': [[whole(0), shown(2, 0, { terms: undefined, logFrom: 7 })], [1]],
    'counts from 1': [[whole(1), compacted(5)], [0]],
    'counts from 0': [[whole(0), compacted(4)], [1]],
    'counts from -1': [[whole(-1), compacted(3)], [2]],
    'counts from 0, and is sometimes omitted': [[whole(), whole(0), compacted(4)], [1]],
    'counts from 1, and a log ends short': [[whole(1), compacted(3)], [0]],
    'may come after a repeated entry': [
      [whole(1), compacted(6)],
      [-1, 0],
    ],
    'is omitted until a snapshot': [[whole(), compacted(5)], [0]],
    'is omitted until a snapshot, and samples have gaps': [
      [whole(), compacted(5, { isAtomic: false })],
      [0, 1, 2],
    ],
    'is omitted until a snapshot of one entry': [
      [whole(), shown(3, 2, { logFrom: 1 })],
      [1, 0],
    ],
    'is shown only by a follower, and not at the end': [
      [compacted(5, follows), whole()],
      [-1, 0, 1, 2],
    ],
  };
  for (const [name, [samples, offsets]] of Object.entries(rows))
    it(`are ${offsets.join(', ')} if it ${name}`, () => {
      assert.deepEqual(
        readingsOf(samples).fitting.map(({ logOffset }) => logOffset),
        offsets,
      );
    });

  it('do not move a log that follows a placeholder at index 0 or 1', () => {
    const reading = { commitOffset: 0, logOffset: 1, isZeroANode: true };
    const firstOf = (logFrom: number) => read(shown(0, 1, { ...padded, logFrom }), reading).terms?.first;
    assert.deepEqual([1, 2, 3].map(firstOf), [1, 1, 4]);
  });
});

describe('a vote for 0', () => {
  const [zero, none] = [{ votedFor: 0 }, { votedFor: null }];
  const stands = { role: 'candidate', votedFor: '0' } as const;
  const rows: Record<string, readonly [samples: Partial<Shown>[], isZeroANode: boolean[]]> = {
    'needs one reading if there is none': [[none], [true]],
    'is for a node if a candidate casts it, and null means nobody': [[none, zero, stands], [true]],
    'is for nobody if no vote is null': [[zero], [false]],
    'is for nobody if it is there in term 0': [[none, zero, { ...zero, term: 0 }], [false]],
    'may be either without a sign': [
      [none, zero],
      [true, false],
    ],
    'may be either with both signs': [[stands], [true, false]],
  };
  for (const [name, [samples, expected]] of Object.entries(rows))
    it(name, () => {
      const { fitting } = readingsOf(samples.map((sample) => shown(0, 0, sample)));
      assert.deepEqual(
        fitting.map(({ isZeroANode }) => isZeroANode),
        expected,
      );
    });
});
