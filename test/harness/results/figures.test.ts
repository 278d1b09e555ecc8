/** Recomputes the figures of runs with drawn settings from the files in their folders, with none of Ordeal's code. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { commonestErrors } from '../../../harness/checkers/operationKinds.ts';
import type { Op } from '../../../harness/contract/event.ts';
import type { Results } from '../../../harness/contract/results.ts';
import type { RunSettings } from '../../../harness/contract/runOptions.ts';
import { resultsOf } from '../../../harness/engine/results.ts';
import { createRunFolder } from '../../../harness/store/runFolder.ts';
import { turnsOf } from '../../../reports/data/turns.ts';
import { describeDeeper } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { play } from '../run/situations/play.ts';

/** The fields of nemesis events that are read here. */
interface Fields {
  readonly entry: number;
  readonly tookMs?: number;
  readonly nodes: readonly string[];
  readonly leaderHit: boolean;
  readonly entries: readonly number[];
  readonly takeovers: readonly { readonly atMs: number }[];
}
type Events = readonly (Omit<Op, 'value'> & { readonly value: Fields })[];
type Run = ReturnType<typeof storedRun>;

const systems = [
  { model: 'raft', workload: 'register', timeLimit: 30, rate: 20 },
  { model: 'raft', workload: 'lock', faults: 'kill,pause' },
  { model: 'quorum', set: ['r=1', 'w=3'], nodes: 3 },
  { model: 'leader-follower', faults: 'kill' },
  { model: 'eventual' },
  { model: 'crdt', faults: 'none' },
];
const drawn = (perSystem: number) =>
  fc.sample(
    fc.record({ seed: fc.nat(1e6), nodes: fc.constantFrom(3, 5), rate: fc.constantFrom(3, 20, 60) }),
    { seed: 1, numRuns: systems.length * perSystem },
  );
// A suite cannot wait while it declares its tests.
const draws = { shallow: await drawn(1), deep: await drawn(20) };

function storedRun(settings: RunSettings, out: string) {
  const { config, history, plan, recorded } = play(settings, undefined, true);
  const folder = createRunFolder(config, { out, startedAt: new Date(0) });
  const writer = folder.openHistory();
  for (const op of history) writer.append(op);
  writer.close();
  folder.writeResults(resultsOf(plan, recorded));
  const lines = readFileSync(folder.paths.history, 'utf8').trimEnd().split('\n');
  const events: Events = lines.map((line) => JSON.parse(line) as Events[number]);
  return {
    config,
    history,
    events,
    results: JSON.parse(readFileSync(folder.paths.results, 'utf8')) as Results,
  };
}

function operationsIn(events: Events) {
  return events
    .filter(({ type }) => type === 'invoke')
    .map(({ f, index, process, timeNs }) => {
      const end = events.slice(index + 1).find((one) => one.process === process);
      const isRefused =
        end?.refusal !== undefined ||
        // A cas from null is not marked as a refusal until one has succeeded.
        (end?.type === 'fail' && f === 'cas' && /^409 .* did not match$/.test(end.error)) ||
        (end?.type === 'fail' && f === 'add' && /^409|decremented$/.test(end.error));
      const outcome = isRefused ? 'refused' : (end?.type ?? 'info');
      const isServed = outcome === 'ok' || outcome === 'refused';
      const [last, to] = [end?.index ?? Infinity, (end ?? events.at(-1)).timeNs];
      return { f, outcome, isServed, error: end?.error, first: index, last, from: timeNs, to };
    });
}

