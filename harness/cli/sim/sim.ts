/** `ordeal sim`: the flags of a simulation campaign, and `sim merge`. */
import { Command } from 'commander';
import { namesOf } from '../../contract/choice.ts';
import { exitCodes } from '../../contract/exit.ts';
import { simDefaults } from '../../engine/sim/campaign.ts';
import { mergeShards, readShard } from '../../engine/sim/shards.ts';
import { simBounds, simSecondsMax, simulate, type SimOptions } from '../../engine/sim/simulate.ts';
import { networkForms } from '../../latency/networks.ts';
import { simProfiles } from '../../runtime/sim/profiles.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { addModelFlags } from '../modelFlags.ts';
import { shardOption } from '../shard.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { clearProgress, progressPrinter } from './progress.ts';
import { printCampaign } from './summary.ts';

interface Flags extends SimOptions {
  readonly json?: boolean;
}

export function simCommand(): Command {
  const command = addModelFlags(new Command('sim'))
    .description('simulates many runs in virtual time: same seed, same run')
    .option('--seeds <n>', 'how many seeds to run', wholeNumber(...simBounds.seeds), simDefaults.seeds)
    .option('--seed <n>', 'the first one (default: random, printed)', wholeNumber(...simBounds.seed))
    .option('--profile <name>', `the kind of run: ${namesOf(simProfiles)} (default: in turns)`)
    .option('--jobs <n>', 'processes (default: one a core)', wholeNumber(...simBounds.jobs))
    .addOption(shardOption('simulate the i-th of n parts of the seeds; merge combines them'))
    .option('--workload <name>', "what clients do (default: the model's first)")
    .option('--nodes <n>', 'size of the cluster (default: drawn)', wholeNumber(...simBounds.nodes))
    .option('--concurrency <n>', 'clients at a time (default: drawn)', wholeNumber(...simBounds.concurrency))
    .option(
      '--rate <n>',
      'operations per virtual second, 0 for no limit (default: drawn)',
      wholeNumber(...simBounds.rate),
    )
    .option(
      '--time-limit <seconds>',
      'virtual time of each run',
      seconds(simSecondsMax),
      simDefaults.timeLimit,
    )
    .option('--faults <names>', 'comma-separated; all: all that the model survives; or none (default: drawn)')
    .option('--fault-interval <seconds>', 'mean time between faults (default: drawn)', seconds(simSecondsMax))
    .option('--schedule <file>', 'the faults of this file instead of drawn ones, as of jepsen')
    .option(
      '--latency <network>',
      `how long messages travel between nodes, whatever faults add: ${networkForms} (default: drawn)`,
    )
    .option('--guarantee <level>', 'judge against this level instead of the claimed one')
    .option('--json', 'print the summary as JSON on stdout')
    .addHelpText('after', `\n${examples}`)
    .action(simulateCampaign);
  // Flags behind the name of a command below are its own.
  return command.enablePositionalOptions().addCommand(mergeCommand());
}

const examples = `Examples:
  npm run sim -- --model raft --seeds 1000
  npm run sim -- --model raft --seeds 300 --bug ack-before-commit
  npm run sim -- --model raft --seeds 1 --seed 123 --profile crash
  npm run -s sim -- --model raft --seeds 9000 --seed 1 --shard 1/3 --json >1.json
  npm run sim -- merge 1.json 2.json 3.json                   the hash of all, as of one machine`;

async function simulateCampaign({ json = false, ...options }: Flags): Promise<void> {
  const stop = stopOnSignals(clearProgress);
  const { signal } = stop;
  const result = await simulate({ ...options, signal, onProgress: progressPrinter(options) }).finally(() => {
    stop.release();
    clearProgress();
  });
  printCampaign(result, json);
  if (signal.aborted) process.exitCode = exitCodes.interrupted;
}

function mergeCommand(): Command {
  return new Command('merge')
    .description('combines the shards of a campaign')
    .argument('<files...>', 'what each shard has printed with --json')
    .option('--json', 'print the summary as JSON on stdout')
    .action((files: readonly string[], { json = false }: Flags) =>
      printCampaign(mergeShards(files.map(readShard)), json),
    );
}
