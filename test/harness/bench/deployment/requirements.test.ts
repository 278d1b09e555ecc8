/** From flags to a recommendation, in bench.json, the terminal and the page. */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import type { BenchConfig } from '../../../../harness/bench/config.ts';
import { checkComparable } from '../../../../harness/bench/plan/baseline.ts';
import { outcomeText } from '../../../../harness/cli/bench/outcome.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { planesOf } from '../../../../reports/bench/planes.ts';
import { renderBench } from '../../../../reports/bench/report.tsx';
import { viewOf } from '../../../../reports/bench/view.ts';
import { planOf, resultsFor } from './planned.ts';

type Cases<Expected> = readonly (readonly [Partial<BenchConfig>, Expected])[];

const clientsIn = 'mumbai=70%,singapore=30%';

describe('the requirements of a benchmark', () => {
  const answers: Cases<string> = [
    [{ clientsIn }, 'raft n=3'],
    [{ clientsIn, availability: '99.99%' }, 'raft n=5'],
    [{ clientsIn, compare: 'raft,quorum', mix: '95' }, 'ABD n=3 r=2 w=2'],
    [{ clientsIn, model: 'raft', surviveDisks: 3 }, 'raft n=6'],
    [{ model: 'raft', sweep: ['nodes=3,5'], latency: 'wan', surviveRegions: 2 }, 'raft nodes=5'],
    [{ model: 'raft', nodes: 3, leader: ['london', 'Mumbai'] }, 'raft n=3 led from mumbai'],
    [
      { compare: 'raft,eventual', guarantee: 'convergence', surviveRegions: 0, surviveDisks: 0 },
      'eventual n=3',
    ],
    [{ latency: 'lan', surviveNodes: 2 }, 'ABD n=5 r=3 w=3'],
  ];
  for (const [flags, name] of answers)
    it(`give ${name} everywhere for ${JSON.stringify(flags)}`, () => {
      const results = resultsFor(flags);
      assert.deepEqual(
        schemaProblems('bench', {
          ...results,
          subjects: results.subjects.map(({ sim: _, ...rest }) => rest),
        }),
        [],
      );
      const best = results.subjects.find(({ subject }) => subject.name === results.answers[0]?.subject);
      assert.equal(best?.subject.label, name);
      const text = stripVTControlCharacters(outcomeText(results, ['repeat', 'report']));
      const lines = text.split('\n');
      assert(
        lines.every(({ length }) => length <= 80),
        text,
      );
      assert(text.lastIndexOf(`\n${name} is the best`) > text.indexOf('\nreport'), text);
      const page = renderBench(results, {});
      assert(page.includes(`<strong>${name}</strong>`));
    });

  it('apply to the candidates for fresh reads too', () => {
    const { subjects } = planOf({ clientsIn, availability: '99.99%' });
    assert(subjects.some(({ label }) => label === 'one-round n=5 r=3 w=3'));
  });

  it('say what to relax if nothing meets them', () => {
    const results = resultsFor({ clientsIn, model: 'raft', maxLatency: '30ms' });
    assert.equal(results.answers[0]?.subject, null);
    for (const text of [
      JSON.stringify(results.answers),
      outcomeText(results, []),
      renderBench(results, {}),
    ]) {
      assert.match(text, /If you accept depending on one region, choose raft/);
      assert.match(text, /If you accept a mean latency of 75\.6\sms, choose raft/);
    }
  });

  it('do not give up surviving a node failure to meet a limit', () => {
    const results = resultsFor({ latency: 'lan', nodes: 3, surviveDisks: 2 });
    assert.equal(results.answers[0]?.subject, null);
    assert.match(
      outcomeText(results, []),
      /If you accept that one node failure stops it, choose ABD r=1 w=3/,
    );
    assert.match(renderBench(results, {}), /No configuration is known to be linearizable, keep serving/);
  });

  it('are relaxed no further than the largest cluster needs', () => {
    const text = outcomeText(resultsFor({ latency: 'lan', surviveNodes: 4 }), []);
    assert.match(text, /that 4 node failures stop it[^]*choose ABD n=7 r=4 w=4/);
  });

  it('leave both grids whole under a weak guarantee, and warn of stale reads', () => {
    const results = resultsFor({ guarantee: 'convergence' });
    const planes = planesOf(viewOf(results, {}).subjects);
    assert.deepEqual(
      planes?.map(({ name, subjects }) => `${name} ${subjects.length}`),
      ['one-round 9', 'ABD 9'],
    );
    assert.match(outcomeText(results, []), /Reads may be stale: with r = 1, w = 2 and n = 3/);
  });

  const cures: Cases<object | undefined> = [
    [
      { latency: 'lan', nodes: 2 },
      { name: 'ABD n=3 r=2 w=2', nodes: 3 },
    ],
    [
      { latency: 'lan', nodes: 20, set: ['n=1'] },
      { name: 'ABD n=3 r=2 w=2', nodes: 3 },
    ],
    [
      { latency: 'lan', nodes: 4, surviveNodes: 2 },
      { name: 'ABD n=5 r=3 w=3', nodes: 5 },
    ],
    [
      { latency: 'lan', nodes: 3, surviveDisks: 3 },
      { name: 'ABD n=5 r=2 w=4', nodes: 5 },
    ],
    [
      { latency: 'lan', model: 'raft', surviveNodes: 4 },
      { name: 'raft n=9', nodes: 9 },
    ],
    [
      { latency: 'wan:tokyo,oregon', model: 'raft' },
      { name: 'raft n=3', nodes: 3, regions: 3 },
    ],
    [{ latency: 'lan', model: 'eventual' }, undefined],
    [{ model: 'raft', maxLatency: '30ms' }, undefined],
  ];
  for (const [flags, cure] of cures)
    it(`name the smallest cluster that meets them, if there is one, for ${JSON.stringify(flags)}`, () => {
      const results = resultsFor(flags);
      assert.deepEqual([results.answers[0]?.subject, results.smallestCluster], [null, cure]);
      assert.equal(outcomeText(results, []).includes('The smallest cluster'), cure !== undefined);
    });

  it('do not depend on the order of a sweep', () => {
    for (const sweep of ['r=4,3', 'r=3,4']) {
      const flags = { latency: 'lan', nodes: 5, set: ['w=3'], sweep: [sweep], surviveNodes: 1 };
      assert.equal(resultsFor(flags).answers[0]?.subject, 'quorum r=3');
    }
  });

  it('bring in the cheapest protocol that gives the guarantee', () => {
    const { subjects } = planOf({ latency: 'lan', set: ['r=1'], guarantee: 'regular', surviveNodes: 0 });
    assert.deepEqual(subjects.at(-1)?.options, { r: 1, w: 3, readRepair: 'off' });
  });

  const refusals: Cases<RegExp> = [
    [{ placement: ['paris'] }, /unknown region for --placement/],
    [{ placement: ['mumbai=1e9'] }, /expected a number of nodes/],
    [{ placement: ['mumbai=99999999999'] }, /at most 25 nodes/],
    [{ placement: ['mumbai=2'], nodes: 3 }, /omit --nodes/],
    [{ placement: ['mumbai=3'], leader: ['london'] }, /london has no node/],
    [{ model: 'quorum', leader: ['london'] }, /needs a built-in model with a leader/],
    [{ model: 'raft', set: ['firstLeader=n2'] }, /use --leader/],
    [{ latency: 'lan', leader: ['london'] }, /needs a network with several regions/],
    [{ availability: '4' }, /such as 99\.99%/],
    [{ maxLatency: '80' }, /with its unit/],
    [{ mix: '101' }, /from 0% to 100%/],
    [{ guarantee: 'linearisable' }, /Did you mean 'linearizable'/],
  ];
  for (const [flags, message] of refusals)
    it(`reject ${JSON.stringify(flags)}`, () => assert.throws(() => planOf(flags), message));
});

describe('a baseline across regions', () => {
  it('may list the regions in another order, but needs the same placement', () => {
    const flags = { model: 'raft', nodes: 3, latency: 'wan:tokyo,oregon,seoul' };
    const earlier = resultsFor(flags);
    checkComparable(earlier, planOf({ ...flags, latency: 'wan:seoul,tokyo,oregon' }), 'old');
    assert.throws(
      () => checkComparable(earlier, planOf({ ...flags, leader: ['oregon'] }), 'old'),
      /it compared/,
    );
  });
});
