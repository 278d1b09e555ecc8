import assert from 'node:assert/strict';
import { unlimited } from '../../../../harness/checkers/budget.ts';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import { deltaAtomic } from '../../../../harness/checkers/staleness/deltaAtomic.ts';
import { kAtomic } from '../../../../harness/checkers/staleness/kAtomic.ts';
import { regular } from '../../../../harness/checkers/staleness/regular.ts';
import { staleness } from '../../../../harness/checkers/staleness/staleness.ts';
import { stalenessOf } from '../../../../harness/checkers/staleness/stalenessOf.ts';
import { History } from '../../../../harness/history/columns/history.ts';
import { counter } from '../../../../harness/specs/counter.ts';
import { casRegister, register } from '../../../../harness/specs/register.ts';
import { parseDrawing } from '../notation.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

const drawn = (text: string): History => History.of(parseDrawing(text).history);

function verdictOf(checker: Checker, text: string): Verdict {
  return checker.check(drawn(text), unlimited);
}

function accepts(checker: Checker, text: string): void {
  const { valid, anomalies } = verdictOf(checker, text);
  assert.deepEqual({ valid, anomalies }, { valid: true, anomalies: [] });
}

function rejects(checker: Checker, text: string, kind: string, explanation: string): void {
  const { valid, anomalies } = verdictOf(checker, text);
  assert.equal(valid, false);
  assert.deepEqual(
    anomalies.map((found) => [found.kind, found.explanation]),
    [[kind, explanation]],
  );
}

const staleRead = `
p0  |- write 1 -|  |- write 2 -|
p1                                |- read -> 1 -|`;

const newThenOld = `
p0  |- write 1 -|  |---------------- write 2 ------------------|
p1                      |- read -> 2 -|   |- read -> 1 -|`;

describe('regular', () => {
  it('allows a new-old inversion among reads that overlap a write', () => {
    accepts(regular(register), newThenOld);
  });

  it('lets a crashed write be seen at any later time', () => {
    accepts(
      regular(register),
      `
p0  |- write 1 -?
p1                 |- write 2 -|  |- read -> 1 -|  |- read -> 2 -|  |- read -> 1 -|`,
    );
  });

  it('accepts a read if any one write of its value is eligible', () => {
    accepts(
      regular(register),
      `
p0  |- write 1 -|  |- write 2 -|
p1                                |- write 1 -|  |- read -> 1 -|`,
    );
  });

  it('rejects a value that was overwritten before the read started', () => {
    rejects(
      regular(register),
      staleRead,
      'stale-read',
      'read by process 1 (ops 4–5) returned 1, but write 2 by process 0 (ops 2–3) was acknowledged before the read started, and 1 was not written again.',
    );
  });

  it('rejects the initial value after a write', () => {
    rejects(
      regular(register),
      `
p0  |- x: write 1 -|
p1                    |- x: read -> null -|`,
      'stale-read',
      'read of x by process 1 (ops 2–3) returned null, but write 1 on x by process 0 (ops 0–1) was acknowledged before the read started, and the value was not deleted in between.',
    );
  });

  it('rejects an overwritten value even if a concurrent write completes later', () => {
    rejects(
      regular(register),
      `
p0  |- write 1 -|       |- write 3 -|
p1     |---------------- write 2 -----------|
p2                                             |- read -> 1 -|`,
      'stale-read',
      'read by process 2 (ops 6–7) returned 1, but write 3 by process 0 (ops 3–4) was acknowledged before the read started, and 1 was not written again.',
    );
  });

  it('rejects a value that was written only after the read, or never', () => {
    rejects(
      regular(register),
      `
p0                  |- write 1 -|
p1  |- read -> 1 -|`,
      'future-read',
      'read by process 1 (ops 0–1) returned 1, but 1 was not written until later, by write 1 by process 0 (ops 2–3).',
    );
    rejects(
      regular(register),
      `
p0  |- write 7 -x  |- read -> 7 -|`,
      'garbage-read',
      'read by process 0 (ops 2–3) returned 7, but 7 was only written by write 7 by process 0 (ops 0–1), which failed.',
    );
  });

  it('checks the value that a cas matched like a read', () => {
    rejects(
      regular(casRegister),
      `
p0  |- write 1 -|  |- write 2 -|  |- cas [1,3] -|`,
      'stale-read',
      'cas [1,3] by process 0 (ops 4–5) succeeded, but write 2 by process 0 (ops 2–3) was acknowledged before the cas started, and 1 was not written again.',
    );
  });

  it('returns unknown for objects other than registers', () => {
    const { valid, reason } = verdictOf(regular(counter), `p0  |- add 1 -|`);
    assert.deepEqual(
      { valid, reason },
      {
        valid: 'unknown',
        reason:
          'this check supports only read, write and cas on single values, and the history has other operations',
      },
    );
  });
});

