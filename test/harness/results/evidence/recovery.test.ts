/** What a run must show after its faults: its nodes restart and respond, and it accepts a write. */
import assert from 'node:assert/strict';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import { createRunFolder } from '../../../../harness/store/runFolder.ts';
import { modelNamed } from '../../../../nodes/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { check } from '../../cli/check/inProcess.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { event, fault, gapsIn, heal, historyOf, read, resultsOf, times, write, type Step } from './runs.ts';

const raft = modelNamed('raft') ?? assert.fail();
const notDurable = { ...raft, survives: () => ['partitions'] as const };
const retried = (ok: boolean): Step =>
  event('recovery-write', { ok, node: 'n1', ...(!ok && { error: 'timeout' }) });

describe('a write after healing', () => {
  const folder = temporaryFolder();
  const stuck = 'no write succeeded after the faults were healed; error at n1: timeout';
  const run = (name: string, ok: boolean): Step[] => [write(1), fault(name), heal, read(1), retried(ok)];

  it('is required', () => {
    assert.deepEqual(gapsIn(run('partition', false)), [stuck]);
    assert.deepEqual(gapsIn(run('partition', true)), []);
  });

  it('is not required after a fault that the system does not claim to survive', () => {
    assert.deepEqual(gapsIn(run('kill', false), { model: notDurable }), []);
    assert.deepEqual(gapsIn(run('partition', false), { model: notDurable }), [stuck]);
  });

  it('is missing from a run without retries only if writes failed for a long time', () => {
    const failing = (count: number, ...more: Step[]): readonly string[] =>
      gapsIn([
        times(6, write(1)),
        fault('partition'),
        times(count, write(2, { error: 'timeout' })),
        ...more,
        heal,
        read(1),
      ]);
    assert.deepEqual(failing(30), [stuck]);
    assert.deepEqual(failing(30, write(1)), []);
    assert.deepEqual(failing(5), []);
  });

  it('is judged in the same way when the run folder is checked', async () => {
    const claim = { guarantees: ['linearizable'], because: '' } as const;
    const maelstrom = { program: 'x', args: [], workload: 'lin-kv', topology: 'grid', claim };
    const stored: readonly (readonly [Partial<RunConfig>, readonly Step[], number])[] = [
      [{}, run('kill', false), 2],
      [{}, run('kill', true), 0],
      [{ system: { given: 'etcd', version: null, claim } }, run('kill', false), 2],
      [{ maelstrom }, run('partition', false), 2],
      [{ maelstrom }, run('kill', false), 0],
      [{ maelstrom: { ...maelstrom, isDurable: true } }, run('kill', false), 2],
    ];
    for (const [seed, [more, steps, expected]] of stored.entries()) {
      const config = { ...defaultConfig, ...more, seed };
      const created = createRunFolder(config, { out: folder(), startedAt: new Date(0) });
      created.writeConfig(config);
      const writer = created.openHistory();
      for (const op of historyOf(steps)) writer.append(op);
      writer.close();
      const { exitCode, stdout } = await check(created.paths.folder);
      assert.equal(exitCode, expected, `${seed}: ${stdout}`);
      assert.equal(stdout.split('\n')[0]?.includes(stuck), expected === 2, stdout);
    }
  });
});

describe('a node that cannot restart', () => {
  const problems = [
    [
      'start: node n1 exited with code 1 before it listened on 127.0.0.1:80',
      '  last lines of output (stderr.log):',
      '    Error: bad checksum',
      '        at load (server.js:1:1)',
      '    Node.js v22.0.0',
      '  hint: run the command above in a shell',
    ].join('\n'),
  ];
  const atN2 = { node: 'n2' };
  const down = [
    write(1),
    read(1),
    fault('kill', { problems }),
    event('heal', { problems }),
    event('no-answer', { nodes: ['n1'] }),
  ];
  const finding = 'n1 could not restart: Error: bad checksum';

  it('is the finding, with its own error, even if the others carry on', () => {
    assert.deepEqual(gapsIn([...down, read(1, atN2)]), [finding]);
    assert.doesNotMatch(resultsOf([...down, read(1, atN2)]).warnings.join(), /could not be injected/);
  });

  it('is not quoted with a line of the hint', () => {
    const problem = [
      'start: node n1 exited with code 1 before it listened on 127.0.0.1:80',
      '  last lines of output (stderr.log):',
      '    listen: Address already in use',
      "  hint: port 80 is blocked by the node's own old connections.",
      '    Set SO_REUSEADDR before binding',
    ].join('\n');
    const failed = [fault('kill', { problems: [problem] }), heal, event('no-answer', { nodes: ['n1'] })];
    assert.deepEqual(gapsIn([write(1), ...failed, read(1, atN2)]), [
      'n1 could not restart: listen: Address already in use',
    ]);
  });

  it('is no finding if a later attempt succeeds', () => {
    assert.deepEqual(gapsIn([write(1), fault('kill', { problems }), heal, read(1)]), []);
  });

  it('is found if it exits right after it has started to listen', () => {
    const exited = event('node-exited', { node: 'n1', why: 'exited with code 1: bad checksum' });
    const run = [write(1), fault('kill'), exited, event('heal', { started: ['n1'] })];
    assert.deepEqual(gapsIn([...run, exited, read(1, atN2)]), [
      'n1 could not restart: exited with code 1: bad checksum',
    ]);
    assert.match(gapsIn([...run, read(1)]).join(), /^n1 stopped by itself.* bad checksum$/);
  });

  it('only explains other gaps if the system does not claim to survive crashes', () => {
    assert.deepEqual(gapsIn([...down, read(1, atN2)], { model: notDurable }), []);
    assert.equal(
      gapsIn([...down, read(null, { error: 'connection refused' })], { model: notDurable })[0],
      finding,
    );
  });
});

