/** What `--submission DIR` changes of a plan: the model, its API, and the faults that can be injected. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { modelNamed } from '../../../nodes/index.ts';
import type { NodeModel, OptionValues, System } from '../../../nodes/kernel/model.ts';
import { lackingForFaketime } from '../../runtime/process/faketime.ts';
import { faultsOf, survivedBy } from '../../faults/index.ts';
import { UsageError } from '../../contract/exit.ts';
import { isCuttable, modelOf, nodesDefault, possibleFaults, profileOf } from './asModel.ts';
import { manifestName } from './manifestFile.ts';
import type { ModelFlags } from '../../cli/modelFlags.ts';
import type { NetworkKind } from '../../contract/config.ts';
import type { Manifest, Submission } from '../../contract/submission.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';

/** The nearest folder with a submission.json, from this one upwards. */
export function submissionAround(folder: string): string | undefined {
  if (existsSync(join(folder, manifestName))) return folder;
  const above = dirname(folder);
  return above === folder ? undefined : submissionAround(above);
}

/** The submission in the place of a model. Throws UsageError for what cannot be run, or makes no sense beside it. */
export function submittedModel(
  { manifest }: Submission,
  { model, bug }: ModelFlags,
  network?: NetworkKind,
): NodeModel {
  if (model !== undefined)
    throw new UsageError('--submission and --model exclude each other: give one of them');
  if (bug !== undefined)
    throw new UsageError('--bug plants a mistake in a reference model; a submission has none');
  return modelOf(manifest, namedBy({ manifest }), network);
}

export function submissionProfile(
  { manifest }: Pick<Submission, 'manifest'>,
  options: OptionValues,
): ApiProfile {
  return profileOf(manifest, namedBy({ manifest }), options);
}

/** Faults that somebody asked for, and that cannot be done to this program. */
export function refuseImpossible(
  { manifest }: Submission,
  faults: readonly string[],
  network: NetworkKind,
): void {
  const possible = possibleFaults(manifest, network);
  const impossible = faults.filter((fault) => !possible.includes(fault));
  if (impossible.length === 0) return refuseWithoutFaketime(faults);
  const why = isCuttable(manifest, network)
    ? 'they need a reference model'
    : 'its command names no peers ({peerPorts}, {peerUrls}, {peers}), so the links between its nodes cannot be controlled' +
      (manifest.ports === undefined ? '' : '; with --network netns they can');
  throw new UsageError(
    `${impossible.join(', ')} cannot be injected into ${manifest.name}: ${why}. There are: ${possible.join(', ')}`,
  );
}

function refuseWithoutFaketime(faults: readonly string[]): void {
  const lacking = lackingForFaketime();
  if (movesClocks(faults) && lacking.length > 0)
    throw new UsageError(`the fault clock needs ${lacking.join(', ')} to move the clocks of a submission`);
}

/** What `--faults all` injects: what the submission survives, and this machine can do. */
export function survivedHere(model: System, options: OptionValues): readonly string[] {
  const survived = survivedBy(model, options);
  return lackingForFaketime().length === 0 ? survived : survived.filter((fault) => !movesClocks([fault]));
}

/** Whether some of these faults need the wall clocks of the program in our hands. */
export function movesClocks(faults: readonly string[]): boolean {
  return faultsOf('clocks').some((fault) => faults.includes(fault));
}

/** Where the nodes listen is said for as many as the submission has. */
export function refuseOtherSize({ manifest }: Submission, nodes: number): void {
  const { name, ports, nodes: stated = nodesDefault } = manifest;
  if (ports === undefined || nodes === stated) return;
  throw new UsageError(
    `--nodes ${nodes} does not fit ${name}: its submission.json fixes the ports of ${stated} nodes`,
  );
}

/** The model that the submission names. */
export function namedBy({ manifest }: { readonly manifest: Pick<Manifest, 'model'> }): NodeModel {
  const model = modelNamed(manifest.model);
  if (model === undefined) throw new UsageError(`there is no model ${manifest.model}`);
  return model;
}
