/** The flags of `jepsen`, and the settings of a run that they make. Defaults belong to the engine; help only mentions them. */
import { Option, type Command } from 'commander';
import {
  perNodeConcurrency,
  runLimits,
  type Concurrency,
  type RunSettings,
} from '../../contract/runOptions.ts';
import { faultsDefault, usualFaults } from '../../faults/index.ts';
import { runDefaults } from '../../results/repro.ts';
import { wholeNumber } from '../flagValues.ts';
import { modelFlags } from '../modelFlags.ts';
import { argumentSettings } from '../pathArgument.ts';
import { reporterFlag } from '../reporters.ts';
import { addAlias, addFlags, commonFlags, flag, type SharedFlag } from '../sharedFlags.ts';

/** Maelstrom's flags, and their Ordeal equivalents. */
const maelstromAliases: Readonly<Record<string, SharedFlag>> = {
  '-w': 'workload',
  '--node-count': 'nodes',
  '--nemesis': 'faults',
  '--nemesis-interval': 'fault-interval',
  '--consistency-models': 'guarantee',
  '--test-count': 'seeds',
};
/** Aliases for `--set`. The option name is the flag in camel case. */
const maelstromOptions = ['--key-count', '--max-txn-length', '--max-writes-per-key'];
/** Accepted and ignored: node output and messages are always logged. */
const maelstromLogFlags = ['--log-stderr', '--log-net-send', '--log-net-recv'];
/** Flags that are not settings themselves. */
const otherFlags = new Set(['json', 'reporter', 'language', 'availability', 'repeat']);

export function addRunFlags(command: Command): Command {
  const { concurrency, rate, timeLimitSeconds } = runDefaults;
  addFlags(command, {
    [commonFlags]: [
      ...modelFlags(),
      flag('system'),
      flag('test'),
      flag('faults', {
        byDefault: `those that the system claims to survive of ${faultsDefault.join()}; in a reference model's situations, of ${usualFaults(true).join()}`,
      }),
      flag('time-limit', { byDefault: `${timeLimitSeconds}s` }),
      flag('seed'),
      flag('seeds', { help: 'try n seeds, and stop at the first violation' }),
    ],
    'System under test:': [
      flag('submission', { byDefault: 'the nearest submission.json' }),
      flag('manifest'),
      flag('rules'),
      flag('nodes', { parse: nodeCount }),
    ],
    'Workload:': [
      flag('workload'),
      flag('guarantee', { byDefault: 'what the system claims' }),
      flag('concurrency', {
        help: "number of clients, such as 5, or '2n' for two per node",
        byDefault: concurrency,
        parse: clients,
      }),
      flag('rate', { byDefault: rate }),
    ],
    'Faults and network:': [
      flag('fault-interval', { help: 'mean time between random faults, which then replace the situations' }),
      flag('torn-writes'),
      new Option('--host-faults', 'allow faults on the hosts that your test lists'),
      flag('schedule'),
      flag('latency'),
      new Option(
        '--network <kind>',
        'links (proxies), netns (namespaces) or, for databases, loopback (default: links; netns for databases)',
      ),
      flag('sandbox', { help: 'isolate each node and limit its resources; needs --network netns' }),
    ],
    'Maelstrom:': [
      flag('maelstrom'),
      flag('challenge'),
      flag('topology'),
      flag('fail-if', { help: "exit 99 on a condition such as 'msgs-per-op>30'" }),
    ],
    'Output:': [
      flag('out', { byDefault: 'runs' }),
      reporterFlag(),
      flag('json', { help: "print results.json, with the run folder's path added" }),
    ],
  });
  addAlias(command, '--repeat', 'seeds');
  return addMaelstromAliases(command);
}

/** Returns only the flags that the user typed, so that a challenge or a submission can supply the rest. */
export function settingsIn(command: Command): RunSettings {
  const aliases = [...Object.keys(maelstromAliases), ...maelstromOptions, ...maelstromLogFlags].map((alias) =>
    new Option(alias).attributeName(),
  );
  const typed = Object.entries(command.opts()).filter(
    ([name]) =>
      command.getOptionValueSource(name) === 'cli' && !otherFlags.has(name) && !aliases.includes(name),
  );
  const { seeds, ...settings }: RunSettings & { readonly seeds?: number } = Object.fromEntries(typed);
  return { ...settings, ...(seeds !== undefined && { repeat: seeds }), ...argumentSettings(command) };
}

/** Lets the command lines of Maelstrom's documentation run unchanged. */
function addMaelstromAliases(command: Command): Command {
  command
    .addOption(new Option('--latency-dist <kind>').choices(['constant', 'uniform', 'exponential']).hideHelp())
    .addOption(new Option('--bin <program>').hideHelp());
  addAlias(command, '--availability', 'fail-if', (share) => `availability<${share === 'total' ? 1 : share}`);
  for (const [alias, name] of Object.entries(maelstromAliases)) addAlias(command, alias, name);
  for (const alias of maelstromOptions)
    addAlias(command, alias, 'set', (value) => `${new Option(alias).attributeName()}=${value}`);
  for (const ignored of maelstromLogFlags) command.addOption(new Option(ignored).hideHelp());
  return command;
}

/** Maelstrom's `--nodes` lists names. Only their number matters here. */
function nodeCount(text: string): number {
  return wholeNumber(...runLimits.nodes)(/^n\d+(,n\d+)*$/.test(text) ? `${text.split(',').length}` : text);
}

function clients(text: string): Concurrency {
  return perNodeConcurrency.test(text) ? (text as Concurrency) : wholeNumber(...runLimits.concurrency)(text);
}
