/** Plays the plan of a default run on the reference models, in virtual time. */
import assert from 'node:assert/strict';
import { situationReports } from '../../../../harness/results/situations.ts';
import { situationFacts } from '../../../../reports/data/situations.ts';
import { play, type Played } from './play.ts';

describe('situations', () => {
  for (const settings of [
    { model: 'raft' },
    { model: 'raft', nodes: 3, set: ['proxy=on'] },
    { model: 'leader-follower', nodes: 2 },
    { model: 'quorum' },
    { model: 'causal' },
  ])
    it(`all arise, end in time and accuse nobody: ${JSON.stringify(settings)}`, () => {
      const { results, events, history } = play(settings);
      assert.equal(results.valid, true, results.reasons.join());
      assert.deepEqual(
        Object.entries(results.situations!).filter(([, { arose }]) => arose === 0),
        [],
      );
      const starts = events.filter((event) => event.kind === 'start');
      const stops = events.filter(({ kind }) => kind === 'stop');
      assert.equal(new Set(starts.map(({ entry }) => entry)).size, stops.length);
      // Each node is taken away when every situation is over.
      const end = history.findLast(({ f }) => f === 'situation-ended');
      const startsInTime = starts.filter(({ index }) => index < end.index);
      const stopsInTime = stops.filter(({ index }) => index < end.index);
      assert.ok(starts[0].timeNs >= 2e9 && end.timeNs < 30e9);
      assert.equal(new Set(startsInTime.map(({ entry }) => entry)).size, stopsInTime.length);
    });

  for (const [situation, bug, ...set] of [
    ['leader-in-minority', 'majority-off-by-one'],
    ['leader-in-minority', 'stale-leader-read', 'checkQuorum=off'],
    ['leader-in-minority', 'read-confirmed-by-old-acks', 'checkQuorum=off'],
    ['lagging-node-returns', 'no-election-restriction'],
    ['leaders-in-succession', 'old-term-committed-by-count'],
    ['leaders-in-succession', 'election-restriction-by-length'],
    ['late-replies', 'lease-from-receive-time', 'reads=lease'],
    ['lost-replies', 'definite-error-after-append'],
    ['slow-election', 'votes-twice'],
  ])
    it(`${situation} reveals ${bug}`, () => {
      assert.equal(play({ bug, set }, situation).results.valid, false);
    });

  it('hold a fault for as long as the system takes to react', () => {
    const firstCutMs = (timeoutMs) => {
      const { events } = play({ rate: 60, set: [`electionTimeoutMs=${timeoutMs}`] }, 'leader-pauses');
      const [start, stop] = events.filter(({ kind }) => kind === 'start' || kind === 'stop');
      return (stop.timeNs - start.timeNs) / 1e6;
    };
    assert.ok(firstCutMs(200) < 1000);
    assert.ok(firstCutMs(1200) > 1200);
  });

  it('keep clients working on both sides of a cut', () => {
    const { history } = play(
      { set: ['checkQuorum=off', 'reads=leader'], guarantee: 'linearizable' },
      'leader-in-minority',
    );
    const start = history.find(({ f, value }) => f === 'start-partition' && value.from === undefined);
    const stop = history.find(({ f, value }) => f === 'stop-partition' && value.entry === start.value.entry);
    const served = history.slice(start.index, stop.index).filter(({ type }) => type === 'ok');
    const { nodes, leader } = start.value as { nodes: string[]; leader: string };
    const write = served.find(({ f, node }) => f !== 'read' && !nodes.includes(node));
    assert.ok(served.some(({ index, node }) => index > write.index && node === leader));
  });

  it('leave the keys that were being written at a crash to the final reads', () => {
    const { history } = play({}, 'leader-crashes');
    const crash = history.find(({ f }) => f === 'start-kill');
    const writes = history.filter(({ type, f }) => type === 'invoke' && f !== 'read');
    const atRisk = writes
      .filter(({ index }) => index < crash.index)
      .slice(-4)
      .map(({ key }) => key);
    const later = writes.filter(({ timeNs }) => timeNs > crash.timeNs + 50e6);
    assert.ok(atRisk.length > 0 && later.length > 0);
    assert.deepEqual(
      later.filter(({ key }) => atRisk.includes(key)),
      [],
    );
  });

  it('arise in a workload without writes', () => {
    const { results } = play({ workload: 'leader', rate: 60 }, 'leader-pauses');
    assert.ok(results.situations['leader-pauses'].arose > 1);
  });

  it('go on while timed faults change the members', () => {
    const { results } = play({ faults: 'all', rate: 30 });
    assert.equal(results.valid, true, results.reasons.join());
    assert.ok(results.faults.membership.injected > 0 && results.faults.partition.injected > 5);
  });

  it('leave no gap if they do not arise, and say so', () => {
    const { results } = play({ rate: 60, set: ['electionQuorum=5'] }, 'leaders-in-succession');
    assert.deepEqual([results.valid, results.gaps], [true, []]);
    assert.deepEqual(
      situationFacts(results, 'en').map(({ name, value }) => `${name}: ${value}`),
      ['did not arise: leaders cut off in succession'],
    );
  });

  it('did not arise if no majority could serve', () => {
    const { results } = play({ model: 'quorum', nodes: 3, rate: 60, set: ['w=3'] }, 'shifting-majority');
    assert.deepEqual(
      situationFacts(results, 'en').map(({ name, value }) => `${name}: ${value}`),
      ['did not arise: shifting majority'],
    );
  });

  it('did not arise if the nodes bypassed the links that were cut', () => {
    const { config, events } = play({ model: 'eventual', rate: 20 }, 'long-split');
    const arose = (seen: number) =>
      situationReports(config, events, { 'links-used': [{ seen, due: 0 }] })['long-split'].arose;
    assert.deepEqual([arose(1), arose(0)], [1, 0]);
  });
});

