/** The `sim` command that goes on from a run on real processes. */
import type { RunConfig } from '../contract/config.ts';
import type { Results } from '../contract/results.ts';
import type { RunSettings } from '../contract/runOptions.ts';
import type { SimFlags } from '../contract/simulation.ts';
import { changedOptions, type ModelDefaults } from '../results/repro.ts';
import { whyNoOfflineSandbox } from '../runtime/netns/machine.ts';
import { optionName } from '../targets/modelOptions.ts';
import type { SystemUnderTest } from '../targets/systemUnderTest.ts';
import { flagArgs } from '../text/flags.ts';
import { shellCommand } from '../text/shellQuote.ts';
import { askWorker, type WorkerOptions } from './worker.ts';

export interface FinishedRun {
  /** What the user chose, with whatever a planted bug needs. */
  readonly settings: RunSettings;
  readonly config: RunConfig;
  readonly target: Pick<SystemUnderTest, 'runsAt'>;
  readonly model: ModelDefaults;
  readonly valid: Results['valid'];
  readonly gaps?: Results['gaps'];
  /** The path of the run's config.json. */
  readonly configFile: string;
}

/** Undefined if there is nothing to search for, or if the simulator would refuse the command on this machine. */
export async function simCommandAfter(run: FinishedRun, options: WorkerOptions): Promise<string | undefined> {
  const flags = simFlagsAfter(run);
  // The file of a running cluster may act on that cluster when it is loaded.
  if (flags === undefined || run.target.runsAt !== undefined) return undefined;
  if (flags.isolation === 'sandbox' && whyNoOfflineSandbox() !== null) return undefined;
  // Only a fresh process loads a user's file as `sim` does. Nothing that goes wrong there may cost the run its verdict.
  const isAccepted = await askWorker({}, { ...options, isSilent: true }, { accepts: flags }).then(
    () => true,
    () => false,
  );
  return isAccepted ? simCommandOf(flags) : undefined;
}

/**
 * A failure, or a cluster that stopped writing, is searched for under the run's own faults, and a pass under any. A directed test
 * has nothing to vary.
 */
export function simFlagsAfter(run: FinishedRun): SimFlags | undefined {
  const { settings, config, valid, gaps = [] } = run;
  const hasStoppedWriting = gaps.some(({ code }) => code === 'no-write');
  if ((valid === 'unknown' && !hasStoppedWriting) || config.test !== undefined) return undefined;
  const { workload, nodes, guarantee, bug, latency } = settings;
  const flags = {
    workload,
    nodes,
    guarantee,
    bug,
    latency: latency === undefined ? undefined : config.latency,
    isolation: config.sandbox && 'sandbox',
    ...systemFlags(config),
    ...(valid === true ? flagsOfPass(run) : flagsOfFailure(run)),
  };
  return Object.fromEntries(Object.entries(flags).filter(([, value]) => value !== undefined));
}

export function simCommandOf(flags: SimFlags): string {
  const { isolation, args = [] } = flags;
  const words = flagArgs({ ...flags, sandbox: isolation === 'sandbox' }, [
    ...(['model', 'system', 'submission', 'manifest', 'rules', 'sandbox'] as const),
    ...(['maelstrom', 'challenge', 'topology', 'workload', 'nodes', 'latency'] as const),
    ...(['set', 'guarantee', 'bug', 'faults', 'tornWrites', 'timeLimit', 'schedule'] as const),
  ]);
  return `npm run sim -- ${shellCommand([...words, ...(args.length > 0 ? ['--', ...args] : [])])}`;
}

type OpenFlags = { readonly [Name in keyof SimFlags]?: SimFlags[Name] | undefined };

function systemFlags({ model, system, submission, maelstrom }: RunConfig): OpenFlags {
  if (system !== undefined) return { system: system.given };
  if (submission !== undefined) {
    const { folder, manifestFile, rules } = submission;
    return { submission: folder, manifest: manifestFile, rules: rules && JSON.stringify(rules) };
  }
  if (maelstrom === undefined) return { model };
  const { program, isSubmission, workload, topology, challenge, args } = maelstrom;
  return {
    ...(isSubmission ? { submission: program } : { maelstrom: program }),
    workload,
    topology: topology === 'grid' ? undefined : topology,
    challenge,
    args: args.length > 0 ? args : undefined,
  };
}

function flagsOfPass({ settings, config }: FinishedRun): OpenFlags {
  const { set, faults, tornWrites } = settings;
  // The command has `--maelstrom` in place of `--bin`, which has no faults by default.
  const isFaultless = config.maelstrom?.isBin === true && config.faults.length === 0;
  return { set, faults: isFaultless ? 'none' : faults, tornWrites };
}

function flagsOfFailure({ settings, config, model, configFile }: FinishedRun): OpenFlags {
  const { set: given = [] } = settings;
  const givenNames = given.map(optionName);
  const added = changedOptions(config, model).filter((pair) => !givenNames.includes(optionName(pair)));
  return {
    set: [...given, ...added],
    // A seed is shorter by default, and would end before the later faults.
    timeLimit: config.timeLimitSeconds,
    ...(config.schedule.length === 0 ? { faults: 'none' } : { schedule: configFile }),
  };
}
