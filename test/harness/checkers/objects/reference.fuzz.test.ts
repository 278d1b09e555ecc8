import assert from 'node:assert/strict';
import {
  appliedOnce,
  counterBounds,
  mutualExclusion,
  neverOversold,
  objectCheckers,
  onlyConcurrent,
  onlyWritten,
  setFull,
  totalQueue,
} from '../../../../harness/checkers/objects/index.ts';
import { isLinearizable } from '../bruteForce.ts';
import { partitionsOf } from '../calls.ts';
import { menuOf } from './randomObjects.ts';
import { amountsOf, kindsIn, onKey, siblingsMenu, agreesWithReference } from './compared.ts';
import { elementsOf, keysOf, valuesOf, type OpRecord } from './opRecords.ts';
import {
  boundsRef,
  overlapsRef,
  queueRef,
  replacedSiblingsRef,
  setFullRef,
  type Counts,
} from './reference.ts';
import type { Verdict } from '../../../../harness/contract/verdict.ts';

/** Whether a violation was found, or null if the result is unknown. */
const found = ({ valid }: Verdict): boolean | null => (valid === 'unknown' ? null : !valid);

/** A virtual acquisition for the initial owner of a lock. */
function acquiredBefore(owner: string): OpRecord {
  const asked = { f: 'acquire', key: '', asked: owner, answer: owner, process: -1, node: '' };
  return { ...asked, start: -2, end: -1, last: -1, isOk: true };
}