describe('the absences after the situations', () => {
  const quick = { model: 'quorum', rate: 30 };
  /** When each node was taken away and was back. */
  const absencesIn = ({ events }: Played) =>
    events
      .filter((event) => event.kind === 'absence')
      .map(({ timeNs, awayMs }) => ({ fromMs: timeNs / 1e6 - awayMs, toMs: timeNs / 1e6 }));
  const beginsMs = (run: Played) => absencesIn(run)[0].fromMs;

  it('take the place of repeated situations, and end within the time limit', () => {
    const run = play({ rate: 100 }, undefined, true);
    assert.equal(run.results.valid, true);
    assert.ok(Object.values(run.results.situations).every(({ arose }) => arose > 0));
    assert.equal(absencesIn(run).length, 5);
    assert.ok(absencesIn(run).at(-1).toMs < 29_000);
  });

  it('leave a quick system most of its repeats', () => {
    const ms = beginsMs(play(quick));
    assert.ok(ms > 26_000 && ms < 29_000, String(ms));
  });

  it('follow the time limit, and outlast the timers, if a slow system has not been through every situation', () => {
    const run = play({ nodes: 3, rate: 20, set: ['electionTimeoutMs=1200'] });
    assert.equal(absencesIn(run).length, 3);
    for (const { fromMs, toMs } of absencesIn(run)) assert.ok(fromMs >= 30_000 && toMs - fromMs >= 2400);
  });

  it('wait for the timed faults', () => {
    const { schedule } = play(quick).config;
    const clock = { ...schedule[0], id: schedule.length, fault: 'clock', atMs: 20_000, durationMs: 9000 };
    const entries = [...schedule, { ...clock, params: { target: 'all', offsetMs: 1, driftMs: 0 } }];
    assert.ok(beginsMs(play({ ...quick, entries })) >= 30_000);
  });

  it('keep their time in a stored schedule, also one of an earlier release', () => {
    const run = play(quick);
    const { schedule } = run.config;
    assert.equal(beginsMs(play({ ...quick, entries: schedule })), beginsMs(run));
    const entries = schedule.map(({ params: { replacesRepeats: _, ...params }, ...entry }) => ({
      ...entry,
      params,
    }));
    assert.ok(beginsMs(play({ ...quick, entries })) >= 30_000);
  });

  it('are cut off by a shorter time limit, and then take no time from the situations', () => {
    const run = play({ ...quick, entries: play(quick).config.schedule, timeLimit: 29 });
    assert.deepEqual(absencesIn(run), []);
    assert.ok(run.history.findLast(({ f }) => f === 'situation-ended').timeNs > 28.9e9);
  });
});
