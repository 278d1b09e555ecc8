/** Sends the same recorded runs through the code with which each command reaches its verdict. */
import assert from 'node:assert/strict';
import { checkFaultyRun } from '../../../harness/bench/processes/checkHistory.ts';
import { nodeBudget } from '../../../harness/checkers/budget.ts';
import type { TrialOutcome } from '../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import type { Validity } from '../../../harness/contract/verdict.ts';
import { resultsOf } from '../../../harness/engine/results.ts';
import { campaignOf, type CampaignOptions } from '../../../harness/campaign/campaign.ts';
import { writeRunFolder } from '../../../harness/campaign/failureFolder.ts';
import { recordSeed } from '../../../harness/campaign/trials/trialPlan.ts';
import { Tally } from '../../../harness/campaign/trials/tally.ts';
import { simulatePlan, trialOf } from '../../../harness/campaign/trials/trial.ts';
import { verdictOfList } from '../../../harness/grading/scoring/seedList.ts';
import { findingOf } from '../../../harness/grading/simulation/tasks.ts';
import { outcomeOf } from '../../../harness/grading/trials/outcome.ts';
import { liveResults } from '../../../harness/playground/verdict.ts';
import type { Simulated } from '../../../harness/simulator/simulation.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { readResults } from '../../../harness/store/runFolder.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { check } from '../cli/check/inProcess.ts';
import { options, runPlan, runs, seedPlan, type RunName } from '../results/recordedRuns.ts';

function validityOfOutcome(outcome: TrialOutcome): Validity {
  if (outcome === 'held') return true;
  return outcome === 'violated' ? false : 'unknown';
}

describe('every command', () => {
  const out = temporaryFolder();

  async function verdictsOn(run: Simulated, more: Partial<CampaignOptions> = {}) {
    const flags = { ...options, ...more };
    const campaign = campaignOf(flags);
    const plan = runPlan(more);
    const results = resultsOf(plan, run);

    const trial = trialOf(seedPlan(more), run);
    const tally = new Tally();
    tally.add(trial);

    const scenario = recordSeed(campaign, 1).scenarioOf([]);
    const stored = {
      ...run,
      ...new Trace().recorded(),
      scenario,
      trial,
      config: plan.config,
      storedFailures: [],
    };
    const folder = await writeRunFolder(campaign, flags, stored, { out: out() });
    const checked = await check(folder, '--json', '--report', `${folder}/checked.html`);
    const rows = JSON.parse(checked.stdout) as readonly { readonly valid: Validity }[];
    assert.deepEqual(schemaProblems('check', rows), []);

    const graded = outcomeOf({ hasFaults: true, options: {} }, results, {
      sawWritten: true,
      isOverloaded: false,
    });
    const finding = findingOf(seedPlan(more), run);
    const { kind } = verdictOfList([finding]);
    return {
      jepsenAndLibrary: results.valid,
      sim: tally.summary().valid,
      simFolder: readResults(folder)?.valid,
      check: rows[0]?.valid,
      gradeOnProcesses: validityOfOutcome(graded.outcome),
      gradeSimulated: validityOfOutcome(kind === 'failed' ? finding.outcome : kind),
      bench: checkFaultyRun(plan, run, nodeBudget(1_000_000)).valid,
      playground: liveResults(plan, run).valid,
    };
  }

  const dissenting = (verdicts: object, expected: Validity): object =>
    Object.fromEntries(Object.entries(verdicts).filter(([, valid]) => valid !== expected));

  const table: Readonly<Record<Exclude<RunName, 'crashed'>, Validity>> = {
    correct: true,
    stale: false,
    invariant: false,
    staleAndInvariant: false,
    staleAndAbandoned: false,
    abandoned: 'unknown',
    noFault: 'unknown',
    noWrite: 'unknown',
    neverWorked: 'unknown',
    stuck: 'unknown',
    stuckAfterTrap: 'unknown',
    unreadable: 'unknown',
    silentNode: 'unknown',
    notRestarted: 'unknown',
    notUnderstood: 'unknown',
  };
  for (const [name, expected] of Object.entries(table))
    it(`gives the run "${name}" the verdict ${expected}`, async () => {
      assert.deepEqual(dissenting(await verdictsOn(runs[name as RunName]), expected), {});
    });

  it('fails a simulated crash, except that grading asks real processes, where the run would go on', async () => {
    assert.deepEqual(dissenting(await verdictsOn(runs.crashed), false), { gradeSimulated: 'unknown' });
  });

  const simulated: readonly (readonly [Partial<CampaignOptions>, Validity])[] = [
    [{ model: 'raft' }, true],
    [{ model: 'eventual' }, true],
    [{ model: 'eventual', guarantee: 'linearizable' }, false],
  ];
  for (const [flags, expected] of simulated)
    it(`gives a simulated run of ${JSON.stringify(flags)} the verdict ${expected}`, async () => {
      const more = { ...flags, timeLimit: 3, rate: 50 };
      const run = simulatePlan(recordSeed(campaignOf({ ...options, ...more }), 1).plan);
      assert.deepEqual(dissenting(await verdictsOn(run, more), expected), {});
    });
});
