/** The workload and claim of the run that recorded a history. */
import type { Claim } from '../contract/claim.ts';
import { functionNamed } from '../contract/functionName.ts';
import type { Guarantee } from '../contract/guarantee.ts';
import { workloadNamed } from '../../workloads/index.ts';
import type { RunConfig } from '../contract/config.ts';
import { searchName } from '../contract/statement.ts';
import { noClaim } from '../directed/directedRun.ts';
import { functionClaim, functionWorkload } from '../directed/functions/workload.ts';
import { directedTestNamed, withExpectations } from '../directed/index.ts';
import type { System } from '../contract/system.ts';
import { searchWorkload } from '../engine/searchPlan.ts';
import type { Workload } from '../generator/workload.ts';
import { modelOf } from '../targets/submission/asModel.ts';
import { baseModelNamed } from '../targets/submission/noModel.ts';

export interface StoredRun {
  readonly model: string;
  readonly workload: Workload;
  readonly claim: Claim;
  /** The level that the run checked instead of the claim. */
  readonly guarantee: Guarantee | null;
}

/** Undefined if the model or workload is not registered. */
export function runOf(config: RunConfig): StoredRun | undefined {
  const { model: name, system, maelstrom, options, workload, guarantee, test } = config;
  if (functionNamed(test) !== undefined)
    return { model: name, workload: functionWorkload, claim: functionClaim, guarantee };
  const registered = workloadNamed(workload);
  if (registered === undefined) return undefined;
  const described = system ?? maelstrom;
  if (described !== undefined)
    return { model: name, workload: registered, claim: described.claim, guarantee };
  const model = storedModelOf(config);
  if (model === undefined) return undefined;
  if (test === searchName)
    return { model: name, workload: searchWorkload(registered, config), claim: noClaim, guarantee };
  const directed = directedTestNamed(test ?? '');
  const checked = directed === undefined ? registered : withExpectations(registered, directed, config);
  return { model: name, workload: checked, claim: model.claim(options), guarantee };
}

/** Undefined for a database, a user's test or a Maelstrom program, whose definitions a folder does not hold. */
export function storedModelOf({ model, submission, system, maelstrom }: RunConfig): System | undefined {
  const base = (system ?? maelstrom) === undefined ? baseModelNamed(model) : undefined;
  return base && submission ? modelOf(submission.manifest, base) : base;
}
