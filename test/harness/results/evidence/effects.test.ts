/** When a fault that was started still does not count. */
import assert from 'node:assert/strict';
import { message } from '../../../../harness/contract/messages/index.ts';
import type { Sighting } from '../../../../harness/contract/results.ts';
import {
  effectSightings,
  faultGap,
  idleFaults,
  tookEffect,
} from '../../../../harness/results/evidence/faults.ts';
import { event, fault } from './runs.ts';
import { assertSame, observing, sceneOf, table } from './scenes.ts';

describe('the effect of a fault', () => {
  const steps = ['kill', 'pause', 'stop'].map((name) => fault(name));
  const ordered = { 'node-down': 2 };
  const sightings = (applied = {}) =>
    effectSightings(sceneOf(steps, { run: observing({ ordered, applied }) }), 'node-down');

  it('is due as often as it was ordered', () =>
    assertSame(sightings({ 'node-down': 1 }), [{ seen: 1, due: 2 }]));

  it('is not due in a run of an earlier release', () =>
    assertSame(effectSightings(sceneOf(steps), 'node-down'), []));

  it('has a gap that names the faults which need it', () => {
    const text = message('fault-not-applied', { faults: 'kill, stop' });
    assertSame(sightings(), [
      { seen: 0, due: 2, otherwise: { code: 'no-fault', text, faults: ['kill', 'stop'] } },
    ]);
  });

  it('needs every sighting of every witness', () => {
    const after = (...counts: number[]) =>
      tookEffect('partition', { 'links-used': counts.map((seen) => ({ seen, due: 1 })) });
    assert.deepEqual([after(1), after(0), after(1, 0)], [true, false, false]);
  });

  it('had nothing to act on only if it was neither due nor seen', () => {
    const idle = (sighting: Sighting) =>
      idleFaults(sceneOf([fault('kill')], { sightingsOf: () => [sighting] }));
    assert.deepEqual(idle({ seen: 0, due: 0 }), ['kill']);
    assert.deepEqual(idle({ seen: 1, due: 0 }), []);
    assert.deepEqual(idle({ seen: 0, due: 1 }), []);
  });
});

describe('a run with one fault that worked', () => {
  const faults = ['pause', 'kill'];
  const failed = (...notStarted: string[]) => event('start-kill', { problems: ['denied'], notStarted });
  const lease = { node: 'n1', why: 'ssh ended' };
  const text = 'every attempt to inject kill failed: denied';
  table(
    (steps) => faultGap(sceneOf([fault('pause'), ...steps]).events, faults),
    [
      [
        'has a gap if a lease was lost',
        { code: 'no-fault', text: message('lease-lost', lease), faults },
        event('lease-lost', lease),
      ],
      [
        'has a gap if another always failed',
        { code: 'no-fault', text, faults: ['kill'], error: 'denied' },
        failed(),
      ],
      ['has none if that failure may be of a restart', undefined, failed('n1')],
    ],
  );
});
