import assert from 'node:assert/strict';
import { expectations } from '../../../../harness/checkers/expectations.ts';
import type { Observed } from '../../../../harness/contract/evidence.ts';
import { planTest } from '../../../../harness/engine/planTest.ts';
import type { CheckRunInput } from '../../../../harness/results/checkRun.ts';
import { register } from '../../../../workloads/register.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { byClient, event, fault, gapsIn, heal, read, resultsOf, write, type Step } from './runs.ts';

const effects = { 'link-cut': 2, 'node-paused': 1 };
const silent: Observed = { ordered: effects, applied: effects, linkMessages: 0 };
const config = { ...defaultConfig, faults: ['partition', 'pause'] };
const cut = fault('partition');
const shared = [write(1), heal, byClient(1, read(1, { node: 'n2' }))];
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

describe('a partition of links that carried messages', () => {
  const linkCounts = { 'messages-passed': 10, 'messages-held': 1 };
  const used = { ...silent, linkMessages: 11 };
  const bypassed = { config, linkCounts, observed: { ...used, bypass: { from: 'n1', to: 'n2' } } } as const;
  const steps = [fault('pause'), cut, ...shared];

  it('does not count if a node connected around them, and its command keeps the network', () => {
    const { valid, gaps, repro } = resultsOf(steps, bypassed);
    const found = gaps.map(({ code, owner, faults }) => ({ code, owner, faults }));
    assert.deepEqual(
      [valid, found],
      ['unknown', [{ code: 'no-fault', owner: 'setup', faults: ['partition'] }]],
    );
    assert.match(repro, /--network links/);
  });

  it('then only gets a warning, if it was a default', () => {
    const { valid, warnings } = resultsOf(steps, { ...bypassed, defaultFaults: config.faults });
    assert.equal(valid, true);
    assert.match(warnings.join('|'), /^[^|]*\(partition\) do not count: n1 connected to n2[^|]*$/);
  });

  it('does not excuse a violation', () =>
    assert.equal(resultsOf([cut, write(1), heal, read(null, { node: 'n2' })], bypassed).valid, false));

  it('proves nothing by a write that a minority acknowledged', () => {
    const refusal = event('expected', { op: 1, outcome: 'refusal', since: 'a majority was out of reach' });
    const acknowledged = [fault('partition', {}, [...write(1), ...refusal]), heal, read(1, { node: 'n2' })];
    const workload = { ...register, always: [expectations] };
    assert.equal(resultsOf(acknowledged, { ...bypassed, workload, observed: used }).valid, false);
    assert.equal(resultsOf(acknowledged, { ...bypassed, workload }).valid, 'unknown');
  });

  it('does not count if the nodes listen for datagrams', () => {
    const run = { config, linkCounts, observed: { ...used, usesDatagrams: true } } as const;
    assert.match(gapsIn(steps, run).join(), /do not count: several nodes listen for UDP/);
    assert.match(resultsOf(steps, { ...run, defaultFaults: config.faults }).warnings.join(), /UDP/);
  });

  it('does not count if it met no message, and another way could have been missed', () => {
    const run = { config, linkCounts: { 'messages-passed': 10 }, observed: used };
    const unwatched = { ...run, observed: { ...used, mayBypassLinks: true } } as const;
    assert.deepEqual(gapsIn(steps, run), []);
    assert.match(gapsIn(steps, unwatched).join(), /do not count: they met no message/);
  });

  it('counts with a warning if such a connection could have been missed', () => {
    const run = { config, linkCounts, observed: { ...used, mayBypassLinks: true } } as const;
    const { valid, warnings, repro } = resultsOf(steps, run);
    assert.deepEqual([valid, repro.includes('--network')], [true, false]);
    assert.match(warnings.join(), /\(partition\) reached only the addresses that Ordeal gave/);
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
