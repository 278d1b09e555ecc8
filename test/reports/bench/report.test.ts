import assert from 'node:assert/strict';
import { withAnswers } from '../../../harness/bench/recommendations.ts';
import type { BenchResults, SubjectResults } from '../../../harness/contract/bench.ts';
import { networkNamed } from '../../../harness/latency/networks.ts';
import { renderBench } from '../../../reports/bench/report.tsx';
import { benchScript } from '../../../harness/build/reportScripts.ts';
import { attacks } from '../hostileRun.ts';
import { decoded } from '../outline.ts';
import { bothGrids } from './bothGrids.ts';
import { withTolerances } from './profiles.ts';
import { modelsBench, partialBench, quorumBench, raftBench } from './syntheticBench.ts';

const environment = { processor: 'a fast one', cores: 2 };
const quorum = quorumBench(1, [3]);
const page = renderBench(quorum, environment);

/** What a reader sees: the text between tags. */
const textOf = (html: string): string =>
  decoded(html.slice(html.indexOf('<body>')).replace(/<script\b[^]*?<\/script>|<[^>]*>/g, ' ')).replace(
    /\s+/g,
    ' ',
  );

/** The results with the named subject changed. */
function changed(
  results: BenchResults,
  name: string,
  change: (subject: SubjectResults) => SubjectResults,
): BenchResults {
  const subjects = results.subjects.map((subject) =>
    subject.subject.name === name ? change(subject) : subject,
  );
  return { ...results, subjects };
}

