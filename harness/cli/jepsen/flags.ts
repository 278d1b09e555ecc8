/** The flags of `jepsen` that become the settings of a run. Defaults belong to the engine; help only mentions them. */
import type { EventEmitter } from 'node:events';
import { Option, type Command } from 'commander';
import {
  perNodeConcurrency,
  runLimits,
  type Concurrency,
  type RunSettings,
} from '../../contract/runOptions.ts';
import { faultsDefault } from '../../faults/index.ts';
import { runDefaults } from '../../results/repro.ts';
import { repeated, seconds, wholeNumber } from '../flagValues.ts';
import { addModelFlags } from '../modelFlags.ts';
import { argumentSettings } from '../pathArgument.ts';

/** Maelstrom's flags, and their Ordeal equivalents. */
const maelstromAliases: Readonly<Record<string, string>> = {
  '-w': 'workload',
  '--node-count': 'nodes',
  '--nemesis': 'faults',
  '--nemesis-interval': 'fault-interval',
  '--consistency-models': 'guarantee',
  '--test-count': 'repeat',
};
/** Aliases for `--set`. The option name is the flag in camel case. */
const maelstromOptions = ['--key-count', '--max-txn-length', '--max-writes-per-key'];
/** Accepted and ignored: node output and messages are always logged. */
const maelstromLogFlags = ['--log-stderr', '--log-net-send', '--log-net-recv'];
/** Flags that are not settings themselves. */
const otherFlags = new Set(['json', 'reporter', 'availability']);

export function addRunFlags(command: Command): Command {
  const { concurrency, rate, timeLimitSeconds, faultIntervalSeconds } = runDefaults;
  addModelFlags(command.optionsGroup('System under test:'))
    .option('--submission <dir>', 'your program (default: the nearest submission.json)')
    .option('--manifest <file>', 'read this file instead of submission.json')
    .option('--rules <json>', 'override fields of submission.json')
    .option('--system <name>', 'a database, or a file with your own test')
    .option('--maelstrom <program>', "a Maelstrom program; put its arguments after '--'")
    .option('--nodes <n>', 'cluster size', nodeCount)
    .optionsGroup('Workload:')
    .option('--workload <name>', 'the operations that clients run')
    .option('--test <name>', "run a directed test (a scripted scenario); 'all' runs every applicable one")
    .option('--guarantee <level>', 'the guarantee to check (default: what the system claims)')
    .option(
      '--concurrency <n>',
      `number of clients, such as 5, or '2n' for two per node (default: ${concurrency})`,
      clients,
    )
    .option(
      '--rate <n>',
      `operations per second; 0 is unlimited (default: ${rate})`,
      wholeNumber(...runLimits.rate),
    )
    .option(
      '--time-limit <seconds>',
      `test duration (default: ${timeLimitSeconds})`,
      seconds(runLimits.timeLimit),
    )
    .option(
      '--seed <n>',
      "random seed, to repeat a run's operations and faults",
      wholeNumber(...runLimits.seed),
    )
    .option('--repeat <n>', 'try n seeds, and stop at the first violation', wholeNumber(...runLimits.repeat))
    .optionsGroup('Faults and network:')
    .option(
      '--faults <names>',
      `comma-separated faults, 'all' or 'none' (default: ${faultsDefault.join(',')})`,
    )
    .option(
      '--fault-interval <seconds>',
      `mean time between faults (default: ${faultIntervalSeconds})`,
      seconds(runLimits.faultInterval),
    )
    .option('--torn-writes', 'a disk fault keeps some unsynced sectors and loses others')
    .option('--schedule <file>', "a fault schedule file, or a past run's config.json")
    .option('--latency <network>', 'delay between nodes, such as 10ms, wan or a file')
    .option(
      '--network <kind>',
      'links (proxies), netns (namespaces) or, for databases, loopback (default: links; netns for databases)',
    )
    .option('--sandbox', 'isolate each node and limit its resources; needs --network netns')
    .optionsGroup('Maelstrom:')
    .option('--challenge <name>', 'use the settings of a Gossip Glomers challenge')
    .option('--topology <name>', 'the neighbours of broadcast nodes (default: grid)')
    .option('--fail-if <condition>', `exit 99 on a condition such as 'msgs-per-op>30'`, repeated)
    .optionsGroup('Output:')
    .option('--out <dir>', 'where run folders are created (default: runs)');
  return addMaelstromAliases(command);
}

/** Returns only the flags that the user typed, so that a challenge or a submission can supply the rest. */
export function settingsIn(command: Command): RunSettings {
  const aliases = [...Object.keys(maelstromAliases), ...maelstromOptions, ...maelstromLogFlags].map((flag) =>
    new Option(flag).attributeName(),
  );
  const typed = Object.entries(command.opts()).filter(
    ([name]) =>
      command.getOptionValueSource(name) === 'cli' && !otherFlags.has(name) && !aliases.includes(name),
  );
  return { ...Object.fromEntries(typed), ...argumentSettings(command) };
}

/** Lets the command lines of Maelstrom's documentation run unchanged. */
function addMaelstromAliases(command: Command): Command {
  const set = (flag: string, value: string): boolean =>
    (command as Command & Pick<EventEmitter, 'emit'>).emit(`option:${flag}`, value);
  command
    .addOption(new Option('--latency-dist <kind>').choices(['constant', 'uniform', 'exponential']).hideHelp())
    .addOption(new Option('--bin <program>').hideHelp())
    .addOption(new Option('--availability <share>').hideHelp())
    .on('option:availability', (share: string) =>
      set('fail-if', `availability<${share === 'total' ? 1 : share}`),
    );
  for (const [alias, flag] of Object.entries(maelstromAliases)) {
    const option = new Option(`${alias} <value>`).hideHelp();
    command.addOption(option).on(`option:${option.name()}`, (value: string) => set(flag, value));
  }
  for (const flag of maelstromOptions) {
    const option = new Option(`${flag} <n>`).hideHelp();
    command
      .addOption(option)
      .on(`option:${option.name()}`, (value: string) => set('set', `${option.attributeName()}=${value}`));
  }
  for (const flag of maelstromLogFlags) command.addOption(new Option(flag).hideHelp());
  return command;
}

/** Maelstrom's `--nodes` lists names. Only their number matters here. */
function nodeCount(text: string): number {
  return wholeNumber(...runLimits.nodes)(/^n\d+(,n\d+)*$/.test(text) ? `${text.split(',').length}` : text);
}

function clients(text: string): Concurrency {
  return perNodeConcurrency.test(text) ? (text as Concurrency) : wholeNumber(...runLimits.concurrency)(text);
}
