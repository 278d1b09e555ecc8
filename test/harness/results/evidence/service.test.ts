import assert from 'node:assert/strict';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { event, fault, gapsIn, heal, read, resultsOf, times, write } from './runs.ts';

const hung = { error: 'timeout' };
const finals = [heal, times(30, read(1))];
const lasting = (timeLimitSeconds: number) => ({
  config: { ...defaultConfig, faults: [], timeLimitSeconds },
});

describe('the evidence of service', () => {
  const rows = [
    [0, 4, false],
    [0, 5, true],
    [2, 14, false],
    [2, 15, true],
    [3, 60, false],
  ] as const;
  for (const [ok, failed, isGap] of rows)
    it(`is ${isGap ? 'missing' : 'enough'} with ${ok} reads served and ${failed} not`, () => {
      const gap = `too little to check: ${ok} of ${ok + failed} attempts to read succeeded within the time limit; error at n1: timeout`;
      const steps = [write(1), times(ok, read(1)), times(failed, read(null, hung)), ...finals];
      assert.deepEqual(gapsIn(steps), isGap ? [gap] : []);
    });

  it('is missing if each node served one write', () => {
    const once = ['n1', 'n2', 'n3', 'n4'].map((node) => write(1, { node }));
    const rest = [times(25, write(1, hung)), ...finals];
    assert.match(gapsIn([...once, ...rest]).join(), /4 of 29 attempts to write/);
    assert.deepEqual(gapsIn([...once, write(1), ...rest]), []);
  });

  it('counts no overtime, but a fault that is held past the time limit', () => {
    const [early, late] = [times(5, write(1, hung)), times(3, write(1))];
    assert.match(gapsIn([early, late, ...finals], lasting(1)).join(), /0 of 5 attempts to write/);
    assert.deepEqual(gapsIn([early, late, ...finals], lasting(2)), []);
    assert.deepEqual(gapsIn([early, fault('pause', {}, late), ...finals], lasting(1)), []);
  });

  it('does not hold a conflict against the system', () => {
    for (const error of ['409', 'write returned false'])
      assert.deepEqual(gapsIn([write(1), times(20, write(2, { error })), ...finals]), []);
  });

  it('does not count the requests that a round cuts off, once one was served', () => {
    const without = (node: string) => event('round', { absent: [node] });
    const [asked, failed] = read(null, hung);
    const interrupted = (node: string) => times(10, [...without('n2'), asked, ...without(node), failed]);
    assert.deepEqual(gapsIn([write(1), read(1), interrupted('n1'), ...finals]), []);
    assert.deepEqual(gapsIn([write(1), read(1), without('n1'), times(10, read(null, hung)), ...finals]), []);
    assert.match(gapsIn([write(1), read(1), interrupted('n3'), ...finals]).join(), /1 of 11 attempts/);
    assert.match(gapsIn([write(1), interrupted('n1'), ...finals]).join(), /0 of 10 attempts/);
  });

  it('takes no refusal for a conflict before a write has succeeded', () => {
    const steps = [times(5, write(2, { error: '409' })), write(1), ...finals];
    assert.match(gapsIn(steps, lasting(1)).join(), /0 of 5 attempts to write/);
  });

  it('leaves the final reads out of the successes that points need', () => {
    assert.equal(resultsOf([write(1), read(1), ...finals]).served, 2);
  });

  it('is missing if a node died by itself, even if the healing brought it back', () => {
    const exit = event('node-exited', { node: 'n1', why: 'exit code 7' });
    const steps = [write(1), read(1), exit, event('heal', { started: ['n1'] }), read(1)];
    assert.match(gapsIn(steps).join(), /^n1 stopped by itself.*exit code 7$/);
  });
});
