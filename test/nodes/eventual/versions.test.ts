/**
 * Merging versions gives the same result regardless of order, batching and duplication, including versions without
 * dots from external programs. The oracle considers all versions at once.
 */
import { covers, joined, withEntry } from '../../../nodes/kernel/vector.ts';
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import type { Clock } from '../../../nodes/eventual/clock.ts';
import {
  clockOf,
  closedContext,
  compareVersions,
  merged,
  obsoletes,
  valuesOf,
  type Version,
  type Versions,
} from '../../../nodes/eventual/versions.ts';
import { byText } from '../../../harness/base/byText.ts';

const runs = { numRuns: 400, seed: 11 };

/** An action in a cluster of three replicas of one key. The third implements only the course's routes. */
type Act =
  | { kind: 'put'; at: number; knows: 'all' | 'nothing' | 'some'; value: number | null }
  | { kind: 'sync'; from: number; to: number };

const actOf: fc.Arbitrary<Act> = fc.oneof(
  fc.record({
    kind: fc.constant('put' as const),
    at: fc.nat(2),
    knows: fc.constantFrom('all' as const, 'nothing' as const, 'some' as const),
    value: fc.option(fc.nat(3)),
  }),
  fc.record({ kind: fc.constant('sync' as const), from: fc.nat(2), to: fc.nat(2) }),
);

/** The course's merge: one value and clock. It keeps one of two concurrent values, with the merged clock. */
function courseMerge(local: Versions, { value, clock }: Version): Versions {
  const [mine] = local;
  if (mine === undefined || (covers(clock, mine.clock) && !covers(mine.clock, clock)))
    return [{ value, clock }];
  if (covers(mine.clock, clock)) return local;
  const keepsOwn = 3 > Number(Object.keys(clock)[0]);
  return [{ value: keepsOwn ? mine.value : value, clock: joined(mine.clock, clock) }];
}

const external = 2;

/** Every version that any replica has ever held. */
function versionsOf(acts: readonly Act[]): Version[] {
  const replicas: Versions[] = [[], [], []];
  const seen: Version[] = [];
  for (const act of acts) {
    const name = act.kind === 'put' ? String(act.at + 1) : '';
    if (act.kind === 'put') {
      const local = replicas[act.at] ?? [];
      const knowsAll = act.knows === 'all' || act.at === external;
      const known = knowsAll ? local : act.knows === 'some' ? local.slice(0, 1) : [];
      const context = closedContext(clockOf(known), local);
      const since = context[name] ?? 0;
      const counter = Math.max(since, clockOf(local)[name] ?? 0) + 1;
      const clock = withEntry(context, name, counter);
      const dot = act.at === external ? {} : { by: name, since };
      const version = { value: act.value, clock, ...dot };
      replicas[act.at] = act.at === external ? [version] : merged(local, [version]);
    } else if (act.from !== act.to) {
      const sent = replicas[act.from] ?? [];
      const [winner] = sent;
      if (winner === undefined) continue;
      const seenByCourse = { value: winner.value, clock: clockOf(sent) };
      replicas[act.to] =
        act.to === external
          ? courseMerge(replicas[external] ?? [], seenByCourse)
          : merged(replicas[act.to] ?? [], sent);
    }
    seen.push(...replicas.flat());
  }
  return seen;
}

const history = fc.array(actOf, { minLength: 1, maxLength: 25 }).map(versionsOf);

/** The oracle: the versions that no other obsoletes, winner first. */
function maximal(versions: readonly Version[]): Versions {
  const texts = new Map(
    versions.map((version) => [JSON.stringify(Object.entries(version).sort(byText)), version]),
  );
  const distinct = [...texts.values()];
  return distinct
    .filter((version) => !distinct.some((other) => obsoletes(other, version)))
    .sort((one, other) => compareVersions(other, one));
}

const dotted = (by: string, clock: Clock, value: number | null, since = (clock[by] ?? 1) - 1): Version => ({
  value,
  clock,
  by,
  since,
});

