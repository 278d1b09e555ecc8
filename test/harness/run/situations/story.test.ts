/** What a run on real processes records about its situations, and how that is told. These runs play in virtual time. */
import assert from 'node:assert/strict';
import type { NodeId } from '../../../../harness/base/ids.ts';
import { fieldsOf, type JsonObject } from '../../../../harness/base/json.ts';
import { LiveView } from '../../../../harness/cli/jepsen/liveView.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { Language } from '../../../../harness/contract/language.ts';
import type { RunSettings } from '../../../../harness/contract/runOptions.ts';
import { TurnRecord } from '../../../../harness/run/situations/turnRecord.ts';
import { bandsOf } from '../../../../reports/data/bands.ts';
import { situationFacts } from '../../../../reports/data/situations.ts';
import { situationSpans } from '../../../../reports/data/situationSpans.ts';
import { turnsOf } from '../../../../reports/data/turns.ts';
import { play, type Played } from './play.ts';

const live = (settings: RunSettings, only?: string) => play(settings, only, true);
const storiesOf = ({ history, config }: Played, language: Language = 'en') =>
  turnsOf(history, config, language).map(({ story }) => story);

/** Changes the event that ends each turn. */
const withEndings = (run: Played, change: JsonObject): Played => ({
  ...run,
  history: run.history.map((op) =>
    op.f === 'situation-ended' ? { ...op, value: { ...fieldsOf(op.value), ...change } } : op,
  ),
});

/** What the live view writes for the nemesis events of a run. */
function logOf({ history, config }: Played, language: Language, isTTY = false) {
  let text = '';
  const stream = { isTTY, columns: 200, on: () => {}, write: (more: string) => Boolean((text += more)) };
  const view = new LiveView(config, stream, language);
  view.start();
  for (const op of history) view.onRecord(op);
  view.stop();
  return text;
}

