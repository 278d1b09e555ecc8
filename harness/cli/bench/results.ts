/** From what was measured to the files that say it, and to what it means for thresholds and an earlier benchmark. */
import { execFileSync } from 'node:child_process';
import { answersOf } from '../../bench/answers.ts';
import { benchCsv } from '../../bench/csv.ts';
import type { BenchResults, Measured, SubjectResults } from '../../contract/bench.ts';
import { ProgramError } from '../../contract/exit.ts';
import { heldAgainstProbes } from '../../bench/verdicts.ts';
import { comparisonsOf } from '../../bench/statistics/comparisons.ts';
import type { BenchFolder } from './folder.ts';
import { systemOf, type BenchPlan } from './plan.ts';
import { benchLine } from './question.ts';
import { environment } from '../../engine/environment.ts';
import { spelled } from '../spelling.ts';
import { projectFile } from '../ownCommand.ts';

/** What was measured in virtual time, or on real processes. */
export interface MeasuredWorld {
  /** By the names of subjects. */
  readonly measured: ReadonlyMap<string, Measured>;
  /** Why it ended early; null when it did not, or was interrupted. */
  readonly failure: Error | null;
}

export interface BenchMeasured {
  /** By the names of subjects. */
  readonly sim: ReadonlyMap<string, Measured>;
  readonly real: ReadonlyMap<string, Measured>;
  readonly isPartial: boolean;
  readonly failure: Error | null;
}

/** Nothing in it depends on the machine or the hour, unless real processes were measured. */
export function resultsOf(plan: BenchPlan, measured: BenchMeasured): BenchResults {
  const { question, network } = plan;
  const { real, isPartial, failure } = measured;
  const subjects = subjectResults(plan, measured);
  const compared = [...real].flatMap(
    ([
      name,
      {
        loads: [load],
      },
    ]) => (load ? [{ name, runs: load.runs }] : []),
  );
  const comparisons = comparisonsOf(compared);
  return {
    version: 1,
    seed: question.seed,
    repro: benchLine(question),
    network,
    subjects,
    comparisons,
    answers: answersOf(subjects, comparisons),
    ...(isPartial && { isPartial }),
    ...(failure instanceof ProgramError && { problem: failure.problem }),
  };
}

export function subjectResults(
  plan: BenchPlan,
  { sim, real }: Pick<BenchMeasured, 'sim' | 'real'>,
): readonly SubjectResults[] {
  return plan.subjects.map((subject) => {
    const { model, config } = systemOf(plan, subject);
    const { guarantees, because } = model.claim(config.options);
    const [simulated, onProcesses] = [sim, real].map((world) => {
      const measured = world.get(subject.name);
      return measured && typeable(heldAgainstProbes(measured, guarantees));
    });
    return {
      subject,
      claim: { guarantees, because },
      ...(simulated && { sim: simulated }),
      ...(onProcesses && { real: onProcesses }),
    };
  });
}

/** The command that shows a violation, as it has to be typed here. */
function typeable(measured: Measured): Measured {
  const { repro, ...verdict } = measured.verdict;
  return repro === undefined ? measured : { ...measured, verdict: { ...verdict, repro: spelled(repro) } };
}

export async function writeResults(folder: BenchFolder, results: BenchResults): Promise<void> {
  const here = { ...environment(), ...commitOfCheckout(), folder: folder.path };
  folder.write('bench.json', asJson(results));
  folder.write('bench.csv', benchCsv(results));
  folder.write('environment.json', `${JSON.stringify(here, null, 2)}\n`);
  // Loading the renderer takes as long as rendering.
  const { renderBench } = await import('../../../reports/bench/report.tsx');
  folder.write('bench.html', renderBench(results, here));
}

export function asJson(results: BenchResults): string {
  return `${JSON.stringify(results, null, 1)}\n`;
}

/** Which version of the nodes was measured; nothing in a package. */
function commitOfCheckout(): { readonly commit?: string } {
  const git = (...args: readonly string[]): string =>
    execFileSync('git', args, {
      cwd: projectFile(''),
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
  try {
    const isChanged = git('status', '--porcelain', '--untracked-files=no') !== '';
    return { commit: `${git('rev-parse', '--short=12', 'HEAD')}${isChanged ? ', with changes' : ''}` };
  } catch {
    return {};
  }
}