/** Between each two served operations, the stretches of attempts that have no pause of over a second. */
function longestOutageMs(operations: ReturnType<typeof operationsIn>, medianNs: number): number | undefined {
  const served = operations.filter(({ isServed }) => isServed).sort((a, b) => a.last - b.last);
  const edges = [{ last: -1, to: 0 }, ...served, { last: Infinity, to: Infinity }];
  let longest = 0;
  for (const [at, before] of edges.slice(0, -1).entries()) {
    const after = edges[at + 1];
    let [from, to] = [-Infinity, -Infinity];
    for (const one of operations.filter(({ first, last }) => last > before.last && first < after.last)) {
      if (one.from - to > 1e9) from = Math.max(one.from, before.to);
      to = Math.max(to, Math.min(one.to, after.to));
      longest = Math.max(longest, to - from);
    }
  }
  return longest >= Math.max(250e6, 5 * medianNs) ? longest / 1e6 : undefined;
}

function spansOf(events: Events, fault: string) {
  return events
    .filter(({ f }) => f === `start-${fault}`)
    .map(({ timeNs, value }) => ({
      ...value,
      from: timeNs - 1e6 * (value.tookMs ?? 0),
      to: events.find((one) => one.f === `stop-${fault}` && one.value.entry === value.entry).timeNs,
    }));
}

/** The first time by which every node has read the final value of each key, after its last other value. */
function agreedNs(events: Events): number {
  const heal = events.findLast(({ f }) => f === 'heal').index;
  const reads = operationsIn(events)
    .filter(({ f, outcome, first }) => f === 'read' && outcome === 'ok' && first > heal)
    .map(({ last }) => events[last]!)
    .sort((a, b) => a.index - b.index);
  const timesNs = [...new Set(reads.map(({ key }) => key))].flatMap((key) => {
    const own = reads.filter((read) => read.key === key);
    const final = JSON.stringify(own.at(-1).value);
    const agreed = own.slice(own.findLastIndex(({ value }) => JSON.stringify(value) !== final) + 1);
    return own.map(({ node }) => agreed.filter((read) => read.node === node)[0].timeNs);
  });
  return Math.max(...timesNs);
}

function assertNear(actual: number | null | undefined, expected: number | undefined, within: number) {
  if (expected === undefined) assert.equal(actual ?? undefined, undefined);
  else assert.ok(Math.abs((actual ?? NaN) - expected) <= within, `${actual} is not ${expected}`);
}

