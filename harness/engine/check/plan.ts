/** What is asked of a history: by the flags, by the run that it belongs to, or else by its spec. */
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

/** The run that a history belongs to: what it was made with, and what was claimed of it. */
export interface StoredRun {
  readonly model: string;
  readonly workload: Workload;
  readonly claim: Claim;
  /** The level that was judged instead of the claim. */
  readonly guarantee: Guarantee | null;
}

/** Undefined where a model or a workload has a name that is not known here. */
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

/** Of a run it is what the run itself asked, unless the flags say that its objects are others, or began otherwise. */
export function planFor(
  run: StoredRun | undefined,
  flags: InputOptions,
  spec: SequentialSpec,
  isOfFinalReads: boolean,
): CheckPlan {
  const isAsRecorded = flags.spec === undefined && flags.initial === undefined;
  const own = run !== undefined && isAsRecorded ? runPlan(run, flags, spec) : undefined;
  return own ?? (isOfFinalReads ? finalReadsPlan(flags, spec) : filePlan(run, flags, spec));
}

/** What the run itself was asked, unless the flags name another level; undefined where its workload cannot judge that. */
function runPlan(
  { workload, claim, guarantee }: StoredRun,
  flags: InputOptions,
  spec: SequentialSpec,
): CheckPlan | undefined {
  const requested = flags.guarantee === 'strongest' ? defaultLevels(spec)[0] : flags.guarantee;
  const plan = claimQuestion(workload, claim, requested ?? guarantee);
  return requested === undefined || plan.checkerOf(requested) !== null ? plan : undefined;
}

/** Whether the objects held a level: the one that the flags name, else what was claimed, else the strongest of the spec. */
function filePlan(
  run: StoredRun | undefined,
  { guarantee, initial, spec: named }: InputOptions,
  spec: SequentialSpec,
): CheckPlan {
  const subject = { spec, ...(initial === undefined ? {} : { initial }) };
  const requested = guarantee ?? run?.guarantee;
  if (requested && requested !== 'strongest') rejectUnsupported(requested, spec);
  const defaults = run?.claim.guarantees ?? defaultLevels(spec);
  const levels = requested === 'strongest' ? defaultLevels(spec) : requested ? [requested] : defaults;
  // Of a history of failures alone, a spec that was not named is a guess.
  const plan = run === undefined ? recordedCheckPlan(subject, levels) : checkPlanOf(subject, levels);
  return { ...plan, holdsIfAllFailed: run === undefined && named !== undefined };
}

/** Each final read has to show all that was added. */
function finalReadsPlan({ initial }: InputOptions, spec: SequentialSpec): CheckPlan {
  const start = initial === undefined ? {} : { initial };
  const bounds = counterBounds(spec, { ...start, scope: 'global' });
  return checkPlanOf({ spec, ...start }, ['no-lost-writes'], [bounds]);
}

/** Throws UsageError for a level that no checker decides for these objects. */
export function rejectUnsupported(level: Guarantee, spec: SequentialSpec): void {
  if (checkerOf(level, { spec }) !== null) return;
  const supported = guarantees.filter((other) => checkerOf(other, { spec }) !== null);
  throw new UsageError(
    `${spec.name} histories cannot be checked for ${level}; there is: ${supported.join(', ')}`,
  );
}
