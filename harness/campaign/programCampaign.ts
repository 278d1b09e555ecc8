/** Turns options that select a user's program into a campaign. The program is not loaded here. */
import { orElse } from '../base/orElse.ts';
import { UsageError } from '../contract/exit.ts';
import { hookedFault } from '../contract/memberHooks.ts';
import { message, phraseOfError } from '../contract/messages/index.ts';
import type { System } from '../contract/system.ts';
import { parseCommand } from '../guests/javascript/command.ts';
import type { VirtualProgram } from '../guests/transport.ts';
import { openTarget } from '../targets/index.ts';
import { storedRefusal } from '../contract/messages/stored.ts';
import { flagArgs } from '../text/flags.ts';
import { shellCommand } from '../text/shellQuote.ts';
import { Unsupported, UnsupportedInLanguage } from '../guests/machine.ts';
import { simRuntime } from '../simulator/abilities.ts';
import { planRun } from '../engine/plan.ts';
import { Refusal } from '../engine/refusal.ts';
import { campaignFor, withBin, type CampaignOptions } from './campaign.ts';
import { planTrial, type Campaign } from './trials/trialPlan.ts';

export interface ProgramCampaign {
  readonly campaign: Campaign<System>;
  readonly program: VirtualProgram;
}

const sandboxOnlyForServers = '--sandbox applies only to a submission that serves HTTP or gRPC';

/** Throws UsageError. */
export function openProgram(options: CampaignOptions): Promise<ProgramCampaign> {
  return open(options).catch((error: unknown) => rethrowUnsupported(error, options));
}

async function open(options: CampaignOptions): Promise<ProgramCampaign> {
  // Opening a test runs its file.
  if (options.system !== undefined && options.isolation !== undefined)
    throw new UsageError(sandboxOnlyForServers);
  const target = await openTarget(withBin(options), 'virtual');
  const virtual = await target.virtual?.(options.isolation);
  if (virtual === undefined) throw new UsageError(message('not-simulatable', { name: target.model.name }));
  const program = { ...virtual, isNative: options.native === true };
  if (program.isolation !== options.isolation) throw new UsageError(sandboxOnlyForServers);
  if (program.isNative && program.loadNode !== undefined)
    throw new UsageError(message('native-needs-program'));
  program.requireSupported?.(planRun(target, { ...target.settings, seed: 0 }, simRuntime).config);
  return { campaign: campaignFor(target, options, program.isResizable), program };
}

/**
 * Whether a request costs milliseconds. That holds for Python's HTTP and gRPC libraries, but not for JavaScript's, nor for
 * the lines that a Maelstrom program reads.
 */
export function isSlow({ campaign, program }: ProgramCampaign): boolean {
  const { description, config } = planTrial(campaign, 0);
  if ((config.submission ?? config.system) === undefined) return false;
  if (program.isNative === true) return true;
  const commands = description.roster.all.map((node) => program.programOf(node, config).command);
  return commands.some((command) => orElse(() => parseCommand(command, program.folder), null) === null);
}

/** Turns Unsupported into a Refusal with the command that tests the program on real processes. */
export function rethrowUnsupported(error: unknown, options: CampaignOptions): never {
  if (!(error instanceof Unsupported)) throw error;
  const feature = storedRefusal(phraseOfError(error));
  const command = realRunCommand(options);
  const hasFallback = error instanceof UnsupportedInLanguage;
  throw new Refusal(message('not-simulated', { feature, command }), { feature, command, hasFallback });
}

function realRunCommand(options: CampaignOptions): string {
  const { args = [] } = options;
  const flags = flagArgs(withBin(options), [
    'model',
    'bug',
    'system',
    'submission',
    'manifest',
    'rules',
    'maelstrom',
    'bin',
    'challenge',
    'test',
    'workload',
    'topology',
    'nodes',
    'set',
  ]);
  // A real run does not inject it by default. The other faults that were asked for may exist only in the simulator.
  const faults = options.faults?.includes(hookedFault) ? ['--faults', hookedFault] : [];
  const sandbox = options.isolation === 'sandbox' ? ['--network', 'netns', '--sandbox'] : [];
  return `npm run jepsen -- ${shellCommand([...flags, ...sandbox, ...faults, ...(args.length > 0 ? ['--', ...args] : [])])}`;
}
