import assert from 'node:assert/strict';
import { inEnglish } from '../../../../harness/contract/messages/index.ts';
import { callLimitFor, whyTooSlow } from '../../../../harness/grading/simulation/cost.ts';
import { Simulator } from '../../../../harness/grading/simulation/simulator.ts';

/** Empty if the list goes on. */
function whyGivenUp(thousandsOfCalls: readonly number[], planned = 20): string {
  const runs = thousandsOfCalls.map((count) => ({ calls: 1000 * count, isOverCallLimit: false }));
  return inEnglish(whyTooSlow(runs, planned) ?? '');
}

describe('the cost of a list of seeds', () => {
  it('is the mean of its first five', () => {
    assert.match(whyGivenUp([40, 80, 60, 50, 70]), /a seed averaged 60000 calls/);
    assert.equal(whyGivenUp([150]), '');
    assert.equal(whyGivenUp([150, 10, 10, 10, 10]), '');
  });

  it('is accepted once most of it has been paid', () => {
    assert.equal(whyGivenUp([40, 80, 60, 50, 70], 6), '');
    assert.equal(whyGivenUp([40, 40, 40, 40, 40, 190]), '');
  });
});

describe('a run over the limit of calls', () => {
  it('ends a list of seeds, whose waits earn no more calls', () => {
    assert.equal(callLimitFor(20).perSecond, 0);
    const why = whyTooSlow([{ calls: 400_001, isOverCallLimit: true }], 20);
    assert.match(inEnglish(why ?? ''), /a seed made over 400000 calls/);
  });

  it('ends a second opinion, whose waits earn none either', () => {
    assert.deepEqual(callLimitFor(1, true), callLimitFor(20));
  });

  it('ends its trial at once', () => {
    const why = whyTooSlow([{ calls: 300_000, isOverCallLimit: true }], 1);
    assert.match(inEnglish(why ?? ''), /^real processes are much faster: a run made/);
  });
});

describe('a trial that is too costly to simulate', () => {
  const usual = { runtimes: ['sim', 'process'] };
  const secondOpinion = { runtimes: ['process', 'sim'], isSecondOpinion: true };

  /** Whether a cheap trial is still simulated after a costly one. */
  async function isSimulatedAfter(costly: object, cheap: object): Promise<boolean> {
    const simulated: number[] = [];
    const add = ({ seed, options }: { seed: number; options: object }) => {
      simulated.push(seed);
      const trial = { seed, hash: '', outcome: 'passed', kind: null, unknown: null, vacuous: false };
      const finding = { options, trial, calls: 0, isOverCallLimit: seed === 1 };
      return { result: () => Promise.resolve(finding), cancel: () => undefined };
    };
    const runners = { openWorkers: () => ({ add, release: () => Promise.resolve() }) };
    const simulator = new Simulator({ runners, signal: new AbortController().signal } as never);
    const context = { program: { model: 'raft' }, studentOptions: {} } as never;
    const run = (trial: object, seed: number) =>
      simulator.run({ name: 'test', simulated: { seed }, ...trial } as never, context);
    assert.equal(((await run(costly, 1)) as { isTooSlow?: boolean }).isTooSlow, true);
    await run(cheap, 2);
    await simulator.close();
    return simulated.includes(2);
  }

  it('moves later trials to real processes', async () => {
    assert.equal(await isSimulatedAfter(usual, usual), false);
  });

  it('decides nothing for a second opinion, which may come before or after it', async () => {
    assert.equal(await isSimulatedAfter(usual, secondOpinion), true);
    assert.equal(await isSimulatedAfter(secondOpinion, usual), true);
  });
});
