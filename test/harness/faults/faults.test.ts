import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { unionOf } from '../../../harness/faults/clusterState.ts';
import { drifted, nextDriftMs } from '../../../harness/faults/clock.ts';
import { customFault } from '../../../harness/faults/custom.ts';
import { MalformedEntry } from '../../../harness/faults/fault.ts';
import { faultNamed, faults, faultsDefault } from '../../../harness/faults/index.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { ScheduleEntry } from '../../../harness/contract/schedule.ts';
import { cluster, fault, effectOf, islands } from './effects.ts';
import { byText } from '../../../harness/base/byText.ts';

describe('a fault in a hand-written schedule', () => {
  it("aims a test's own fault at its target", () => {
    const nodesAt = (target: string): unknown => {
      const effect = customFault('own').effect({ target }, cluster(3, 2), createPrng(1));
      return 'resolved' in effect && effect.resolved['nodes'];
    };
    assert.deepEqual(nodesAt('leader'), ['n2']);
    assert.deepEqual(nodesAt('all'), ['n1', 'n2', 'n3']);
  });

  it('targets the nodes that it names, in cluster order', () => {
    const { down, resolved } = effectOf('kill', { nodes: ['n3', 'n1'] }, cluster(5));
    assert.deepEqual(
      down?.map(({ node }) => node),
      ['n1', 'n3'],
    );
    assert.deepEqual(resolved, { target: 'named', nodes: ['n1', 'n3'] });
  });

  it('cuts the nodes that it names off from the others, in both directions', () => {
    const view = cluster(5);
    const { links = [] } = effectOf('partition', { nodes: ['n1', 'n2'], mode: 'drop' }, view);
    const groups = islands(
      links.map(({ from, to }) => [from, to] as const),
      view.nodes,
    );
    assert.deepEqual(groups, [
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ]);
  });

  it('must name nodes of the cluster', () => {
    for (const nodes of [[], ['n9'], 'n1', [1], null]) {
      assert.throws(() => effectOf('pause', { nodes }, cluster(3)), MalformedEntry, JSON.stringify(nodes));
    }
  });
});

describe('every fault', () => {
  it('generates plain JSON from the seed alone, and its effect depends only on entry and view', async () => {
    const cases = fc.record({
      name: fc.constantFrom(...faults.map((known) => known.name)),
      seed: fc.integer(),
      size: fc.integer({ min: 1, max: 7 }),
      aim: fc.option(fc.constant('leader' as const), { nil: undefined }),
    });
    await fc.assert(
      fc.property(cases, ({ name, seed, size, aim }) => {
        const view = cluster(size);
        const draw = (): ScheduleEntry['params'] =>
          fault(name).generate(createPrng(seed), { nodes: view.nodes, ...(aim && { aim }) });
        const params = draw();
        assert.deepEqual(draw(), params);
        assert.deepEqual(JSON.parse(JSON.stringify(params)), params);
        const effect = fault(name).effect(params, view, createPrng(seed));
        assert.deepEqual(fault(name).effect(params, view, createPrng(seed)), effect);
        if ('unavailable' in effect) return;
        const { down, paused, clocks, links, disks = new Map() } = unionOf([drifted(effect, 0)]);
        assert(
          down.size + paused.size + clocks.size + links.size + disks.size > 0 || size === 1,
          'it does something',
        );
        for (const { from, to } of effect.links ?? []) assert(from !== to && view.nodes.includes(from));
      }),
      { seed: 1, numRuns: 500 },
    );
  });

  it('can be aimed at the leader, and is unavailable while none is known', () => {
    for (const known of faults) {
      const { name } = known;
      // restart-all hits every node, and the other two need membership changes (members.test.ts).
      if (['restart-all', 'membership', 'rejoin-empty'].includes(name)) continue;
      // These keep to one minority, whoever leads.
      if (known.kind === 'bad-disks') continue;
      const params = known.generate(createPrng(1), { nodes: cluster(5).nodes, aim: 'leader' });
      const resolved = effectOf(name, params, cluster(5, 3)).resolved;
      assert.deepEqual(resolved['nodes'], ['n3'], name);
      assert.equal(resolved['target'], 'leader');
      assert.deepEqual(known.effect(params, cluster(5, null), createPrng(1)), {
        unavailable: 'no leader is known',
        isTransient: true,
      });
    }
  });

  it('keeps failing disks to one minority, and spares a small cluster what it cannot tell from a power loss', () => {
    for (let size = 1; size <= 7; size++) {
      const view = cluster(size);
      const troubles = faults
        .filter(({ kind }) => kind === 'bad-disks')
        .flatMap((one) =>
          Array.from({ length: 50 }, (_, seed) => ({
            ...one.defaults,
            ...one.generate(createPrng(seed), view),
          })).flatMap((params) => effectOf(one.name, params, view).disks!),
        );
      assert.equal(new Set(troubles.map(({ node }) => node)).size, Math.max(1, Math.ceil(size / 2) - 1));
      assert.equal(
        troubles.some(({ trouble }) => trouble.kind === 'corrupt' && !trouble.sparesEnd),
        size >= 3,
      );
    }
  });

  it('rejects invalid parameters', () => {
    const valid = {
      target: 'one',
      shape: 'one',
      mode: 'hold',
      delayMs: 1,
      jitterMs: 1,
      bytesPerSecond: null,
    };
    const wrong: [string, ScheduleEntry['params']][] = [
      ...faults.map(({ name }): [string, ScheduleEntry['params']] => [name, {}]),
      ['kill', { target: 'everything' }],
      ['restart-all', { target: 'all', by: 'sleep' }],
      ['restart-all', { target: 'one', by: 'kill' }],
      ['partition', { ...valid, shape: 'round' }],
      ['partition', { ...valid, mode: 'pass' }],
      ['clock', { target: 'one', offsetMs: '1 s' }],
      ['clock', { target: 'one', offsetMs: 0, driftMs: 1e6 }],
      ['slow', { ...valid, delayMs: -1 }],
      ['slow', { ...valid, bytesPerSecond: 0 }],
      ['flaky', { ...valid, resetRatio: 2, duplicateRatio: 0 }],
    ];
    for (const [name, params] of wrong)
      assert.throws(() => fault(name).effect(params, cluster(3), createPrng(1)), MalformedEntry, name);
  });

  it('has a unique name and colour', () => {
    assert.equal(new Set(faults.map(({ name }) => name)).size, faults.length);
    assert.equal(new Set(faults.map(({ plot }) => plot.color)).size, faults.length);
    for (const name of faultsDefault) assert(faultNamed(name));
  });
});

