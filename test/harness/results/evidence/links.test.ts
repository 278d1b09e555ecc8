import assert from 'node:assert/strict';
import type { Observed } from '../../../../harness/contract/evidence.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import type { CheckRunInput } from '../../../../harness/results/checkRun.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { fault, gapsIn, heal, read, resultsOf, write, type Step } from './runs.ts';

const effects = { 'link-cut': 2, 'node-paused': 1 };
const silent: Observed = { ordered: effects, applied: effects, linkMessages: 0 };
const config = { ...defaultConfig, faults: ['partition', 'pause'] };
const cut = fault('partition');
const shared = [write(1), heal, read(1, { node: 'n2' })];
const unshared = [
  write(1),
  write(2, { key: 'y', node: 'n2' }),
  heal,
  read(1),
  read(2, { key: 'y', node: 'n2' }),
];

describe('a partition that met no message', () => {
  const weak = { claim: { guarantees: ['monotonic-reads'], because: '' } } as const;
  const onHosts = { observed: { ...silent, hasListedLinks: true } } as const;
  const byDefault = { defaultFaults: config.faults };
  const bypassed = /^the network faults \(partition\) tested nothing[^|]*$/;
  const rows: readonly (readonly [string, readonly Step[], Partial<CheckRunInput>, RegExp])[] = [
    ['is no evidence if the nodes share data in another way', shared, {}, bypassed],
    ['is not made up for by another fault', [fault('pause'), ...shared], {}, bypassed],
    ['is no evidence under a weak claim, if a value crossed', shared, weak, bypassed],
    ['counts under a weak claim, if none did', [write(1), heal, read(null, { node: 'n2' })], weak, /^$/],
    [
      'counts if the links carried something at another time',
      shared,
      { observed: { ...silent, linkMessages: 1 } },
      /^$/,
    ],
    ['counts if the nodes have nothing to exchange', unshared, {}, /^$/],
    ['counts in a run of an earlier release', shared, { observed: undefined }, /^$/],
    ['is no evidence on hosts, even if one node served all', [write(1), heal, read(1)], onHosts, /addresses/],
    ['counts on hosts that need not share', unshared, { ...onHosts, ...weak }, /^$/],
    ['leaves no gap if it was only a default', [fault('pause'), ...shared], byDefault, /^$/],
    ['does not count as a default either', shared, byDefault, /partition: it had no effect/],
  ];
  for (const [title, steps, more, expected] of rows)
    it(title, () =>
      assert.match(gapsIn([cut, ...steps], { config, observed: silent, ...more }).join('|'), expected),
    );

  it('is named in a warning if the run passes', () => {
    const warningsOf = (steps: readonly Step[], more: Partial<CheckRunInput>): string =>
      resultsOf([fault('pause'), ...steps], { config, observed: silent, ...more }).warnings.join();
    const linkCounts = { 'messages-passed': 10, 'messages-held': 0 };
    assert.match(warningsOf([cut, ...shared], byDefault), /\(partition\) do not count/);
    assert.match(
      warningsOf([cut, ...shared], { ...byDefault, ...onHosts }),
      /do not count.*hosts\.addresses/,
    );
    assert.match(warningsOf([cut, ...unshared], { linkCounts }), /\(partition\) never affected/);
    assert.equal(warningsOf([cut, ...unshared], { linkCounts: { ...linkCounts, 'messages-held': 1 } }), '');
    assert.equal(warningsOf(unshared, { linkCounts }), '');
  });
});

describe('a single node', () => {
  const steps = [write(1), heal, read(1)];

  it('is not tested by slow links', () => {
    const run = {
      config: { ...config, faults: ['slow'] },
      observed: { ordered: {}, applied: {}, linkMessages: 0 },
    };
    assert.match(gapsIn([fault('slow'), ...steps], run).join(), /slow: it had no effect/);
  });

  it('gets no partition by default, and its results say so', async () => {
    const { config: alone, defaultFaults } = await planTest({ model: 'raft', nodes: 1, seed: 1 });
    assert.deepEqual(alone.faults, ['kill', 'pause']);
    const { valid, warnings } = resultsOf([fault('pause'), ...steps], { config: alone, defaultFaults });
    assert.equal(valid, true);
    assert.match(warnings.join(), /\(partition\) were left out/);
  });
});
