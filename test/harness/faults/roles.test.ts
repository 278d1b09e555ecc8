/** Faults that are aimed by role, and the brief faults of systems with several roles. */
import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import type { DeclaredFault, ScheduleEntry } from '../../../harness/contract/schedule.ts';
import { briefFaults, splitFaults } from '../../../harness/faults/briefFaults.ts';
import { effectOf, entryProblem, unusedParameters } from '../../../harness/faults/entryEffect.ts';
import type { FaultEffect } from '../../../harness/faults/fault.ts';
import { faults } from '../../../harness/faults/index.ts';
import { fault } from './effects.ts';

type Params = ScheduleEntry['params'];

const nodes = [1, 2, 3, 4].map(nodeId);
const roles = { db: nodes.slice(0, 1), cache: nodes.slice(1, 2), app: nodes.slice(2) };
const seeds = Array.from({ length: 20 }, (_, seed) => seed);

function effect(name: string, params: Params, seed = 1): FaultEffect {
  const found = effectOf(fault(name), params, { nodes, roles, leader: nodeId(1) }, createPrng(seed));
  assert(!('unavailable' in found));
  return found;
}

function links(name: string, params: Params, seed = 1): string {
  return (effect(name, params, seed).links ?? [])
    .map(({ from, to }) => `${from}>${to}`)
    .sort()
    .join(' ');
}

describe('a fault on a role', () => {
  it('hits one node of the role, or the target that it names', () => {
    const hit = new Set(seeds.map((seed) => effect('pause', { role: 'app' }, seed).paused?.join() ?? ''));
    assert.deepEqual([...hit].sort(), ['n3', 'n4']);
    assert.deepEqual(effect('kill', { role: 'app', target: 'all' }).resolved, {
      target: 'all',
      nodes: roles.app,
      role: 'app',
    });
    assert.deepEqual(effect('restart-all', { role: 'app' }).resolved['nodes'], roles.app);
  });

  for (const name of ['partition', 'slow', 'flaky'])
    it(`selects the links of ${name} by role and direction`, () => {
      assert.equal(links(name, { role: 'db' }), 'n1>n2 n1>n3 n1>n4 n2>n1 n3>n1 n4>n1');
      assert.equal(links(name, { from: 'db', to: 'app' }), 'n1>n3 n1>n4');
      assert.equal(links(name, { from: 'app', to: 'app' }), 'n3>n4 n4>n3');
      assert.equal(links(name, { from: 'cache' }), 'n2>n1 n2>n3 n2>n4');
      assert.equal(links(name, { from: 'db', to: ['n4'] }), 'n1>n4');
      assert.equal(links(name, { between: ['db', 'app'] }), 'n1>n3 n1>n4 n3>n1 n4>n1');
      const single = new Set(
        seeds.map((seed) => links(name, { from: 'db', to: 'app', target: 'one' }, seed)),
      );
      assert.deepEqual([...single].sort(), ['n1>n3', 'n1>n4']);
    });

  it('divides only the role into a shape', () => {
    assert.equal(links('partition', { role: 'app', shape: 'halves' }), 'n3>n4 n4>n3');
  });

  it('has defaults for what it omits', () => {
    const ruleOf = (name: string, params: Params): unknown => effect(name, params).links?.[0]?.rule;
    assert.deepEqual(ruleOf('slow', { delayMs: 40 }), { delayMs: 40, jitterMs: 0, bytesPerSecond: null });
    assert.deepEqual(ruleOf('partition', {}), { mode: 'hold' });
    for (const name of [
      'partition',
      'kill',
      'pause',
      'stop',
      'restart-all',
      'slow',
      'flaky',
      'clock',
      'disk',
    ])
      assert.equal(entryProblem(fault(name), { params: {}, seed: '' }, nodes, roles), null, name);
  });

  it('is rejected if it cannot mean what it says', () => {
    for (const [name, params, expected] of [
      ['pause', { role: 'ap' }, /unknown role "ap". The roles are db, cache, app/],
      ['slow', { from: 'db', to: 'constructor' }, /unknown role "constructor"/],
      ['pause', { rol: 'app' }, /pause has no parameter "rol"/],
      ['kill', { from: 'db', to: 'app' }, /kill has no parameter "from"/],
      ['kill', { role: 'app', nodes: ['n1'] }, /must list one or more of n3, n4/],
      ['slow', { role: 'db', to: 'app' }, /either "role", or "from" and "to"/],
      ['slow', { between: ['db'] }, /must list two roles/],
      ['flaky', { from: 'db', to: 'db' }, /the same node/],
      ['membership', { role: 'app', nodes: ['n1'] }, /must list one or more of n3, n4/],
    ] as const)
      assert.match(entryProblem(fault(name), { params, seed: '' }, nodes, roles) ?? '', expected);
  });

  it('is accepted with parameters that do nothing, which are named', () => {
    for (const [name, params, unused] of [
      ['kill', { target: 'one', damage: 'tear' }, ['damage']],
      ['clock', { target: 'one', offsetMs: 5, driftMS: 5 }, ['driftMS']],
      ['slow', { nodes: ['n1'], to: ['n2'] }, ['nodes']],
      ['partition', { nodes: ['n1'], to: ['n2'] }, ['to']],
      ['partition', { shape: 'halves', between: ['db', 'app'] }, ['shape']],
      ['partition', { shape: 'halves', target: 'leader' }, ['target']],
      ['membership', { mode: 'add', target: 'new', nodes: ['n1'] }, ['nodes']],
      ['flaky', { from: ['n1'], to: ['n2'], target: 'leader' }, ['target']],
      ['restart-all', { nodes: ['n1'] }, ['nodes']],
      ['partition', { shape: 'isolate-leader', target: 'leader', mode: 'hold' }, []],
      ['kill', { target: 'leader', nodes: ['n2'] }, []],
      ['slow', { from: ['n1'], to: ['n2'], jitterMs: 0, bytesPerSecond: null }, []],
    ] as const) {
      const entry = { params, seed: '' };
      assert.equal(entryProblem(fault(name), entry, nodes, roles), null);
      assert.deepEqual(unusedParameters(fault(name), entry, nodes, roles), unused, JSON.stringify(params));
    }
  });

  it('uses every parameter that is drawn for it', () => {
    for (const drawn of faults)
      for (const seed of seeds) {
        const params = drawn.generate(createPrng(seed), { nodes, duplicates: true });
        assert.deepEqual(unusedParameters(drawn, { params, seed: '' }, nodes, roles), [], drawn.name);
      }
  });
});