describe('versions of a key', () => {
  it('merge to the same result, regardless of order, batching and duplication', async () => {
    await fc.assert(
      fc.property(history, fc.iterator(fc.nat(), { minLength: Infinity }), (versions, draws) => {
        const expected = maximal(versions);
        const draw = (below: number): number => (draws.next().value ?? 0) % below;
        // Distribute the versions over replicas, which sync in random order.
        const parts: Versions[] = [[], [], []];
        for (const version of [...versions, ...versions]) {
          const at = draw(3);
          parts[at] = merged(parts[at] ?? [], [version]);
          const [from, to] = [draw(3), draw(3)];
          if (draw(4) === 0) parts[to] = merged(parts[to] ?? [], parts[from] ?? []);
        }
        const whole = parts.reduce((left, part) => merged(left, part), []);
        assert.deepEqual(whole, expected);
        assert.deepEqual(
          parts.reduceRight((left, part) => merged(left, part), []),
          expected,
        );
      }),
      runs,
    );
  });

  it('have an associative, commutative, idempotent and inflationary merge', async () => {
    const pile = fc.tuple(history, fc.array(fc.nat(2), { minLength: 80, maxLength: 80 }));
    await fc.assert(
      fc.property(pile, ([versions, places]) => {
        const [a = [], b = [], c = []] = [0, 1, 2].map((place) =>
          versions
            .filter((_, at) => places[at % places.length] === place)
            .reduce<Versions>((left, version) => merged(left, [version]), []),
        );
        assert.deepEqual(merged(merged(a, b), c), merged(a, merged(b, c)));
        assert.deepEqual(merged(a, b), merged(b, a));
        assert.deepEqual(merged(a, a), a);
        assert(covers(clockOf(merged(a, b)), clockOf(a)));
        assert(
          a.every((old) =>
            merged(a, b).some((one) => one === old || compareVersions(one, old) === 0 || obsoletes(one, old)),
          ),
        );
      }),
      runs,
    );
  });

  it('have a total order that extends causality', async () => {
    await fc.assert(
      fc.property(history, (versions) => {
        for (const one of versions) {
          for (const other of versions) {
            assert.equal(Math.sign(compareVersions(one, other)) + Math.sign(compareVersions(other, one)), 0);
            if (obsoletes(one, other)) assert(compareVersions(one, other) > 0);
            const isLater = covers(one.clock, other.clock) && !covers(other.clock, one.clock);
            if (isLater) assert(compareVersions(one, other) > 0);
          }
        }
      }),
      { ...runs, numRuns: 100 },
    );
  });

  it('merge to one if programs without dots gave the same clock different values', () => {
    const clock = { '1': 1, '3': 1 };
    const [a, b] = [
      { value: 'a', clock },
      { value: 'b', clock },
    ];
    assert.deepEqual(merged([a], [b]), [b]);
    assert.deepEqual(merged([b], [a]), [b]);
    assert.deepEqual(merged(merged([a], [dotted('1', { '1': 1 }, 1)]), [b]), [b]);
  });

  it('are both kept if they are concurrent, even when written at the same node', () => {
    const [first, second] = [dotted('1', { '1': 1 }, 1, 0), dotted('1', { '1': 2 }, 2, 0)];
    assert.deepEqual(merged([first], [second]), [second, first]);
    const third = dotted('1', { '1': 3 }, 3, 2);
    assert.deepEqual(merged([second, first], [third]), [third]);
  });

  it('survive a round trip through a program that drops their dots', () => {
    const mine = dotted('1', { '1': 1 }, 1);
    const { value, clock } = mine;
    assert.deepEqual(merged([mine], [{ value, clock }]), [{ value, clock }]);
    assert.deepEqual(merged([{ value, clock }], [mine]), [{ value, clock }]);
  });

  it('do not all vanish if their clocks form a cycle', () => {
    const cycle = [
      dotted('1', { '1': 1, '2': 1 }, 1, 0),
      dotted('2', { '2': 1, '3': 1 }, 2, 0),
      dotted('3', { '3': 1, '1': 1 }, 3, 0),
    ];
    const left = cycle.reduce<Versions>((versions, version) => merged(versions, [version]), []);
    assert.notEqual(left.length, 0);
  });

  it('treat missing clock entries as 0, and ignore inherited properties', () => {
    assert.equal(covers({ '1': 1 }, { '1': 1, '2': 0 }), true);
    assert.equal(covers({ '1': 1 }, { '2': 1 }), false);
    assert.equal(covers({}, { constructor: 1 }), false);
    assert.deepEqual(joined({ constructor: 1 }, { '1': 1 }), { constructor: 1, '1': 1 });
  });

  it('yield distinct values in canonical order, without tombstones', () => {
    const values = [dotted('1', { '1': 1 }, 2), dotted('2', { '2': 1 }, null), dotted('3', { '3': 1 }, 1)];
    assert.deepEqual(valuesOf(values), [1, 2]);
    assert.deepEqual(valuesOf([dotted('1', { '1': 1 }, 2), dotted('2', { '2': 1 }, 2)]), [2]);
  });

  it('extend a context that covers a write to everything its writer had seen', () => {
    const write = dotted('1', { '1': 3, '2': 5 }, 1);
    assert.deepEqual(closedContext({ '1': 3 }, [write]), { '1': 3, '2': 5 });
    assert.deepEqual(closedContext({ '1': 2 }, [write]), { '1': 2 });
  });
});