describe('k-atomicity', () => {
  it('accepts reads that miss k - 1 values', () => {
    accepts(kAtomic(2, register), staleRead);
    accepts(kAtomic(2, register), newThenOld);
  });

  it('equals linearizability for k = 1', () => {
    assert.equal(verdictOf(kAtomic(1, register), staleRead).valid, false);
    assert.equal(verdictOf(kAtomic(1, register), newThenOld).valid, false);
  });

  it('rejects a read that is separated from its write by k writes', () => {
    rejects(
      kAtomic(2, register),
      `
p0  |- write 1 -|  |- write 2 -|  |- write 3 -|  |- read -> 1 -|`,
      'not-2-atomic',
      'read by process 0 (ops 6–7) returned 1, but write 2 by process 0 (ops 2–3) and write 3 by process 0 (ops 4–5) overwrote that value before the read started.',
    );
  });

  it('finds a violation that arises from concurrent writes', () => {
    // Writes 2 and 3 are concurrent, but both come between the read and its write.
    const { valid, anomalies } = verdictOf(
      kAtomic(2, register),
      `
p0  |- write 1 -|  |- write 2 -|                    |- write 4 -|
p1                 |- write 3 -|  |- read -> 1 -|`,
    );
    assert.deepEqual([valid, anomalies[0]?.kind], [false, 'not-2-atomic']);
  });

  it('treats a cas from a value to itself as a read, which adds no new value', () => {
    const { valid } = verdictOf(
      kAtomic(2, casRegister),
      `
p0  |- write 2 -|  |- cas [2,2] -|  |- write 0 -|  |- write 1 -|  |- cas [2,2] -|`,
    );
    assert.equal(valid, false);
  });

  it('throws if k is less than 1', () => {
    assert.throws(() => kAtomic(0, register), RangeError);
  });
});

describe('Δ-atomicity', () => {
  // One column is a millisecond: the write of 2 completed 3 ms before the read started.
  it('accepts reads that are stale by at most Δ', () => {
    accepts(deltaAtomic(5, register), staleRead);
  });

  it('rejects reads that are stale by more than Δ', () => {
    rejects(
      deltaAtomic(2, register),
      staleRead,
      'staler-than-delta',
      'read by process 1 (ops 4–5) returned 1, but write 2 by process 0 (ops 2–3) was acknowledged before the read started (3 ms before; the limit is 2 ms), and 1 was not written again.',
    );
  });

  it('returns unknown if writes are not unique', () => {
    const { valid, reason } = verdictOf(
      deltaAtomic(2, register),
      `
p0  |- write 1 -|  |- write 1 -|  |- read -> 1 -|`,
    );
    assert.equal(valid, 'unknown');
    assert.match(reason ?? '', /^1 key could not be checked: .* needs unique writes and no cas$/);
  });
});

describe('staleness', () => {
  it('reports how stale reads were', () => {
    const report = stalenessOf(
      drawn(`
p0  |- write 1 -|  |- write 2 -|  |- write 3 -|
p1                                               |- read -> 3 -|  |- read -> 1 -|  |- read -> 3 -|`),
      register,
    );
    assert.deepEqual(report, {
      reads: 3,
      unjudged: 0,
      stale: 1,
      ageMs: { median: 35, p99: 35, max: 35 },
      versions: { median: 2, p99: 2, max: 2 },
      nonMonotonic: 1,
      bySinceWrite: [
        { fromMs: 2, toMs: 5, reads: 1, stale: 0 },
        { fromMs: 20, toMs: 50, reads: 2, stale: 1 },
      ],
      deltaMs: 35,
      gammaMs: 10,
      writtenVersions: 3,
      conflictingVersions: 3,
    });
  });

  it('finds nothing stale in a linearizable history, whose Δ and Γ are 0', () => {
    const { valid, stats } = verdictOf(
      staleness(register),
      `
p0  |- write 1 -|  |--- write 2 ---|
p1                   |- read -> 1 -|  |- read -> 2 -|`,
    );
    assert.equal(valid, true);
    assert.deepEqual([stats['reads'], stats['staleReads'], stats['deltaMs'], stats['gammaMs']], [2, 0, 0, 0]);
  });

  it('counts reads that are older than the newest version their session saw', () => {
    const report = stalenessOf(
      drawn(`
p0  |- write 1 -|  |- write 2 -|  |- write 3 -|
p1                                               |- read -> 3 -|  |- read -> 1 -|  |- read -> 2 -|`),
      register,
    );
    assert.equal(report?.nonMonotonic, 2);
  });

  it('skips reads that match no single write, and then reports no Δ', () => {
    const report = stalenessOf(
      drawn(`
p0  |- write 1 -|  |- write 1 -|  |- read -> 1 -|  |- read -> 9 -|`),
      register,
    );
    assert.deepEqual([report?.reads, report?.unjudged, report?.deltaMs], [0, 2, null]);
  });

  it('measures nothing for objects other than registers', () => {
    assert.equal(stalenessOf(drawn(`p0  |- add 1 -|`), counter), undefined);
    assert.equal(verdictOf(staleness(counter), `p0  |- add 1 -|`).valid, 'unknown');
  });

  it('clamps timestamps that go backwards', () => {
    const { history } = parseDrawing(staleRead);
    const skewed = History.of(history.map((op) => (op.index === 3 ? { ...op, timeNs: -5e9 } : op)));
    // The write then appears to have completed when it started.
    assert.equal(stalenessOf(skewed, register)?.ageMs.max, 15);
  });
});