describe('kill, stop and pause', () => {
  it('take down, or freeze, the nodes of their target', () => {
    const all = cluster(3).nodes;
    assert.deepEqual(
      effectOf('kill', { target: 'all' }, cluster(3)).down,
      all.map((node) => ({ node, by: 'kill' })),
    );
    assert.deepEqual(
      effectOf('stop', { target: 'all' }, cluster(3)).down,
      all.map((node) => ({ node, by: 'stop' })),
    );
    assert.deepEqual(effectOf('pause', { target: 'all' }, cluster(3)).paused, all);
  });

  it('target one node, a minority or a bare majority', () => {
    for (let seed = 0; seed < 50; seed++)
      for (const size of [3, 4, 5, 7]) {
        const count = (target: string): number =>
          effectOf('pause', { target }, cluster(size), seed).paused?.length ?? 0;
        assert.equal(count('one'), 1);
        assert(count('minority') >= 1 && count('minority') < size / 2);
        assert.equal(count('majority'), Math.floor(size / 2) + 1);
      }
  });

  it('a cluster of two has no minority', () => {
    const effect = fault('kill').effect({ target: 'minority' }, cluster(2), createPrng(1));
    assert.deepEqual(effect, { unavailable: 'a 2-node cluster is too small to have a minority' });
  });
});

describe('restart-all', () => {
  it('kills or stops all nodes at once, even if no leader is known', () => {
    const downModes = new Set<unknown>();
    for (let seed = 0; seed < 30; seed++) {
      const view = cluster(3, null);
      const params = fault('restart-all').generate(createPrng(seed), { nodes: view.nodes, aim: 'leader' });
      const { down, resolved } = effectOf('restart-all', params, view, seed);
      const { by } = params;
      assert.deepEqual(
        down,
        view.nodes.map((node) => ({ node, by })),
      );
      assert.deepEqual(resolved, { target: 'all', nodes: view.nodes, by });
      downModes.add(by);
    }
    assert.deepEqual([...downModes].sort(byText), ['kill', 'stop']);
  });
});