describe('the report of a benchmark', () => {
  it('carries nothing of what a failed program printed', () => {
    const failed = { ...quorum, problem: { explanation: 'cannot log in with hunter2' } } as BenchResults;
    assert.ok(renderBench(failed, environment) === page);
  });

  it('starts with one recommendation, its four metrics and its plot', () => {
    const results = bothGrids();
    const text = textOf(renderBench(results, environment));
    // The controls are folded.
    const top = text.replace(/Change the requirements.*?for failovers\./, '').slice(0, 1500);
    assert.ok(top.includes(results.answers[0]!.sentence), top);
    assert.match(
      top,
      /mean latency 1\.6 ms fresh reads 100 % down a year 2\.6 h lost disks survived 1 .*Downtime/,
    );
    assert.ok(!text.includes(results.answers[1]!.sentence));
  });

  it('has a cell for each r and w, and marks strict quorums and recommendations', () => {
    assert.equal(page.match(/<td class="cell/g)?.length, 9);
    assert.equal(page.match(/<td class="cell strict/g)?.length, 6);
    assert.match(page, /<td class="cell strict recommended/);
  });

  it('notes that operations need max(r, w) replicas, but only with ABD', () => {
    const plain = { ...quorum.subjects[0]?.subject.options, readRepair: 'off' };
    const off = changed(quorum, 'quorum r=1 w=1', ({ subject, ...rest }) => ({
      subject: { ...subject, options: plain },
      ...rest,
    }));
    const note = /Both therefore need max\(r, w\) replicas/;
    assert.match(textOf(page), note);
    assert.doesNotMatch(textOf(renderBench(off, environment)), note);
  });

  it('says how many replicas the reads and writes of a recommendation need', () => {
    const subjects = quorum.subjects.filter(({ subject }) => subject.name === 'quorum r=1 w=3');
    const text = textOf(
      renderBench(withAnswers({ ...quorum, subjects, requirements: { failures: 0 } }), environment),
    );
    assert.match(
      text,
      /queries 1.of.3 replicas, a write is stored on all.3; each operation uses both quorums, so it needs all.3 to be up/,
    );
    assert.match(textOf(page), /A read queries 2.of.3 replicas, a write is stored on 2.of.3\./);
  });

  it('explains both default grids, the one-round grid first', () => {
    const text = textOf(renderBench(bothGrids(), environment));
    assert.match(
      text,
      /One round trip, .* r=1 w=3 buys fresh reads in 200 µs, against 700 µs .* The cost: writes take 6 ms instead of 2 ms, and fail when one node is down\. .* Two round trips \(ABD\)/,
    );
    assert.match(
      text,
      /r \+ w > n alone is not linearizable.* with 3 replicas and majority quorums, writes take 2\.5 ms instead of 2 ms.* reads take 800 µs instead of 200 µs, and fail/,
    );
    assert.doesNotMatch(text, /with readRepair=off/);
  });

  it('says in a cell how many failures it survives, and how available it is', () => {
    const text = textOf(renderBench(withTolerances(quorumBench(1, [7])), environment));
    assert.match(text, /99\.999965 % .{0,200}✓ survives 3 node failures/);
  });

  it('is the same for the same results', () => assert.equal(renderBench(quorum, environment), page));

  it('shows other sweeps as a table, and says when it was interrupted', () => {
    for (const results of [raftBench(1), modelsBench(1)]) {
      const html = renderBench(results, environment);
      assert.doesNotMatch(html, /class="plane/);
      assert.match(html, /class="figures bars-table"/);
    }
    assert.match(textOf(renderBench(partialBench(1), environment)), /This benchmark was interrupted/);
    const subjects = raftBench(1).subjects.map(({ subject, claim }) => ({ subject, claim }));
    const nothing = renderBench({ ...raftBench(1), subjects, answers: [], isPartial: true }, environment);
    assert.doesNotMatch(textOf(nothing), /compared in virtual time|Latency and freshness/);
  });

  it('says by how much measured and predicted freshness differ, if they do, and why', () => {
    const withPredictions = (of: (fresh: number) => number): string => {
      const subjects = quorum.subjects.map((subject): SubjectResults => {
        const { staleness } = subject.sim ?? {};
        const fresh = (staleness?.fresh ?? []).map((point) => ({ ...point, predicted: of(point.fresh) }));
        return {
          ...subject,
          ...(subject.sim && staleness && { sim: { ...subject.sim, staleness: { ...staleness, fresh } } }),
        };
      });
      return textOf(renderBench({ ...quorum, subjects }, environment));
    };
    assert.match(textOf(page), /The largest gap is \d+\.\d percentage points/);
    assert.match(
      withPredictions((fresh) => fresh),
      /Measurements and predictions agree\./,
    );
    assert.match(
      withPredictions((fresh) => fresh - 0.05),
      /5\.0 percentage points .* ignores repair/,
    );
    assert.doesNotMatch(
      withPredictions((fresh) => Math.min(1, fresh + 0.05)),
      /ignores repair/,
    );
  });

  it('shows how many versions behind reads were, only for subjects with stale reads', () => {
    const [, section = ''] = /<section id="versions" class="panel">(.*?)<\/section>/s.exec(page) ?? [];
    assert.match(section, /without faults.*No stale read in this load: r=1 w=3, r=2 w=2, .* and r=3 w=3\./);
    assert.deepEqual(
      [...section.matchAll(/<span class="subject">([^<]*)/g)].map(([, name]) => name),
      ['r=1 w=1', 'r=1 w=2', 'r=2 w=1'],
    );
  });

  it('blames timestamps for stale reads only with wall clocks and quorums that overlap', () => {
    const withStale = (name: string, options = {}): string => {
      const versions = [0, 1].map((behind) => ({ behind, share: 0.99 + behind / 100, reads: 99 + behind }));
      const results = changed(bothGrids(), name, ({ subject, sim, ...rest }) => ({
        ...rest,
        subject: { ...subject, options: { ...subject.options, ...options } },
        ...(sim?.staleness && { sim: { ...sim, staleness: { ...sim.staleness, versions } } }),
      }));
      return textOf(renderBench(results, environment));
    };
    const tied = 'quorum one-round r=3 w=1';
    assert.match(withStale(tied), /Stale although r \+ w > n: one-round r=3 w=1\. .* same millisecond/);
    for (const text of [
      withStale('quorum one-round r=2 w=1'),
      withStale('quorum r=3 w=1'),
      withStale(tied, { sloppy: 'on' }),
      withStale(tied, { level: 'ONE' }),
    ])
      assert.doesNotMatch(text, /Stale although/);
  });

  it('mentions wall clocks, and the PBS paper, only where they apply', () => {
    const text = textOf(renderBench(bothGrids(), environment));
    assert.match(text, /stale even with r \+ w > n.*clocks differ.*the paper has 43\.9 %/);
    assert.doesNotMatch(textOf(page), /wall-clock/i);
    const subjects = quorum.subjects.map(({ sim, ...rest }) => ({
      ...rest,
      ...(sim && { sim: { ...sim, staleness: null } }),
    }));
    assert.doesNotMatch(textOf(renderBench({ ...quorum, subjects }, environment)), /PBS/);
  });

  it('shows the share of failed operations next to the name', () => {
    const failing = changed(quorum, 'quorum r=1 w=1', ({ sim, ...rest }) => {
      const loads = (sim?.loads ?? []).map((load) => ({
        ...load,
        all: { ...load.all, dropped: load.all.count },
      }));
      return { ...rest, ...(sim && { sim: { ...sim, loads } }) };
    });
    assert.match(
      textOf(renderBench(failing, environment)),
      /r=1 w=1 (50|49\.9|50\.0) % failed (in virtual time|on real processes)/,
    );
    assert.doesNotMatch(textOf(page), /% failed/);
  });

  it('shows the cost of more replicas, unless other options also differ', () => {
    const sizes = quorumBench(1, [3, 5]);
    const repaired = sizes.subjects.map(({ subject, ...rest }) => ({
      ...rest,
      subject: {
        ...subject,
        name: `${subject.name} readRepair=off`,
        swept: { ...subject.swept, readRepair: 'off' },
      },
    }));
    const both = { ...sizes, subjects: [...sizes.subjects, ...repaired] };
    assert.match(renderBench(sizes, environment), /id="scaling"/);
    assert.doesNotMatch(renderBench(both, environment), /id="scaling"/);
  });

  it('notes that clients are in the leader’s region, if there are several regions', () => {
    const models = modelsBench(1);
    const far = { ...models, network: networkNamed('wan:tokyo,ireland') };
    const subjects = far.subjects.map((subject) => {
      const [first] = subject.sim?.failures ?? [];
      const failures = first ? [{ ...first, failure: 'leader-killed' as const }] : [];
      return { ...subject, ...(subject.sim && { sim: { ...subject.sim, failures } }) };
    });
    assert.match(textOf(renderBench({ ...far, subjects }, environment)), /clients run in the leader/);
    assert.doesNotMatch(textOf(renderBench(far, environment)), /clients run in the leader/);
  });

  it('shows what was not measured as a dash with its reason, never as 0', () => {
    const bare = changed(quorum, 'quorum r=1 w=1', ({ subject, claim, sim }) => ({
      subject,
      claim,
      ...(sim ? { sim: { ...sim, capacity: null, staleness: null, failures: [] } } : {}),
    }));
    const [, cell = ''] = /(<td class="cell[^"]*">[^]*?<\/td>)/.exec(renderBench(bare, environment)) ?? [];
    assert.equal(cell.match(/<b>–<\/b><small>not measured<\/small>/g)?.length, 2);
    assert.doesNotMatch(textOf(`<body>${cell}`), /\b0 (%|\/s)/);
  });

  it('has room for long names at the ends of lines', () => {
    const long = changed(quorum, 'quorum r=1 w=1', ({ subject, ...rest }) => ({
      subject: { ...subject, name: 'quorum of somebody' },
      ...rest,
    }));
    const [, x = ''] = /x="([\d.]+)" y="\d+">quorum of somebody</.exec(renderBench(long, environment)) ?? [];
    const [, right = ''] = /class="grid" x2="(\d+)"/.exec(page) ?? [];
    assert.ok(Number(right) - Number(x) >= 7 * 'quorum of somebody'.length, `${x} ${right}`);
  });

  it('marks a subject that violates its guarantee wherever it appears', () => {
    const broken = changed(quorum, 'quorum r=1 w=3', (subject) => ({
      ...subject,
      ...(subject.sim
        ? {
            sim: {
              ...subject.sim,
              verdict: { ...subject.sim.verdict, valid: false, why: 'It lost a write.' },
            },
          }
        : {}),
    }));
    const html = renderBench(broken, environment);
    assert.match(html, /<td class="cell strict broken">/);
    assert.match(html, /✗ r=1 w=3<\/text>/);
    assert.match(html, /It lost a write\./);
    assert.ok((html.match(/✗<span> violates its guarantee/g)?.length ?? 0) >= 4);
  });
});

describe('a benchmark page with hostile text', () => {
  const attack = (at: number): string => attacks[at % attacks.length] ?? '';
  const hostile: BenchResults = {
    ...quorum,
    repro: attacks.join(' '),
    network: { ...quorum.network, name: attack(1), places: attacks },
    subjects: quorum.subjects.map(({ subject, claim, sim }, at) => ({
      subject: {
        ...subject,
        name: `${at} ${attack(at)}`,
        model: attack(at),
        swept: { [attack(at)]: attack(at + 1) },
      },
      claim: { ...claim, because: attack(at) },
      ...(sim
        ? { sim: { ...sim, verdict: { ...sim.verdict, why: attack(at), repro: attack(at + 1) } } }
        : {}),
    })),
    answers: attacks.map((text, at) => ({
      question: at % 2 === 0 ? 'fresh' : 'linearizable',
      subject: text,
      sentence: `${text} is`,
      details: [text],
    })),
  };
  const html = renderBench(hostile, Object.fromEntries(attacks.map((text) => [text, text])));
  const outside = html
    .replace(/<style>[^]*?<\/style>/, '')
    .replace(/<script type="application\/octet-stream" id="packed">[\w+/=]*<\/script>/, '')
    .replace(`<script>${benchScript()}</script>`, '');

  it('has only its own script, and no injected elements or attributes', () => {
    assert.match(html, /script-src 'sha256-[\w+/=]+';/);
    assert.doesNotMatch(outside, /<(script|img|iframe|object|base|form|foreignobject)/i);
    assert.doesNotMatch(outside.replace(/="[^"]*"/g, '=""'), /<[a-z][^<>]*\s(on\w+|srcdoc|style)=/i);
  });

  it('shows attacks as text, and escapes invisible characters', () => {
    for (const text of attacks.slice(0, 6)) assert.ok(decoded(outside).includes(text), text);
    const hidden = html.replaceAll('\n', '').match(/.{0,40}[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/u);
    assert.equal(hidden, null);
    assert.ok(!html.includes('x'.repeat(2001)));
  });
});
