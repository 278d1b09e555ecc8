/** `ordeal sim`: the flags of a simulation campaign, and `sim merge`. */
import { Command, Option } from 'commander';
import { message } from '../../contract/messages/index.ts';
import { whyNoOfflineSandbox } from '../../runtime/netns/machine.ts';
import { namesOf } from '../../text/choice.ts';
import { UsageError } from '../../contract/exit.ts';
import { simDefaults, simSecondsMax } from '../../campaign/campaign.ts';
import { isFolderOfRuns } from '../../campaign/replay/storedFailures.ts';
import { mergeShards, readShard } from '../../campaign/shards.ts';
import { simBounds, simulate, type SimOptions } from '../../campaign/simulate.ts';
import { simProfiles } from '../../campaign/trials/profiles.ts';
import { effectiveOptions } from '../../campaign/userOptions.ts';
import { forwardingFlags } from '../droppedFlags.ts';
import { seconds, wholeNumber } from '../flagValues.ts';
import { itemRules } from '../itemFlag.ts';
import { addMaelstromAliases, concurrencyFlag, maelstromFlags, nodesFlag } from '../maelstromFlags.ts';
import { modelFlags, noteUnrevealedBug } from '../modelFlags.ts';
import { argumentSettings } from '../pathArgument.ts';
import { reporterFlag, type OutputFlags } from '../reporters.ts';
import { addFlags, commonFlags, flag } from '../sharedFlags.ts';
import { spelled } from '../spelling.ts';
import { stopOnSignals } from '../stopOnSignals.ts';
import { clearStatus } from '../terminal.ts';
import { runDebugger } from './debug.ts';
import { progressPrinter } from './progress.ts';
import { printSuite } from './suite.ts';
import { printCampaign } from './summary.ts';
import { printTests } from './tests.ts';
import { purposes } from '../purposes.ts';

interface Flags extends Omit<SimOptions, 'language'>, OutputFlags {
  readonly bin?: string;
  readonly sandbox?: boolean;
  readonly debug?: string;
  readonly item?: string;
  readonly failFast?: boolean;
}

const budgetSecondsMax = 7 * 24 * 3600;

export function simCommand(): Command {
  const command = new Command('sim')
    .description(purposes.sim)
    .argument('[path]', 'the folder of your program, or a file with your own test')
    .allowExcessArguments(true);
  addMaelstromAliases(addSimFlags(command))
    .addHelpText('after', `\n${examples}`)
    .action(simulateCampaign)
    .hook('postAction', noteUnrevealedBug);
  // Flags after `merge` belong to that subcommand.
  return forwardingFlags(command).enablePositionalOptions().addCommand(mergeCommand());
}

function addSimFlags(command: Command): Command {
  const { seeds, timeLimit, slowTimeLimit } = simDefaults;
  return addFlags(command, {
    [commonFlags]: [
      ...modelFlags(),
      flag('test'),
      flag('seeds', { byDefault: `${seeds}; 1 with --test`, parse: wholeNumber(...simBounds.seeds) }),
      flag('seed'),
      flag('budget', {
        help: 'search for this long, such as 10m, and print the seeds that were covered',
        parse: seconds(budgetSecondsMax),
      }),
      new Option(
        '--replay <path>',
        'test the current code against a run folder, a scenario file or a folder of runs',
      ),
    ],
    'System under test:': [
      flag('submission'),
      flag('system'),
      flag('manifest'),
      flag('rules'),
      flag('item'),
      flag('sandbox'),
      new Option(
        '--native',
        'simulate Python and JavaScript at their system calls (default: only if needed)',
      ),
      nodesFlag({
        byDefault: 'random; for a submission its "nodes" or 3, and also 4 and 5 if it elects leaders',
      }),
    ],
    'Workload:': [
      flag('workload'),
      flag('guarantee', { byDefault: 'what the system claims' }),
      concurrencyFlag('random'),
      flag('rate', { byDefault: 'random' }),
      flag('time-limit', {
        help: 'virtual time per run',
        byDefault: `${timeLimit}s; ${slowTimeLimit}s for your Python or compiled servers, and defineReplicas`,
        parse: seconds(simSecondsMax),
      }),
    ],
    'Faults and network:': [
      new Option(
        '--profile <name>',
        `mix of faults, as NAME or NAME@RELEASE: ${namesOf(simProfiles)} (default: each in turn)`,
      ),
      flag('faults', { byDefault: 'random' }),
      flag('fault-interval', { byDefault: 'random' }),
      flag('torn-writes'),
      flag('schedule'),
      flag('latency', { byDefault: 'random' }),
    ],
    'Maelstrom:': maelstromFlags(),
    'Execution:': [
      flag('jobs', { byDefault: 'one per core' }),
      flag('shard'),
      new Option('--fail-fast', 'stop at the first seed that fails'),
      new Option('--exact', 'with --replay: do not try the original seed and other timings'),
      new Option('--debug <node>', 'with --replay: run this node under gdb, or under pdb for Python'),
    ],
    'Output:': outputFlags(),
  });
}

