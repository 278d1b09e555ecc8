/** Chooses the check plan for a file: from the options, the run that it belongs to, or its spec. */
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import { counterBounds } from '../checkers/objects/index.ts';
import { UsageError } from '../contract/exit.ts';
import { claimPlan } from '../results/claimPlan.ts';
import type { SequentialSpec } from '../specs/spec.ts';
import { checkerOf, comparesTimes, defaultLevels, type Subject } from '../verdict/levels.ts';
import { checkPlanOf, recordedCheckPlan, type CheckPlan } from '../verdict/checkPlan.ts';
import type { InputOptions } from './options.ts';
import type { Recording } from './recording.ts';
import { untimedLevel, untimedPlan } from './untimed.ts';
import type { StoredRun } from './storedRun.ts';

/** A run is checked as it was originally, unless the options change the spec or the initial state. */
export function planFor(
  recording: Recording,
  options: InputOptions,
  subject: Subject,
  isFinalReadsOnly: boolean,
): CheckPlan {
  const {
    source: { run },
    isTimeless,
    claim,
  } = recording;
  const claimed = (options.guarantee === undefined && claim?.levels) || [];
  if (options.plan) return options.plan(subject);
  if (isTimeless) return untimedPlanFor(subject, options, claimed);
  const isAsRecorded = options.mapping.spec === undefined && options.mapping.initial === undefined;
  const original = run !== undefined && isAsRecorded ? runPlan(run, options, subject.spec) : undefined;
  return (
    original ??
    (isFinalReadsOnly ? finalReadsPlan(subject, options) : filePlan(run, options, subject, claimed))
  );
}

/**
 * The run's original plan, or the plan for the requested level. Undefined if its workload cannot check that level.
 */
function runPlan(
  { workload, claim, guarantee }: StoredRun,
  flags: InputOptions,
  spec: SequentialSpec,
): CheckPlan | undefined {
  const requested = flags.guarantee === 'strongest' ? defaultLevels(spec)[0] : flags.guarantee;
  const plan = claimPlan(workload, claim, requested ?? guarantee);
  return requested === undefined || plan.checkerOf(requested) !== null ? plan : undefined;
}

/** Checks the requested level, or else the claim, or else the strongest level of the spec. */
function filePlan(
  run: StoredRun | undefined,
  { guarantee, mapping }: InputOptions,
  subject: Subject,
  claimed: readonly Guarantee[],
): CheckPlan {
  const { spec } = subject;
  const requested = guarantee ?? run?.guarantee;
  if (requested && requested !== 'strongest') rejectUnsupported(requested, spec);
  const isClaimed = claimed.length > 0 && claimed.every((level) => checkerOf(level, subject) !== null);
  const defaults = run?.claim.guarantees ?? (isClaimed ? claimed : defaultLevels(spec));
  const levels = requested === 'strongest' ? defaultLevels(spec) : requested ? [requested] : defaults;
  // If every operation failed, an inferred spec is too weak a basis for a valid verdict.
  const plan = run === undefined ? recordedCheckPlan(subject, levels) : checkPlanOf(subject, levels);
  return { ...plan, holdsIfAllFailed: run === undefined && mapping.spec !== undefined };
}

/** Each final read must include every addition. */
function finalReadsPlan({ spec, ...start }: Subject, { guarantee }: InputOptions): CheckPlan {
  const bounds = counterBounds(spec, { ...start, scope: 'global' });
  if (guarantee === 'convergence') return checkPlanOf({ spec, ...start }, [guarantee]);
  return checkPlanOf({ spec, ...start }, ['no-lost-writes'], [bounds]);
}

/** A history without times is checked for the strongest level that needs none, unless the options name another. */
function untimedPlanFor(
  subject: Subject,
  { guarantee = 'strongest' }: InputOptions,
  claimed: readonly Guarantee[],
): CheckPlan {
  if (guarantee !== 'strongest') rejectUnsupported(guarantee, subject.spec);
  const fallback = claimed.find((level) => !comparesTimes(level)) ?? untimedLevel(subject);
  return untimedPlan(subject, [guarantee === 'strongest' ? fallback : guarantee]);
}

/** Throws UsageError if the spec has no checker for this level. */
function rejectUnsupported(level: Guarantee, spec: SequentialSpec): void {
  if (checkerOf(level, { spec }) !== null) return;
  const supported = guarantees.filter((other) => checkerOf(other, { spec }) !== null);
  throw new UsageError(
    `${spec.name} histories cannot be checked for ${level}; supported guarantees: ${supported.join(', ')}`,
  );
}
