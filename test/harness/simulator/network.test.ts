import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { createPrng } from '../../../harness/base/prng.ts';
import { sampleUs, type Latency } from '../../../harness/simulator/latency.ts';
import { SimNetwork, type NetworkConditions } from '../../../harness/simulator/network.ts';
import { quietPersonality } from '../../../harness/simulator/personality.ts';
import { Scheduler } from '../../../harness/simulator/scheduler.ts';
import { openLink, type LinkRule } from '../../../harness/contract/runtime.ts';

const n1 = nodeId(1);
const n2 = nodeId(2);

/** A network with these conditions, and a record of the messages that arrive. */
function createNetwork(conditions: Partial<NetworkConditions>): {
  network: SimNetwork;
  scheduler: Scheduler;
  arrived: { message: unknown; atUs: number }[];
} {
  const scheduler = new Scheduler();
  const arrived: { message: unknown; atUs: number }[] = [];
  const personality = { ...quietPersonality.network, ...conditions };
  const network = new SimNetwork(scheduler, personality, createPrng(1), (_from, _to, message) => {
    arrived.push({ message, atUs: scheduler.nowUs });
  });
  return { network, scheduler, arrived };
}

/** Sends 0 … count−1, and lets them arrive. */
function carry(
  count: number,
  conditions: Partial<NetworkConditions>,
  rule: Partial<LinkRule> = {},
): number[] {
  const { network, scheduler, arrived } = createNetwork(conditions);
  network.setRule(n1, n2, { ...openLink, ...rule });
  for (let number = 0; number < count; number++) network.send(n1, n2, number);
  while (scheduler.step());
  return arrived.map(({ message }) => message as number);
}

const ascending = (numbers: readonly number[]): number[] => [...numbers].sort((a, b) => a - b);
const all = (count: number): number[] => Array.from({ length: count }, (_, at) => at);

describe('the simulated network', () => {
  it('delivers everything once and in order when it is quiet', () => {
    assert.deepEqual(carry(100, {}), all(100));
  });

  it('reorders messages on unordered links, and loses none', () => {
    const arrived = carry(100, { ordered: false });
    assert.notDeepEqual(arrived, all(100));
    assert.deepEqual(ascending(arrived), all(100));
  });

  it('loses and duplicates messages at about the configured ratios', () => {
    const lost = 1000 - carry(1000, { lossRatio: 0.2 }).length;
    const doubled = carry(1000, { duplicateRatio: 0.2 }).length - 1000;
    for (const count of [lost, doubled]) assert(count > 150 && count < 250, `${count} of 1000`);
  });

  it('is reliable after its stabilization time', () => {
    const bad = { lossRatio: 0.5, duplicateRatio: 0.5, latency: { minUs: 1e6, meanUs: 0, tailRatio: 0 } };
    const { network, scheduler, arrived } = createNetwork({ ...bad, ordered: false, quietFromMs: 1000 });
    const send = (): void => all(100).forEach((number) => network.send(n1, n2, number));
    scheduler.at(2e6, send);
    while (scheduler.step());
    assert.deepEqual(ascending(arrived.map(({ message }) => message as number)), all(100));
    assert(arrived.every(({ atUs }) => atUs < 2.01e6));
  });

  it('applies the reset and duplicate ratios of a link rule', () => {
    assert(carry(1000, {}, { resetRatio: 0.5 }).length < 600);
    assert(carry(1000, {}, { duplicateRatio: 0.5 }).length > 1400);
  });

  it('delivers all held messages once a link passes again', () => {
    const { network, scheduler, arrived } = createNetwork({});
    network.setRule(n1, n2, { ...openLink, mode: 'hold' });
    for (const message of [1, 2, 3]) network.send(n1, n2, message);
    scheduler.runUntil(1_000_000);
    assert.deepEqual(arrived, []);
    network.setRule(n1, n2, openLink);
    while (scheduler.step());
    assert.deepEqual(
      arrived.map(({ message }) => message),
      [1, 2, 3],
    );
    assert(arrived.every(({ atUs }) => atUs > 1_000_000));
  });

  for (const mode of ['drop', 'reset', 'refuse'] as const) {
    it(`loses messages for good in mode ${mode}, including those in flight`, () => {
      const { network, scheduler, arrived } = createNetwork({});
      network.send(n1, n2, 'under way');
      network.setRule(n1, n2, { ...openLink, mode });
      network.send(n1, n2, 'later');
      scheduler.runUntil(1_000_000);
      network.setRule(n1, n2, openLink);
      while (scheduler.step());
      assert.deepEqual(arrived, []);
    });
  }

  it('cuts only one direction', () => {
    const { network, scheduler, arrived } = createNetwork({});
    network.setRule(n1, n2, { ...openLink, mode: 'drop' });
    network.send(n2, n1, 'back');
    while (scheduler.step());
    assert.equal(arrived.length, 1);
  });

  it('applies delay, jitter and bandwidth limits', () => {
    const arrivalUs = (rule: Partial<LinkRule>): number => {
      const { network, scheduler, arrived } = createNetwork({});
      network.setRule(n1, n2, { ...openLink, ...rule });
      for (let number = 0; number < 10; number++) network.send(n1, n2, 'a message of thirty characters');
      while (scheduler.step());
      return arrived.at(-1)?.atUs ?? 0;
    };
    assert(arrivalUs({ delayMs: 50 }) >= 50_000);
    assert(arrivalUs({ jitterMs: 100 }) > 20_000);
    assert(arrivalUs({ bytesPerSecond: 1000 }) >= 300_000);
  });

  it('drains in order as soon as its bandwidth limit ends', () => {
    const { network, scheduler, arrived } = createNetwork({});
    network.setRule(n1, n2, { ...openLink, bytesPerSecond: 1 });
    for (const number of [1, 2, 3]) network.send(n1, n2, number);
    scheduler.runUntil(1_500_000);
    network.setRule(n1, n2, openLink);
    network.send(n1, n2, 4);
    while (scheduler.step());
    assert.deepEqual(
      arrived.map(({ message, atUs }) => `${String(message)} at ${(atUs / 1e6).toFixed(1)}`),
      ['1 at 1.0', '2 at 1.5', '3 at 1.5', '4 at 1.5'],
    );
  });
});

describe('a latency', () => {
  const mean = (latency: Latency): number => {
    const prng = createPrng(3);
    let sum = 0;
    for (let sample = 0; sample < 20_000; sample++) sum += sampleUs(latency, prng);
    return sum / 20_000;
  };

  it('has its configured mean, which the long tail raises', () => {
    const plain = mean({ minUs: 1000, meanUs: 2000, tailRatio: 0 });
    assert(plain > 2900 && plain < 3100, String(plain));
    assert(mean({ minUs: 1000, meanUs: 2000, tailRatio: 0.1 }) > 6000);
  });

  it('is a positive whole number of microseconds', () => {
    const prng = createPrng(4);
    for (let sample = 0; sample < 1000; sample++) {
      const us = sampleUs({ minUs: 0, meanUs: 1, tailRatio: 0.5 }, prng);
      assert(Number.isInteger(us) && us >= 1);
    }
  });
});