describe('the story of a default run', () => {
  let run: Played;
  before(() => (run = live({ rate: 100 })));

  it('has one line for each turn and each absence, and none for single faults', () => {
    const turns = run.events.filter(({ kind }) => kind === 'situation').length;
    for (const language of ['en', 'es'] as const) {
      const lines = logOf(run, language).trimEnd().split('\n');
      assert.deepEqual(
        lines.slice(0, turns).map((line) => line.replace(/^\[.*? s\] /, '')),
        storiesOf(run, language),
      );
      const absent = lines.slice(turns).map((line) => /\] (?:without|sin) (n\d),/.exec(line)?.[1] ?? line);
      assert.deepEqual(absent.sort(), ['n1', 'n2', 'n3', 'n4', 'n5']);
      assert.doesNotMatch(lines.join('\n'), /named|start-|stop-|undefined|NaN/);
    }
  });

  it('also has lines for the timed faults beside the situations', () => {
    const timed = live({ rate: 10, nodes: 3, faults: 'partition,clock' });
    const recorded = timed.history.map(({ f }) => f).filter((f) => /^(start|stop)-clock$/.test(f));
    assert.ok(recorded.length > 0);
    const told = logOf(timed, 'en').match(/^.*clock.*$/gm)!;
    assert.deepEqual(
      told
        .filter((line) => !line.includes('operations: '))
        .map((line) => (line.includes('ended') ? 'stop-clock' : 'start-clock')),
      recorded,
    );
  });

  it('keeps those lines in a terminal', () => {
    const text = logOf(run, 'en', true);
    for (const story of storiesOf(run)) assert.ok(text.includes(`] ${story}\n`), story);
  });

  it('shows the situation in place of its faults in a line of progress', () => {
    let text = '';
    const view = new LiveView(run.config, { on: () => {}, write: (more) => Boolean((text += more)) });
    view.start();
    view.onRecord(run.history.find(({ f }) => f === 'situation'));
    view.onView({
      ...{ phase: 'faults', elapsedMs: 6000, remainingMs: 24_000, latencyMs: null, leader: null, term: null },
      ...{ operations: { ok: 9, fail: 0, info: 0, open: 0 }, probes: {}, warnings: [] },
      activeFaults: [{ entry: 50, fault: 'partition', description: 'partition n1 (hold)', sinceMs: 2000 }],
    });
    view.stop();
    assert.match(text, /; active: leader in a minority\n$/);
  });

  it('does not show the end of a fault without its start', () => {
    const config = { ...run.config, timeLimitSeconds: 3 };
    const history = run.history.slice(
      0,
      run.history.findIndex(({ f }) => f === 'situation-ended'),
    );
    assert.ok(history.some(({ f, timeNs }) => f === 'stop-partition' && timeNs > 3e9));
    const log = logOf({ ...run, config, history }, 'en');
    assert.equal(log.match(/stop-/g)?.length, log.match(/start-/g)?.length);
  });

  it('still reports a node that exits during a turn', () => {
    const at = run.history.findIndex(({ f }) => f === 'start-partition');
    const exit = { ...run.history[at], f: 'node-exited', value: { node: 'n2', why: 'exited with code 1' } };
    const history = run.history.toSpliced(at, 0, exit);
    assert.match(logOf({ ...run, history }, 'en'), /n2 went down unexpectedly: exited with code 1/);
  });

  it('reports the write after the faults only if it failed', () => {
    const last = run.history.findLast(({ process }) => process === 'nemesis');
    const logWith = (ok: boolean) =>
      logOf({ ...run, history: [{ ...last, f: 'recovery-write', value: { ok, node: 'n1' } }] }, 'en');
    assert.equal(logWith(true), '');
    assert.match(logWith(false), /no write succeeded after the faults; one failed at n1/);
  });

  it('gives each turn a time that holds its faults, and that no other turn has', () => {
    const spans = situationSpans(run.history);
    assert.ok(spans.every((span, at) => at === 0 || spans[at - 1].endNs <= span.startNs));
    // Each node is taken away after the last turn.
    const timed = run.history.slice(
      0,
      run.history.findLastIndex(({ f }) => f === 'situation-ended'),
    );
    for (const { fromNs, toNs } of bandsOf(timed, Infinity))
      assert.ok(spans.some(({ startNs, endNs }) => startNs <= fromNs + 1e6 && toNs <= endNs));
  });

  it('brings about every situation, also that of a snapshot', () => {
    const counts = Object.entries(run.results.situations);
    assert.equal(counts.length, 12);
    assert.deepEqual(
      counts.filter(([, { arose }]) => arose === 0),
      [],
    );
    assert.match(
      storiesOf(run).join('\n'),
      /behind a snapshot: n\d was cut off, and caught up on its return/,
    );
  });

  it('spends no turn on a snapshot that the options prevent', () => {
    const { results } = live({ rate: 30, nodes: 3, set: ['snapshotEntries=100000'] });
    assert.deepEqual(results.situations['behind-snapshot'], { tried: 0, arose: 0 });
    assert.equal(
      situationFacts(results, 'en')
        .map(({ name, value }) => `${name}: ${value}`)
        .at(-1),
      'not attempted: follower behind a snapshot',
    );
    assert.equal(results.valid, true);
  });

  it('does spend one if only that turn has a fault that was asked for', () => {
    const { results } = live({ rate: 30, nodes: 3, faults: 'kill,flaky', set: ['snapshotEntries=100000'] });
    assert.ok(results.faults.flaky.injected > 0);
  });

  it('is in a simulated history too', () => {
    const { history } = play({ rate: 60 }, 'full-restart');
    const [span] = situationSpans(history);
    assert.deepEqual([span.name, span.events.at(-1).f], ['full-restart', 'situation-ended']);
  });
});

