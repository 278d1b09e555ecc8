/** Scores the stated causes of known mistakes. Long tests cover every planted bug, and further ones the catalogue. */
import assert from 'node:assert/strict';
import { partsOf } from '../../harness/contract/explanation.ts';
import { replace } from '../../harness/grading/catalogue/edits.ts';
import { families } from '../../harness/grading/catalogue/index.ts';
import { models } from '../../nodes/index.ts';
import { protocolBugs } from '../../nodes/kernel/processConfig.ts';
import { anomaliesOf } from '../../reports/data/anomalies.ts';
import { historyDataOf } from '../../reports/data/view.ts';
import { en } from '../../reports/story/en.ts';
import { es } from '../../reports/story/es.ts';
import { explainRun } from '../../reports/story/explanation.ts';
import { itFurther, itLong } from '../depth.ts';
import { variantOf } from '../harness/directed/variants.ts';
import { missingProgram, needs } from '../programs.ts';
import { assertNoFalseCause, type Recorded, type Score } from './acceptableCauses.ts';
import { assertLessEvidenceAddsNoCause } from './lessEvidence.ts';
import { runOfBug, runsOfVariants } from './mistakenRuns.ts';

/** Throws if the cause is false, or if a poorer record of the run adds one. */
function scoreOf(mistake: string, run: Recorded): Score {
  const view = { ...historyDataOf(run.history), ...run };
  const [found] = anomaliesOf(view);
  if (found !== undefined) assertLessEvidenceAddsNoCause(view, found.diagnosis);
  return assertNoFalseCause(mistake, run);
}

describe('a run that looks like another mistake', () => {
  for (const [model, bug, seed, score] of [
    // The new leader had received the entry and rejected it, which is no lag.
    ['raft', 'no-election-restriction', 104, 'exact'],
    // The node received the value only in replies to reads, so it chose no winner.
    ['quorum', 'last-range-skipped', 102, 'none'],
    ['quorum', 'last-range-skipped', 504, 'none'],
    ['quorum', 'last-range-skipped', 506, 'none'],
    // The write's version was high enough, but a copy of the older write got a higher one.
    ['eventual', 'receive-ticks-clock', 109, 'exact'],
    // The new leader had the write, and applied a retry of an older one after it.
    ['raft', 'no-request-dedup', 517, 'none'],
    // A proxy returned an older write that had been applied again, which is no lag.
    ['leader-follower', 'retries-unsafe', 502, 'exact'],
    // The reader was deposed during its read, but had been elected without the write.
    ['leader-follower', 'promotes-any-follower', 910, 'exact'],
    // Votes and reads were correct, but a change of members left two majorities.
    ['raft', 'two-changes-at-once', 922, 'none'],
    ['raft', 'members-changed-before-own-commit', 988, 'none'],
    // The reader had received the write, but held it back, so it chose no winner.
    ['causal', 'gap-skipped', 102, 'none'],
    // The reader restarted, but a hint overwrote the value.
    ['quorum', 'hint-overwrites-newer', 105, 'none'],
  ] as const)
    it(`gets no false cause: ${model} ${bug}`, async () => {
      const run = (await runOfBug(model, bug, seed)) ?? assert.fail('it passed');
      assert.equal(scoreOf(`${model} ${bug}`, run), score);
    });

  it('blames no restart for a write that a causal store had received, but held back', async () => {
    const run = (await runOfBug('causal', 'dependencies-ignored', 108)) ?? assert.fail('it passed');
    assert.equal(scoreOf('causal dependencies-ignored', run), 'none');
  });

  it('is no lag if the read takes the oldest version of its replies, or their greatest value', async function () {
    needs(this, missingProgram('python3'));
    const takesOldest = replace('> rank(newest["version"])', '< rank(newest["version"])');
    const runs = await runsOfVariants(
      [takesOldest, 'greatest-value-wins'].map((change) => [variantOf('quorum', change), 'replicas-differ']),
    );
    const scores = runs.map((run) => scoreOf('quorum greatest-value-wins', run ?? assert.fail('it passed')));
    assert.deepEqual(scores, ['exact', 'exact']);
  });
});

describe('a lost write beside a stale read', () => {
  it('is explained too, unless the guarantee allows it', async () => {
    const run = (await runOfBug('raft', 'ack-before-commit', 104)) ?? assert.fail('it passed');
    const explanation = explainRun(en, run.history, run.results, run)!;
    assert.match(explanation.headline, /stale read/);
    const { label, text } = partsOf(explanation).at(-1)!;
    assert.match(`${label}: ${text}`, /^Lost write \(k\d+\): .* in the final read, although .* acknowledged/);
    assert.match(explainRun(es, run.history, run.results, run)!.lostWrite!.label, /^Escritura perdida/);
    const checkers = { ...run.results.checkers, sequential: run.results.checkers['linearizable']! };
    const guarantee = { claimed: [], judged: ['sequential'] } as const;
    assert.equal(
      explainRun(en, run.history, { ...run.results, checkers, guarantee }, run)!.lostWrite,
      undefined,
    );
  });
});

/** For each planted bug, these seeds are tried until enough of them fail. */
const search = { first: 101, last: 112, failures: 2 };

/** By model: how many runs must get an exact cause, so that silence cannot pass. */
const exactMin: Readonly<Record<string, { bugs: number; catalogue: number }>> = {
  raft: { bugs: 14, catalogue: 6 },
  'leader-follower': { bugs: 8, catalogue: 4 },
  quorum: { bugs: 10, catalogue: 12 },
  eventual: { bugs: 1, catalogue: 6 },
  crdt: { bugs: 3, catalogue: 2 },
  causal: { bugs: 2, catalogue: 5 },
};

/** Reports all false causes at once, since finding the runs takes minutes. */
function assertScores(runs: readonly (readonly [mistake: string, run: Recorded])[], least: number): void {
  const problems: string[] = [];
  let exact = 0;
  for (const [mistake, run] of runs)
    try {
      if (scoreOf(mistake, run) === 'exact') exact++;
    } catch (error) {
      problems.push(`${mistake}, seed ${run.config?.seed}: ${String(error)}`);
    }
  if (exact < least) problems.push(`only ${exact} of ${runs.length} runs have an exact cause`);
  assert.ok(problems.length === 0, problems.join('\n'));
}

describe('the causes of all known mistakes', function () {
  this.timeout(1_200_000);

  for (const model of models)
    itLong(`are true of the planted bugs of ${model.name}`, async () => {
      const runs: [string, Recorded][] = [];
      for (const { name } of protocolBugs(model)) {
        const enough = runs.length + search.failures;
        for (let seed = search.first; seed <= search.last && runs.length < enough; seed++) {
          const run = await runOfBug(model.name, name, seed);
          if (run !== undefined) runs.push([`${model.name} ${name}`, run]);
        }
      }
      assertScores(runs, exactMin[model.name]!.bugs);
    });

  for (const family of families)
    itFurther(`are true of the catalogue's programs for ${family.model}`, async function () {
      needs(this, missingProgram('python3'));
      const runs: [string, Recorded][] = [];
      const recorded = await runsOfVariants(
        family.mistakes.map((mistake) => [{ family, mistake }, mistake.test ?? assert.fail(mistake.name)]),
      );
      for (const [at, mistake] of family.mistakes.entries()) {
        const run = recorded[at];
        if (run !== undefined) runs.push([`${family.model} ${mistake.name}`, run]);
      }
      assertScores(runs, exactMin[family.model]!.catalogue);
    });
});
