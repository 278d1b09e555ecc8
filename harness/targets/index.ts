/** The registry of targets. Each is loaded only when selected, because some import database drivers or parsers. */
import { existsSync } from 'node:fs';
import { models } from '../../nodes/index.ts';
import { functionNamed } from '../contract/functionName.ts';
import { noModelName } from '../contract/submission.ts';
import { choose, namesOf } from '../text/choice.ts';
import type { NetworkKind } from '../contract/config.ts';
import { UsageError } from '../contract/exit.ts';
import { message } from '../contract/messages/index.ts';
import { flagArgs } from '../text/flags.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import { databaseNetwork, linkedNetwork } from './networks.ts';
import { referenceTarget } from './reference/target.ts';
import { findSubmissionAbove } from './submission/manifestFile.ts';
import { submissionNetwork } from './submission/network.ts';
import { submissionFor } from './submission/randomRuns.ts';
import type { SystemUnderTest } from './systemUnderTest.ts';

/** Whether a target is opened for real processes or for the simulator. */
type Time = 'real' | 'virtual';

interface TargetKind {
  /** The setting that selects this kind of target. */
  readonly flag: 'maelstrom' | 'bin' | 'submission' | 'system' | 'model';
  readonly network: (settings: RunSettings) => NetworkKind;
  readonly open: (value: string, settings: RunSettings, time: Time) => Promise<SystemUnderTest>;
}

/** If several kinds are selected, the first is opened and reports the conflict. */
const kinds: readonly TargetKind[] = [
  { flag: 'maelstrom', network: linkedNetwork, open: openMaelstrom },
  { flag: 'bin', network: linkedNetwork, open: openMaelstrom },
  {
    flag: 'system',
    network: databaseNetwork,
    open: openSystem,
  },
  {
    flag: 'submission',
    network: (settings) => submissionNetwork(settings.submission ?? '.', settings),
    open: openSubmission,
  },
  {
    flag: 'model',
    network: linkedNetwork,
    open: (_, settings) => Promise.resolve(referenceTarget(settings)),
  },
];

/** Throws UsageError. */
export async function openTarget(settings: RunSettings, time: Time = 'real'): Promise<SystemUnderTest> {
  const { kind, value } = select(settings);
  const target = await kind.open(value, settings, time);
  // A Maelstrom target removes these flags and the program arguments from its settings, so any that remain are
  // errors.
  rejectMaelstromSettings(target.settings);
  if (settings.hostFaults === true && !target.hasHosts) throw new UsageError(message('host-faults-unused'));
  return target;
}

/** For any other target. Throws UsageError. */
export function rejectMaelstromSettings(settings: RunSettings): void {
  const [ignored] = flagArgs(settings, ['challenge', 'topology', 'failIf', 'latencyDist']);
  if (ignored !== undefined)
    throw new UsageError(
      `${ignored} applies only to Maelstrom programs: omit it, or add --maelstrom PROGRAM`,
    );
  const [extra] = settings.args ?? [];
  if (extra !== undefined)
    throw new UsageError(
      `too many arguments: '${extra}' is not the value of any flag. Only Maelstrom programs take arguments`,
    );
}

/**
 * Chooses the network without loading the target, since a user's system definition must be loaded inside the
 * namespaces.
 */
export function networkFor(settings: RunSettings): NetworkKind {
  const { kind, value } = select(settings);
  return kind.network({ ...settings, [kind.flag]: value });
}

/**
 * Whether the target is an already running cluster, which is unreachable from namespaces. This loads the user's file,
 * so call it only after the run has been rejected inside the namespaces.
 */
export async function needsHostNetwork({ system, network }: RunSettings): Promise<boolean> {
  if (system === undefined || network !== undefined || !existsSync(system)) return false;
  return (await import('./custom/load.ts')).targetsRunningCluster(system);
}

/** If no flag selects a target, use the submission in or above the current folder. */
function select(settings: RunSettings): { readonly kind: TargetKind; readonly value: string } {
  for (const kind of kinds) {
    const value = settings[kind.flag];
    if (value === undefined) continue;
    const [describing] = flagArgs(settings, ['manifest', 'rules']);
    if (describing !== undefined && kind.flag !== 'submission')
      throw new UsageError(`${describing} describes a submission, and cannot be used with --${kind.flag}`);
    return { kind, value };
  }
  const submission = settings.manifest === undefined ? findSubmissionAbove(process.cwd()) : '.';
  if (submission !== undefined) return select({ submission });
  throw new UsageError(message('cli.no-target', { models: namesOf(models) }));
}

async function openMaelstrom(program: string, settings: RunSettings): Promise<SystemUnderTest> {
  return (await import('./maelstrom/target.ts')).maelstromTarget(program, settings);
}

async function openSystem(given: string, settings: RunSettings, time: Time): Promise<SystemUnderTest> {
  const { databaseOf, databases } = await import('./database/index.ts');
  const database = databaseOf(given);
  if (database === undefined && (existsSync(given) || /[./]/.test(given)))
    return time === 'virtual'
      ? (await import('./custom/virtual/target.ts')).virtualTarget(given, settings)
      : (await import('./custom/target.ts')).customTarget(given, settings);
  const builtIn = database ?? choose('system', databases, given);
  if (time === 'virtual')
    return (await import('./database/virtual.ts')).virtualDatabaseTarget(builtIn, settings);
  return (await import('./database/target.ts')).databaseTarget(builtIn, builtIn.name, settings);
}

/** A submission.json declares whether its program speaks Maelstrom's protocol. */
async function openSubmission(folder: string, settings: RunSettings): Promise<SystemUnderTest> {
  const { maelstromSubmissionIn } = await import('./maelstrom/submission.ts');
  const forMaelstrom = settings.manifest === undefined ? maelstromSubmissionIn(folder) : undefined;
  if (forMaelstrom !== undefined)
    return (await import('./maelstrom/target.ts')).maelstromSubmissionTarget(forMaelstrom, settings);
  const { readSubmission, withRules } = await import('./submission/manifest.ts');
  const defaults = functionNamed(settings.test) && { model: noModelName };
  const declared = readSubmission(folder, models, settings.manifest, defaults);
  const ruled = settings.rules === undefined ? declared : withRules(declared, settings.rules, models);
  const submission = submissionFor(ruled, settings.test);
  return (await import('./submission/target.ts')).openSubmissionTarget(submission, settings);
}
