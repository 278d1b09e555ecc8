/** The workload and claim of the run that recorded a history. */
import { modelNamed } from '../../nodes/index.ts';
import type { Claim } from '../contract/claim.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { workloadNamed } from '../../workloads/index.ts';
import type { RunConfig } from '../contract/config.ts';
import { directedTestNamed, withExpectations } from '../directed/index.ts';
import type { RunFacts } from '../results/evidence/index.ts';
import type { Workload } from '../generator/workload.ts';
import { modelOf } from '../targets/submission/asModel.ts';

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
  const checked = directed === undefined ? registered : withExpectations(registered, directed);
  return { model: name, workload: checked, claim: model.claim(options), guarantee };
}

/** What the rule for evidence needs to know about a stored run. */
export function runFactsOf(config: RunConfig): RunFacts {
  const { model, submission, system, maelstrom } = config;
  const base = (system ?? maelstrom) === undefined ? modelNamed(model) : undefined;
  return { config, model: base && submission ? modelOf(submission.manifest, base) : base };
}
