/** Writes the record, the results and the report of a run to its folder. */
import type { ReportInput } from '../../reports/data/view.ts';
import { brokenInvariantOf } from '../../reports/story/circumstances.ts';
import { deadlineBudget } from '../checkers/budget.ts';
import { MalformedHistory, type Op } from '../contract/event.ts';
import type { Language } from '../contract/language.ts';
import type { Results } from '../contract/results.ts';
import { withoutInvariantWarning } from '../results/invariantWarning.ts';
import type { NodeState, SimTrace } from '../contract/trace.ts';
import { directedTestNamed } from '../directed/index.ts';
import { specOfWorkload, type Workload } from '../generator/workload.ts';
import { History } from '../history/columns/history.ts';
import { partitioned } from '../history/partitioned.ts';
import { meaningsOf } from '../results/checkRun.ts';
import { changedOptions } from '../results/repro.ts';
import { withoutUntestedWarnings } from '../results/untested.ts';
import { writeRecorded } from '../store/recorded.ts';
import type { RunFolder } from '../store/runFolder.ts';
import { commandIn } from '../text/commandIn.ts';
import { linearizationsOf, linearizeBudgetMs } from '../verdict/linearizations.ts';
import { environment } from './environment.ts';
import type { Execution } from './execute.ts';
import { messagesIn } from './messageLog.ts';
import { nodeFilesIn, outputIn } from './nodeOutput.ts';
import type { Plan } from './plan.ts';
import type { Recorded } from '../contract/recorded.ts';
import { judge, type JudgedPlan } from '../results/judge.ts';
import { withoutFailure } from '../results/internalFailure.ts';

/** How long the checkers may search before they return `unknown`. */
const checkBudgetMs = 60_000;

/** The full results that a run folder holds. */
export function resultsOf(plan: JudgedPlan, recorded: Recorded): Results {
  return judge(plan, recorded, { budget: deadlineBudget(() => performance.now(), checkBudgetMs) });
}

interface ReportExtras {
  readonly trace?: SimTrace;
  /** The samples of a real run. */
  readonly states?: readonly NodeState[] | undefined;
  readonly language?: Language;
}

export async function writeResults(
  { config, model, description, workload }: Pick<Plan, 'config' | 'model' | 'description' | 'workload'>,
  folder: RunFolder,
  outcome: Recorded & Partial<Pick<Execution, 'output'>>,
  results: Results,
  { trace, states, language = 'en' }: ReportExtras = {},
): Promise<void> {
  writeRecorded(folder.paths.folder, outcome);
  folder.writeResults(results);
  // Loading the renderer takes as long as rendering, so it must not delay the start of the run.
  const { renderReport } = await import('../../reports/report.tsx');
  const messages = trace ? undefined : messagesIn(folder.paths.messages);
  folder.writeReport(
    renderReport({
      config,
      language,
      results: withCommandsIn(withoutUntestedWarnings(trace ? results : asClientsSawIt(results)), language),
      brokenInvariant: brokenInvariantOf(results),
      history: outcome.history,
      environment: environment(),
      ...(results.problem === undefined && explorerInput(outcome.history, workload, results)),
      describe: model.describe,
      nodeFiles: nodeFilesIn(folder.paths.nodes),
      outputOf: outputIn(folder.paths.nodes),
      changedOptions: changedOptions(config, model),
      mistake: directedTestNamed(config.test ?? '')?.mistake,
      meanings: meaningsOf({ config, workload, description }),
      ...(outcome.output && { printedBy: outcome.output.by }),
      ...(messages !== undefined && { messages }),
      ...(states !== undefined && { states }),
      ...(trace !== undefined && { trace }),
    }),
  );
}

/** A real run is not shrunk to its broken invariant, so a violation in its history makes the clearer report. */
function asClientsSawIt(results: Results): Results {
  const ofHistory = withoutFailure(results);
  return ofHistory.valid === false ? withoutInvariantWarning(ofHistory) : results;
}

function withCommandsIn(results: Results, language: Language): Results {
  const { repro, simCommand } = results;
  return {
    ...results,
    repro: commandIn(repro, language),
    ...(simCommand !== undefined && { simCommand: commandIn(simCommand, language) }),
  };
}

/** The input for the history explorer. A malformed history has no linearization; its report explains why. */
function explorerInput(
  events: readonly Op[],
  workload: Workload,
  { guarantee }: Results,
): Partial<ReportInput> {
  const spec = specOfWorkload(workload);
  if (spec === undefined) return {};
  try {
    const history = partitioned(History.of(events), spec);
    const budget = deadlineBudget(() => performance.now(), linearizeBudgetMs);
    const linearizations = linearizationsOf(history, workload.checker('linearizable'), guarantee, budget);
    return { spec, linearizations, ...(spec.partition && { history: [...history.ops()] }) };
  } catch (error) {
    if (error instanceof MalformedHistory) return {};
    throw error;
  }
}
