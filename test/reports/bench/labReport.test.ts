/** What goes into a document: a recommendation for each size, whole grids, the short table and the plots' files. */
import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import { outcomeText } from '../../../harness/cli/bench/outcome.ts';
import type { BenchResults, Capacity } from '../../../harness/contract/bench.ts';
import { LatencyHistogram } from '../../../harness/bench/statistics/latencyHistogram.ts';
import { percentilesOf } from '../../../harness/bench/statistics/percentiles.ts';
import { plotsOf, renderBench } from '../../../reports/bench/report.tsx';
import { shortTable } from '../../../reports/bench/shortTable.ts';
import { tailOf } from '../../../reports/bench/tail.ts';
import { viewOf } from '../../../reports/bench/view.ts';
import { load, measured, results, subject, times } from '../../harness/bench/plan/measured.ts';
import { planOf, resultsFor } from '../../harness/bench/deployment/planned.ts';
import { bothGrids } from './bothGrids.ts';
import { withTolerances } from './profiles.ts';
import { quorumBench } from './syntheticBench.ts';

const terminal = (shown: BenchResults): string => stripVTControlCharacters(outcomeText(shown, []));

describe('a benchmark of several sizes', () => {
  it('runs both default grids for each of --nodes', () => {
    const names = planOf({ nodes: '3,5', latency: 'lan' }).subjects.map(({ name }) => name);
    assert.equal(new Set(names).size, 2 * (9 + 25));
    assert(names.includes('quorum one-round nodes=5 r=5 w=1') && names.includes('quorum nodes=3 r=2 w=2'));
  });

  it('names both flags if the sizes are swept too', () => {
    for (const nodes of [3, '3,5'])
      assert.throws(() => planOf({ nodes, sweep: ['nodes=3,4'] }), /use either --sweep nodes or --nodes/);
  });

  it('requires of each size what its own majority survives', () => {
    const sizes = withAnswers(withTolerances(quorumBench(1, [3, 5])));
    assert.deepEqual(
      sizes.answers.slice(2).map((answer) => [answer.size, answer.subject]),
      [
        [3, 'quorum n=3 r=2 w=2'],
        [5, 'quorum n=5 r=3 w=3'],
      ],
    );
    assert.equal(sizes.answers[0]?.subject, 'quorum n=3 r=2 w=2');
    assert.match(terminal(sizes), /^ABD, 5 nodes$.*survive 1 node failure.*survive 2 node failures/ms);
  });

  it('says the size in the title of a plot, and not again at each dot', () => {
    const plots = plotsOf(renderBench(withAnswers(withTolerances(quorumBench(1, [3, 5]))), {}));
    for (const name of ['availability-5.svg', 'tradeoff-5.svg']) {
      assert.match(plots.get(name)!, /: n=5<\/text>.*r=3 w=3<\/text>/);
      assert.doesNotMatch(plots.get(name)!, /n=5 r=\d w=\d<\/text>/);
    }
  });

  it('requires that across regions too', () => {
    const { answers } = resultsFor({ nodes: '3,5', model: 'quorum', latency: 'wan:virginia,ireland,tokyo' });
    assert.match(
      answers.find(({ size }) => size === 5)?.tradeOffs?.join(' ') ?? '',
      /It survives 2 node failures/,
    );
  });
});

describe('the grids in the terminal', () => {
  it('have every pair, under its protocol and the source of its figures', () => {
    const lines = terminal(bothGrids()).split('\n');
    assert.deepEqual(lines.slice(0, 11), [
      'one-round, 3 nodes',
      'simulated   mean read, ms   mean write, ms   fresh reads, %',
      '            w=1 w=2 w=3     w=1 w=2 w=3      w=1 w=2 w=3',
      '      r=1   0.2 0.2 0.2     0.3 2.0 6.0       50  75 100',
      '      r=2   0.7 0.7 0.7     0.3 2.0 6.0       75 100 100',
      '      r=3   0.8 0.8 0.8     0.3 2.0 6.0      100 100 100',
      'computed    available, %        nodes that may be down',
      '                w=1   w=2 w=3   w=1 w=2 w=3',
      '      r=1   99.9999 99.97  97     2   1   0',
      '      r=2     99.97 99.97  97     1   1   0',
      '      r=3        97    97  97     0   0   0',
    ]);
    assert.match(lines.join(' '), /ABD, 3 nodes.* 75 lin lin .*Latency: simulated\./);
  });
});

