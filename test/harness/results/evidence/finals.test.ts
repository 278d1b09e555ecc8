import assert from 'node:assert/strict';
import type { Checker } from '../../../../harness/checkers/checker.ts';
import type { Validity } from '../../../../harness/contract/verdict.ts';
import { customWorkload } from '../../../../harness/targets/custom/workload.ts';
import { register } from '../../../../workloads/register.ts';
import { parseDrawing } from '../../checkers/notation.ts';
import { call, fault, gapsIn, heal, read, resultsOf, times, write } from './runs.ts';

const easy: Checker = {
  name: 'easy',
  meaning: 'all is well',
  evidence: ['success', 'final-read'],
  check: () => ({ valid: true, anomalies: [], stats: {} }),
};

/** The validity of a history whose failed reads have this error. */
function validityOf(drawing: string, error = 'timeout'): Validity {
  const history = parseDrawing(drawing).history.map((op) => (op.type === 'fail' ? { ...op, error } : op));
  return resultsOf([history], { workload: { ...register, checker: () => easy } }).valid;
}

describe('a level that implies durability', () => {
  const tries = (count: number): string => '|- x: read -x  '.repeat(count);
  const alone = (end: string): string => `p0@n1  |- x: write 1 -|  ${end}  |- y: read -> null -|`;

  it('is unknown if every read of acknowledged data fails or times out', () => {
    for (const error of ['timeout', '503 no quorum', 'connection refused'])
      assert.equal(validityOf(alone(tries(3)), error), 'unknown', error);
    assert.equal(validityOf(`p0@n1  |- x: write 1 -|  ${tries(3)}`), 'unknown', 'no node responds');
  });

  it('holds if reads fail only occasionally, or the run is cut short', () => {
    assert.equal(validityOf(alone(tries(2))), true);
    assert.equal(validityOf(alone(`${tries(3)}|- x: read -> 1 -|`)), true);
    assert.equal(validityOf(alone(`${tries(3)}|- y: write 1 -|`)), true);
  });

  it('holds if the failed reads all went to a node that is down while others respond', () => {
    const readingAt = (node: string): string => `
p0@n1  |- x: write 1 -|                                    |- y: read -> null -|
p1@${node}                   ${tries(3)}`;
    assert.equal(validityOf(readingAt('n1')), 'unknown');
    assert.deepEqual(
      resultsOf([parseDrawing(readingAt('n2')).history]).gaps?.filter(({ code }) => code === 'no-final'),
      [],
    );
  });
});

describe('the final operations of a run', () => {
  const error = 'client error: no such table';
  const before = [write(1), read(1), fault('kill'), heal];

  it('must succeed, whatever the guarantee, and their error is quoted', () => {
    for (const level of ['linearizable', 'sequential', 'read-your-writes'] as const) {
      const claim = { guarantees: [level], because: '' };
      assert.deepEqual(gapsIn([...before, read(null, { error })], { claim }), [
        'no final read succeeded, so acknowledged writes may be lost; error at n1: no such table',
      ]);
      assert.deepEqual(gapsIn([...before, times(5, read(null, { error })), read(1)], { claim }), []);
    }
  });

  it('must succeed for each key that holds data', () => {
    const finals = [times(3, read(null, { key: 'y', error: '500 corrupt' })), read(1)];
    assert.deepEqual(gapsIn([write(2, { key: 'y' }), ...before, ...finals]), [
      'every final read of y failed, so acknowledged writes may be lost; error at n1: 500 corrupt',
    ]);
    assert.deepEqual(gapsIn([...before, ...finals]), []);
  });

  it("must succeed in a user's test, with a spec or with only checkers", () => {
    const own = { nodes: {}, operations: { bump: () => 0, list: () => 0 }, generate: () => ({ f: 'bump' }) };
    const step = (): number => 0;
    for (const spec of [undefined, { init: 0, step }, { init: 0, step, observers: ['list'] }]) {
      const workload = customWorkload({ ...own, ...(spec && { spec }) } as never, 'own');
      const more = { workload, claim: { guarantees: spec ? (['linearizable'] as const) : [], because: '' } };
      const main = [call('bump', null), call('list', null), fault('kill'), heal];
      assert.match(gapsIn([...main, call('list', null, { error })], more).join(), /^no final list succeeded/);
      assert.deepEqual(gapsIn([...main, call('list', null)], more), []);
    }
  });

  it('are not the reads that were in flight when the harness was killed', () => {
    const inFlight = [1, 2, 3].map((process) =>
      read(null)
        .slice(0, 1)
        .map((op) => ({ ...op, process })),
    );
    assert.deepEqual(gapsIn([write(1), read(1), write(2), ...inFlight]), []);
    assert.match(gapsIn([...before, ...inFlight]).join(), /^no final read succeeded/);
  });

  it('are not the reads that failed among the faults of a run that was cut short', () => {
    const [start, failed] = [[write(1), read(1), write(2), fault('pause')], times(3, read(null, { error }))];
    assert.deepEqual(gapsIn([...start, failed]), []);
    assert.match(gapsIn([...start, heal, failed]).join(), /^no final read succeeded/);
  });

  it('do not excuse a violation', () => {
    const { valid, reasons } = resultsOf([write(1), read(2), heal, read(null, { error })]);
    assert.equal(valid, false);
    assert.match(reasons[0] ?? '', /^linearizable: /);
  });
});
