/** Convergence of a test's own operations. */
import assert from 'node:assert/strict';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { allAtOnce, plan, runnerIn } from './inProcess.ts';

/** `view` gets the number of the node, and how often that node has been asked about the key. */
function replicas(view: (node: number, asked: number) => unknown) {
  const asked = new Map<string, number>();
  return {
    name: 'set',
    nodes: ['http://one.invalid', 'http://two.invalid'],
    connect: ({ number }: { number: number }) => number,
    operations: {
      edit: () => new Promise((resolve) => setTimeout(resolve, 20)),
      show(node: number, _: null, key: string) {
        const count = asked.get(node + key) ?? 0;
        asked.set(node + key, count + 1);
        return view(node, count);
      },
    },
    generate: () => ({ f: 'edit' }),
    final: { f: 'show' },
    guarantee: 'convergence',
    convergeSeconds: 1,
  };
}

describe('convergence of a test’s own operations', () => {
  const run = runnerIn(temporaryFolder());
  const verdictOf = async (test: object) => (await run(test, allAtOnce)).valid;

  it('passes replicas that agree late, whatever the order of their fields', async () => {
    const late = replicas((node, asked) => (node === 1 ? { a: 1, b: 2 } : { b: Math.min(2, asked), a: 1 }));
    const { valid, guarantee } = await run(late, allAtOnce);
    assert.deepEqual([valid, guarantee.strongestHeld], [true, ['convergence']]);
  });

  it('fails replicas that differ, also where a set or siblings would agree', async () => {
    const ordered = replicas((node) => (node === 1 ? [1, 2] : [2, 1]));
    const withSpec = { ...ordered, spec: { init: 0, step: () => 0 } };
    const tests = [ordered, withSpec, replicas((node) => ({ values: [1], owner: node }))];
    assert.deepEqual(await Promise.all(tests.map(verdictOf)), [false, false, false]);
  });

  it('has no verdict while they change, or if one does not answer', async () => {
    const changing = replicas((node, asked) => [node, asked]);
    const silent = replicas((node) => (node === 1 ? 1 : assert.fail('down')));
    const tests = [changing, silent].map((test) => ({ ...test, convergeSeconds: 0.2 }));
    assert.deepEqual(await Promise.all(tests.map(verdictOf)), ['unknown', 'unknown']);
  });

  it('checks nothing stronger without a spec', () => {
    assert.equal(plan(replicas(() => 1)).workload.checker('linearizable'), null);
  });
});
