/** The top of a run's page: what was tested, how the system behaved, and what was not tested. */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Json } from '../../harness/base/json.ts';
import type { Op } from '../../harness/contract/event.ts';
import type { RunSettings } from '../../harness/contract/runOptions.ts';
import { resultsOf } from '../../harness/engine/results.ts';
import { specOfWorkload } from '../../harness/generator/workload.ts';
import { counter } from '../../harness/specs/counter.ts';
import { register } from '../../harness/specs/register.ts';
import { createRunFolder } from '../../harness/store/runFolder.ts';
import { driftOf } from '../../reports/behaviour/drift.ts';
import { lanesOf } from '../../reports/behaviour/lanes.ts';
import { viewOf, type ReportInput } from '../../reports/data/view.ts';
import { renderReport } from '../../reports/report.tsx';
import { temporaryFolder } from '../e2e/folder.ts';
import { check, lines } from '../harness/cli/check/inProcess.ts';
import { play } from '../harness/run/situations/play.ts';
import { decoded } from './outline.ts';
import { syntheticRun } from './syntheticRun.ts';

function played(settings: RunSettings): ReportInput {
  const { config, history, plan, recorded } = play({ rate: 30, nodes: 3, ...settings }, undefined, true);
  const spec = specOfWorkload(plan.workload);
  return { config, history, results: resultsOf(plan, recorded), spec, environment: {} };
}

const headerOf = (run: ReportInput): string => decoded(/<header.*<\/header>/s.exec(renderReport(run))![0]);
const trackOf = (header: string, name: string): string =>
  new RegExp(`aria-label="${name}">.*?</svg>`).exec(header)![0];

