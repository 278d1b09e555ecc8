/** `ordeal sim`: the flags of a simulation campaign, and `sim merge`. */
import { Command } from 'commander';
import { namesOf } from '../../text/choice.ts';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { simDefaults } from '../../engine/sim/campaign.ts';
import { isFolderOfRuns } from '../../engine/sim/replay/storedFailures.ts';
import { mergeShards, readShard } from '../../engine/sim/shards.ts';
import { simBounds, simSecondsMax, simulate, type SimOptions } from '../../engine/sim/simulate.ts';
import { simProfiles } from '../../engine/sim/trials/profiles.ts';
import { effectiveOptions } from '../../engine/sim/userOptions.ts';
import { forwardingFlags } from '../droppedFlags.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { addModelFlags, noteUnrevealedBug } from '../modelFlags.ts';
import { argumentSettings } from '../pathArgument.ts';
import { shardOption } from '../shard.ts';
import { spelled } from '../spelling.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { clearProgress, progressPrinter } from './progress.ts';
import { printSuite } from './suite.ts';
import { printCampaign } from './summary.ts';
import { printTests } from './tests.ts';

interface Flags extends SimOptions {
  readonly json?: boolean;
  readonly sandbox?: boolean;
}

export function simCommand(): Command {
  const command = new Command('sim').description(
    'Simulate many runs in virtual time; each seed is exactly reproducible',
  );
  addModelFlags(command.optionsGroup('System under test:'))
    .option('--submission <folder>', 'a Python, JavaScript or TypeScript program with a submission.json')
    .option('--manifest <file>', 'read this file instead of submission.json')
    .option('--rules <json>', 'override fields of submission.json')
    .option('--sandbox', 'isolate a submission that you do not trust')
    .option(
      '--maelstrom <program>',
      "a Python, JavaScript or TypeScript Maelstrom program; put its arguments after '--'",
    )
    .argument('[path]', "your program's folder")
    .allowExcessArguments(true)
    .option('--nodes <n>', 'cluster size (default: random)', wholeNumber(...simBounds.nodes))
    .option('--guarantee <level>', 'the guarantee to check (default: all that the system claims)')
    .optionsGroup('Seeds:')
    .option(
      '--seeds <n>',
      `number of seeds to run (default: ${simDefaults.seeds}; 1 with --test)`,
      wholeNumber(...simBounds.seeds),
    )
    .option('--seed <n>', 'first seed (default: random)', wholeNumber(...simBounds.seed))
    .option('--profile <name>', `mix of faults: ${namesOf(simProfiles)} (default: each in turn)`)
    .option('--jobs <n>', 'worker processes (default: one per core)', wholeNumber(...simBounds.jobs))
    .addOption(shardOption('run only part i of n; combine the parts with merge'))
    .option(
      '--replay <path>',
      'test the current code against a run folder, a scenario file or a folder of runs',
    )
    .option('--exact', 'with --replay: do not try the original seed and other timings after a pass')
    .optionsGroup('Workload:')
    .option('--workload <name>', "client workload (default: the model's)")
    .option('--test <name>', "run a directed test or sweep instead, or 'all' that apply")
    .option('--challenge <name>', 'the workload, faults and cluster of a Gossip Glomers challenge')
    .option('--topology <name>', 'the neighbours of broadcast nodes (default: grid)')
    .option(
      '--concurrency <n>',
      'concurrent clients (default: random)',
      wholeNumber(...simBounds.concurrency),
    )
    .option(
      '--rate <n>',
      'operations per virtual second; 0 for no limit (default: random)',
      wholeNumber(...simBounds.rate),
    )
    .option(
      '--time-limit <seconds>',
      `virtual time per run (default: ${simDefaults.timeLimit}; ${simDefaults.slowTimeLimit} for a Python submission)`,
      seconds(simSecondsMax),
    )
    .optionsGroup('Faults and network:')
    .option(
      '--faults <names>',
      "comma-separated faults, 'none', or 'all' for every fault the model tolerates (default: random)",
    )
    .option(
      '--fault-interval <seconds>',
      'mean time between faults (default: random)',
      seconds(simSecondsMax),
    )
    .option('--schedule <file>', 'load the fault schedule from a file')
    .option('--latency <network>', 'latency between nodes, such as 5ms, wan or a file (default: random)');
  addOutputFlags(command)
    .addHelpText('after', `\n${examples}`)
    .action(simulateCampaign)
    .hook('postAction', noteUnrevealedBug);
  // Flags after `merge` belong to that subcommand.
  return forwardingFlags(command).enablePositionalOptions().addCommand(mergeCommand());
}

function addOutputFlags(command: Command): Command {
  return command
    .optionsGroup('Output:')
    .option('--out <folder>', 'where to store the first failure (default: runs)')
    .option('--no-shrink', 'store the first failure without shrinking it')
    .option('--no-store', 'do not shrink or store the first failure')
    .option('--json', 'print the summary as JSON');
}

const examples = `Examples:
  npm run sim -- --model raft --seeds 1000
  npm run sim -- --model raft --seeds 300 --bug ack-before-commit
  npm run sim -- --submission test/submissions/quorum-node-forgets
  npm run sim -- --submission test/submissions/quorum-python-wrong --test all
  npm run sim -- --replay runs/latest
  npm run sim -- --replay runs
  npm run -s sim -- --model raft --seeds 9000 --seed 1 --shard 1/3 --json >1.json
  npm run sim -- merge 1.json 2.json 3.json

Exit codes: 0 no violation, 1 violation, 2 unknown, 3 the program does not start, 130 interrupted, 254 usage error,
255 internal error.
Models, options and bugs: npm run jepsen -- list
Manual: harness/docs/simulation.md`;

async function simulateCampaign(_path: unknown, given: Flags, command: Command): Promise<void> {
  const { json = false, sandbox = false, ...flags } = given;
  const { system, ...selected } = argumentSettings(command);
  if (system !== undefined)
    throw new UsageError(
      `sim cannot run your own test. Run it on real processes: npm run jepsen -- ${system}`,
    );
  const options = effectiveOptions({ ...flags, ...selected, ...(sandbox && { isolation: 'sandbox' }) });
  const stop = stopOnSignals(clearProgress);
  const { signal } = stop;
  const running = { ...options, ...progressPrinter(options), signal, spell: spelled };
  const release = (): void => {
    stop.release();
    clearProgress();
  };
  if (flags.test !== undefined) return printTests(running, json).finally(release);
  if (flags.replay !== undefined && isFolderOfRuns(flags.replay))
    return printSuite(flags.replay, running, json).finally(release);
  printCampaign(await simulate(running).finally(release), json);
  if (signal.aborted) process.exitCode = exitCodes.interrupted;
}

function mergeCommand(): Command {
  return new Command('merge')
    .description('Combine the results of several shards')
    .argument('<files...>', 'the --json output of each shard')
    .option('--json', 'print the summary as JSON')
    .action((files: readonly string[], { json = false }: Flags) =>
      printCampaign(mergeShards(files.map(readShard)), json),
    );
}
