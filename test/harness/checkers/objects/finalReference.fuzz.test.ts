import assert from 'node:assert/strict';
import { convergence, noLostWrites } from '../../../../harness/checkers/objects/index.ts';
import { ResponseNames } from '../../../../harness/checkers/objects/responseNames.ts';
import type { Json } from '../../../../harness/base/json.ts';
import { menuOf, type Menu } from './randomObjects.ts';
import { amountsOf, kindsIn, onKey, siblingsMenu, agreesWithReference } from './compared.ts';
import { elementsOf, keysOf, type OpRecord } from './opRecords.ts';
import {
  finalReadsOf,
  hasSilentNodeRef,
  isUnreadRef,
  lastPerNodeRef,
  lostValueRef,
  quietRoundsRef,
  totalsRef,
} from './finalReference.ts';
import { boundsRef } from './reference.ts';

/** Siblings from a smaller range, so that final reads often return values that were written. */
const fewSiblingsMenu: Menu = {
  ...siblingsMenu,
  ask: (draw) => (draw(2) === 0 ? ['read', null] : ['write', draw(4)]),
  answer: (f, value, draw) => {
    if (f !== 'read') return value;
    const first = draw(4);
    return draw(3) === 0 ? { values: [first, (first + 1 + draw(3)) % 4] } : first;
  },
  final: ['read', null],
};