describe('the line of a turn', () => {
  it('names the node that took over, and when', () => {
    const run = live({ rate: 60 }, 'leader-pauses');
    const [first, second] = run.history.filter(({ f }) => f === 'start-pause');
    const stop = run.history.find(({ f }) => f === 'stop-pause');
    const [, paused, successor, seconds] =
      /^paused leader: (n\d) was paused, and (n\d) took over after ([\d.]+) s$/.exec(storiesOf(run)[0]);
    assert.deepEqual([paused, successor], [fieldsOf(first.value).leader, fieldsOf(second.value).leader]);
    assert.ok(seconds >= 0.2 && seconds * 1e9 <= stop.timeNs - first.timeNs + 5e7);
  });

  for (const [settings, situation, english, spanish] of [
    [
      {},
      'lagging-node-returns',
      /^lagging node returns: n\d and n\d were cut off, then n\d \(leader\) was killed, and n\d took over after/,
      /: n\d y n\d quedaron aislados, luego n\d \(líder\) cayó, y n\d tomó el relevo tras 0,\d s$/,
    ],
    [
      {},
      'leaders-in-succession',
      /: n\d, (n\d) and (n\d) were cut off in turn, and \1, \2 and n\d took over$/,
      /quedaron aislados por turnos/,
    ],
    [
      {},
      'late-replies',
      /: messages to (n\d) were delayed, then messages from \1 were/,
      /se retrasaron, luego/,
    ],
    [
      {},
      'full-restart',
      /^full restart: all nodes lost power, and no write succeeded for 0\.\d s$/,
      /todos los nodos se quedaron sin energía/,
    ],
    [{ nodes: 13, rate: 20 }, 'leader-in-minority', /: n.*, n.*, n.* and 3 others were cut off/, /y otros 3/],
    [
      { model: 'leader-follower' },
      'leader-crashes',
      /^leader crash: n1 was killed, and no write succeeded for 2\.\d s$/,
      /no hubo escrituras con éxito durante 2,\d s$/,
    ],
    [
      { model: 'quorum' },
      'crash-while-cut-off',
      /: n\d was cut off, then was killed, and \d+ writes succeeded$/,
      /luego cayó, y hubo \d+ escrituras con éxito$/,
    ],
    [{ model: 'quorum' }, 'partial-partition', /: only n\d linked n\d with n\d, and/, /: solo n\d unía/],
    [
      { workload: 'list-append' },
      'late-messages',
      /, and \d+ operations succeeded$/,
      /, y hubo \d+ operaciones con éxito$/,
    ],
    [
      { model: 'quorum', set: ['w=3'] },
      'shifting-majority',
      /^shifting majority \(Ordeal could not bring it about\): n\d was cut off, and no write succeeded for/,
      /\(Ordeal no logró provocar la situación\)/,
    ],
  ] as const)
    it(`tells ${situation} of ${JSON.stringify(settings)}`, () => {
      const run = live({ rate: 60, ...settings }, situation);
      assert.match(storiesOf(run)[0], english);
      assert.match(storiesOf(run, 'es')[0], spanish);
    });

  it('counts no takeover when a deposed leader goes on claiming its role', () => {
    const successorsOf = (claims: readonly (readonly [NodeId, number])[]) => {
      const record = new TurnRecord({
        name: 'leader-in-minority',
        clock: { nowNs: 0 },
        isWrite: () => true,
        knowsReads: true,
        scheduled: new Set(),
        claim: { leader: 'n1', number: 1 },
      });
      for (const [leader, number] of claims) record.onLeader({ leader, number });
      return record.outcome('serving', undefined).takeovers.map(({ node }) => node);
    };
    const oneChange = (['n2', 'n1', 'n2', 'n1'] as const).map((node) => [node, 2] as const);
    assert.deepEqual(successorsOf(oneChange), ['n2']);
    const twoChanges = (['n2', 'n1'] as const).map((node, at) => [node, at + 2] as const);
    assert.deepEqual(successorsOf(twoChanges), ['n2', 'n1']);
  });

  it('counts each node once in a long list of leaders', () => {
    const run = live({ rate: 30 }, 'leader-pauses');
    const takeovers = [1, 2, 1, 2, 1, 2, 3].map((number) => ({ node: `n${number}`, atMs: 900 }));
    assert.match(storiesOf(withEndings(run, { takeovers }))[0], /, and n1, n2 and n3 took over$/);
  });

  it('does not take the time between slow clients for an outage', () => {
    const run = live({ model: 'eventual', rate: 3 }, 'long-split');
    assert.match(storiesOf(run)[0], /, and \d+ writes? succeeded$/);
  });

  it('says that the run ended during it', () => {
    const run = live({ rate: 30, set: ['electionTimeoutMs=1200'] }, 'leaders-in-succession');
    assert.match(storiesOf(run).at(-1), /\(cut short\): /);
    assert.deepEqual(
      situationFacts(run.results, 'en').map(({ name, value }) => `${name}: ${value}`),
      ['cut short: leaders cut off in succession'],
    );
  });

  it('is left out if its last event is malformed, and shows odd names as text', () => {
    const run = live({ rate: 30 }, 'leader-pauses');
    const edited = (change: JsonObject) => withEndings(run, change);
    assert.equal(storiesOf(edited({ takeovers: [null] }))[0], undefined);
    assert.doesNotMatch(storiesOf(edited({ takeovers: [{ node: '\u001b[2J', atMs: 900 }] }))[0], /\p{Cc}/u);
  });
});

describe('the band of a fault', () => {
  const event = (timeNs: number, f: string, value: JsonObject): Op => ({
    index: 0,
    timeNs,
    process: 'nemesis',
    type: 'info',
    f,
    value,
  });

  it('begins when the first node was taken down, and does not say "named"', () => {
    const value = { entry: 1, target: 'named', nodes: ['n1', 'n2'], mode: 'tear', tookMs: 1500 };
    for (const language of ['en', 'es'] as const) {
      const [band] = bandsOf(
        [event(12e9, 'start-disk', value), event(13e9, 'stop-disk', value)],
        20e9,
        language,
      );
      assert.deepEqual([band.fromNs, band.label], [10.5e9, 'n1 n2 (tear)']);
      assert.doesNotMatch(band.detail, /named/);
    }
  });
});
