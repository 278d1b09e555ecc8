import assert from 'node:assert/strict';
import type { Setup } from '../../../harness/campaign/session/session.ts';
import { Playground } from '../../../harness/playground/playground.ts';
import {
  choicesFor,
  defaultSetup,
  withBug,
  withNodes,
  withOptions,
  withWorkload,
} from '../../../harness/playground/setupChoices.ts';
import { models } from '../../../nodes/index.ts';

const configOf = (setup: Setup) => new Playground({ setup }).run.plan.config;

describe('the choices of the playground', () => {
  for (const { name } of models)
    it(`can all be run for ${name}, also one after the other`, () => {
      let setup = withNodes(defaultSetup(name), 7);
      const { main, further, bugs, workloads } = choicesFor(setup);
      for (const workload of workloads)
        assert.equal(configOf(withWorkload(setup, workload)).workload, workload);
      for (const option of [...main, ...further])
        for (const value of option.type === 'choice' ? option.choices : [])
          assert.equal(configOf(withOptions(setup, { [option.name]: value })).options[option.name], value);
      for (const bug of bugs) {
        setup = withBug(setup, bug.name);
        const config = configOf(setup);
        assert.equal(config.bug, bug.name);
        assert.deepEqual(config.options, { ...config.options, ...bug.options });
      }
    });

  it('forget what a bug needed once it is removed', () => {
    const planted = withBug(defaultSetup('raft'), 'retries-unsafe');
    assert.deepEqual([planted.set, withBug(planted, '').set], [['proxy=on'], []]);
  });

  it('check linearizability again once a bug is removed', () => {
    const setup = defaultSetup('quorum');
    const planted = withBug(setup, choicesFor(setup).bugs[0]!.name);
    assert.deepEqual([planted.guarantee, withBug(planted, '').guarantee], [undefined, 'linearizable']);
  });

  it('keep a quorum only while it fits', () => {
    const setup = withOptions(withNodes(defaultSetup('quorum'), 5), { r: 1, w: 5 });
    assert.deepEqual(withNodes(setup, 3).set, ['r=1']);
  });

  it('change the workload with the data type', () => {
    const setup = withWorkload(defaultSetup('crdt'), 'counter');
    assert.equal(configOf(withOptions(setup, { type: 'or-set' })).workload, 'set');
  });
});