describe('final-state checkers agree with their definitions', () => {
  for (const name of ['register', 'set', 'counter', 'append', 'inventory']) {
    const menu = menuOf(name);
    agreesWithReference(
      `convergence of ${name}`,
      menu,
      convergence(menu.spec),
      (verdict, { records, history }) => {
        const names = new ResponseNames(history, menu.spec);
        const nameOf = (answer: Json | undefined): string => names.nameOf(answer ?? null);
        const outcomes = keysOf(records).flatMap((key) => {
          const own = onKey(records, key);
          const final = finalReadsOf(own, menu.spec).filter(({ node }) => node !== '');
          const open = own.filter(({ f, isOk }) => !isOk && !menu.spec.observers.includes(f)).length;
          const requests = [...new Set(final.map(({ f, asked }) => `${f} ${JSON.stringify(asked)}`))];
          return requests.flatMap((request) => {
            const reads = final.filter(({ f, asked }) => `${f} ${JSON.stringify(asked)}` === request);
            const last = lastPerNodeRef(reads);
            if (last.length < 2) return [];
            if (new Set(last.map(({ answer }) => nameOf(answer))).size === 1) return [true];
            const rounds = quietRoundsRef(reads, nameOf);
            return [rounds >= 2 && rounds > open ? false : 'unknown'];
          });
        });
        const expected = outcomes.includes(false)
          ? false
          : outcomes.length === 0 || outcomes.includes('unknown')
            ? 'unknown'
            : true;
        assert.equal(verdict.valid, expected);
      },
    );
  }

  for (const name of ['register', 'cas-register', 'kv']) {
    const menu = menuOf(name);
    agreesWithReference(
      `no lost writes of ${name}`,
      menu,
      noLostWrites(menu.spec),
      (verdict, { records, failed }) => {
        const faults = keysOf(records).map((key) =>
          lostValueRef(onKey(records, key), records, onKey(failed, key), menu.spec),
        );
        assert.deepEqual(
          [
            kindsIn(verdict).some((kind) => kind === 'lost-write' || kind === 'resurrected'),
            kindsIn(verdict).includes('never-written'),
          ],
          [faults.some(({ lost }) => lost), faults.some(({ never }) => never)],
        );
      },
    );
  }

  let lostOnlyInLog = 0;
  for (const name of ['register', 'cas-register', 'kv'])
    for (const writeOrder of ['log', 'merged'] as const) {
      const menu = menuOf(name);
      agreesWithReference(
        `lost writes and lost conflicts of ${name}, in ${writeOrder} order`,
        menu,
        noLostWrites(menu.spec, { writeOrder }),
        ({ stats, anomalies }, { records, failed }) => {
          const faultsIf = (hasOneLog: boolean): ReturnType<typeof lostValueRef>[] =>
            keysOf(records).map((key) =>
              lostValueRef(onKey(records, key), records, onKey(failed, key), menu.spec, hasOneLog),
            );
          const faults = faultsIf(writeOrder === 'log');
          const lostKeys = faults.filter(({ lost }) => lost).length;
          const missed = faults.reduce((sum, one) => sum + (one.lost ? Math.max(1, one.missed) : 0), 0);
          assert.equal(
            anomalies.filter(({ kind }) => ['lost-write', 'resurrected'].includes(kind)).length,
            lostKeys,
          );
          if (anomalies.some(({ kind }) => kind === 'rolled-back'))
            assert.ok(stats['lost']! >= Math.max(1, missed));
          else assert.equal(stats['lost'], missed);
          assert.equal(
            stats['lostConflicts'] ?? 0,
            faults.reduce((sum, { lostConflicts }) => sum + lostConflicts, 0),
          );
          lostOnlyInLog += lostKeys - faultsIf(false).filter(({ lost }) => lost).length;
        },
        2500,
      );
    }
  it('the generated histories tell the two orders apart', () => {
    assert.ok(lostOnlyInLog > 5, `${lostOnlyInLog}`);
  });

  agreesWithReference(
    'no lost writes of registers with siblings',
    fewSiblingsMenu,
    noLostWrites(fewSiblingsMenu.spec),
    (verdict, { records, failed }) => {
      const faults = keysOf(records).map((key) =>
        lostValueRef(onKey(records, key), records, onKey(failed, key), fewSiblingsMenu.spec),
      );
      const isLost = verdict.anomalies.some(({ kind }) => kind === 'lost-write' || kind === 'resurrected');
      assert.deepEqual(
        [isLost, kindsIn(verdict).includes('never-written')],
        [faults.some(({ lost }) => lost), faults.some(({ never }) => never)],
      );
    },
  );

  let unread = 0;
  for (const name of ['register', 'cas-register', 'kv', 'append', 'set', 'counter']) {
    const menu = menuOf(name);
    agreesWithReference(
      `keys of ${name} that cannot be read back`,
      menu,
      noLostWrites(menu.spec),
      (verdict, sample) => {
        const { records, failed } = sample;
        const keys = keysOf(records).filter((key) =>
          isUnreadRef(onKey(records, key), onKey(failed, key), menu.spec),
        );
        if (verdict.stats['unread'] !== undefined) assert.equal(verdict.stats['unread'], keys.length);
        if (keys.length > 0) assert.notEqual(verdict.valid, true);
        unread += keys.length;
      },
    );
  }
  it('the generated histories include enough unreadable keys', () => {
    assert.ok(unread > 20, `${unread}`);
  });

  for (const name of ['append', 'set']) {
    const menu = menuOf(name);
    const addition = name === 'set' ? 'add' : 'append';
    agreesWithReference(
      `no lost writes of ${name}`,
      menu,
      noLostWrites(menu.spec),
      (verdict, { records, failed }) => {
        const lost = keysOf(records).some((key) => {
          const own = onKey(records, key);
          if (hasSilentNodeRef(own, onKey(failed, key), menu.spec)) return false;
          const last = lastPerNodeRef(finalReadsOf(own, menu.spec).filter(({ f }) => f === 'read'));
          const times = (list: readonly Json[], element: Json): number =>
            list.filter((other) => other === element).length;
          return (
            last.length > 0 &&
            own.some(({ f, isOk, asked }) => {
              if (
                f !== addition ||
                !isOk ||
                own.some((other) => other.f === 'remove' && other.asked === asked)
              )
                return false;
              const acknowledged = own.filter(
                (other) => other.f === addition && other.isOk && other.asked === asked,
              ).length;
              const needed = name === 'set' ? 1 : acknowledged;
              return last.every(({ answer }) => times(elementsOf(answer), asked) < needed);
            })
          );
        });
        assert.equal(verdict.valid === false, lost);
      },
    );
  }

  agreesWithReference(
    'no lost writes of counters',
    menuOf('counter'),
    noLostWrites(menuOf('counter').spec),
    (verdict, { records, failed }) => {
      const lost = keysOf(records).some((key) => {
        const own = onKey(records, key);
        const { spec } = menuOf('counter');
        const last = lastPerNodeRef(finalReadsOf(own, spec));
        const allResponded = !hasSilentNodeRef(own, onKey(failed, key), spec);
        const totals = totalsRef(amountsOf(own));
        const seenBy = (read: OpRecord): number => (read.answer ?? 0) as number;
        const mayLag = (read: OpRecord): boolean => {
          const [least, most] = boundsRef(amountsOf(own), read, () => false);
          return seenBy(read) >= least && seenBy(read) <= most;
        };
        return (
          last.length > 0 &&
          last.every((read) => !totals.includes(seenBy(read))) &&
          (allResponded || !last.some(mayLag))
        );
      });
      assert.equal(verdict.valid === false, lost);
    },
  );
});