describe('object checkers agree with their definitions', () => {
  for (const linearizable of [false, true])
    agreesWithReference(
      `set-full${linearizable ? ' of linearizable sets' : ''}`,
      menuOf('set'),
      setFull(menuOf('set').spec, { linearizable }),
      ({ valid, stats }, { records, failed }) => {
        const counts: Counts = {};
        for (const key of keysOf([...records, ...failed]))
          setFullRef(onKey(records, key), onKey(failed, key), counts, menuOf('set').spec, linearizable);
        const { duplicate = 0, lost = 0, phantom = 0, abortedReads = 0, resurrected = 0 } = counts;
        const { stable = 0, stale = 0, removed = 0, neverRead = 0, missing = 0 } = counts;
        assert.deepEqual(
          [stats['duplicated'], stats['lost'], stats['phantom'], stats['abortedReads'], stats['resurrected']],
          [duplicate, lost, phantom, abortedReads, resurrected],
        );
        assert.deepEqual(
          [stats['stable'], stats['stale'], stats['removed'], stats['neverRead'], stats['missing']],
          [stable, stale, removed, neverRead, missing],
        );
        const wrong = duplicate + lost + phantom + abortedReads + resurrected + (linearizable ? stale : 0);
        assert.equal(valid, wrong > 0 ? false : missing === 0 && stable + removed > 0 ? true : 'unknown');
      },
    );

  agreesWithReference(
    'total-queue',
    menuOf('queue'),
    totalQueue(menuOf('queue').spec),
    ({ valid, stats, anomalies }, { records }) => {
      const faults = keysOf(records).map((key) => queueRef(onKey(records, key)));
      const sum = (of: (fault: (typeof faults)[number]) => number): number =>
        faults.reduce((total, one) => total + of(one), 0);
      assert.equal(
        (stats['unexpected'] ?? 0) + (stats['duplicated'] ?? 0),
        sum(({ unmatched }) => unmatched),
      );
      assert.equal(
        stats['lost'],
        sum(({ lost }) => lost),
      );
      assert.equal(
        anomalies.some(({ kind }) => kind === 'overtaking'),
        faults.some(({ overtakes }) => overtakes),
      );
      if (valid === true) assert.ok(!faults.some(({ undecided }) => undecided));
      if (valid === 'unknown' && records.some(({ f }) => f === 'enqueue'))
        assert.ok(faults.some(({ undecided, lost }) => undecided && lost === 0));
    },
  );

  for (const scope of ['replica', 'global'] as const)
    agreesWithReference(
      `counter bounds, ${scope}`,
      menuOf('counter'),
      counterBounds(menuOf('counter').spec, { scope }),
      (verdict, { records }) => {
        const wrong = records.filter((read) => {
          if (read.f !== 'read' || !read.isOk) return false;
          const moves = amountsOf(onKey(records, read.key));
          const [least, most] = boundsRef(
            moves,
            read,
            ({ node }) => scope === 'global' || node === read.node,
          );
          const seen = (read.answer ?? 0) as number;
          return seen < least || seen > most;
        });
        assert.equal(verdict.stats['outOfBounds'], wrong.length);
      },
    );

  for (const name of ['inventory', 'bounded-counter']) {
    const menu = menuOf(name);
    // Without reads and rejections, this is equivalent to linearizability of the sales and additions.
    agreesWithReference(
      `never-oversold of ${name}`,
      menu,
      neverOversold(menu.spec),
      (verdict, { history }) => {
        const orderable = partitionsOf(history, menu.spec).every(({ calls }) =>
          isLinearizable(
            menu.spec,
            calls.filter(
              ({ input, output }) => input.f !== 'read' && (output === 'unknown' || output.value !== false),
            ),
          ),
        );
        assert.equal(kindsIn(verdict).includes('oversold'), !orderable);
      },
    );
  }

  for (const initial of [null, 'c1']) {
    const { spec } = menuOf('lock');
    const title = `mutual exclusion of a lock that is initially ${initial === null ? 'free' : 'held'}`;
    agreesWithReference(title, menuOf('lock'), mutualExclusion(spec, { initial }), (verdict, { records }) => {
      const wrong = keysOf(records).some((key) =>
        overlapsRef([...(initial === null ? [] : [acquiredBefore(initial)]), ...onKey(records, key)]),
      );
      if (found(verdict) !== null) assert.equal(found(verdict), wrong);
      else assert.ok(!wrong);
    });
  }

  // These specs require only what the checkers test, so the verdicts must be equal.
  for (const name of ['fenced-lock', 'unique-ids', 'leader']) {
    const menu = menuOf(name);
    const [checker] = objectCheckers(menu.spec);
    assert.ok(checker);
    agreesWithReference(
      `${checker.name} matches linearizability of ${name}`,
      menu,
      checker,
      (verdict, { history }) => {
        const isGood = partitionsOf(history, menu.spec).every(({ calls }) =>
          isLinearizable(menu.spec, calls),
        );
        assert.equal(verdict.valid === false, !isGood);
      },
    );
  }

  agreesWithReference(
    'bank totals',
    menuOf('overdraft-bank'),
    objectCheckers(menuOf('overdraft-bank').spec)[0] ?? assert.fail(),
    (verdict, { records }) => {
      const totals = records
        .filter(({ f, isOk }) => f === 'read' && isOk)
        .map(({ answer }) => {
          const balances = Object.values(answer as Record<string, number>);
          return balances.reduce((sum, balance) => sum + balance, 0);
        });
      assert.equal(verdict.valid, totals.length === 0 ? 'unknown' : new Set(totals).size === 1);
    },
  );

  let replaced = 0;
  agreesWithReference(
    'only-concurrent',
    siblingsMenu,
    onlyConcurrent(siblingsMenu.spec),
    (verdict, { records }) => {
      const expected = replacedSiblingsRef(records);
      assert.equal(verdict.stats['replaced'], expected);
      assert.equal(verdict.valid, expected === 0);
      if (expected > 0) replaced++;
    },
  );
  it('only-concurrent: the generated histories include enough replaced siblings', () => {
    assert.ok(replaced > 5, `${replaced}`);
  });

  for (const name of ['register', 'cas-register', 'kv']) {
    const menu = menuOf(name);
    agreesWithReference(`only-written of ${name}`, menu, onlyWritten(menu.spec), (verdict, { records }) => {
      const wrong = records.some((read) => {
        const { saw } = valuesOf(read);
        if (!read.isOk || saw === undefined || saw === null) return false;
        return !onKey(records, read.key).some(
          (write) => write.start < read.end && JSON.stringify(valuesOf(write).left) === JSON.stringify(saw),
        );
      });
      assert.equal(verdict.valid, !wrong);
    });
  }

  agreesWithReference(
    'only-written of append',
    menuOf('append'),
    onlyWritten(menuOf('append').spec),
    (verdict, { records }) => {
      const wrong = records.some(
        ({ f, answer, key, end }) =>
          f === 'read' &&
          elementsOf(answer).some(
            (element) =>
              !onKey(records, key).some(
                (write) => write.f === 'append' && write.asked === element && write.start < end,
              ),
          ),
      );
      assert.equal(verdict.valid, !wrong);
    },
  );

  agreesWithReference(
    'applied-once',
    menuOf('append'),
    appliedOnce(menuOf('append').spec),
    (verdict, { records }) => {
      const wrong = records.some(
        ({ f, answer, key }) =>
          f === 'read' &&
          elementsOf(answer).some((element) => {
            const shown = elementsOf(answer).filter((other) => other === element).length;
            const tried = onKey(records, key).filter(
              (write) => write.f === 'append' && write.asked === element,
            ).length;
            return shown > Math.max(1, tried);
          }),
      );
      assert.equal(verdict.valid, !wrong);
    },
  );
});
