/** Chooses the check plan for a file: from the options, the run that it belongs to, or its spec. */
import { modelNamed } from '../../../nodes/index.ts';
import { guarantees, type Claim, type Guarantee } from '../../../nodes/kernel/model.ts';
import { workloadNamed } from '../../../workloads/index.ts';
import { counterBounds } from '../../checkers/objects/index.ts';
import type { RunConfig } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import { directedTestNamed, expecting } from '../../directed/index.ts';
import type { Workload } from '../../generator/workload.ts';
import { claimQuestion } from '../../run/claimQuestion.ts';
import type { SequentialSpec } from '../../specs/spec.ts';
import { checkerOf, defaultLevels } from '../../verdict/levels.ts';
import { checkPlanOf, recordedCheckPlan, type CheckPlan } from '../../verdict/checkPlan.ts';
import { modelOf } from '../../targets/submission/asModel.ts';
import type { InputOptions } from './options.ts';

/** The workload and claim of the run that recorded a history. */
export interface StoredRun {
  readonly model: string;
  readonly workload: Workload;
  readonly claim: Claim;
  /** The level that the run checked instead of the claim. */
  readonly guarantee: Guarantee | null;
}

/** Undefined if the model or workload is not registered. */
export function runOf({
  model: name,
  submission,
  system,
  maelstrom,
  options,
  workload,
  guarantee,
  test,
}: RunConfig): StoredRun | undefined {
  const registered = workloadNamed(workload);
  if (registered === undefined) return undefined;
  const described = system ?? maelstrom;
  if (described !== undefined)
    return { model: name, workload: registered, claim: described.claim, guarantee };
  const base = modelNamed(name);
  if (base === undefined) return undefined;
  const model = submission === undefined ? base : modelOf(submission.manifest, base);
  const directed = directedTestNamed(test ?? '');
  const checked = directed === undefined ? registered : expecting(registered, directed);
  return { model: name, workload: checked, claim: model.claim(options), guarantee };
}

/** A run is checked as it was originally, unless the options change the spec or the initial state. */
export function planFor(
  run: StoredRun | undefined,
  flags: InputOptions,
  spec: SequentialSpec,
  isOfFinalReads: boolean,
  claimed: readonly Guarantee[] = [],
): CheckPlan {
  const isAsRecorded = flags.spec === undefined && flags.initial === undefined;
  const own = run !== undefined && isAsRecorded ? runPlan(run, flags, spec) : undefined;
  return own ?? (isOfFinalReads ? finalReadsPlan(flags, spec) : filePlan(run, flags, spec, claimed));
}

/** The run's own plan, or that for the requested level; undefined if its workload cannot check that level. */
function runPlan(
  { workload, claim, guarantee }: StoredRun,
  flags: InputOptions,
  spec: SequentialSpec,
): CheckPlan | undefined {
  const requested = flags.guarantee === 'strongest' ? defaultLevels(spec)[0] : flags.guarantee;
  const plan = claimQuestion(workload, claim, requested ?? guarantee);
  return requested === undefined || plan.checkerOf(requested) !== null ? plan : undefined;
}

/** Checks the requested level, or else the claim, or else the strongest level of the spec. */
function filePlan(
  run: StoredRun | undefined,
  { guarantee, initial, spec: named }: InputOptions,
  spec: SequentialSpec,
  claimed: readonly Guarantee[],
): CheckPlan {
  const subject = { spec, ...(initial === undefined ? {} : { initial }) };
  const requested = guarantee ?? run?.guarantee;
  if (requested && requested !== 'strongest') rejectUnsupported(requested, spec);
  const isClaimed = claimed.length > 0 && claimed.every((level) => checkerOf(level, subject) !== null);
  const defaults = run?.claim.guarantees ?? (isClaimed ? claimed : defaultLevels(spec));
  const levels = requested === 'strongest' ? defaultLevels(spec) : requested ? [requested] : defaults;
  // If every operation failed, an inferred spec is too weak a basis for a valid verdict.
  const plan = run === undefined ? recordedCheckPlan(subject, levels) : checkPlanOf(subject, levels);
  return { ...plan, holdsIfAllFailed: run === undefined && named !== undefined };
}

/** Each final read must include every addition. */
function finalReadsPlan({ initial, guarantee }: InputOptions, spec: SequentialSpec): CheckPlan {
  const start = initial === undefined ? {} : { initial };
  const bounds = counterBounds(spec, { ...start, scope: 'global' });
  if (guarantee === 'convergence') return checkPlanOf({ spec, ...start }, [guarantee]);
  return checkPlanOf({ spec, ...start }, ['no-lost-writes'], [bounds]);
}

/** Throws UsageError if the spec has no checker for this level. */
export function rejectUnsupported(level: Guarantee, spec: SequentialSpec): void {
  if (checkerOf(level, { spec }) !== null) return;
  const supported = guarantees.filter((other) => checkerOf(other, { spec }) !== null);
  throw new UsageError(
    `${spec.name} histories cannot be checked for ${level}; supported guarantees: ${supported.join(', ')}`,
  );
}
