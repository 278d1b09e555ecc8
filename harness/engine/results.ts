/** What a run has shown: judged, and written to its folder. */
import { linkWarnings } from '../runtime/process/linkReport.ts';
import { serviceOf } from '../client/profile.ts';
import { failureWarnings } from '../run/failureWarnings.ts';
import { outcomesOf } from '../checkers/stats.ts';
import { History } from '../history/columns/history.ts';
import { faultReports } from '../faults/faultReports.ts';
import { judge, meaningsOf } from '../run/judgeRun.ts';
import type { Results } from '../contract/results.ts';
import type { RunFolder } from '../run/runFolder.ts';
import { deadlineBudget } from '../checkers/budget.ts';
import type { Conducted, Misconducted } from './execute.ts';
import { networkWarnings } from '../targets/database/target.ts';
import { withTraffic } from '../targets/maelstrom/target.ts';
import { messagesIn } from './messageLog.ts';
import { environment } from './environment.ts';
import type { Plan } from './plan.ts';
import { spelled } from '../cli/spelling.ts';
import { submissionWarnings } from '../targets/submission/asModel.ts';

/** How long checkers may search before they answer `unknown`. */
const checkBudgetMs = 60_000;

export function resultsOf(plan: Plan, conducted: Conducted | Misconducted): Results {
  return 'problem' in conducted ? undecided(plan, conducted) : decide(plan, conducted);
}

function decide({ config, model, workload, profile }: Plan, conducted: Conducted): Results {
  const { history, view, interrupted, linkProbes, printed } = conducted;
  const faults = faultReports(history, config);
  const claim = model.claim(config.options);
  const results = judge({
    history,
    config,
    claim,
    workload,
    budget: deadlineBudget(() => performance.now(), checkBudgetMs),
    faults,
    probes: { ...view.probes, ...linkProbes },
    warnings: [
      ...(interrupted ? ['interrupted: the plan was not carried out to its end'] : []),
      ...(config.submission
        ? submissionWarnings(config.submission.manifest, config.faults, claim.guarantees, config.network)
        : []),
      ...view.warnings,
      ...(config.system === undefined ? [] : networkWarnings(config.network)),
      ...failureWarnings(
        history,
        profile,
        (invocation) => workload.action(invocation, serviceOf(profile)),
        printed.by,
      ),
      ...linkWarnings(linkProbes, (fault) => faults[fault]?.injected ?? 0),
    ],
    model,
  });
  return { ...withTraffic(results, config), repro: spelled(results.repro) };
}

/** Nothing is judged of a program that was not spoken to as it wants to be: what clients saw says nothing about it. */
function undecided({ config, model, workload }: Plan, { history, problem }: Misconducted): Results {
  const [reason = ''] = problem.explanation.split('\n');
  const claim = model.claim(config.options);
  const budget = deadlineBudget(() => performance.now(), checkBudgetMs);
  const results = judge({ history: [], config, claim, workload, budget, faults: {}, model });
  return {
    ...results,
    valid: 'unknown',
    reasons: [reason],
    problem,
    operations: outcomesOf(History.of(history)),
    warnings: [],
    repro: spelled(results.repro),
  };
}

/** Writes the verdict and the report into the folder of the run. */
export async function writeOut(
  plan: Plan,
  folder: RunFolder,
  { history, printed }: Pick<Conducted, 'history'> & Partial<Pick<Conducted, 'printed'>>,
  results: Results,
): Promise<void> {
  folder.writeResults(results);
  // Loading the renderer takes as long as rendering: only now, not while the run starts.
  const { renderReport } = await import('../../reports/report.tsx');
  const { config, model, workload } = plan;
  const meanings = meaningsOf({ config, workload, claim: model.claim(config.options) });
  const printedBy = printed === undefined ? {} : { printedBy: printed.by };
  const messages = messagesIn(folder.paths.messages);
  const known = { ...printedBy, ...(messages !== undefined && { messages }) };
  folder.writeReport(
    renderReport({ config, history, results, environment: environment(), meanings, ...known }),
  );
}
