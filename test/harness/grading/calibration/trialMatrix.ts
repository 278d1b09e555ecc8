/**
 * Prints which simulated runs of the `raft` rubric catch which programs, and at what cost, as one line of JSON for each program.
 * Nothing is shrunk, stored or marked.
 *
 *     npx tsx test/harness/grading/calibration/trialMatrix.ts [--first] PROGRAM[=RUN,RUN...]...
 *
 * A program is a submission's folder, `python:MISTAKE` from the catalogue, or `bugs` for each planted bug of the reference model.
 * A run is the name of a test, a seed such as `1003`, or `seeds` for all seeds. With `--first`, a program ends at its first catch.
 *
 * Why the rubric keeps all its runs: the five runs that catch 13 of the bugs catch only 6 of the other 13. The last eight seeds make
 * 13 % of the calls, but a Raft in Python that truncates its log back to its commit index passed every seed but the twentieth.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { Rubric } from '../../../../harness/contract/grading.ts';
import { knownPrograms } from '../../../../harness/grading/calibration/knownPrograms.ts';
import { capacityFor } from '../../../../harness/grading/capacity.ts';
import { raft as family } from '../../../../harness/grading/catalogue/families/raft.ts';
import { writeVariant } from '../../../../harness/grading/catalogue/variant.ts';
import { raft } from '../../../../harness/grading/rubrics/builtin/leaders.ts';
import { defaultRubric } from '../../../../harness/grading/rubrics/select.ts';
import { Scheduler } from '../../../../harness/grading/scheduler.ts';
import { isListDecided, verdictOfTest } from '../../../../harness/grading/scoring/seedList.ts';
import type { SimRun, SimWorkers } from '../../../../harness/grading/simulation/tasks.ts';
import { campaignOptions } from '../../../../harness/grading/simulation/translation.ts';
import { atPace, paceTrialOf } from '../../../../harness/grading/trials/pacing.ts';
import { needsPace, trialsOf, type PlannedTrial } from '../../../../harness/grading/trials/plan.ts';
import { combineOptions, type TrialOptions } from '../../../../harness/grading/trials/trialOptions.ts';
import { choose } from '../../../../harness/text/choice.ts';
import { models } from '../../../../nodes/index.ts';

interface Program {
  readonly name: string;
  readonly rubric: Rubric;
  readonly options: TrialOptions;
  /** Undefined for all runs. */
  readonly chosen: readonly string[] | undefined;
}

interface Row {
  readonly name: string;
  readonly caughtBy: string[];
  readonly undecided: string[];
  /** By run. A reference model makes none. */
  readonly calls: Record<string, number>;
}

const { values, positionals } = parseArgs({
  options: { first: { type: 'boolean' } },
  allowPositionals: true,
});
const scratch = mkdtempSync(join(tmpdir(), 'ordeal-matrix-'));
const scheduler = new Scheduler({ ...capacityFor(1), cores: 1 });
try {
  await scheduler.runAll(positionals.flatMap(programsOf), undefined, async (program) => {
    const workers = scheduler.openWorkers();
    try {
      process.stdout.write(`${JSON.stringify(await rowOf(program, workers))}\n`);
    } finally {
      await workers.release();
    }
  });
} finally {
  rmSync(scratch, { recursive: true, force: true });
}

function programsOf(argument: string): readonly Program[] {
  const [name = '', runs] = argument.split('=');
  const chosen = runs?.split(',');
  if (name === 'bugs')
    return knownPrograms({ model: choose('model', models, 'raft'), rubric: raft, runs: 0 }).map((known) => {
      const { program } = known.plan(known.rubric.items[0]!, true);
      return { name: known.name, rubric: known.rubric, options: program, chosen };
    });
  const [, mistake] = /^python:(.+)/.exec(name) ?? [];
  const submission =
    mistake === undefined
      ? resolve(name)
      : writeVariant({ family, mistake: choose('mistake', family.mistakes, mistake) }, scratch);
  const { rubric } = defaultRubric(submission, 'netns');
  return [{ name, rubric, options: { submission, sandbox: true }, chosen }];
}

async function rowOf(program: Program, workers: SimWorkers): Promise<Row> {
  const { name, rubric, chosen } = program;
  const options = await pacedOptions(program, workers);
  const all = rubric.items.flatMap((item) => trialsOf(rubric, item)).flatMap((one) => runsOf(one, options));
  const named = (word: string): readonly SimRun[] =>
    all.filter((run) => word === labelOf(run) || (word === 'seeds' && run.options.test === undefined));
  const row: Row = { name, caughtBy: [], undecided: [], calls: {} };
  for (const run of chosen?.flatMap(named) ?? all) {
    const finding = await workers.add(run).result();
    const { kind } = verdictOfTest(finding);
    // One seed of a list may do nothing useful.
    const isCaught = run.options.test === undefined ? isListDecided([finding]) : kind === 'failed';
    row.calls[labelOf(run)] = finding.calls;
    if (kind === 'undecided') row.undecided.push(labelOf(run));
    if (isCaught) row.caughtBy.push(labelOf(run));
    if (isCaught && values.first === true) break;
  }
  return row;
}

/** Measures the program's pace first, as a grading does. */
async function pacedOptions({ rubric, options }: Program, workers: SimWorkers): Promise<TrialOptions> {
  const trial = paceTrialOf(rubric, rubric.items.find(needsPace)!, options);
  if (trial === undefined) return options;
  const { pace } = await workers.add(runsOf(trial, options)[0]!).result();
  return atPace({ program: options, identity: [] }, pace).program;
}

function runsOf({ simulated, seeds }: PlannedTrial, program: TrialOptions): readonly SimRun[] {
  const options = campaignOptions(combineOptions(program, simulated));
  const { first, count } = seeds ?? { first: simulated.seed!, count: 1 };
  return Array.from({ length: count }, (_, at) => ({ options, seed: first + at, hidesState: true }));
}

function labelOf({ options, seed }: SimRun): string {
  return options.test ?? String(seed);
}
