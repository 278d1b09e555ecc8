/** Checks a run folder: gives the judge what the run recorded, and describes its results as those of a file. */
import { dirname } from 'node:path';
import type { RunConfig } from '../contract/config.ts';
import { message, phrase, phraseOf, phrasesOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { InternalFailure, Results } from '../contract/results.ts';
import { describeSystem } from '../contract/systemDescription.ts';
import { judgement, type JudgedPlan } from '../results/judge.ts';
import { untestedFaults, withoutUntestedWarnings } from '../results/untested.ts';
import { readRecorded, unrecordedGap } from '../store/recorded.ts';
import { readResults } from '../store/runFolder.ts';
import { checkedFileOf, millisecondsSince, type CheckedFile, type RunAccount } from './evaluate.ts';
import type { CheckInput } from './input.ts';
import type { Effort } from './options.ts';
import { storedModelOf } from './storedRun.ts';

export function judgeFolder(
  input: CheckInput,
  config: RunConfig,
  { startBudget, ...depth }: Effort,
): CheckedFile {
  const startedMs = performance.now();
  const { recording, options, history, spec, plan } = input;
  const { file, path } = recording.source;
  const operations = history.operations.length;
  const recorded = readRecorded(dirname(file), [...recording.history.ops()]);
  // A question about one guarantee is about the history alone.
  const ignored = options.guarantee === undefined ? null : recorded.failure;
  const facts = ignored === null ? recorded : { ...recorded, failure: null };
  const asked = { ...storedPlanOf(input, config), question: { history, spec, plan } };
  // Only a report asks for all measurements, and that of a run has them after a pass too.
  const measured =
    depth.measured === 'when-violated' && !depth.measuresForSummary ? 'always' : depth.measured;
  const effort = {
    budget: startBudget(operations),
    isBrief: true,
    depth: { ...depth, ...(measured && { measured }) },
  };
  const found = judgement(asked, facts, effort);
  // Losing its record must not turn a run into a pass.
  const passesAsRun = found.results.valid === true && options.guarantee === undefined;
  const abandoned = passesAsRun ? unrecordedGap(dirname(file)) : undefined;
  const { results, outcome } =
    abandoned === undefined ? found : judgement(asked, { ...facts, abandoned }, effort);
  const notes = [
    ...(ignored === null ? [] : [failureNote(ignored)]),
    ...phrasesOf(results, results.warnings),
  ];
  const warnings = [...input.warnings, ...notes.map((note) => phrase`${path}: ${note}`)];
  const kept = withoutUntestedWarnings(results).warnings;
  const repeated = results.warnings.filter((warning) => !kept.includes(warning));
  const checked = {
    ...checkedFileOf({ ...input, warnings }, outcome, millisecondsSince(startedMs)),
    account: accountOf(results, dirname(file)),
    repeatedWarnings: repeated.map((warning) => `${path}: ${warning}`),
  };
  const { valid, problem, internalFailure, failover } = results;
  const ofHistory = { ...checked.row, ...(failover && { failover }) };
  if (problem === undefined && internalFailure === undefined) return { ...checked, row: ofHistory };
  // The checkers' outcome shows neither of these.
  const row = withCoded({
    ...ofHistory,
    valid,
    reasons: phrasesOf(results, results.reasons.slice(0, 1)),
    ...(problem && { problem }),
    ...(internalFailure && { internalFailure }),
  });
  return { ...checked, row };
}

/** Which faults a database could have been given depends on the machine that ran it, so only its stored results tell. */
function accountOf({ figures, untested, situations, probes, system }: Results, folder: string): RunAccount {
  const stored = readResults(folder);
  const untried = untestedFaults(stored?.untriedFaults ?? []);
  return {
    // The results may hold counts that the record lacks.
    probes: { ...stored?.probes, ...probes },
    ...(system && { system }),
    ...(figures && { figures }),
    ...(untested && { untested: [...untested, ...untried] }),
    ...(situations && { situations }),
  };
}

/** A folder does not hold a user's own workload, so the checks that were requested stand for it. */
function storedPlanOf({ recording, spec, plan }: CheckInput, config: RunConfig): JudgedPlan {
  const { run } = recording.source;
  const model = storedModelOf(config);
  const claim = run?.claim ?? config.system?.claim ?? { guarantees: plan.levels, because: '' };
  return {
    config,
    model,
    description: describeSystem({ ...model, claim: () => claim }, config),
    workload: run?.workload ?? {
      name: config.workload,
      spec: spec.name,
      checker: plan.checkerOf,
      always: plan.always,
    },
  };
}

function failureNote(failure: InternalFailure): Phrase {
  const explanation = phraseOf(failure, failure.explanation);
  return message('check.failed-inside', { kind: failure.kind, explanation });
}
