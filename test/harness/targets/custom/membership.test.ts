/** Planning the fault `membership` for roles with hooks. No node is started. */
import assert from 'node:assert/strict';
import { plan } from './inProcess.ts';

const never = () => assert.fail('nothing may run');
const role = { count: 3, port: 1, command: never };
const hooked = { ...role, join: never, leave: never };
const test = {
  nodes: { db: hooked, app: role },
  connect: never,
  operations: { ping: never },
  generate: () => ({ f: 'ping' }),
  checkers: { nothing: () => [] },
};

describe('planning membership changes by hooks', () => {
  it('has them only if they are named', () => {
    for (const settings of [{}, { faults: 'all' }])
      assert.ok(!plan(test, settings).config.faults.includes('membership'));
  });

  it('only removes nodes, and only those that have hooks', () => {
    const faults = ['membership', { kind: 'membership', role: 'db' }];
    const { config, model } = plan({ ...test, faults }, { timeLimit: 100 });
    assert.deepEqual(new Set(config.schedule.map(({ params }) => params['mode'])), new Set(['remove']));
    assert.deepEqual(model.memberHooks?.nodesAt(config.nodes), ['n1', 'n2', 'n3']);
  });

  it('refuses what hooks cannot do', () => {
    const cases = [
      [{ faults: ['rejoin-empty'] }, /only take a node out and back in/],
      [{ faults: [{ kind: 'membership', mode: 'replace' }] }, /only take a node out and back in/],
      [{ nodes: { db: { ...role, join: never } } }, /no role with join and leave hooks/],
      [{ nodes: { db: { ...hooked, count: 2 } } }, /at least three nodes/],
    ] as const;
    for (const [fields, message] of cases)
      assert.throws(() => plan({ ...test, faults: ['membership'], ...fields }), {
        name: 'UsageError',
        message,
      });
  });
});
