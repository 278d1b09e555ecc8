import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { faults } from '../../harness/faults/index.ts';
import type { Op } from '../../harness/contract/event.ts';
import { renderReport } from '../../reports/report.tsx';
import { decoded, outlineOf, scriptsOf } from './outline.ts';
import { syntheticRun } from './syntheticRun.ts';

const valid = syntheticRun({ seed: 1, operations: 300, seconds: 10, faults: true, staleRead: false });
const invalid = syntheticRun({ seed: 2, operations: 300, seconds: 10, faults: true, staleRead: true });
const empty = syntheticRun({ seed: 3, operations: 0, seconds: 1, faults: false, staleRead: false });

/** Compares with a reviewed golden file. REWRITE=1 updates it. */
function assertGolden(name: string, actual: string): void {
  const file = new URL(`golden/${name}.txt`, import.meta.url);
  if (process.env['REWRITE'] === '1') writeFileSync(file, actual);
  assert.equal(actual, readFileSync(file, 'utf8'));
}

describe('the report of a run', () => {
  it('has the panels of a run without violations', () =>
    assertGolden('valid', outlineOf(renderReport(valid))));

  it('has the counterexample of a run with a violation', () =>
    assertGolden('invalid', outlineOf(renderReport(invalid))));

  it('is the same for the same run', () => assert.equal(renderReport(invalid), renderReport(invalid)));

  it('never calls a run correct', () => {
    for (const run of [valid, invalid, empty]) assert.doesNotMatch(renderReport(run), /\bcorrect\b/i);
    assert.match(renderReport(valid), /<h1>Linearizable: no violation found in \d+ operations<\/h1>/);
  });

  it('names the checked guarantee that is violated, and shows the repro command', () => {
    const html = renderReport(invalid);
    assert.match(html, /<h1>Not linearizable: stale read on &quot;k1&quot;<\/h1>/);
    assert.ok(decoded(html).includes(invalid.results.repro));
  });

  it('has room for the labels of faults beside the counterexample', () => {
    const pictures = [2, 4, 6, 8].flatMap((seed) => {
      const run = syntheticRun({ seed, operations: 300, seconds: 10, faults: true, staleRead: true });
      return renderReport(run).match(/<svg class="lanes"[^]*?<\/svg>/g) ?? [];
    });
    const labels = pictures.flatMap((picture) => {
      const width = Number(/width="([\d.]+)"/.exec(picture)?.[1]) - 112;
      const found = picture.matchAll(/class="band-label" x="([\d.]+)" y="\d+" text-anchor="(\w+)">([^<]*)/g);
      return [...found].map(([, x, anchor, text = '']) => ({ text, anchor, at: Number(x), width }));
    });
    assert.ok(labels.some(({ anchor }) => anchor === 'end'));
    for (const { text, anchor, at, width } of labels)
      assert.ok(at + (anchor === 'end' ? 0 : 6 * text.length) <= width, text);
  });

  it('names the failed check, not an optional guarantee, if the required guarantees hold', () => {
    const { results } = invalid;
    const anomalies = results.checkers['linearizable']?.anomalies ?? [];
    const further = {
      ...results.guarantee,
      judged: ['no-lost-writes'] as const,
      violated: ['linearizable'] as const,
    };
    const checkers = { 'set-full': { valid: false, anomalies, stats: {} } as const };
    const html = renderReport({ ...invalid, results: { ...results, guarantee: further, checkers } });
    assert.match(html, /<h1>Violates the rules of a set: stale read on &quot;k1&quot;<\/h1>/);
    assert.match(html, /<title>Violates the rules of a set: stale read on "k1" · /);
  });

  it('shows the claim, its substitute checks, and the metrics of the run', () => {
    const { results } = valid;
    const guarantee = { ...results.guarantee, judged: [], instead: { linearizable: ['leader-terms'] } };
    const figures = { convergedMs: 1234, lost: 0, staleReads: { stale: 2, reads: 31 } };
    const facts = (run: typeof valid): string =>
      /<dl class="facts">([^]*?)<\/dl>/.exec(renderReport(run))?.[1] ?? '';
    const shown = facts({ ...valid, results: { ...results, guarantee, figures } });
    for (const [name, value] of [
      ['claim', 'linearizable and strict-serializable'],
      ['checked against', 'leader-terms'],
    ] as const)
      assert.ok(shown.includes(`<dt>${name}</dt><dd>${value}</dd>`), `${name}: ${shown}`);
    const remarks = (run: typeof valid): string =>
      /<ul class="remarks">([^]*?)<\/ul>/.exec(renderReport(run))?.[1] ?? '';
    assert.match(
      remarks({ ...valid, results: { ...results, figures } }),
      /2 of 31 reads were stale.*converged 1,234 ms after the workload ended.*writes lost: none\./,
    );
    const nothing = { convergedMs: null, lost: null, staleReads: null };
    assert.doesNotMatch(
      remarks({ ...valid, results: { ...results, figures: nothing } }),
      /converge|lost|stale/,
    );
    const whyNot = { lost: 'no operation succeeded' };
    const unmeasured = {
      ...results,
      guarantee: { ...guarantee, claimHeld: false },
      figures: { ...nothing, whyNot },
    };
    const run = { ...valid, results: unmeasured };
    assert.match(facts(run), /strict-serializable<small> violated<\/small>/);
    assert.doesNotMatch(remarks(run), /lost/);
    assert.match(renderReport(run), /Not measured: lost writes \(no operation succeeded\)\./);
  });

  it('lists an unchecked claim last', () => {
    const guarantee = { ...valid.results.guarantee, judged: ['sequential'] as const, claimHeld: null };
    const html = renderReport({ ...valid, results: { ...valid.results, guarantee } });
    assert.match(html, /<dt>checked against<\/dt><dd>sequential<.*<dt>claim<\/dt>[^]*?<\/div><\/dl>/);
  });

  it('has room for the name of every fault at the left of its plots', () => {
    const charWidth = 7.2; // of 12.5px
    const left = Number(/\.stack\{[^}]*margin:0 8px 0 (\d+)px/.exec(renderReport(valid))?.[1]);
    for (const { name, plot } of faults) assert.ok(plot.label.length * charWidth + 8 <= left, name);
  });

  it('shows the reason and no metrics if the program could not be tested', () => {
    const { results } = valid;
    const problem = { kind: 'api', explanation: 'team-7 does not answer read\n  read: GET /get/k1' } as const;
    const [reason] = problem.explanation.split('\n', 1);
    const html = renderReport({
      ...valid,
      results: { ...results, valid: 'unknown', reasons: [reason ?? ''], problem },
    });
    assert.match(html, /<h1>Could not be tested<\/h1><p class="lead">team-7 does not answer read\.</);
    assert.match(html, /<pre> *read: GET \/get\/k1<\/pre>/);
    assert.doesNotMatch(html, /id="(overview|checks|faults)"/);
  });

  it('says why the verdict is unknown', () => {
    const html = renderReport({
      ...valid,
      results: { ...valid.results, valid: 'unknown', reasons: ['the budget was used up'] },
    });
    assert.match(html, /<h1>Verdict unknown<\/h1><p class="lead">The budget was used up\.</);
  });

  it('has the missing evidence in its headline', () => {
    const text = 'n1 could not restart: <bad> checksum';
    const gaps = [{ code: 'no-restart', text }] as const;
    const html = renderReport({
      ...valid,
      results: { ...valid.results, valid: 'unknown', reasons: [text], gaps },
    });
    assert.match(html, /<h1>Verdict unknown: n1 could not restart: &lt;bad(>|&gt;) checksum<\/h1>/);
  });

  it('does not call a level unchecked if it held, was violated or does not apply', () => {
    const guarantee = {
      ...valid.results.guarantee,
      ...({ claimed: ['sequential', 'no-lost-writes', 'mutual-exclusion'], claimHeld: null } as const),
      ...({ held: ['no-lost-writes'], violated: ['sequential'], undecided: [], instead: {} } as const),
    };
    const html = renderReport({ ...valid, results: { ...valid.results, guarantee } });
    assert.match(html, /<dt>claim<\/dt><dd>sequential\s*<[^/]*only for clients that stay on one node/);
    assert.doesNotMatch(html, /mutual-exclusion/);
  });

  it('marks the operation that no order explains, and links to it', () => {
    const html = renderReport(invalid);
    // The minimal counterexample is drawn twice: for wide screens and for phones.
    assert.equal(html.match(/class="bar ok offending culprit"/g)?.length, 2);
    assert.match(html, /<a href="#op=\d+&amp;key=k1">Show op \d+ in the history/);
  });

  it('counts a cas that found another value apart from the failures', () => {
    const isFailedCas = ({ type, f }: Op): boolean => type === 'fail' && f === 'cas';
    const rejected = valid.history.filter(isFailedCas).length;
    const withError = (error: string): string =>
      renderReport({
        ...valid,
        history: valid.history.map((op) => (isFailedCas(op) ? { ...op, error } : op)),
      });
    const cas = (html: string): string => /<th scope="row">cas<\/th>.*?<\/tr>/.exec(html)?.[0] ?? '';
    assert.ok(rejected > 0);
    for (const error of ['409 expected 1, found 2', 'cas returned false']) {
      const html = withError(error);
      assert.ok(cas(html).includes(`"refused">${rejected}</td><td data-name="failed">0<`));
      assert.match(html, /A refusal is no failure.*class="mark mismatch" d="M.*class="bars mismatch" d="M/s);
    }
    assert.ok(cas(withError('421 n1 does not lead')).includes(`"failed">${rejected}<`));
  });

  it('opens the timeline right under a pass, and leaves it folded under a violation', () => {
    assert.match(renderReport(valid), /<\/header><section id="overview" class="panel"><details open>/);
    assert.match(renderReport(invalid), /<section id="overview" class="panel"><details>/);
  });

  it('gives faults of one kind separate rows only where they overlap', () => {
    const events = [
      ['start', 1],
      ['start', 2],
      ['stop', 1],
      ['start', 3],
      ['stop', 2],
      ['stop', 3],
    ] as const;
    const faults = events.map(([verb, entry], at) => ({
      process: 'nemesis' as const,
      type: 'info' as const,
      f: `${verb}-pause`,
      value: { entry, nodes: [`n${entry}`] },
      timeNs: at * 5e8,
    }));
    const history = [...valid.history.filter(({ process }) => process !== 'nemesis'), ...faults]
      .sort((a, b) => a.timeNs - b.timeNs)
      .map((op, index) => ({ ...op, index }));
    const labels = renderReport({ ...valid, history }).matchAll(
      /class="band-label" x="[^"]+" y="(\d+)"[^>]*data-short="(n\d)"/g,
    );
    const rows = new Map([...labels].map(([, y, node]) => [node, y]));
    assert.notEqual(rows.get('n1'), rows.get('n2'));
    assert.equal(rows.get('n1'), rows.get('n3'));
  });

  it('draws only the minimal counterexample, if there is one', () => {
    const html = renderReport(invalid);
    const [, minimal = ''] =
      /<h2>Minimal counterexample: 2 operations<\/h2>([^]*?)<\/header>/.exec(html) ?? [];
    assert.equal(minimal.match(/class="bar-body"/g)?.length, 2 * 2);
    assert.match(minimal, /Minimal counterexample for violation 1/);
    const { checkers } = invalid.results;
    const anomalies =
      checkers['linearizable']?.anomalies.map((anomaly) => ({ ...anomaly, minimal: [] })) ?? [];
    const without = { linearizable: { valid: false as const, anomalies, stats: {} } };
    const plain = renderReport({ ...invalid, results: { ...invalid.results, checkers: without } });
    assert.doesNotMatch(plain, /Minimal counterexample/);
    assert.equal(plain.match(/class="bar ok offending culprit"/g)?.length, 2, 'wide and narrow');
    assert.ok((plain.match(/class="bar ok offending"/g)?.length ?? 0) >= 1);
  });

  it('shows the verdict of every level, and the level that implies it', () => {
    const html = decoded(renderReport(invalid));
    assert.match(html, /✗ strict-serializable<small> requires linearizable/);
    assert.match(html, /✓ ccv<small> implied by sequential/);
    assert.match(html, /\? regular</);
    assert.match(html, /<dt>strongest that held<\/dt><dd>sequential/);
  });

  it('shows violations of an optional level only next to its check', () => {
    const { checkers } = invalid.results;
    const [anomaly] = checkers['linearizable']?.anomalies ?? [];
    assert.ok(anomaly);
    const regular = {
      valid: false as const,
      anomalies: [{ ...anomaly, explanation: 'It was stale.' }, anomaly],
      stats: {},
    };
    const html = renderReport({
      ...invalid,
      results: { ...invalid.results, checkers: { ...checkers, regular } },
    });
    assert.equal(html.match(/<article /g)?.length, 1);
    assert.match(html, /<p>2 violations, the first: It was stale\.<\/p>/);
  });

  it('says how long a check held if it reports no legal order', () => {
    const heldUntil = { valid: false as const, anomalies: [], stats: {}, heldUntil: 5 };
    const fromTheFirst = { ...heldUntil, heldUntil: -1 };
    const checkers = { ccv: heldUntil, pram: fromTheFirst };
    const html = renderReport({ ...invalid, results: { ...invalid.results, checkers } });
    assert.match(html, /Held until event 5, at \d/);
    assert.match(html, /Failed from the first event/);
  });

  it('shows a violation only once if several checkers found it', () => {
    const { checkers } = invalid.results;
    const found = checkers['linearizable'];
    assert.ok(found);
    const html = renderReport({
      ...invalid,
      results: {
        ...invalid.results,
        guarantee: { ...invalid.results.guarantee, judged: ['linearizable', 'strict-serializable'] },
        checkers: { ...checkers, 'strict-serializable': found },
      },
    });
    assert.equal(html.match(/<article /g)?.length, 1);
    assert.match(html, /Found by linearizable and strict-serializable\./);
  });

  it('counts the violations that it does not show', () => {
    const [anomaly] = invalid.results.checkers['linearizable']?.anomalies ?? [];
    assert.ok(anomaly);
    const anomalies = Array.from({ length: 60 }, (_, at) => ({ ...anomaly, explanation: `number ${at}` }));
    const html = renderReport({
      ...invalid,
      results: { ...invalid.results, checkers: { linearizable: { valid: false, anomalies, stats: {} } } },
    });
    assert.match(html, /Showing 5 of 60 violations/);
    assert.match(html, /Showing 50 of 60; the JSON results have the rest/);
  });

  it('renders an empty history', () => {
    assert.match(renderReport(empty), /The history has no operations/);
  });

  it('renders a malformed history, and says so', () => {
    const [first] = valid.history;
    assert.ok(first);
    const html = renderReport({ ...valid, history: [{ ...first, type: 'ok' }] });
    assert.match(html, /is malformed.*event 0/);
  });

  it('renders anomalies whose events are not in the history', () => {
    assert.match(
      renderReport({ ...invalid, history: [] }),
      /The operations that prove it are not in this history/,
    );
  });
});

describe('the budget of a page', () => {
  it('is at most two megabytes for a hundred thousand operations', () => {
    const run = syntheticRun({ seed: 4, operations: 100_000, seconds: 200, faults: true, staleRead: true });
    const html = renderReport(run);
    assert.ok(run.history.length > 190_000);
    assert.ok(Buffer.byteLength(html) <= 2_000_000, `${Buffer.byteLength(html)} bytes`);
  });

  it('is at most 33 kilobytes of script', () => {
    const sizes = scriptsOf(renderReport(valid)).map(({ attributes, text }) =>
      attributes === '' ? text.length : 0,
    );
    assert.ok(Math.max(...sizes) > 0 && Math.max(...sizes) <= 33_000, `${Math.max(...sizes)} bytes`);
  });
});
