import assert from 'node:assert/strict';
import type { RunConfig } from '../../../harness/contract/config.ts';
import type { Workload } from '../../../harness/generator/workload.ts';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { alteredRun, limitMs, type Alter, type AlteredRun } from './alteredRun.ts';

/** Reads find nothing until `untilMs`, as if the writes were waiting in a queue. */
const blindUntil =
  (untilMs: number): Alter =>
  ({ request, outcome, nowMs }) => {
    const isRead = request.method === 'GET' && request.path !== '/leader';
    const isServed = outcome.kind === 'answer' && outcome.status === 200;
    return isRead && isServed && nowMs < untilMs ? { kind: 'answer', status: 404, body: {} } : undefined;
  };

function run(model: string, workload: string, guarantee: RunConfig['guarantee'], alter?: Alter): AlteredRun {
  return alteredRun(
    modelNamed(model) as NodeModel,
    workloadNamed(workload) as Workload,
    { guarantee },
    alter,
  );
}

describe('final reads that lack acknowledged writes', () => {
  for (const [model, workload] of [
    ['raft', 'register'],
    ['raft', 'append'],
    ['crdt', 'set'],
    ['crdt', 'counter'],
  ] as const) {
    it(`are repeated until late writes appear (${workload} on ${model})`, () => {
      const { results } = run(model, workload, 'no-lost-writes', blindUntil(limitMs + 4000));
      assert.equal(results.checkers['no-lost-writes']?.valid, true);
    });

    it(`still show a real loss, after a bounded time (${workload} on ${model})`, () => {
      const { results, endMs } = run(model, workload, 'no-lost-writes', blindUntil(Infinity));
      assert.equal(results.checkers['no-lost-writes']?.valid, false);
      assert.ok(endMs < limitMs + 12_000, `ended after ${endMs} ms`);
    });
  }

  it('still violate linearizability when they are merely late', () => {
    const late = blindUntil(limitMs + 1000);
    const { results } = run('raft', 'register', null, (one) => (one.nowMs > limitMs ? late(one) : undefined));
    assert.equal(results.checkers['linearizable']?.valid, false);
    assert.equal(results.checkers['no-lost-writes']?.valid, true);
  });

  it('are not repeated if nothing is missing', () => {
    assert.ok(run('raft', 'register', 'no-lost-writes').endMs < limitMs + 250);
  });
});