describe('brief faults', () => {
  function generate(
    seed: number,
    names: readonly string[],
    declared: readonly DeclaredFault[] = [],
  ): ScheduleEntry[] {
    const { plain, aimed } = splitFaults(['partition', 'kill', 'pause'], declared);
    const options = { nodes, faults: plain, faultIntervalSeconds: 5, timeLimitSeconds: 30 };
    return briefFaults(createPrng(seed), options, { roles: names, declared: aimed, firstId: 7 });
  }
  const aimOf = ({ fault: name, params: { role, from, to } }: ScheduleEntry): string =>
    JSON.stringify([name, role, from, to]);

  it('cover each role and each direction between two roles within 30 s', () => {
    for (const count of [2, 3, 6])
      for (const seed of seeds) {
        const entries = generate(
          seed,
          Array.from({ length: count }, (_, at) => `role${at}`),
        );
        assert.equal(new Set(entries.map(aimOf)).size, 2 * count + count * (count - 1));
        assert(entries.every(({ atMs, durationMs }) => atMs >= 2000 && atMs + durationMs <= 29_000));
        assert(entries.every(({ id }, at) => id === 7 + at));
      }
  });

  it('can all start, and include pauses of more than a second', () => {
    const entries = seeds.flatMap((seed) => generate(seed, Object.keys(roles)));
    for (const entry of entries) assert.equal(entryProblem(fault(entry.fault), entry, nodes, roles), null);
    assert(entries.some(({ fault: name, durationMs }) => name === 'pause' && durationMs > 2000));
  });

  it('are absent from a system with one role', () => {
    assert.deepEqual(generate(1, ['app']), []);
  });

  it('keep the parameters that a test declares', () => {
    const declared = { fault: 'partition', params: { from: 'db', to: 'app', mode: 'drop' }, durationMs: 250 };
    const cuts = generate(1, Object.keys(roles), [declared]).filter(
      ({ fault: name }) => name === 'partition',
    );
    const shown = cuts.map(({ params: { from, to, mode }, durationMs }) =>
      JSON.stringify([from, to, mode, durationMs]),
    );
    assert.deepEqual([...new Set(shown)], ['["db","app","drop",250]']);
  });
});