describe('a node that never responded', () => {
  const missed = read(null, { node: 'n2', error: 'timeout' });
  const run = (...steps: Step[]): Step[] => [write(1), ...steps, heal, read(1)];

  it('is named, even without faults', () => {
    assert.deepEqual(gapsIn(run(times(3, missed))), ['n2 never responded: timeout']);
    const refused = read(null, { node: 'n2', error: 'client error: fetch failed' });
    assert.deepEqual(gapsIn(run(times(3, refused))), ['n2 never responded: fetch failed']);
  });

  it('may be one at which every operation threw, and the user is told how to report a rejection', () => {
    const steps = run(times(3, read(null, { node: 'n2', error: 'client error: Connection terminated' })));
    assert.deepEqual(gapsIn(steps), ['n2 never responded: Connection terminated']);
    assert.match(resultsOf(steps).warnings.join(), /at n2 threw.*NotApplied/);
  });

  it('is known by the responses that the run recorded, and not by timing', () => {
    const seen = (toClient: Record<string, number>, toProbe = {}) => ({
      observed: { ordered: {}, applied: {}, linkMessages: 0, lastResponses: { toClient, toProbe } },
    });
    const steps = run(times(3, missed), read(1, { node: 'n2', movedTo: 'n1' }));
    assert.deepEqual(gapsIn(steps, seen({ n2: 9 })), []);
    assert.deepEqual(gapsIn(steps, seen({}, { n2: 9 })), ['n2 never responded: timeout']);
    assert.match(resultsOf(steps, seen({ n2: 2 })).warnings.join(), /n2 stopped responding/);
    for (const later of [seen({ n2: 9 }), seen({ n2: 2 }, { n2: 9 })])
      assert.doesNotMatch(resultsOf(steps, later).warnings.join(), /n2/);
  });

  it('is named with the reason if it exited', () => {
    const exited = event('node-exited', { node: 'n2', why: 'exited with code 1: no such file' });
    assert.deepEqual(gapsIn(run(exited, times(3, missed))), [
      'n2 never responded: exited with code 1: no such file',
    ]);
  });

  it('gets only a warning if it was hardly asked, unless it also missed the recovery probes', () => {
    assert.deepEqual(gapsIn(run(missed)), []);
    assert.match(resultsOf(run(missed)).warnings.join(), /n2 never responded/);
    assert.equal(gapsIn([write(1), missed, heal, event('no-answer', { nodes: ['n2'] }), read(1)]).length, 1);
  });

  it('is not one that succeeded, rejected or redirected once', () => {
    for (const response of [
      {},
      { error: '421 not the leader' },
      { error: 'read-only' },
      { error: 'rejected: timeout' },
      { movedTo: 'n1' },
    ])
      assert.deepEqual(gapsIn(run(times(3, missed), read(1, { node: 'n2', ...response }))), []);
  });

  it('differs from one that stopped responding for good, which gets a warning', () => {
    const answered = read(1, { node: 'n2' });
    const warningsOf = (...steps: Step[]): string => resultsOf(run(answered, ...steps)).warnings.join();
    assert.match(warningsOf(times(3, missed)), /n2 stopped responding, and did not recover/);
    assert.doesNotMatch(warningsOf(times(3, missed), answered), /n2/);
    assert.doesNotMatch(warningsOf(fault('pause', {}, times(3, missed))), /n2/);
  });

  it('is not one that was asked only during a fault', () => {
    assert.deepEqual(gapsIn(run(fault('pause', {}, times(3, missed)))), []);
  });
});
