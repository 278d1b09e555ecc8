/** `--submission DIR`: a user's program, which takes the place of the reference model that it names. */
import { modelNamed } from '../../../nodes/index.ts';
import { nodeId } from '../../../nodes/kernel/ids.ts';
import type { NodeModel } from '../../../nodes/kernel/model.ts';
import type { NetworkKind } from '../../contract/config.ts';
import { UsageError } from '../../contract/exit.ts';
import type { RunSettings } from '../../contract/runOptions.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import { timingsDefault } from '../../run/runnerOptions.ts';
import { clientOf } from '../../runtime/process/clientFor.ts';
import { movesClocks, requireFaketime, survivedHere } from '../clocks.ts';
import { linkedNetwork, linkOptions } from '../networks.ts';
import type { SystemUnderTest } from '../systemUnderTest.ts';
import { isCuttable, modelOf, possibleFaults, profileOf, submissionWarnings } from './asModel.ts';
import { submissionPreflight } from './diagnosis.ts';
import { leaderNumber } from './placeholders.ts';
import { readyMsOf, startSubmission } from './start.ts';

export function submissionTarget(
  submission: Submission,
  settings: RunSettings = {},
): SystemUnderTest<NodeModel> {
  if (settings.model !== undefined) throw new UsageError('--submission and --model cannot be used together');
  if (settings.bug !== undefined)
    throw new UsageError('--bug applies only to reference models, not to a submission');
  const { manifest } = submission;
  const network = linkedNetwork(settings);
  const baseModel = baseModelOf(manifest);
  const model = modelOf(manifest, baseModel, network);
  const startupMs = readyMsOf(manifest);
  return {
    model,
    baseModel,
    settings,
    network,
    startupMs,
    profile: (options) => profileOf(manifest, baseModel, options),
    survivedFaults: (options) => survivedHere(model, options),
    validateFaults: (faults) => validateFaults(manifest, faults, network),
    validateSize(nodes) {
      if (manifest.ports === undefined || nodes === model.nodesDefault) return;
      throw new UsageError(
        `--nodes ${nodes} does not fit ${manifest.name}: its submission.json fixes the ports of ${model.nodesDefault} nodes`,
      );
    },
    describe: () => ({ submission }),
    async start(config, { folder, signal, runOnHost }) {
      const { nodes, options, seed } = config;
      const cluster = await startSubmission({
        ...{ submission, nodes, options, seed, folder, signal },
        ...linkOptions(config),
        ...(runOnHost && { runJob: runOnHost }),
        isSandboxed: config.sandbox === true,
        movesClocks: movesClocks(config.faults),
      });
      const proto =
        manifest.proto === undefined ? undefined : { folder: submission.folder, file: manifest.proto };
      return { cluster, connect: () => clientOf(options, proto), close: () => cluster.close() };
    },
    runnerOptions: () => ({
      timings: {
        performTimeoutMs: timingsDefault.performTimeoutMs + startupMs,
        recoveryTimeoutMs: Math.max(timingsDefault.recoveryTimeoutMs, startupMs),
      },
      ...(model.firstLeads && { leader: nodeId(leaderNumber) }),
    }),
    preflight: (run, plan, paths) => submissionPreflight(submission, run, plan, paths),
    warnings: ({ faults, options }) =>
      submissionWarnings(manifest, faults, model.claim(options).guarantees, network),
  };
}

/** The reference model that a manifest names. */
export function baseModelOf({ model: name }: Pick<Manifest, 'model'>): NodeModel {
  const model = modelNamed(name);
  if (model === undefined) throw new UsageError(`unknown model '${name}'`);
  return model;
}

function validateFaults(manifest: Manifest, faults: readonly string[], network: NetworkKind): void {
  const possible = possibleFaults(manifest, network);
  const impossible = faults.filter((fault) => !possible.includes(fault));
  if (impossible.length === 0) return requireFaketime(faults, manifest.name);
  const why = isCuttable(manifest, network)
    ? 'only reference models support that'
    : 'its command names no peers ({peerPorts}, {peerUrls}, {peers}), so the links between its nodes cannot be controlled' +
      (manifest.ports === undefined ? '' : '. Use --network netns instead');
  throw new UsageError(
    `${impossible.join(', ')} cannot be injected into ${manifest.name}: ${why}. Available faults: ${possible.join(', ')}`,
  );
}