describe('slow and flaky', () => {
  it('affect every link to and from their target, and no other', () => {
    const params = { target: 'leader', delayMs: 20, jitterMs: 10, bytesPerSecond: null };
    const effect = effectOf('slow', params, cluster(4, 2));
    assert.equal(effect.links?.length, 6);
    assert(effect.links.every(({ from, to }) => from === 'n2' || to === 'n2'));
    assert(effect.links.every(({ rule }) => rule.delayMs === 20 && rule.jitterMs === 10));
    assert.deepEqual(effect.resolved, { target: 'leader', nodes: ['n2'], delayMs: 20, jitterMs: 10 });
  });

  it('keep every parameter with lists in `from` and `to`', () => {
    const rates = { delayMs: 1, jitterMs: 300, bytesPerSecond: 500 };
    const params = { from: ['n1'], to: ['n2', 'n3'], ...rates };
    const rules = effectOf('slow', params, cluster(3)).links?.map(({ rule }) => rule);
    assert.deepEqual(rules, Array(2).fill({ ...rates, isOvertaken: true }));
  });

  it('only some slow links have limited bandwidth', () => {
    const widths = Array.from(
      { length: 50 },
      (_, seed) => fault('slow').generate(createPrng(seed), { nodes: cluster(3).nodes })['bytesPerSecond'],
    );
    assert(widths.some((width) => width === null) && widths.some((width) => width !== null));
  });

  it('a flaky link resets connections, and duplicates requests only where that is allowed', () => {
    const { nodes } = cluster(3);
    for (let seed = 0; seed < 20; seed++) {
      const plain = fault('flaky').generate(createPrng(seed), { nodes });
      const reference = fault('flaky').generate(createPrng(seed), { nodes, duplicates: true });
      assert((plain['resetRatio'] as number) > 0);
      assert.equal(plain['duplicateRatio'], 0);
      assert((reference['duplicateRatio'] as number) > 0);
      const { links } = effectOf('flaky', reference, cluster(3), seed);
      assert(links?.every(({ rule }) => (rule.resetRatio ?? 0) > 0 && (rule.duplicateRatio ?? 0) > 0));
    }
  });
});

describe('clock', () => {
  const view = cluster(3, 2);

  it('jumps by a constant offset', () => {
    const effect = effectOf('clock', { target: 'leader', offsetMs: -1500, driftMs: 0 }, view);
    assert.deepEqual(effect.clocks, [{ node: 'n2', offsetMs: -1500, driftMs: 0 }]);
    assert.deepEqual(effect.resolved, {
      target: 'leader',
      nodes: ['n2'],
      mode: 'jump',
      clocks: { n2: '−1500 ms' },
    });
    assert.deepEqual(drifted(effect, 60_000), effect);
    assert.equal(nextDriftMs(effect, 0), Infinity);
  });

  it('drifts by one step immediately, and by another every 250 ms', () => {
    const effect = effectOf('clock', { nodes: ['n1'], offsetMs: 100, driftMs: 25 }, view);
    assert.equal(effect.resolved['mode'], 'drift');
    const offsets = [0, 249, 250, 1000].map((elapsedMs) => drifted(effect, elapsedMs).clocks?.[0]?.offsetMs);
    assert.deepEqual(offsets, [125, 125, 150, 225]);
    assert.deepEqual(
      [0, 249, 250].map((elapsedMs) => nextDriftMs(effect, elapsedMs)),
      [250, 250, 500],
    );
  });

  it('gives each node its own offset when it targets all of them', () => {
    const { clocks = [] } = effectOf('clock', { target: 'all', offsetMs: 1000, driftMs: 0 }, cluster(5));
    assert.equal(new Set(clocks.map(({ offsetMs }) => offsetMs)).size, 5);
    for (const { offsetMs } of clocks) assert(offsetMs !== 0 && Math.abs(offsetMs) <= 1000);
  });

  it('generates jumps and drifts in both directions, from milliseconds to minutes', () => {
    const draws = Array.from({ length: 300 }, (_, seed) =>
      fault('clock').generate(createPrng(seed), { nodes: view.nodes }),
    );
    const offsets = draws.map(({ offsetMs }) => Number(offsetMs)).filter((offsetMs) => offsetMs !== 0);
    const drifts = draws.map(({ driftMs }) => Number(driftMs)).filter((driftMs) => driftMs !== 0);
    assert.equal(offsets.length + drifts.length, draws.length);
    assert(drifts.length > 50 && drifts.some((ms) => ms < 0) && drifts.some((ms) => ms > 0));
    assert(Math.min(...offsets) < -30_000 && Math.max(...offsets) > 30_000);
    assert(offsets.some((ms) => Math.abs(ms) < 50));
  });
});
