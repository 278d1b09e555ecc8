/** Which workloads each model runs, and which of its claims they check under its default options. */
import { message, type Phrase } from '../contract/messages/index.ts';
import type { System, OptionValues } from '../contract/system.ts';
import { defaultOptions } from '../contract/options.ts';
import { aligned } from '../../reports/data/format.ts';
import { workloadNamed, workloads } from '../../workloads/index.ts';
import { serviceOf } from '../client/profile.ts';
import { clientProfileOf } from '../client/profiles/index.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Workload } from '../generator/workload.ts';
import { claimCheckers, cannotCheckClaim } from '../results/claimCheckers.ts';

export interface WorkloadRow {
  readonly model: string;
  readonly workload: string;
  readonly claims: readonly string[];
  /** The checkers that determine the verdict: the levels, and their consequences for this data type. */
  readonly judged: readonly string[];
}

/** A model's workloads: those that it lists, default first, followed by any others that apply. */
export function workloadsOf(model: System, profileOf = defaultProfileOf(model)): readonly Workload[] {
  const listed = model.workloads.flatMap((name) => workloadNamed(name) ?? []);
  const others = workloads.filter((workload) => !listed.includes(workload));
  return [...listed, ...others.filter((workload) => whyUnsupported(model, workload, profileOf) === null)];
}

type ProfileOf = (options: OptionValues) => ApiProfile;

const defaultProfileOf =
  (model: System): ProfileOf =>
  (options) =>
    clientProfileOf(model, options);

/**
 * Explains why a model cannot run a workload that it does not list; null if it can. A submission that implements the
 * model may support more operations.
 */
export function whyUnsupported(
  model: System,
  workload: Workload,
  profileOf: ProfileOf = defaultProfileOf(model),
): Phrase | null {
  const { name } = workload;
  if (model.unsuited?.[name] !== undefined) return model.unsuited[name];
  const options = workloadOptions(model, workload);
  const profile = profileOf(options);
  if (!isSupportedBy(workload, profile) && !isSupportedBy(workload, clientProfileOf(model, options)))
    return message('needs-operations', { needs: needsOf(workload), name: model.name });
  const claim = model.claim(options);
  if (cannotCheckClaim(workload, claim)) return message('checks-no-claim', { name: model.name });
  return workload.whyUnsound?.(serviceOf(profile), claim.guarantees) ?? null;
}

/** Whether this profile supports the actions that the workload needs. */
export function isSupportedBy({ needs }: Workload, profile: ApiProfile): boolean {
  const service = serviceOf(profile);
  return needs.some((kinds) => kinds.every((kind) => service.supports(kind)));
}

/** The required actions as text: `read and write and delete`, `transfer and balances, or txn`. */
export function needsOf({ needs }: Workload): Phrase {
  const choices = needs.map((kinds) => message('and', { parts: kinds }));
  return message('joined', { parts: choices, separator: message('or-else') });
}

function workloadOptions(model: System, { name }: Workload): OptionValues {
  const options = { ...defaultOptions(model), ...model.defaultsFor?.(name) };
  return model.sized?.(options, model.nodesDefault) ?? options;
}

/** One row per model and workload, with workloads in registry order. */
export function workloadTable(models: readonly System[]): readonly WorkloadRow[] {
  return models.flatMap((model) => {
    const supported = workloadsOf(model);
    return workloads
      .filter((workload) => supported.includes(workload))
      .map((workload) => rowOf(model, workload));
  });
}

function rowOf(model: System, workload: Workload): WorkloadRow {
  const claim = model.claim(workloadOptions(model, workload));
  const { levels, entailed } = claimCheckers(workload, claim, null);
  const names = [...levels, ...[...entailed, ...workload.always].map(({ name }) => name)];
  return {
    model: model.name,
    workload: workload.name,
    claims: claim.guarantees,
    judged: [...new Set(names)],
  };
}

/** Formats the rows in aligned columns: model, workload, checkers. */
export function workloadLines(rows: readonly WorkloadRow[]): readonly string[] {
  return aligned(rows.map(({ model, workload, judged }) => [`  ${model}`, workload, judged.join(', ')]));
}
