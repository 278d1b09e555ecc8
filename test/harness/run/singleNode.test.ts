import assert from 'node:assert/strict';
import { unlimited } from '../../../harness/checkers/budget.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';
import { History } from '../../../harness/history/columns/history.ts';
import { modelNamed } from '../../../nodes/index.ts';
import { register } from '../../../workloads/register.ts';
import { historyOf, read, type Step } from '../results/evidence/runs.ts';
import { alteredRun, limitMs, type Alter, type AlteredRun } from './alteredRun.ts';

const model = modelNamed('eventual') ?? assert.fail();
const run = (nodes: number, alter?: Alter): AlteredRun =>
  alteredRun(model, register, { nodes, rate: 10 }, alter);

function convergenceOf(events: Step): Validity | undefined {
  return register.checker('convergence')?.check(History.of(historyOf([events])), unlimited).valid;
}

describe('convergence where one node responds', () => {
  let alone: AlteredRun;
  before(() => (alone = run(1)));

  it('holds in a cluster of one, with a warning', () => {
    assert.equal(alone.results.valid, true);
    assert.match(alone.results.warnings.join(), /no replicas were compared/);
    assert.equal(convergenceOf(alone.history), true);
  });

  it('is violated if that node alternates between two copies', () => {
    const counts = new Map<string, number>();
    const { results } = run(1, ({ request: { method, path }, nowMs }) => {
      if (method !== 'GET' || nowMs < limitMs) return undefined;
      const count = (counts.get(path) ?? 0) + 1;
      counts.set(path, count);
      return count % 2 === 0 ? { kind: 'answer', status: 200, body: { value: null } } : undefined;
    });
    assert.equal(results.checkers['convergence']?.valid, false);
  });

  it('is unknown in a cluster of three', () => {
    const { results } = run(3, ({ node }) => (node === 'n1' ? undefined : { kind: 'timeout' }));
    assert.deepEqual([results.valid, results.checkers['convergence']?.valid], ['unknown', 'unknown']);
  });

  it('is unknown if the history does not say that there was no other', () => {
    assert.equal(convergenceOf(alone.history.filter(({ f }) => f !== 'single-node')), 'unknown');
  });

  it('is unknown if another joined and failed', () => {
    assert.equal(
      convergenceOf([...read(null, { node: 'n2', error: 'timeout' }), ...alone.history]),
      'unknown',
    );
  });
});
