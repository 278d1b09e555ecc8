/** `npm run sim -- --model raft --seeds 1000`: many simulated runs in virtual time, each judged like a real one. */
import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { Command, Option } from 'commander';
import { exitCodes, UsageError } from '../../contract/exit.ts';
import { networkForms } from '../../latency/networks.ts';
import { simProfiles } from '../../runtime/sim/profiles.ts';
import { Tally } from '../../runtime/sim/summary.ts';
import type { Trial } from '../../runtime/sim/trial.ts';
import { namesOf } from '../../contract/choice.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { addModelFlags } from '../modelFlags.ts';
import { release } from '../../build/release.ts';
import { shardOption, type Shard } from '../shard.ts';
import { runSeeds } from './jobs.ts';
import { simMergeCommand } from './merge.ts';
import { campaignOf, simDefaults, type SimFlags } from './plan.ts';
import { SimProgress } from './progress.ts';
import { seedsOfShard, type Seeds } from './shard.ts';
import { printCampaign } from './summary.ts';

interface Flags extends SimFlags {
  readonly seeds: number;
  readonly seed?: number;
  readonly jobs: number;
  readonly shard?: Shard;
  readonly json?: boolean;
}

export function simCommand(): Command {
  const command = addModelFlags(new Command('sim'))
    .description('simulates many runs in virtual time: same seed, same run')
    .option('--seeds <n>', 'how many seeds to run', wholeNumber(1, 100_000_000), 100)
    .option('--seed <n>', 'the first one (default: random, printed)', wholeNumber(0, 999_999_999))
    .option('--profile <name>', `the kind of run: ${namesOf(simProfiles)} (default: in turns)`)
    .addOption(
      new Option('--jobs <n>', 'processes')
        .argParser(wholeNumber(1, 256))
        .default(availableParallelism(), 'one a core'),
    )
    .addOption(shardOption('simulate the i-th of n parts of the seeds; merge combines them'))
    .option('--workload <name>', "what clients do (default: the model's first)")
    .option('--nodes <n>', 'size of the cluster (default: drawn)', wholeNumber(1, 25))
    .option('--concurrency <n>', 'clients at a time (default: drawn)', wholeNumber(1, 1000))
    .option(
      '--rate <n>',
      'operations per virtual second, 0 for no limit (default: drawn)',
      wholeNumber(0, 1e6),
    )
    .option('--time-limit <seconds>', 'virtual time of each run', seconds(3600), simDefaults.timeLimit)
    .option('--faults <names>', 'comma-separated; all: all that the model survives; or none (default: drawn)')
    .option('--fault-interval <seconds>', 'mean time between faults (default: drawn)', seconds(3600))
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
  return command.enablePositionalOptions().addCommand(simMergeCommand());
}

const examples = `Examples:
  npm run sim -- --model raft --seeds 1000
  npm run sim -- --model raft --seeds 300 --bug ack-before-commit
  npm run sim -- --model raft --seeds 1 --seed 123 --profile crash
  npm run -s sim -- --model raft --seeds 9000 --seed 1 --shard 1/3 --json >1.json
  npm run sim -- merge 1.json 2.json 3.json                   the hash of all, as of one machine`;

async function simulateCampaign(flags: Flags): Promise<void> {
  const { seeds, seed, jobs, json = false, shard, ...rest } = flags;
  const simFlags: SimFlags = rest;
  const all: Seeds = { first: seed ?? randomInt(1_000_000), count: seeds };
  if (shard !== undefined && (seed === undefined || shard.of > seeds))
    throw new UsageError(
      '--shard needs --seed, the same for all shards, and --seeds, at least one for each of them',
    );
  const { first, count } = shard === undefined ? all : seedsOfShard(all, shard);
  const campaign = campaignOf(simFlags);
  const profiles = campaign.profile === null ? 'all profiles' : `profile ${campaign.profile.name}`;
  const bug = campaign.bug === null ? '' : `, bug ${campaign.bug}`;
  const tally = new Tally();
  const trials: Trial[] = [];
  const progress = new SimProgress();
  const interrupt = new AbortController();
  const onSignal = (): void => {
    interrupt.abort();
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, onSignal);
  const range = count === 1 ? `seed ${first}` : `seeds ${first} to ${first + count - 1}`;
  process.stderr.write(`${campaign.model.name}, ${campaign.workload.name}: ${range}, ${profiles}${bug}\n`);
  try {
    await runSeeds({
      flags: simFlags,
      first,
      count,
      jobs,
      signal: interrupt.signal,
      onTrial: (trial) => {
        tally.add(trial);
        if (shard !== undefined) trials.push(trial);
        progress.show({ done: tally.seeds, total: count, failures: tally.failureCount });
      },
    });
  } finally {
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.removeListener(signal, onSignal);
    progress.clear();
  }
  const summary = tally.summary();
  const seedsPerMinute = Math.round((summary.seeds / progress.elapsedMs) * 60_000);
  const part = shard && { ...shard, release: release(), flags: simFlags, seeds: all, trials };
  printCampaign({ summary, seedsPerMinute, flags: simFlags, shard: part }, json);
  if (interrupt.signal.aborted) process.exitCode = exitCodes.interrupted;
}
