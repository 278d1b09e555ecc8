/** The flags with which `jepsen` and `sim` both take a command line of Maelstrom. */
import { Option, type Command } from 'commander';
import { perNodeConcurrency, runLimits, type Concurrency } from '../contract/runOptions.ts';
import { wholeNumber } from './flagValues.ts';
import { addAlias, flag, type FlagDetails, type SharedFlag } from './sharedFlags.ts';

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

/** Those that the help lists. */
export function maelstromFlags(): readonly Option[] {
  return [
    flag('maelstrom'),
    flag('challenge'),
    flag('topology'),
    flag('fail-if', { help: "exit 99 on a condition such as 'msgs-per-op>30'" }),
  ];
}

export function nodesFlag(details: FlagDetails = {}): Option {
  return flag('nodes', { ...details, parse: nodeCount });
}

export function concurrencyFlag(byDefault: string | number): Option {
  const help = "number of clients, such as 5, or '2n' for two per node";
  return flag('concurrency', { help, byDefault, parse: clients });
}

/** Lets the command lines of Maelstrom's documentation run unchanged. */
export function addMaelstromAliases(command: Command): Command {
  command
    .addOption(new Option('--latency-dist <kind>').choices(['constant', 'uniform', 'exponential']).hideHelp())
    .addOption(new Option('--bin <program>').hideHelp());
  addAlias(command, '--availability', 'fail-if', (share) => `availability<${share === 'total' ? 1 : share}`);
  for (const [alias, name] of Object.entries(maelstromAliases))
    addAlias(command, alias, name, name === 'guarantee' ? guaranteeOf : undefined);
  for (const alias of maelstromOptions)
    addAlias(command, alias, 'set', (value) => `${new Option(alias).attributeName()}=${value}`);
  for (const ignored of maelstromLogFlags) command.addOption(new Option(ignored).hideHelp());
  return command;
}

/** Whether an option, named in camel case, has passed its value on to another, or is ignored. */
export function isMaelstromAlias(name: string): boolean {
  const all = ['--availability', ...Object.keys(maelstromAliases), ...maelstromOptions, ...maelstromLogFlags];
  return all.some((alias) => new Option(alias).attributeName() === name);
}

/** Maelstrom's `--nodes` lists names. Only their number matters here. */
function nodeCount(text: string): number {
  return wholeNumber(...runLimits.nodes)(/^n\d+(,n\d+)*$/.test(text) ? `${text.split(',').length}` : text);
}

function clients(text: string): Concurrency {
  return perNodeConcurrency.test(text) ? (text as Concurrency) : wholeNumber(...runLimits.concurrency)(text);
}

/**
 * Elle's models that Ordeal names otherwise. Without predicates, repeatable read is serializability. Elle knows no anomaly
 * of monotonic atomic view beyond those of read committed.
 */
const elleModels = new Map([
  ['strong-serializable', 'strict-serializable'],
  ['repeatable-read', 'serializable'],
  ['monotonic-atomic-view', 'read-committed'],
]);

function guaranteeOf(model: string): string {
  return elleModels.get(model) ?? model;
}
