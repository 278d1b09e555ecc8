import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import { UsageError } from '../../../harness/contract/exit.ts';
import { listRuns, writeRunIndex } from '../../../harness/engine/runIndex.ts';
import { createRunFolder } from '../../../harness/store/runFolder.ts';
import { verdictLabel } from '../../../reports/runIndex.tsx';
import { register } from '../../../workloads/register.ts';
import { runCommand } from '../../command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { parseDrawing } from '../checkers/notation.ts';
import { defaultConfig } from '../run/defaultConfig.ts';
import { described } from '../run/described.ts';
import { checkRun } from '../results/checkedRun.ts';

describe('the index of runs', () => {
  const folder = temporaryFolder();

  /** Without `read`, the run has no results. */
  function store(seed: number, read?: string): void {
    const config = { ...defaultConfig, seed, faults: [] };
    const run = createRunFolder(config, { out: folder(), startedAt: new Date(seed * 60_000) });
    run.writeConfig(config);
    if (read === undefined) return;
    const { history } = parseDrawing(`p0  |- x: write 1 -|  |- x: read -> ${read} -|`);
    const claim = { guarantees: ['linearizable'], because: '' } as const;
    run.writeResults(
      checkRun(
        described({ history, config, claim, workload: register, budget: nodeBudget(1e4), faults: {} }),
      ),
    );
    run.writeReport('');
  }

  beforeEach(() => {
    store(1, '1');
    store(2, '"<img>"');
    store(3);
    mkdirSync(join(folder(), 'other'));
    writeFileSync(join(folder(), 'other', 'config.json'), '{');
  });

  it('lists each run once, newest first, and skips other folders', () => {
    assert.deepEqual(
      listRuns(folder()).map(({ time, valid, target, seed }) => [time, valid, target, seed]),
      [
        ['1970-01-01T00:03:00.000Z', null, 'raft', 3],
        ['1970-01-01T00:02:00.000Z', false, 'raft', 2],
        ['1970-01-01T00:01:00.000Z', true, 'raft', 1],
      ],
    );
    assert.deepEqual(listRuns(join(folder(), 'missing')), []);
  });

  it('is printed, and written as a page that links to the reports and escapes values', async () => {
    const { code, stdout } = await runCommand(['runs', folder()]);
    assert.equal(code, 0);
    assert.match(stdout, /^1970-01-01 00:02:00 +✗ violation +raft +register +2$/m);
    const page = readFileSync(join(folder(), 'index.html'), 'utf8');
    assert.match(page, /href="1970-01-01T00-02-00-raft-register-2\/report\.html"/);
    assert.match(page, /&lt;img/);
    assert.doesNotMatch(page, /<img/);
  });

  it('says what the options of a valid run give up', () => {
    const config = { ...defaultConfig, options: { ...defaultConfig.options, reads: 'leader' } };
    createRunFolder(config, { out: folder(), startedAt: new Date(9 * 60_000) }).writeConfig(config);
    const [weak, , , plain] = listRuns(folder());
    assert.equal(verdictLabel({ ...weak!, valid: true }), '✓ valid (gives up linearizable)');
    assert.equal(verdictLabel(plain!), '✓ valid');
  });

  it('shows the bug, the options that were set, and whether the run was simulated', () => {
    const options = { reads: 'leader', checkQuorum: 'on' };
    const config = { ...defaultConfig, options, bug: 'votes-twice' };
    const run = createRunFolder(config, { out: folder(), startedAt: new Date(9 * 60_000) });
    run.writeConfig(config);
    writeFileSync(join(run.paths.folder, 'scenario.json'), '{}');
    const page = readFileSync(writeRunIndex(folder(), listRuns(folder())), 'utf8');
    assert.match(page, /<td>bug votes-twice, reads=leader<\/td><td>simulated<\/td>.*<td>processes<\/td>/);
  });

  it('replaces its own page, but no other', () => {
    const runs = listRuns(folder());
    writeRunIndex(folder(), runs);
    writeFileSync(writeRunIndex(folder(), runs), '<title>Mine</title>');
    assert.throws(() => writeRunIndex(folder(), runs), UsageError);
  });
});