function outputFlags(): Option[] {
  return [
    flag('out', { help: 'where the first failure is stored', byDefault: 'runs' }),
    new Option('--no-shrink', 'store the first failure without shrinking it'),
    new Option('--no-store', 'do not shrink or store the first failure'),
    reporterFlag(),
    flag('json'),
  ];
}

const examples = `Examples:
  npm run sim -- --model raft --seeds 1000
  npm run sim -- --model raft --seeds 300 --bug ack-before-commit
  npm run sim -- test/submissions/quorum-node-forgets
  npm run sim -- test/submissions/quorum-python-wrong --test all
  npm run sim -- --model raft --budget 10m
  npm run sim -- --system etcd --seeds 20
  npm run sim -- --replay runs/latest
  npm run sim -- --replay runs/latest --debug n1
  npm run sim -- --replay runs
  npm run -s sim -- --model raft --seeds 9000 --seed 1 --shard 1/3 --json >1.json
  npm run sim -- merge 1.json 2.json 3.json

Exit codes: 0 no violation, 1 violation, 2 unknown, 3 the program does not start,
99 --fail-if, 130 interrupted, 254 usage error, 255 internal error.
Models, options and bugs: npm run list
Manual: harness/docs/simulation.md`;

async function simulateCampaign(_path: unknown, given: Flags, command: Command): Promise<void> {
  const { json, language, reporter, debug, bin, item, sandbox = false, failFast = false, ...flags } = given;
  if (failFast && (flags.test !== undefined || flags.replay !== undefined))
    throw new UsageError(message('fail-fast-needs-campaign'));
  const output = { json, language, reporter };
  if (bin !== undefined && flags.maelstrom !== undefined)
    throw new UsageError(message('cli.two-targets', { path: bin, other: `--maelstrom ${flags.maelstrom}` }));
  const selected = {
    ...argumentSettings(command),
    ...(bin !== undefined && { maelstrom: bin, isBin: true as const }),
  };
  const rules = await itemRules(item, { ...flags, ...selected });
  const options = effectiveOptions({
    ...flags,
    ...selected,
    ...rules,
    ...(sandbox && { isolation: 'sandbox' }),
  });
  if (debug !== undefined) return runDebugger(debug, options, output);
  const why = sandbox ? whyNoOfflineSandbox() : null;
  if (why !== null) throw new UsageError(message('cli.no-sandbox', { why }));
  const stop = stopOnSignals(clearStatus);
  const { signal } = stop;
  const describeIn = json ? 'en' : language;
  const running = {
    ...options,
    ...progressPrinter(options, language),
    stopsAtFailure: failFast,
    signal,
    language,
    describeIn,
    spell: spelled,
  };
  const release = (): void => {
    stop.release();
    clearStatus();
  };
  if (flags.test !== undefined) return printTests(running, output).finally(release);
  if (flags.replay !== undefined && isFolderOfRuns(flags.replay))
    return printSuite(flags.replay, running, output).finally(release);
  const result = await simulate(running).finally(release);
  printCampaign(result, output, signal.aborted);
}

function mergeCommand(): Command {
  return new Command('merge')
    .description('Combine the results of several shards')
    .argument('<files...>', 'the --json output of each shard')
    .addOption(reporterFlag())
    .addOption(flag('json'))
    .action((files: readonly string[], output: OutputFlags) =>
      printCampaign(mergeShards(files.map(readShard)), output),
    );
}
