/** The benchmark against Porcupine, with a shell script as the peer. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cpuMsIn } from '../../../harness/selfbench/timedProcess.ts';
import { benchPorcupine, summaryOf } from '../../../harness/selfbench/porcupine.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import { runCommand, type CommandResult } from '../../command.ts';

const line = (...words: readonly string[]): string => `INFO  jepsen.util - ${words.join('\t')}\n`;
const written = line('1', ':invoke', ':write', '1') + line('1', ':ok', ':write', '1');
const read = (value: string): string =>
  line('2', ':invoke', ':read', 'nil') + line('2', ':ok', ':read', value);

describe('bench:porcupine', () => {
  let folder = '';
  let logs = '';
  let peer = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-porcupine-'));
    logs = join(folder, 'test data');
    peer = join(folder, 'peer');
    mkdirSync(logs);
    writeFileSync(join(logs, 'etcd_000.log'), written + read('1'));
    writeFileSync(join(logs, 'etcd_001.log'), '');
    writeFileSync(join(logs, 'etcd_002.log'), written + read('nil'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const writePeer = (script: string): void => writeFileSync(peer, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const bench = (...args: readonly string[]): Promise<CommandResult> =>
    runCommand(['bench-porcupine', ...args, '--rounds', '1']);

  it('times both programs on the same logs, compares their verdicts, and skips an empty log', async () => {
    writePeer('for log; do if grep -q ":ok.:read.1" "$log"; then echo true; else echo false; fi; done');
    const { code, stdout, stderr } = await bench(peer, logs, '--json');
    assert.equal(code, 0, stderr);
    const summary = JSON.parse(stdout) as ReturnType<typeof summaryOf>;
    assert.deepEqual(schemaProblems('benchPorcupine', summary), []);
    assert.deepEqual([summary.logs, summary.rounds, summary.agree], [2, 1, true]);
    assert.deepEqual(summary.skipped, ['etcd_001.log']);
    assert(summary.ordeal.cpuMs > 0);
  });

  it('takes EDN files and the folder of an etcd report', async () => {
    writeFileSync(
      join(folder, 'a.edn'),
      '[0 :invoke :write 1] [0 :ok :write 1] [0 :invoke :read nil] [0 :ok :read 1]',
    );
    const report = join(folder, 'report');
    mkdirSync(join(report, 'client-0'), { recursive: true });
    const range = {
      ClientId: 0,
      Input: { Type: 'range', Range: { Start: 'a' } },
      Call: 1,
      Output: { Revision: 7 },
      Return: 2,
    };
    writeFileSync(join(report, 'client-0', 'operations.json'), JSON.stringify(range));
    writePeer('echo true; echo false');
    const { code, stdout, stderr } = await bench(peer, folder, report);
    assert.equal(code, 0, stderr);
    assert.match(stdout, /verdicts agree on all 2 logs/);
  });

  it('reads the same verdicts from the explanations', async () => {
    writePeer('echo true; echo false');
    const { code, stdout, stderr } = await bench(peer, logs, '--explain');
    assert.equal(code, 0, stderr);
    assert.match(stdout, /verdicts agree on all 2 logs/);
  });

  it('fails if the verdicts differ, and names the log', async () => {
    writePeer('echo true; echo true');
    const { code, stdout, stderr } = await bench(
      peer,
      join(logs, 'etcd_000.log'),
      join(logs, 'etcd_002.log'),
    );
    assert.equal(code, 255);
    assert.match(stdout, /verdicts DIFFER on 1 of 2 logs/);
    assert.match(stderr, /differ: etcd_002\.log \(check false, Porcupine true\)$/m);
  });

  it('says what it needs when it is given a checkout', async () => {
    const { code, stdout, stderr } = await bench(folder);
    assert.deepEqual({ code, stdout }, { code: 254, stdout: '' }, stderr);
    assert.match(
      stderr,
      /is a folder.* must be an executable that takes log paths[^]* PEER \S+test_data\/jepsen$/m,
    );
  });

  /** Stands in for `check`, which the tests above cover. */
  const check = ['sh', '-c', `echo 'a.log: valid'; echo 'b.log: violated'`];
  const run = (path: string, ...paths: readonly string[]): Promise<unknown> =>
    benchPorcupine({
      check,
      peer: path,
      logs: paths,
      rounds: 1,
      signal: new AbortController().signal,
      onRound: () => undefined,
    });

  it('rejects an unusable peer, and missing or empty logs', async () => {
    await assert.rejects(run(peer, logs), /UsageError: .*peer does not exist/);
    await assert.rejects(run(join(logs, 'etcd_000.log'), logs), /UsageError: .* is not executable/);
    writePeer('echo true');
    await assert.rejects(run(peer), /UsageError: no logs given/);
    await assert.rejects(run(peer, join(logs, 'absent')), /UsageError: .*absent does not exist/);
    await assert.rejects(run(peer, folder), /UsageError: .* contains no \*\.log files/);
    await assert.rejects(run(peer, join(logs, 'etcd_001.log')), /UsageError: all logs are empty/);
  });

  it('reports a peer that fails or prints anything but one verdict per log', async () => {
    for (const [script, message] of [
      ['echo broken >&2; exit 7', /the peer failed with exit code 7: broken$/],
      ['echo true', /expected 2 verdicts from the peer, but got 1/],
      ['echo true; echo Illegal', /the peer printed 'Illegal'/],
    ] as const) {
      writePeer(script);
      await assert.rejects(run(peer, logs), message);
    }
  });

  it('takes medians, and marks a log as disputed if the verdicts differ in any round', () => {
    const judged = (wallMs: number, verdict: string) => ({ wallMs, cpuMs: 2 * wallMs, verdicts: [verdict] });
    const porcupine = judged(10, 'true');
    const rounds = [judged(30, 'true'), judged(20, 'unknown'), judged(90, 'true')];
    const summary = summaryOf(
      ['logs/a.log'],
      rounds.map((ordeal) => ({ ordeal, porcupine })),
    );
    assert.deepEqual(schemaProblems('benchPorcupine', summary), []);
    assert.deepEqual(summary.ratio, { wall: 3, cpu: 3 });
    assert.deepEqual(summary.disputed, [{ log: 'a.log', ordeal: 'unknown', porcupine: 'true' }]);
    assert.equal(cpuMsIn('a warning\n0m9.000s 0m9.000s\n1m0.250s 0m0.040s\n'), 60_290);
  });
});
