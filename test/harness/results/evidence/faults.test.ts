import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import { faultEventsIn } from '../../../../harness/contract/faultEvent.ts';
import { injectedFaults } from '../../../../harness/results/evidence/faults.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { event, fault, gapsIn, heal, read, write, type Step } from './runs.ts';

function injectedBy(...events: readonly (readonly [f: string, value: Json])[]): string[] {
  const history = events.map(([f, value], index): Op => ({
    index,
    timeNs: index,
    process: 'nemesis',
    type: 'info',
    f,
    value,
  }));
  return [...injectedFaults(faultEventsIn(history))];
}

describe('injected faults', () => {
  it('include a power loss that found nothing unsynced', () => {
    assert.deepEqual(injectedBy(['start-disk', { changed: false }]), ['disk']);
  });

  it('exclude a fault without a target, and one whose actions all failed', () => {
    assert.deepEqual(
      injectedBy(
        ['unavailable-kill', { why: 'there is no leader' }],
        ['start-pause', { changed: false, problems: ['pause: no such process'] }],
        ['start-partition', { changed: true }],
      ),
      ['partition'],
    );
  });
});

describe('a run that was asked for faults', () => {
  const config = { ...defaultConfig, faults: ['partition', 'kill'] };

  it('cannot pass if it ended before any was due, unless it is part of a campaign', () => {
    const steps = [write(1), heal, read(1)];
    assert.deepEqual(gapsIn(steps, { config }), [
      'no fault was injected: the run ended before any partition or kill fault was due. Try a longer --time-limit',
    ]);
    assert.deepEqual(gapsIn(steps, { config, inCampaign: true }), []);
  });

  it('cannot pass if one of them failed whenever it had a target', () => {
    const gapsAfter = (...steps: Step[]): readonly string[] =>
      gapsIn([...steps, fault('kill'), write(1), heal, read(1)], { config });
    const failed = event('start-partition', { changed: false, problems: ['link: denied'] });
    assert.deepEqual(gapsAfter(failed), ['every attempt to inject partition failed: link: denied']);
    assert.deepEqual(gapsAfter(failed, fault('partition')), []);
    assert.deepEqual(gapsAfter(event('unavailable-partition')), []);
  });

  it('passes with one of them', () => {
    assert.deepEqual(gapsIn([fault('kill'), write(1), heal, read(1)], { config }), []);
  });
});
