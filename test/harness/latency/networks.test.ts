/** Named networks, and the placement of nodes in them. */
import assert from 'node:assert/strict';
import { UsageError } from '../../../harness/contract/exit.ts';
import { legsBetween, networkNamed } from '../../../harness/latency/networks.ts';
import { oneWayMs, regions } from '../../../harness/latency/regions.ts';
import { nodeId } from '../../../harness/base/ids.ts';

const [n1, n2, n3, n4] = [nodeId(1), nodeId(2), nodeId(3), nodeId(4)];

/** The fixed part of a leg's latency. */
function leastMs(name: string, from = n1, to = n2): number | undefined {
  const { other } = legsBetween(networkNamed(name), from, to);
  return other.kind === 'exponential' ? other.minMs : undefined;
}

describe('a network', () => {
  it('with a constant latency is the same everywhere', () => {
    for (const [name, ms] of [
      ['5ms', 5],
      ['0.5ms', 0.5],
      ['250us', 0.25],
      ['2 s', 2000],
    ] as const) {
      const legs = legsBetween(networkNamed(name), n1, n4);
      assert.deepEqual(legs, { write: { kind: 'constant', ms }, other: { kind: 'constant', ms } });
    }
  });

  it('may be a uniform or exponential distribution with a given mean', () => {
    const n1 = nodeId(1);
    const distributionOf = (name: string) => legsBetween(networkNamed(name), n1, n1).other;
    assert.deepEqual(distributionOf('uniform:100ms'), { kind: 'uniform', minMs: 0, maxMs: 200 });
    assert.deepEqual(distributionOf('exponential:1s'), { kind: 'exponential', minMs: 0, meanMs: 1000 });
  });

  it('assigns nodes to its regions round-robin', () => {
    const name = 'wan:virginia,ireland,tokyo';
    assert.deepEqual(networkNamed(name).places, ['virginia', 'ireland', 'tokyo']);
    assert.equal(leastMs(name, n1, n2), 0.98 * (80.55 / 2));
    assert.equal(leastMs(name, n3, n2), 0.98 * (212.4 / 2));
    assert.equal(leastMs(name, n1, n4), leastMs('lan'), 'n4 is in Virginia, too');
    assert.equal(leastMs('wan:ireland,ireland,tokyo'), leastMs('lan'));
  });

  it('has a slower leg for writes where that was measured', () => {
    const { write, other } = legsBetween(networkNamed('lnkd-disk'), n1, n2);
    assert.deepEqual(write, {
      kind: 'pareto-exponential',
      share: 0.38,
      scaleMs: 1.05,
      shape: 1.51,
      perMs: 0.183,
    });
    assert.deepEqual(other, legsBetween(networkNamed('lnkd-ssd'), n1, n2).write);
  });

  it('has a case-insensitive name', () => {
    assert.deepEqual(networkNamed('LNKD-SSD'), networkNamed('lnkd-ssd'));
    assert.deepEqual(networkNamed('WAN: Tokyo, Sao-Paulo'), networkNamed('wan:tokyo,sao-paulo'));
  });

  it('with an invalid name is rejected with a hint', () => {
    for (const [name, hint] of [
      ['moon', /unknown network "moon".*5ms.*lan, lnkd-ssd, lnkd-disk, ymmr, wan/],
      ['constructor', /unknown network/],
      ['', /unknown network/],
      ['5', /unknown network "5". Use a constant delay \(5ms/],
      ['wan:mars', /unknown region "mars".*virginia.*seoul/],
      ['wan:', /unknown region ""/],
      ['0ms', /0ms is out of range/],
      ['1000s', /1us to 10s/],
    ] as const)
      assert.throws(
        () => networkNamed(name),
        (error) => error instanceof UsageError && hint.test(error.message),
        name,
      );
  });

  it('has a symmetric latency between any two regions', () => {
    for (const a of regions)
      for (const b of regions.filter((other) => other !== a)) {
        assert(oneWayMs(a, b) > 5);
        assert.equal(oneWayMs(a, b), oneWayMs(b, a));
      }
  });
});
