/** The systems under test that a benchmark's flags select. Throws UsageError. */
import { models } from '../../../nodes/index.ts';
import type { CampaignOptions } from '../../campaign/campaign.ts';
import { passesQuorumSizes, type Manifest } from '../../contract/submission.ts';
import { defaultOptions } from '../../contract/options.ts';
import { withoutRandomRuns } from '../../targets/submission/randomRuns.ts';
import { choose } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { flagArgs } from '../../text/flags.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { databaseNetwork } from '../../targets/networks.ts';
import { referenceTarget } from '../../targets/reference/target.ts';
import { readSubmission } from '../../targets/submission/manifest.ts';
import { openSubmissionTarget } from '../../targets/submission/target.ts';
import type { SystemUnderTest } from '../../targets/systemUnderTest.ts';
import type { BenchConfig } from '../config.ts';
import { message } from '../../contract/messages/index.ts';

/** A sweep produces several subjects from one target. Their `model` is the target's name. */
export interface NamedTarget {
  readonly name: string;
  readonly open: (settings: RunSettings) => SystemUnderTest;
}

export const defaultModel = 'quorum';

/** `loaded` is the target of `--system` or `--submission`. It comes before the reference models. */
export function targetsOf(config: BenchConfig, loaded?: SystemUnderTest): readonly NamedTarget[] {
  const references = modelNamesOf(config).map(referenceNamed);
  if (loaded === undefined) return references;
  const { name } = manifestOf(loaded) ?? loaded.model;
  if (references.some((reference) => reference.name === name))
    throw new UsageError(message('bench-same-name', { name }));
  const open = (settings: RunSettings): SystemUnderTest => ({
    ...loaded,
    settings: { ...loaded.settings, ...settings },
    // A benchmark fails only on a broken claim. Redis, for example, does not claim to keep every write.
    defaultGuarantee: () => null,
  });
  return [{ name, open }, ...references];
}

export function referenceNamed(name: string): NamedTarget {
  return { name, open: (settings) => referenceTarget({ ...settings, model: name }) };
}

function manifestOf(target: SystemUnderTest): Manifest | undefined {
  const { model, baseModel } = target;
  return (
    baseModel && target.describe(defaultOptions(model), 'register', model.nodesDefault).submission?.manifest
  );
}

/** Whether it is a user's quorum store, whose manifest hands `r` and `w` to the program. */
export function takesQuorumSizes(target: SystemUnderTest): boolean {
  const manifest = manifestOf(target);
  return manifest?.model === defaultModel && passesQuorumSizes(manifest);
}

/** The flags of `sim` for the user's program. Undefined unless the benchmark simulates one. */
export function simulatedProgramOf({
  sim,
  system,
  submission,
}: BenchConfig): Partial<CampaignOptions> | undefined {
  if (sim !== true) return undefined;
  if (system !== undefined) return { system };
  return submission === undefined ? undefined : { submission };
}

/** Runs the user's definition or adapter, if there is one. Undefined if only reference models are selected. */
export async function loadTarget(config: BenchConfig): Promise<SystemUnderTest | undefined> {
  const { system, submission, latency } = config;
  if (system !== undefined) {
    const [other] = flagArgs(config, ['model', 'compare', 'submission']);
    if (other !== undefined) throw new UsageError(message('bench-system-with-others', { other }));
  }
  const program = simulatedProgramOf(config);
  if (program !== undefined)
    return (await (await import('../../campaign/workers.ts')).openCampaign(program)).campaign.target;
  if (system !== undefined) {
    const { openTarget } = await import('../../targets/index.ts');
    if (latency === undefined) return openTarget({ system, network: 'loopback' });
    return openTarget({ system, latency, network: await systemNetwork(system) });
  }
  if (submission === undefined) return undefined;
  const declared = readSubmission(submission, models);
  return openSubmissionTarget({ ...declared, manifest: withoutRandomRuns(declared.manifest) });
}

/** Namespaces, unless this machine has none, or the system is a running cluster that they could not reach. */
export async function systemNetwork(system: string): Promise<NetworkKind> {
  const { needsHostNetwork } = await import('../../targets/index.ts');
  return (await needsHostNetwork({ system })) ? 'loopback' : databaseNetwork({});
}

function modelNamesOf({ model, compare, submission, system }: BenchConfig): readonly string[] {
  if (model !== undefined && compare !== undefined) throw new UsageError(message('bench-model-and-compare'));
  const list = compare ?? model ?? ((submission ?? system) === undefined ? defaultModel : undefined);
  const names = list?.split(',').map((name) => name.trim()) ?? [];
  if (list?.includes(',') && names.includes(''))
    throw new UsageError(message('bench-compare-comma', { list }));
  return [...new Set(names)].map((name) => choose('model', models, name).name);
}
