/** The boundaries of what excuses an operation that never succeeded. rejections.test.ts tries it on whole runs. */
import type { Json } from '../../../../harness/base/json.ts';
import { expectedRejections, rejectionWarnings } from '../../../../harness/results/evidence/rejections.ts';
import type { RunScene } from '../../../../harness/results/evidence/scene.ts';
import { casRegister } from '../../../../harness/specs/register.ts';
import { call, read, times, write, type Step } from './runs.ts';
import { assertSame, failing, observing, plan, sceneOf, table } from './scenes.ts';

const run = observing({ rejectedKinds: ['cas'] });
const excused = (more: Partial<RunScene>) => (steps: Step[]) =>
  expectedRejections(sceneOf(steps, { run, ...more }));
const cas = (from: number, to: number) => call('cas', [from, to], failing);

describe('a rejected operation with a spec', () => {
  table(excused({ spec: casRegister }), [
    ['is excused if the spec rules it out', ['cas'], write(1), cas(2, 3)],
    ['is excused if it would have changed nothing', ['cas'], write(1), cas(1, 1)],
    ['is not excused if it could have applied once', [], cas(1, 2), write(1), cas(1, 2), write(3)],
    ['is judged without failed updates', ['cas'], write(1, failing), cas(1, 2)],
    ['is judged without other keys', ['cas'], write(1, { key: 'y' }), cas(1, 2)],
    ['is judged without a success that does not fit the order', [], write(1), read(5), cas(1, 2)],
    ['needs no excuse if it also succeeded', [], write(1), call('cas', [1, 2]), cas(7, 8)],
    ['is not excused by a spec that throws', [], call('unheard-of', null), cas(2, 3)],
  ]);
});

describe('a rejected operation without a spec', () => {
  const put = (result: Json, key = 'x') => write(1, { result, key });
  table(
    (steps) => excused({ spec: undefined })([cas(1, 2), ...steps]),
    [
      ['is excused by three results', ['cas'], read(1), read(2), read(3)],
      ['is not excused by two', [], read(1), read(2), read(2)],
      [
        'is not excused by results of several keys or kinds',
        [],
        read(1),
        read(2),
        read(3, { key: 'y' }),
        put(4),
      ],
      ['is excused by two acknowledged updates', ['cas'], put(null), put(true)],
      ['is not excused by one for each key', [], put(null), put(null, 'y')],
      ['is not excused by updates that returned false', [], put(false), put(false)],
      ['is not excused by failed updates', [], times(3, write(1, failing))],
      ['is not excused by empty reads', [], times(3, read(null))],
    ],
  );
  table(excused({ spec: casRegister, plan: { ...plan, checkerOf: () => null } }), [
    ['is not excused by a placeholder for one', [], write(1), cas(2, 3)],
  ]);
});

describe('the warning about an excused operation', () => {
  it('is given only with a pass', () =>
    assertSame(rejectionWarnings({ valid: 'unknown', anomalies: [], stats: { 'cas ok': 0 } }), []));
});
