/** Turns measurements into bench.json, and writes the result files. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { projectFile } from '../build/projectFile.ts';
import type { BenchResults, Measured, SubjectResults } from '../contract/bench.ts';
import { ProgramError } from '../contract/exit.ts';
import { environment } from '../engine/environment.ts';
import { spellFor } from '../engine/spelling.ts';
import { defaultFailureProbability } from '../decision/availability.ts';
import { reproCommand } from './config.ts';
import { writeCounterexamples } from './counterexamples/store.ts';
import { benchCsv } from './csv.ts';
import type { BenchFolder } from './folder.ts';
import { systemOf, type BenchPlan } from './plan/plan.ts';
import { withAnswers } from './recommendations.ts';
import { comparisonsOf } from './statistics/comparisons.ts';
import { asReference } from './system.ts';
import { toleranceOf } from './tolerance.ts';
import { checkLostWrites, checkProbes } from './verdicts.ts';
import { estimateOf } from './deployment/formula.ts';
import { protocols } from './deployment/protocols.ts';
import { smallestClusterFor } from './deployment/smallestCluster.ts';
import { shortTable } from '../../reports/bench/shortTable.ts';
import { viewOf } from '../../reports/bench/view.ts';
import { localized } from '../contract/messages/index.ts';
import type { PageOptions } from '../../reports/bench/report.tsx';

type BySubjectName = ReadonlyMap<string, Measured>;

/** The results of one phase: virtual time or real processes. */
export interface PhaseResults {
  readonly measured: BySubjectName;
  /** Null if the phase finished or was interrupted. */
  readonly error: Error | null;
}

export interface Measurements {
  readonly sim: BySubjectName;
  readonly real: BySubjectName;
  readonly isPartial: boolean;
  readonly error: Error | null;
}

/** Independent of the machine and the time of day, unless real processes were measured. */
export function resultsOf(plan: BenchPlan, measurements: Measurements, launcher: string): BenchResults {
  const { real, isPartial, error } = measurements;
  const subjects = subjectResults(plan, measurements, launcher);
  const comparisons = comparisonsOf(
    [...real]
      .filter(([, { isLatencyOnly }]) => !isLatencyOnly)
      .flatMap(([name, { loads, keptCluster }]) =>
        loads.slice(0, 1).map(({ runs }) => ({ name, runs, keptCluster })),
      ),
  );
  const results: BenchResults = {
    version: 1,
    seed: plan.config.seed,
    repro: spellFor(launcher, reproCommand(plan.config)),
    effort: plan.effort.name,
    network: plan.network,
    failureProbability: plan.config.failureProbability ?? defaultFailureProbability,
    ...(plan.requirements && { requirements: plan.requirements }),
    ...(plan.search && { search: plan.search }),
    ...(plan.isGridPruned && { isGridPruned: true }),
    subjects,
    comparisons,
    answers: [],
    ...(isPartial && { isPartial }),
    ...(error instanceof ProgramError && { problem: error.problem }),
  };
  const smallestCluster = smallestClusterFor(plan, viewOf(results, {}));
  return withAnswers({ ...results, ...(smallestCluster && { smallestCluster }) });
}

function subjectResults(
  plan: BenchPlan,
  measurements: Pick<Measurements, 'sim' | 'real'>,
  launcher: string,
): readonly SubjectResults[] {
  return plan.subjects.map((subject) => {
    const system = systemOf(plan, subject);
    const { model, config, target } = system;
    const tolerance = target.isSimulatable ? toleranceOf(asReference(system)) : undefined;
    const protocol = subject.placement && target.isSimulatable ? protocols.get(model.name) : undefined;
    const paths = protocol?.paths(config.options, config.nodes);
    const { guarantees, because } = system.description.claim;
    const [sim, real] = [measurements.sim, measurements.real].map((byName) => {
      const measured = byName.get(subject.name);
      if (measured === undefined) return undefined;
      const counted = checkLostWrites(measured, guarantees, config.faults);
      const { repro, ...verdict } = checkProbes(counted, guarantees).verdict;
      return {
        ...measured,
        verdict: { ...verdict, ...(repro !== undefined && { repro: spellFor(launcher, repro) }) },
      };
    });
    return {
      subject,
      claim: { guarantees, because },
      ...(plan.program !== undefined && target.isSimulatable !== true && { isSimulatedProgram: true }),
      ...(plan.program === undefined && config.submission !== undefined && { isRealProgram: true }),
      ...(tolerance && { tolerance }),
      ...(paths && { estimate: estimateOf(system.network, paths, tolerance) }),
      ...(sim && { sim }),
      ...(real && { real }),
    };
  });
}

export async function writeResults(
  folder: BenchFolder,
  results: BenchResults,
  page: PageOptions = {},
): Promise<void> {
  const metadata = { ...environment(), ...commitOfCheckout(), folder: folder.path };
  folder.write('bench.json', benchJson(results));
  folder.write('bench.csv', benchCsv(results));
  writeCounterexamples(folder, results);
  folder.write('environment.json', `${JSON.stringify(metadata, null, 2)}\n`);
  // Imported late, because loading the renderer takes as long as rendering.
  const { renderBench, plotsOf } = await import('../../reports/bench/report.tsx');
  const html = renderBench(results, metadata, page);
  folder.write('bench.html', html);
  folder.write('table.csv', shortTable(viewOf(localized(results, page.language ?? 'en'), {}, page.language)));
  for (const [name, svg] of plotsOf(html)) {
    mkdirSync(folder.file('plots'), { recursive: true });
    folder.write(`plots/${name}`, svg);
  }
}

export function benchJson(results: BenchResults): string {
  return `${JSON.stringify(results, null, 1)}\n`;
}

/** Which version of the nodes was measured. In an installed package, git would report the user's own repository. */
function commitOfCheckout(): { readonly commit?: string } {
  if (!existsSync(projectFile('.git'))) return {};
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