describeDeeper('the figures of a run folder', (isDeep) => {
  const out = temporaryFolder();
  const seen = new Set<string>();

  function checkTable({ events, results }: Run) {
    const all = operationsIn(events);
    assert.deepEqual(new Set(results.byKind.map(({ kind }) => kind)), new Set(all.map(({ f }) => f)));
    for (const row of results.byKind) {
      const own = all.filter(({ f }) => f === row.kind);
      for (const name of ['ok', 'refused', 'fail', 'info'] as const)
        assert.equal(row[name], own.filter(({ outcome }) => outcome === name).length, `${row.kind} ${name}`);
      const latencies = own.flatMap(({ isServed, from, to }) => (isServed ? [to - from] : []));
      const quantile = (share: number) =>
        latencies.sort((a, b) => a - b).find((_, at) => (at + 1) * 100 >= share * latencies.length);
      assertNear(row.medianMs, quantile(50) && quantile(50) / 1e6, 0.001);
      assertNear(row.p99Ms, quantile(99) && quantile(99) / 1e6, 0.001);
      assertNear(row.longestOutage?.ms, longestOutageMs(own, quantile(50) ?? 0), 0.001);
      const errors = own.flatMap(({ isServed, error }) => (isServed ? [] : (error ?? [])));
      assert.equal(row.errors.length === 0, errors.length === 0);
      for (const { error, count } of row.errors) {
        const pattern = new RegExp(`^${error.replaceAll(/[^\w …]/g, '.').replaceAll(/…|\bN\b/g, '\\w+')}$`);
        assert.equal(count, errors.filter((text) => pattern.test(text)).length, error);
      }
      for (const text of new Set(errors))
        assert.ok(errors.filter((other) => other === text).length <= row.errors[0].count);
      if (row.refused > 0) seen.add('refusal');
      if (row.longestOutage?.ms > 1000) seen.add('outage');
    }
  }

  function checkFaults({ events, results }: Run) {
    const spans = Object.keys(results.faults).flatMap((fault) => {
      const own = spansOf(events, fault);
      const edges = own.flatMap(({ from, to }) => [from, to]).sort((a, b) => a - b);
      const activeNs = edges
        .map((edge, at) => (own.some(({ from, to }) => from <= edge && edge < to) ? edges[at + 1] - edge : 0))
        .reduce((sum, ns) => sum + ns, 0);
      assert.equal(results.faults[fault].injected, own.length);
      assertNear(results.faults[fault].activeMs, activeNs / 1e6, 0.5);
      return own;
    });
    const { convergedMs, convergedSince } = results.figures!;
    if (convergedMs === null) return;
    const writes = events.filter(({ type, f }) => type === 'ok' && f !== 'read');
    const moments = {
      'last-fault': Math.max(0, ...spans.map(({ to }) => to)),
      'last-write': writes.at(-1).timeNs,
    };
    assert.equal(moments[convergedSince], Math.max(...Object.values(moments)));
    assertNear(convergedMs, (agreedNs(events) - moments[convergedSince]) / 1e6, 0.5);
    assertNear(results.figures?.convergedAtMs, agreedNs(events) / 1e6, 0.5);
    seen.add(convergedSince);
  }

  function checkTakeovers({ events, history, config }: Run) {
    const faults = ['partition', 'kill', 'pause', 'disk', 'flaky'].flatMap((fault) => spansOf(events, fault));
    for (const { story, startNs, endNs } of turnsOf(history, config, 'en')) {
      const [, node, seconds] = /(n\d) took over (?:after )?([\d.]+) s/.exec(story) ?? [];
      if (node === undefined) continue;
      const { value } = events.find(({ f, timeNs }) => f === 'situation-ended' && timeNs === endNs)!;
      const atNs = startNs + value.takeovers[0].atMs * 1e6;
      const hits = faults.filter(
        (one) => value.entries.includes(one.entry) && one.leaderHit && one.from <= atNs,
      );
      const sinceNs = Math.max(...hits.map(({ from }) => from));
      assertNear(Number(seconds), (atNs - sinceNs) / 1e9, 0.051);
      const pause = spansOf(events, 'pause').find(
        ({ nodes, from }) => nodes.includes(node) && from >= sinceNs && from < atNs,
      );
      const [, paused] = /was paused for ([\d.]+) s/.exec(story) ?? [];
      assertNear(paused && Number(paused), pause && (pause.to - pause.from) / 1e9, 0.051);
      seen.add(pause === undefined ? 'takeover' : 'paused successor');
    }
  }

  for (const [at, draw] of (isDeep ? draws.deep : draws.shallow).entries()) {
    const settings = { timeLimit: 7, ...draw, ...systems[at % systems.length] };
    it(`are those of its history, with ${JSON.stringify(settings)}`, () => {
      const run = storedRun(settings, out());
      checkTable(run);
      checkFaults(run);
      checkTakeovers(run);
    });
  }

  it('included each kind of figure', () => {
    const kinds = ['last-fault', 'last-write', 'outage', 'paused successor', 'refusal', 'takeover'];
    assert.deepEqual([...seen].sort(), kinds);
  });
});

describe('the commonest errors', () => {
  const grouped = (...errors: readonly string[]) =>
    commonestErrors(new Map(errors.map((error) => [error, 2])));

  it('are grouped if they start with a key or a node, but not across statuses', () => {
    assert.deepEqual(grouped('1 of 3 replied', '2 of 3 replied'), [{ error: 'N of N replied', count: 4 }]);
    assert.deepEqual(grouped('k1 is locked', 'k22 is locked'), [{ error: '… is locked', count: 4 }]);
    assert.deepEqual(grouped('503 ask n1', '503 ask n2', '500 ask n1'), [
      { error: '503 ask …', count: 4 },
      { error: '500 ask n1', count: 2 },
    ]);
  });
});
