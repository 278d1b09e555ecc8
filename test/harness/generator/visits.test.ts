import assert from 'node:assert/strict';
import { fromFunction, inVisits, perKeyGroups } from '../../../harness/generator/index.ts';
import type { Op } from '../../../harness/contract/event.ts';
import { simulateGenerator } from './simulate.ts';

const exchangeMs = 1000;
/** Shorter pauses are caused by busy threads, and do not count as rests. */
const restNs = 50e6;

type Visit = readonly Op[];

/** Per key, the operations of each visit in a one-minute run with four threads. */
function visitsByKey(): readonly (readonly Visit[])[] {
  const work = fromFunction(({ prng }) => ({ f: prng.pick(['read', 'write']), value: null }));
  const generator = perKeyGroups({
    groups: 1,
    key: (index) => `k${index}`,
    generator: () => inVisits({ exchangeMs, look: { f: 'look', value: null } }, work),
    suspendsKeys: true,
  });
  const { invocations, interpreter } = simulateGenerator(generator, {
    durationMs: 60_000,
    operationsMax: 50_000,
  });
  return interpreter.keys.map((key) => {
    const ops = invocations.filter((op) => op.key === key);
    const starts = ops.flatMap(({ timeNs }, at) =>
      timeNs - (ops[at - 1]?.timeNs ?? -Infinity) > restNs ? [at] : [],
    );
    return starts.map((start, at) => ops.slice(start, starts[at + 1]));
  });
}

describe('visits', () => {
  let byKey: readonly (readonly Visit[])[] = [];
  before(() => {
    byKey = visitsByKey();
  });
  const processes = (ops: Visit): number => new Set(ops.map(({ process }) => process)).size;

  it('return to a key both within a sync interval and after one', () => {
    const rests = byKey.flatMap((visits) =>
      visits.slice(1).map((visit, at) => (visit[0]?.timeNs ?? 0) - (visits[at]?.at(-1)?.timeNs ?? 0)),
    );
    const isShort = (restNs: number): boolean => restNs < exchangeMs * 1e6;
    const short = rests.filter(isShort).length / rests.length;
    assert.ok(short > 0.3 && short < 0.8, `${short} of ${rests.length} rests`);
  });

  it('use all threads or just one, after which all threads sometimes read', () => {
    const all = byKey.flat();
    const share = (visits: readonly Visit[]): number => visits.length / all.length;
    const work = all.map((ops) => ops.filter(({ f }) => f !== 'look'));
    assert.ok(share(work.filter((ops) => processes(ops) === 1)) > 0.4);
    assert.ok(share(work.filter((ops) => processes(ops) === 4)) > 0.2);
    const looks = all.map((ops) => ops.filter(({ f }) => f === 'look')).filter((ops) => ops.length > 0);
    assert.ok(share(looks) > 0.05 && share(looks) < 0.2);
    for (const ops of looks) assert.equal(processes(ops), 4);
  });
});
