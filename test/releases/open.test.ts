/** What every release stored opens whole, and with the verdicts and marks that it had. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { extract } from 'tar';
import { BenchFolder } from '../../harness/bench/folder.ts';
import { baselineFor, readBaseline } from '../../harness/bench/plan/baselineFile.ts';
import { planBench } from '../../harness/bench/plan/plan.ts';
import { compareWithBaseline } from '../../harness/bench/plan/regressions.ts';
import { mergeShards, readShard } from '../../harness/campaign/shards.ts';
import { checkFile } from '../../harness/check/checkFile.ts';
import { readHistory } from '../../harness/check/library.ts';
import type { BenchResults } from '../../harness/contract/bench.ts';
import type { Gradebook } from '../../harness/contract/grading.ts';
import type { Results } from '../../harness/contract/results.ts';
import { messagesIn } from '../../harness/engine/messageLog.ts';
import { decideGrades } from '../../harness/grading/decisions/decide.ts';
import { readGradebook } from '../../harness/grading/exports/gradeFolder.ts';
import { mergeGrades } from '../../harness/grading/merge.ts';
import { decodeSession } from '../../harness/playground/link.ts';
import { Playground } from '../../harness/playground/playground.ts';
import { decidingVerdicts, standingOf } from '../../harness/results/standing.ts';
import { readConfig, readResults, readStates } from '../../harness/store/runFolder.ts';
import { temporaryFolder } from '../e2e/folder.ts';

for (const release of ['0.1.0', '1.0.0', '1.1.0', '1.2.0', '2.0.0'])
  describe(`the files of release ${release}`, function () {
    this.timeout(60_000);
    const folder = temporaryFolder();
    beforeEach(() => extract({ file: `test/releases/${release}.tar.gz`, cwd: folder(), sync: true }));
    const at = (path: string): string => join(folder(), path);
    const textOf = (path: string): string => readFileSync(at(path), 'utf8');
    const lineCount = (path: string): number =>
      existsSync(at(path)) ? textOf(path).split('\n').length - 1 : 0;

    for (const [run, valid, standing] of [
      ['passed', true, 'held'],
      ['violated', false, 'violated'],
    ] as const)
      it(`a run that ${run} keeps its verdict and all its records`, () => {
        const results = readResults(at(run))!;
        assert.partialDeepStrictEqual(results, JSON.parse(textOf(`${run}/results.json`)) as Results);
        assert.equal(standingOf(results), standing);
        assert(decidingVerdicts(results).some(([, verdict]) => verdict.valid === valid));
        assert.deepEqual(readConfig(at(run)), JSON.parse(textOf(`${run}/config.json`)));
        assert.equal(
          readHistory(at(`${run}/history.jsonl`)).history.length,
          lineCount(`${run}/history.jsonl`),
        );
        assert.equal(readStates(at(run)).length, lineCount(`${run}/states.jsonl`));
        assert.equal(
          messagesIn(at(`${run}/messages.jsonl`))?.(0, Infinity, () => true).length ?? 0,
          lineCount(`${run}/messages.jsonl`),
        );
        assert.equal(checkFile(at(run)).row.valid, valid);
      });

    it('a gradebook keeps every field, and its marks and evidence when it is merged or decided', async () => {
      const stored = JSON.parse(textOf('grades/gradebook.json')) as Gradebook;
      assert.partialDeepStrictEqual(readGradebook(at('grades')), stored);
      const merged = await mergeGrades({ folders: [at('grades')], out: at('merged') });
      assert.deepEqual(
        [merged.submissions.map(({ score }) => score), merged.reconciliation.submissions],
        [[1], 1],
      );
      assert.match(textOf('merged/submissions/ana/report.html'), /It remembers.*<figure/s);
      writeFileSync(at('decisions.csv'), 'submission,item,points,reason\nana,durable,2,Appeal\n');
      const decided = await decideGrades({ out: at('grades'), decisions: at('decisions.csv') });
      assert.equal(decided.submissions[0]!.score, 3);
    });

    it('a benchmark serves as a baseline, and can be resumed', () => {
      const stored = JSON.parse(textOf('bench/bench.json')) as BenchResults;
      const baseline = readBaseline(at('bench'));
      assert.partialDeepStrictEqual(baseline, stored);
      const { config, steps } = BenchFolder.resume(at('bench'));
      assert.deepEqual(steps, release === '0.1.0' ? [] : ['sim quorum']);
      const matched = baselineFor(planBench(baseline.comparable(config)), at('bench'));
      const { regressions, hasPassed } = compareWithBaseline(matched, baseline);
      assert.deepEqual([regressions, hasPassed], [[], true]);
    });

    it('a shard merges into the result that it printed', () => {
      const { seeds, operations, failures, vacuous, hash } = JSON.parse(textOf('shard.json')) as ReturnType<
        typeof mergeShards
      >;
      const merged = mergeShards([readShard(at('shard.json'))]);
      assert.partialDeepStrictEqual(merged, { seeds, operations, failures, vacuous, hash, valid: true });
    });

    it('a playground link plays all its moves, and shows its violation', async () => {
      const session = await decodeSession(textOf('link.txt').trim());
      const playground = new Playground(session);
      playground.play(session.endUs);
      assert.deepEqual([playground.session.moves, playground.verdict.valid], [session.moves, false]);
    });
  });