describe('the header of a pass', () => {
  const folder = temporaryFolder();
  let raft: ReportInput;
  let eventual: ReportInput;
  before(() => {
    raft = played({});
    eventual = played({ model: 'eventual', timeLimit: 15 });
  });

  it('has its three parts in order, and says that errors are allowed', () => {
    assert.match(
      headerOf(raft),
      /What was tested.*How the system behaved.*Errors and outages are allowed.*What was not tested.*--faults clock,membership/s,
    );
  });

  it('does not allow errors if the target of a challenge was missed', () => {
    const traffic = {
      messagesPerOperation: null,
      spreadMs: null,
      availability: 0.9,
      missed: ['availability'],
    };
    assert.doesNotMatch(headerOf({ ...raft, results: { ...raft.results, traffic } }), /are allowed/);
  });

  it('quotes errors without their status', () => {
    assert.match(headerOf(raft), /<code>(?:not the leader|no leader is known)</);
  });

  it('has a numbered sentence for each situation and each absence, whose node is drawn cut off', () => {
    const header = headerOf(raft);
    const turns = raft.history.filter(({ f }) => f === 'situation' || f === 'absence');
    assert.equal(
      header
        .split('class="turn-list"')[1]
        .match(/<li><b><a href="\?from=[^"]+#overview">[^<]+<\/a><\/b>[:,(\s]+\w/g)?.length,
      turns.length,
    );
    assert.equal(header.match(/<a class="turn" href="\?from=/g)?.length, turns.length);
    const { turns: shown } = viewOf(raft);
    const { lanes } = lanesOf(viewOf(raft), Infinity);
    for (const { node, cutOff } of lanes) {
      const absence = shown.filter(({ title }) => title === `without ${node}`)[0];
      assert.ok(
        cutOff.some(({ fromNs, toNs }) => fromNs === absence.startNs && toNs <= absence.endNs),
        node,
      );
    }
  });

  it('tells the situations by their faults if the history does not say how they ended', () => {
    const history = raft.history.filter(({ f }) => f !== 'situation-ended');
    assert.match(headerOf({ ...raft, history }), />full restart<\/a><\/b>: all nodes lost power</);
  });

  it('shows who led even without states', () => {
    assert.match(headerOf(raft), /<g class="leader"><title>seen leading \([\d.]+ s to/);
  });

  it('shows a fixed leader throughout', () => {
    const header = headerOf(played({ model: 'leader-follower', faults: 'pause', timeLimit: 5 }));
    assert.match(trackOf(header, 'n1'), /<g class="leader"><title>[^<]*<\/title><rect x="0%" width="100%"/);
  });

  it('shows an outage of writes while reads went on', () => {
    const entries = [
      { id: 0, fault: 'kill', atMs: 1000, durationMs: 3000, params: { nodes: ['n3'] }, seed: '' },
    ];
    const settings = { model: 'quorum', set: ['r=1', 'w=3', 'readRepair=off'], entries, timeLimit: 6 };
    const header = headerOf(played(settings));
    assert.match(trackOf(header, 'write'), /outage: 3(\.0\d)? s/);
    assert.doesNotMatch(trackOf(header, 'read'), /class="outage"/);
    assert.match(header, /<g class="down">/);
  });

  it('shows replicas drifting and agreeing, and that stale reads are allowed', () => {
    const header = headerOf(eventual);
    assert.match(header, /class="drift".*✓ replicas agree.*Stale reads are allowed.*reads were stale/s);
    assert.doesNotMatch(headerOf(raft), /drift|Stale reads/);
  });

  it('speaks of one stale read in the singular', () => {
    const { results } = eventual;
    const figures = {
      ...results.figures!,
      staleReads: { ...results.figures!.staleReads!, stale: 1, reads: 3 },
    };
    const run = { ...eventual, results: { ...results, figures } };
    assert.match(renderReport(run), /1 of 3 reads was stale/);
    assert.match(renderReport({ ...run, language: 'es' }), /1 de 3 lecturas fue obsoleta/);
  });

  it('counts no stale reads or lost writes if replies could not be read', () => {
    const gaps = [{ code: 'unread-replies', text: 'some replies were unknown' }] as const;
    const header = headerOf({ ...eventual, results: { ...eventual.results, valid: 'unknown', gaps } });
    assert.doesNotMatch(header, /stale|writes lost|are allowed/);
  });

  it('is the same when its folder is checked again', async () => {
    const run = createRunFolder(eventual.config, { out: folder(), startedAt: new Date() });
    run.writeConfig(eventual.config);
    run.writeResults(eventual.results);
    writeFileSync(run.paths.history, lines(eventual.history));
    const page = join(folder(), 'checked.html');
    assert.doesNotMatch((await check(run.paths.folder, '--report', page)).stdout, /stale/);
    const remarksIn = (html: string) =>
      html
        .split('</header>')[0]
        .match(/<ul class="remarks".*?<\/ul>/gs)
        ?.map(decoded)
        .join('');
    const remarks = remarksIn(readFileSync(page, 'utf8'));
    assert.match(remarks ?? '', /reads were stale.*converged.*writes lost.*To test that/s);
    assert.equal(remarks, remarksIn(renderReport(eventual)));
  });

  it('says once that the syncs of a checked folder were not tested', async () => {
    const manifest = { name: 'store', model: 'eventual', run: ['node'] };
    const config = { ...eventual.config, faults: ['partition'], submission: { folder: '.', manifest } };
    const run = createRunFolder(config, { out: folder(), startedAt: new Date() });
    run.writeConfig(config);
    run.writeResults(eventual.results);
    writeFileSync(run.paths.history, lines(eventual.history));
    const page = join(folder(), 'syncs.html');
    const { stdout, stderr } = await check(run.paths.folder, '--report', page);
    assert.match(stdout + stderr, /syncs were not tested/);
    assert.match(readFileSync(page, 'utf8'), /<b>Power loss\./);
    assert.doesNotMatch(readFileSync(page, 'utf8'), /syncs were not tested/);
  });

  it('draws a slow system as serving between its responses', () => {
    const run = syntheticRun({ seed: 1, operations: 0, seconds: 10, faults: false, staleRead: false });
    const history = Array.from({ length: 20 }, (_, index): Op => {
      const type = index % 2 === 0 ? 'invoke' : 'ok';
      return { index, timeNs: Math.ceil(index / 2) * 1e9, process: 0, type, f: 'read', value: null };
    });
    assert.equal(trackOf(headerOf({ ...run, history }), 'read').match(/class="served"/g)?.length, 1);
  });

  it('lists no planned situation as a fault with a time', () => {
    assert.doesNotMatch(renderReport(raft), /Fault schedule/);
  });
});

describe('the header of a failure', () => {
  it('marks the violation in the picture, and excuses nothing', () => {
    const header = headerOf(
      syntheticRun({ seed: 2, operations: 300, seconds: 10, faults: true, staleRead: true }),
    );
    assert.match(header, /id="counterexample".*class="lane-node".*id="picture".*✗ violation, [\d.]+ s/s);
    assert.doesNotMatch(header, /are allowed|What was not tested/);
  });
});

describe('the picture of another tool’s history', () => {
  it('draws no node as down for a kill that names none', () => {
    const run = syntheticRun({ seed: 1, operations: 60, seconds: 10, faults: false, staleRead: false });
    const kill: Op = {
      index: run.history.length,
      timeNs: 5e9,
      process: 'nemesis',
      type: 'info',
      f: 'start-kill',
      value: null,
    };
    const view = viewOf({ ...run, history: [...run.history, kill] });
    const { lanes, others } = lanesOf({ ...view, results: { ...view.results, isRecorded: true } }, 1e10);
    assert.deepEqual([lanes.flatMap(({ periods }) => periods), others.length], [[], 1]);
  });
});

describe('the drift of replicas', () => {
  /** Each step is one operation, in a window of its own. */
  function distancesAt(
    node: string,
    spec: typeof register,
    steps: readonly (readonly [string, string, Json])[],
  ) {
    const history = steps.flatMap(([at, f, value], step) =>
      (['invoke', 'ok'] as const).map((type, half) => ({
        ...{ index: 2 * step + half, timeNs: step, process: 0, type, f, key: 'k', node: at },
        value: f === 'read' && type === 'invoke' ? null : value,
      })),
    );
    return driftOf(history as readonly Op[], spec, 120)
      ?.byNode.get(node)
      ?.map(({ distance }) => distance);
  }

  it('grows with the writes of other nodes, until a read shows a later one', () => {
    const steps = [
      ['n1', 'write', 1],
      ['n2', 'read', null],
      ['n2', 'write', 2],
      ['n1', 'write', 3],
      ['n1', 'write', 4],
      ['n2', 'read', 2],
      ['n2', 'read', 3],
      ['n2', 'read', 4],
    ] as const;
    assert.deepEqual(distancesAt('n2', register, steps), [1, 3, 1, 0]);
  });

  it('is the distance from the acknowledged total for a counter', () => {
    const steps = [
      ['n1', 'add', 5],
      ['n2', 'read', 0],
      ['n2', 'read', 5],
    ] as const;
    assert.deepEqual(distancesAt('n2', counter, steps), [5, 0]);
  });
});
