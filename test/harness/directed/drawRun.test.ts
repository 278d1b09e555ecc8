import assert from 'node:assert/strict';
import type { Conditions } from '../../../harness/contract/statement.ts';
import type { DrawnFault, SearchAction } from '../../../harness/directed/search/actions.ts';
import { drawRun } from '../../../harness/directed/search/drawRun.ts';

const sizes = { updates: 200, backlog: 100, value: 1e9 };

function faultsOf(action: SearchAction): readonly DrawnFault[] {
  if ('send' in action) return action.interrupt?.faults ?? [];
  return 'faults' in action ? action.faults : [];
}

function kindsIn(faults: readonly DrawnFault[]): readonly string[] {
  return faults.map(({ start, from, to }) => {
    const hasReverse = faults.some(
      (other) => String(other.from) === String(to) && String(other.to) === String(from),
    );
    return start === 'partition' && !hasReverse ? 'one-way' : start;
  });
}

for (const proxy of [undefined, 4])
  describe(`generated runs ${proxy === undefined ? 'without' : 'with'} a proxy`, () => {
    const runsOf = (conditions: Conditions) => {
      const statement = { overlap: 5, deadlines: [12], patience: 8, promises: [], sizes, ...conditions };
      return Array.from({ length: 20 }, (_, seed) =>
        drawRun(statement, { nodes: [1, 2, 3], proxy }, seed).flatMap((action): readonly SearchAction[] =>
          'series' in action ? action.series : [action],
        ),
      );
    };
    const requestsOf = (conditions: Conditions) =>
      runsOf(conditions)
        .flat()
        .filter((action) => 'send' in action);

    it('depend on their seed alone', () => {
      const runs = runsOf({ faults: ['partition', 'kill'] });
      assert.deepEqual(runsOf({ faults: ['partition', 'kill'] }), runs);
      assert.equal(new Set(runs.map((run) => JSON.stringify(run))).size, runs.length);
    });

    it('have the allowed faults, and no others', () => {
      for (const faults of [
        [],
        ['partition'],
        ['partition', 'one-way'],
        ['pause'],
        ['kill'],
        ['clock'],
        ['slow'],
      ] as const)
        assert.deepEqual(new Set(runsOf({ faults }).flat().map(faultsOf).flatMap(kindsIn)), new Set(faults));
    });

    it('keep to the longest delay', () => {
      const faults = runsOf({ faults: ['slow'], delayMaxMs: 80 })
        .flat()
        .flatMap(faultsOf);
      assert.equal(Math.max(...faults.map(({ delayMs = 0, jitterMs = 0 }) => delayMs + jitterMs)), 80);
    });

    it('have only the allowed levels and operations', () => {
      const levelsOf = (conditions: Conditions) =>
        new Set(requestsOf(conditions).flatMap(({ level }) => level ?? []));
      assert.deepEqual(levelsOf({}), new Set());
      assert.deepEqual(levelsOf({ levels: ['ALL'] }), new Set(['ALL']));
      assert.deepEqual(
        new Set(requestsOf({ data: 'counter' }).map(({ send }) => send)),
        new Set(['add', 'read']),
      );
    });

    it('write no value twice to a key', () => {
      for (const run of runsOf({ faults: ['partition'] })) {
        const writes = run.filter((action) => 'send' in action).filter(({ send }) => send === 'write');
        assert.equal(new Set(writes.map(({ key, value }) => `${key} ${value}`)).size, writes.length);
      }
    });
  });
