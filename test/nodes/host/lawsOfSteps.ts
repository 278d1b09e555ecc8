/** Host laws 1 to 3: steps are serial, output waits for the disk, and timers fire as they were set. */
import assert from 'node:assert/strict';
import { call, append, send, type Lab, n1, n2, quietMs, read, unhurriedMs, until } from './lawLab.ts';
import type { LawRequest } from './lawModel.ts';

export function serialLaw(lab: () => Lab): void {
  it('an event that arrives during a step waits for the step to complete', async () => {
    const { probe } = lab();
    const cluster = await lab().open();
    let insideOuter = false;
    let takenInside = false;
    probe.inside = ({ node, event }) => {
      if (node !== n1) return;
      if (event.kind === 'message') takenInside ||= insideOuter;
      if (event.kind !== 'request') return;
      insideOuter = true;
      cluster.deliver(n1, n2, { type: 'told', value: 'meanwhile' });
      insideOuter = false;
    };
    await call(cluster, n1, append('outer'));
    await until(cluster, 'the message arrived', () => cluster.status(n1)?.heard.length === 1);
    assert.equal(takenInside, false);
    assert.equal(Math.max(...probe.steps.map(({ depth }) => depth)), 1);
  });

  it('start is the first event of every incarnation, and comes once', async () => {
    const { probe } = lab();
    const cluster = await lab().open();
    await call(cluster, n1, append('a'));
    await cluster.crash(n1);
    await cluster.start(n1);
    await call(cluster, n1, read);
    for (const life of [1, 2]) {
      const kinds = probe.steps
        .filter((step) => step.node === n1 && step.life === life)
        .map((s) => s.event.kind);
      assert.deepEqual(
        kinds.map((kind) => kind === 'start'),
        kinds.map((_, at) => at === 0),
      );
    }
  });

  it('time never goes back from step to step', async () => {
    const { probe } = lab();
    const cluster = await lab().open();
    for (const value of ['a', 'b', 'c']) await call(cluster, n1, append(value));
    const times = probe.steps.filter(({ node }) => node === n1).map(({ now }) => now.monotonicMs);
    assert.deepEqual(
      times,
      [...times].sort((a, b) => a - b),
    );
  });
}

export function outputCommitLaw(lab: () => Lab): void {
  it('no reply, message or status is released before the records of its step are synced', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n1);
    const pending = send(cluster, n1, { do: 'append-and-tell', to: n2, value: 'a' });
    await until(cluster, 'n1 has received the request', () =>
      lab().probe.steps.some((s) => s.event.kind === 'request'),
    );
    await cluster.pass(quietMs);
    assert.equal(pending.answer, 'open');
    assert.deepEqual(cluster.status(n1)?.values ?? [], []);
    assert.deepEqual(cluster.status(n2)?.heard ?? [], []);
    cluster.releaseSyncs(n1);
    await until(cluster, 'n1 has responded', () => pending.answer !== 'open');
    await until(cluster, 'n2 got the message', () => cluster.status(n2)?.heard.length === 1);
    assert.deepEqual(cluster.status(n1)?.values, ['a']);
  });

  it('a step without records waits for the records of the steps before it', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n1);
    const appended = send(cluster, n1, append('a'));
    await until(cluster, 'n1 has received the append', () =>
      lab().probe.steps.some((s) => s.event.kind === 'request'),
    );
    const looked = send(cluster, n1, read);
    const told = send(cluster, n1, { do: 'tell', to: n2, value: 'early' });
    await cluster.pass(quietMs);
    assert.deepEqual([appended.answer, looked.answer, told.answer], ['open', 'open', 'open']);
    assert.deepEqual(cluster.status(n2)?.heard ?? [], []);
    cluster.releaseSyncs(n1);
    await until(cluster, 'all completed', () => ![appended, looked, told].some((a) => a.answer === 'open'));
    await until(cluster, 'n2 got the message', () => cluster.status(n2)?.heard.length === 1);
  });

  it('a step without records is released immediately if no earlier records are pending', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, append('a'));
    cluster.holdSyncs(n1);
    assert.deepEqual(await call(cluster, n1, read), ['a']);
  });

  it('steps continue during a sync, and one sync covers many of them', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, append('first'));
    const syncsBefore = cluster.syncs(n1);
    cluster.holdSyncs(n1);
    const pending = Array.from({ length: 20 }, (_, at) => send(cluster, n1, append(`v${at}`)));
    const taken = (): number => lab().probe.steps.filter((s) => s.event.kind === 'request').length;
    await until(cluster, 'all steps were taken', () => taken() === 21);
    cluster.releaseSyncs(n1);
    await until(cluster, 'all completed', () => pending.every(({ answer }) => answer !== 'open'));
    const syncs = cluster.syncs(n1) - syncsBefore;
    assert(syncs >= 1 && syncs <= 3, `${syncs} syncs for 20 appends that came during one`);
  });
}

export function timerLaw(lab: () => Lab): void {
  const timeouts = (): string[] =>
    lab().probe.steps.flatMap(({ node, event }) =>
      node === n1 && event.kind === 'timeout' ? [event.timer] : [],
    );
  const timesOf = (kind: 'request' | 'timeout'): number[] =>
    lab().probe.steps.flatMap(({ event, now }) => (event.kind === kind ? [now.monotonicMs] : []));
  const set = (...timers: [string, number | null][]): LawRequest => ({
    do: 'timers',
    timers: timers.map(([timer, delayMs]) => ({ timer, delayMs })),
  });

  it('a timer fires once, and never early', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, set(['a', 30]));
    await until(cluster, 'the timer fired', () => timeouts().length > 0);
    await cluster.pass(quietMs);
    assert.deepEqual(timeouts(), ['a']);
    const [setMs = NaN] = timesOf('request');
    const [ranOutMs = NaN] = timesOf('timeout');
    assert(ranOutMs - setMs >= 30, `it fired after ${ranOutMs - setMs} ms`);
  });

  it('setting a timer again replaces it, with a later or an earlier deadline', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, set(['later', unhurriedMs], ['sooner', 5000]));
    await call(cluster, n1, set(['later', 2 * unhurriedMs], ['sooner', 40]));
    await until(cluster, 'both fired', () => timeouts().length >= 2);
    await cluster.pass(quietMs);
    assert.deepEqual(timeouts(), ['sooner', 'later']);
    const [, setMs = NaN] = timesOf('request');
    const [, ranOutMs = NaN] = timesOf('timeout');
    assert(ranOutMs - setMs >= 2 * unhurriedMs, `the later one fired after ${ranOutMs - setMs} ms`);
  });

  it('a cancelled timer never fires, and the others still do', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, set(['a', unhurriedMs], ['b', unhurriedMs]));
    await call(cluster, n1, set(['a', null]));
    await until(cluster, 'b fired', () => timeouts().length > 0);
    await cluster.pass(quietMs);
    assert.deepEqual(timeouts(), ['b']);
  });

  it('a timer starts at its step, even while records wait for a sync', async () => {
    const cluster = await lab().open();
    cluster.holdSyncs(n1);
    send(cluster, n1, append('a'));
    send(cluster, n1, set(['a', 30]));
    await until(cluster, 'the timer fired', () => timeouts().length > 0);
  });

  it('timers die with the incarnation', async () => {
    const cluster = await lab().open();
    await call(cluster, n1, set(['a', unhurriedMs]));
    await cluster.crash(n1);
    await cluster.start(n1);
    await cluster.pass(unhurriedMs + quietMs);
    assert.deepEqual(timeouts(), []);
  });
}
