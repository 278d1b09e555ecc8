import assert from 'node:assert/strict';
import { readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { checkFile } from '../../../harness/check/checkFile.ts';
import type { Recorded } from '../../../harness/contract/recorded.ts';
import { readRecorded, writeRecorded } from '../../../harness/store/recorded.ts';
import { createRunFolder, type RunPaths } from '../../../harness/store/runFolder.ts';
import { verdictOf } from '../../e2e/checkedRuns.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { lines } from '../cli/check/inProcess.ts';
import { judged, runPlan, runs } from '../results/recordedRuns.ts';

describe('checking a run folder', () => {
  const out = temporaryFolder();

  function stored(run: Recorded): RunPaths {
    const { config } = runPlan();
    const folder = createRunFolder(config, { out: out(), startedAt: new Date() });
    folder.writeConfig(config);
    writeFileSync(folder.paths.history, lines(run.history));
    writeRecorded(folder.paths.folder, run);
    folder.writeResults(judged(run));
    return folder.paths;
  }

  for (const [name, run] of Object.entries(runs))
    it(`gives the verdict of the run "${name}", also if compressed or without recorded.json`, () => {
      const { folder, history, config, recorded, results } = stored(run);
      const expected = verdictOf(judged(run));
      assert.deepEqual(verdictOf(checkFile(folder).row), expected);
      for (const file of [history, config, recorded, results]) {
        writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)));
        rmSync(file);
      }
      assert.deepEqual(verdictOf(checkFile(folder).row), expected);
      rmSync(`${recorded}.gz`);
      assert.equal(checkFile(folder).row.valid, judged(run).valid);
    });

  const damages: Readonly<Record<string, (paths: RunPaths) => void>> = {
    'its record is cut short': ({ recorded }) => truncateSync(recorded, 10),
    'its record has another shape': ({ recorded }) => writeFileSync(recorded, '{}'),
    'its history is cut short': ({ history }) => truncateSync(history, readFileSync(history).length - 5),
    'it has only results, which are cut short': ({ recorded, results }) => {
      rmSync(recorded);
      truncateSync(results, 10);
    },
  };
  for (const [name, damage] of Object.entries(damages))
    it(`finds a violation but gives no pass if ${name}`, () => {
      const [correct, stale] = [stored(runs.correct), stored(runs.stale)];
      damage(correct);
      damage(stale);
      const { valid, gaps } = checkFile(correct.folder).row;
      assert.deepEqual([valid, gaps?.[0]?.code], ['unknown', 'no-end']);
      assert.equal(checkFile(stale.folder).row.valid, false);
    });

  it('needs no results beside the record, and warns if it has neither', () => {
    const { folder, results, recorded } = stored(runs.invariant);
    rmSync(results);
    assert.equal(checkFile(folder).row.valid, false);
    rmSync(recorded);
    const { valid, warnings } = checkFile(folder).row;
    assert.equal(valid, true);
    assert.match(warnings.join(), /only its configuration and history were judged/);
  });

  it('keeps a gap of the results that the history does not show, if the record is gone', () => {
    const { folder, recorded, results } = stored(runs.correct);
    writeFileSync(results, JSON.stringify(judged(runs.noFault)));
    rmSync(recorded);
    const { valid, reasons } = checkFile(folder).row;
    assert.deepEqual([valid, reasons[0]], ['unknown', judged(runs.noFault).reasons[0]]);
  });

  it('does not take a run without its configuration for a foreign history', () => {
    const { folder, config } = stored(runs.invariant);
    rmSync(config);
    assert.throws(() => checkFile(folder), /config\.json cannot be read/);
  });

  it("repeats the run's warnings", () => {
    const { folder } = stored({ ...runs.correct, warnings: ['n2 was slow'] });
    assert.match(checkFile(folder).row.warnings.join(), /n2 was slow/);
  });

  it('knows that a run was interrupted, also from results alone', () => {
    const { folder, recorded } = stored({ ...runs.correct, interrupted: true });
    assert.equal(readRecorded(folder, runs.correct.history).interrupted, true);
    rmSync(recorded);
    assert.equal(readRecorded(folder, runs.correct.history).interrupted, true);
  });
});
