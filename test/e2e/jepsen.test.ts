/** `npm run jepsen`: short but complete runs on real processes. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Op } from '../../harness/contract/event.ts';
import type { Results } from '../../harness/contract/results.ts';
import { runCommand } from '../command.ts';
import { itLong } from '../depth.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

type Printed = Results & { readonly folder: string };

describe('jepsen, end to end', () => {
  const folder = folderOfCheckedRuns();

  const jepsen = async (...args: string[]): Promise<{ code: number | null; results: Printed }> => {
    const all = ['jepsen', '--model', 'raft', ...args, '--out', folder(), '--json'];
    const { code, stdout, stderr } = await runCommand(all);
    assert.notEqual(stdout, '', `exit ${code}: ${stderr}`);
    return { code, results: JSON.parse(stdout) as Printed };
  };

  it('a run without --time-limit goes on to its final reads soon after a violation', async () => {
    const { code, results } = await jepsen(
      ...'--set reads=follower --guarantee linearizable --seed 1'.split(' '),
    );
    assert.equal(code, 1);
    assert.match(results.warnings.join('\n'), /ended soon after its first violation; with --time-limit 30/);
    assert.equal(typeof results.figures?.lost, 'number');
  });

  it('a correct Raft is found valid under the default faults, and the run folder is complete', async () => {
    const { code, results } = await jepsen('--time-limit', '6', '--seed', '7');
    assert.equal(code, 0, JSON.stringify(results.reasons));
    assert.equal(results.valid, true);
    assert.equal(results.simCommand, 'npm run sim -- --model raft');
    assert.ok(results.operations.ok > 50, `only ${results.operations.ok} acknowledged operations`);
    assert.ok((results.probes['leader-changes'] ?? 0) >= 1, 'no change of leader');
    for (const file of [
      'config.json',
      'history.jsonl',
      'coverage.json',
      'recorded.json',
      'results.json',
      'report.html',
      'nodes/n1',
      'nodes/n5',
    ]) {
      assert.ok(existsSync(join(results.folder, file)), file);
    }
    assert.ok(statSync(join(results.folder, 'report.html')).size > 10_000);
    assert.equal(join(folder(), readlinkSync(join(folder(), 'latest'))), results.folder);
    const history = readFileSync(join(results.folder, 'history.jsonl'), 'utf8').trimEnd().split('\n');
    const ops = history.map((line) => JSON.parse(line) as Op);
    assert.ok(ops.every((op, at) => op.index === at));
    const log = readFileSync(join(results.folder, 'messages.jsonl'), 'utf8');
    assert.match(log, /"from":"n\d","to":"n\d".*"type":"append-entries".*"label":"/);
    assert.match(log, /"from":"n\d","to":"c\d+".*"request":"GET \/get\/k/);
    assert.doesNotMatch(log, /GET \/(leader|status)/, 'probes are logged');
    assert.ok(ops.some((op) => op.process === 'nemesis'));
  });

  itLong('--test all runs each test that applies, and fails if one does', async () => {
    const inMemory = join(folder(), 'store');
    await runCommand(['grade', 'init', '--model', 'quorum', '--template', 'node', '--out', inMemory]);
    const args = ['--submission', inMemory, '--nodes', '1', '--test', 'all'];
    const { code, stdout } = await runCommand(['jepsen', ...args, '--out', folder()]);
    assert.equal(code, 1, stdout);
    assert.match(stdout, /^✓ write-and-read passed$/m);
    assert.match(stdout, /^  repeat .* --test forgets-after-kill --nodes 1/m);
    assert.match(stdout, /^✗ 1 of 2 tests failed$/m);
  });

  itLong('the append workload passes under the stop, slow and flaky faults', async () => {
    const args = [
      '--workload',
      'append',
      '--faults',
      'stop,slow,flaky',
      '--fault-interval',
      '1',
      '--time-limit',
      '5',
    ];
    const { code, results } = await jepsen(...args, '--nodes', '3', '--seed', '3');
    assert.equal(code, 0, JSON.stringify([results.reasons, results.checkers]));
    for (const fault of ['stop', 'slow', 'flaky'])
      assert.ok((results.faults[fault]?.injected ?? 0) > 0, fault);
  });

  it('a planted bug ends in exit 1, naming the operations and a search that finds it', async () => {
    const often = ['--faults', 'partition', '--fault-interval', '2', '--time-limit', '4'];
    const args = ['--bug', 'ack-before-commit', '--nodes', '3', ...often];
    const misses: unknown[] = [];
    for (const seed of ['1', '2', '3', '4']) {
      const { code, results } = await jepsen(...args, '--seed', seed);
      misses.push([results.reasons, results.warnings, results.operations]);
      if (code !== 1) continue;
      const anomaly = results.checkers['linearizable']?.anomalies[0];
      assert.ok(
        anomaly && anomaly.ops.length > 0 && /process \d+/.test(anomaly.explanation),
        JSON.stringify(anomaly),
      );
      const search = results.simCommand!.split(' ').slice('npm run sim --'.split(' ').length);
      assert.deepEqual(search.slice(-2), ['--schedule', join(results.folder, 'config.json')]);
      const found = await runCommand([
        'sim',
        ...search,
        '--seed',
        '1',
        '--seeds',
        '16',
        '--jobs',
        '1',
        '--no-store',
      ]);
      assert.equal(found.code, 1, found.stdout + found.stderr);
      return;
    }
    assert.fail(`not found in four seeds: ${JSON.stringify(misses)}`);
  });

  itLong('concurrent runs do not interfere', async () => {
    const args = ['--time-limit', '2', '--faults', 'none', '--nodes', '3'];
    const both = await Promise.all([jepsen(...args, '--seed', '1'), jepsen(...args, '--seed', '1')]);
    assert.deepEqual(
      both.map(({ code }) => code),
      [0, 0],
      JSON.stringify(both.map(({ results }) => results.reasons)),
    );
    assert.notEqual(both[0].results.folder, both[1].results.folder);
  });
});
