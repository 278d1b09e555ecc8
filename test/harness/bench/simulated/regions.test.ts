import assert from 'node:assert/strict';
import { checkComparable } from '../../../../harness/bench/plan/baseline.ts';
import { shortEffort } from '../../../../harness/bench/plan/effort.ts';
import { planBench, systemOf } from '../../../../harness/bench/plan/plan.ts';
import { resultsOf } from '../../../../harness/bench/results.ts';
import { latenciesOf } from '../../../../harness/bench/simulated/latencies.ts';
import { virtualReference } from '../../../../harness/bench/simulated/virtualSystem.ts';
import { VersionsBehind } from '../../../../harness/bench/staleness/versions.ts';
import { asReference } from '../../../../harness/bench/system.ts';
import { regionLines } from '../../../../harness/cli/bench/regions.ts';
import type { BenchResults, LoadResults } from '../../../../harness/contract/bench.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { withClients } from '../../../../harness/latency/clients.ts';
import { networkNamed } from '../../../../harness/latency/networks.ts';
import { renderBench } from '../../../../reports/bench/report.tsx';
import { viewOf } from '../../../../reports/bench/view.ts';

/** Three nodes leave the last region empty. */
const latency = 'regions:a=0,b=10/0,c=60/70/0,<i>=90/80/30/0';
const oneRound = ['r=1', 'w=2', 'readRepair=off', 'timestamps=wall'];

async function measured(model: string, set: readonly string[], more = {}): Promise<BenchResults> {
  const placement = ['in-turn'];
  const plan = planBench({
    sim: true,
    model,
    latency,
    placement,
    nodes: 3,
    set,
    sweep: [],
    seed: 1,
    ...more,
  });
  const sim = plan.subjects.map(async (subject) => {
    const system = virtualReference(asReference(systemOf(plan, subject)));
    const load = await latenciesOf(
      system,
      { readShare: 0.5, keys: 'uniform' },
      new VersionsBehind(),
      shortEffort,
    );
    const verdict = { valid: true, linearizable: false, runs: 0 } as const;
    return [subject.name, { loads: [load], capacity: null, staleness: null, failures: [], verdict }] as const;
  });
  return resultsOf(
    plan,
    { sim: new Map(await Promise.all(sim)), real: new Map(), isPartial: false, error: null },
    '',
  );
}

const loadOf = ({ subjects }: BenchResults): LoadResults => subjects[0]?.sim?.loads[0] ?? assert.fail();

function assertNear(actual: readonly (number | null)[], expected: readonly number[]): void {
  const isNear = expected.every((ms, at) => Math.abs((actual[at] ?? NaN) - ms) <= 1 + ms / 20);
  assert.ok(isNear, `${actual.join()} is not near ${expected.join()}`);
}

const medians = ({ regions = [] }: LoadResults, kind: 'read' | 'write'): readonly (number | null)[] =>
  regions.map((region) => region[kind].at.p50);

describe('latency by region', () => {
  let quorum: BenchResults;
  before(async () => void (quorum = await measured('quorum', oneRound)));

  it('is the way to the nearest node, plus its way to a quorum', () => {
    assertNear(medians(loadOf(quorum), 'read'), [0, 0, 0, 30]);
    assertNear(medians(loadOf(quorum), 'write'), [10, 10, 60, 90]);
    assert.deepEqual(
      loadOf(quorum).regions?.map(({ nodes }) => nodes),
      [['n1'], ['n2'], ['n3'], []],
    );
  });

  it('weights the overall latency by where the clients are, and changes no region', async () => {
    const located = await measured('quorum', oneRound, { clientsIn: 'A=25%,<i>' });
    const { read, write, regions } = loadOf(located);
    assertNear([read.response.meanMs, write.response.meanMs], [0.75 * 30, 0.25 * 10 + 0.75 * 90]);
    assert.deepEqual(regions, loadOf(quorum).regions);
    assert.deepEqual(schemaProblems('bench', located), []);
    const planned = { network: located.network, subjects: [], loads: [], modes: { sim: true, real: false } };
    assert.throws(
      () => checkComparable(quorum, planned, 'old'),
      /clients were next to the nodes, not in a=0.25/,
    );
  });

  it('includes the way to the leader', async () => {
    const load = loadOf(await measured('raft', [], { clientsIn: '<i>' }));
    const byLeader = [
      [10, 20, 70, 100],
      [20, 10, 80, 90],
      [120, 130, 60, 90],
    ];
    const expected = byLeader[load.regions?.findIndex(({ hasLeader }) => hasLeader) ?? -1] ?? assert.fail();
    assertNear([...medians(load, 'write'), load.write.response.at.p50], [...expected, ...expected.slice(3)]);
  });

  it('is shown in the terminal and in the report, with names as text', () => {
    const terminal = regionLines(viewOf(quorum, {})).join('\n');
    assert.match(terminal, /3 nodes: n1 in a; n2 in b; n3 in c; none in <i>\./);
    assert.match(terminal, / 30 +9\d\*\n {2}\* no node in this region/);
    const page = renderBench(quorum, {});
    assert.ok(page.includes('>Latency for clients in each region') && page.includes('none in &lt;i>'));
  });

  it('is absent without regions', async () => {
    const results = await measured('quorum', oneRound, { latency: 'lan', placement: undefined });
    assert.ok(!('regions' in loadOf(results)));
    assert.deepEqual(regionLines(viewOf(results, {})), []);
  });
});

describe('--clients-in', () => {
  const network = networkNamed('regions:east us=0,ohio%2C us=10/0,c=60/70/0');

  for (const text of ['East US=75%,Ohio, US=25%', 'ohio,us=1, eastus=3', 'east-us=.75,ohio, us'])
    it(`accepts ${text}`, () =>
      assert.deepEqual(withClients(network, text).clients, [
        { region: 'east us', share: 0.75 },
        { region: 'ohio, us', share: 0.25 },
      ]));

  for (const [text, message] of [
    ['paris', /unknown region.*'paris'/],
    ['c,C', /'c' appears twice/],
    ['c=50%,east us=20%', /add up to 70 %/],
    ['c=80,east us', /leave nothing/],
    ['c=-1', /expected a share/],
    ['c=0', /add up to 0 %/],
  ] as const)
    it(`rejects ${text}`, () => assert.throws(() => withClients(network, text), message));

  it('needs regions', () =>
    assert.throws(() => withClients(networkNamed('lan'), 'anywhere'), /several regions/));
});