describe('the tail of latencies', () => {
  const withSamples = (count: number): ReturnType<typeof measured> => {
    const histogram = new LatencyHistogram();
    for (let ms = 1; ms <= count; ms++) histogram.record(ms);
    const all = { ...times({}), response: percentilesOf(histogram) };
    return measured({ loads: [load({ read: all, write: all })] });
  };

  it('is the highest percentile that all configurations have samples for', () => {
    const tails = [[2000], [1999], [2000, 400], [150], [400, 5]].map((counts) =>
      tailOf(counts.map(withSamples)),
    );
    assert.deepEqual(tails, [99, 95, 95, 85, 95]);
  });

  it('takes the place of p99 in the terminal, the table and the page', () => {
    const few = results(subject('program', { real: withSamples(150) }));
    assert.match(terminal(few), /read p85, ms.*\nprogram +75 +128 +75 +128$/m);
    assert.match(shortTable(viewOf(few, {})), /"read p85, ms \(measured\)".*\r\n.*,75\.\d\d,128\.\d\d,/);
    assert.match(renderBench(few, {}), /<th scope="col">p85</);
  });
});

describe('the throughput of real processes', () => {
  const textOf = (first: Partial<Capacity>, second: Partial<Capacity>): string => {
    const real = (perSecond: number, more: Partial<Capacity>): ReturnType<typeof measured> =>
      measured({
        capacity: {
          perSecond,
          clients: 8,
          steps: [],
          isSaturated: true,
          repetitions: [perSecond - 90, perSecond + 90],
          ...more,
        },
      });
    const both = results(subject('a', { real: real(900, first) }), subject('b', { real: real(800, second) }));
    return terminal(both).replaceAll(/\s+/g, ' ');
  };

  it('has its range, and is ranked only beyond doubt', () => {
    assert.match(textOf({}, {}), /a 900 \(810 … 990\) b 800 \(710 … 890\) These throughputs do not show/);
    assert.doesNotMatch(textOf({}, {}), /serves more operations|cores/);
    assert.match(
      textOf({ fasterThan: ['b'] }, {}),
      /890\) a serves more operations a second than b\. (?!The)/,
    );
  });

  it('says when the cores set the limit', () =>
    assert.match(textOf({}, { isLimitedByCores: true }), /cores.* limited the throughput of b\./));
});

describe('the files for a document', () => {
  it('have a short table, with the decimal mark of its language', () => {
    const [head, first, ...rest] = shortTable(viewOf(bothGrids(), {})).trim().split('\r\n');
    assert.match(head!, /^system,nodes,r,w,"read median, ms \(simulated\)",.*"available, % \(computed\)"/);
    assert.equal(first, 'one-round,3,1,1,0.20,0.60,0.25,0.75,50,99.9999,2,no,');
    assert.equal(rest.length, 17);
    assert.match(
      shortTable(viewOf(bothGrids(), {}, 'es')),
      /^ABD;3;2;2;0,70;2,10;2,50;7,50;100;99,97;1;sí;sí\r$/m,
    );
  });

  it('keep a name from becoming a formula', () => {
    const named = subject('=cmd', { sim: measured() });
    const hostile = results({ ...named, subject: { ...named.subject, model: '=cmd' } });
    assert.match(shortTable(viewOf(hostile, {})), /^'=cmd,/m);
  });

  it('have each plot without anything from the page, and with its source', () => {
    const plots = plotsOf(renderBench(bothGrids(), {}, { language: 'es' }));
    assert.equal(plots.size, 10);
    assert.match(plots.get('latency-abd-3-nodes.svg')!, /Latencia según r y w: ABD, 3 nodos.*hasta el p99/);
    for (const [name, svg] of plots) {
      assert.match(svg, /<svg xmlns="http:\/\/www.w3.org\/2000\/svg".*>(Simulado;|Latencia: simulada)/, name);
      assert.doesNotMatch(svg, /class=|var\(|NaN|<foreignObject|<button/, name);
    }
  });
});
