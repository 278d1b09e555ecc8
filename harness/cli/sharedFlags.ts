/** The flags that several commands take. Each has one spelling, one kind of value and one parser. */
import type { EventEmitter } from 'node:events';
import { Option, type Command } from 'commander';
import { runLimits } from '../contract/runOptions.ts';
import { repeated, seconds, shard, wholeNumber } from './flagValues.ts';

interface Definition {
  /** The placeholder of its value. A switch has none. */
  readonly value?: string;
  readonly help: string;
  readonly parse?: (text: string, earlier?: readonly string[]) => unknown;
}

const definitions = {
  model: { value: 'name', help: 'a reference model' },
  set: { value: 'option=value', help: 'set an option, such as r=1; repeatable', parse: repeated },
  bug: { value: 'name', help: 'plant a known bug in the model, and set what it needs' },
  submission: { value: 'folder', help: 'your program; the same as giving its path' },
  manifest: { value: 'file', help: 'read this file instead of submission.json' },
  rules: { value: 'json', help: 'override fields of submission.json' },
  item: { value: 'id', help: 'with --test: check the promises of this item of rubric.yaml' },
  system: { value: 'name', help: 'a database, or a file with your own test' },
  maelstrom: { value: 'program', help: "a Maelstrom program; put its arguments after '--'" },
  challenge: { value: 'name', help: 'use the settings of a Gossip Glomers challenge' },
  topology: { value: 'name', help: 'the neighbours of broadcast nodes (default: grid)' },
  nodes: { value: 'n', help: 'cluster size', parse: wholeNumber(...runLimits.nodes) },
  sandbox: { help: 'isolate a program that you do not trust' },

  workload: { value: 'name', help: 'the operations that clients run' },
  test: {
    value: 'name',
    help: "run a directed test (a scripted scenario), your function FILE:NAME, or 'all' that apply",
  },
  guarantee: { value: 'level', help: 'the guarantee to check' },
  concurrency: { value: 'n', help: 'number of clients', parse: wholeNumber(...runLimits.concurrency) },
  rate: { value: 'n', help: 'operations per second; 0 is unlimited', parse: wholeNumber(...runLimits.rate) },
  'time-limit': {
    value: 'time',
    help: 'length of a run, such as 90s or 2m',
    parse: seconds(runLimits.timeLimit),
  },
  seed: { value: 'n', help: 'the first seed (default: random)', parse: wholeNumber(...runLimits.seed) },
  seeds: { value: 'n', help: 'how many seeds to try', parse: wholeNumber(...runLimits.repeat) },

  faults: { value: 'names', help: "comma-separated faults, 'all' or 'none'" },
  'fault-interval': {
    value: 'time',
    help: 'mean time between faults',
    parse: seconds(runLimits.faultInterval),
  },
  'torn-writes': { help: 'a disk fault keeps some unsynced sectors and loses others' },
  schedule: { value: 'file', help: "a fault schedule file, or a past run's config.json" },
  latency: { value: 'network', help: 'delay between nodes, such as 5ms, wan or a file' },

  rubric: { value: 'file', help: 'a YAML or JSON file, or a built-in rubric' },
  budget: { value: 'time', help: 'time limit, such as 90s or 2m', parse: seconds(runLimits.timeLimit) },
  jobs: { value: 'n', help: 'worker processes', parse: wholeNumber(1, 256) },
  shard: { value: 'i/n', help: 'do only part i of n; combine the parts with merge', parse: shard },
  'fail-if': { value: 'condition', help: 'exit 99 on a condition; repeatable', parse: repeated },
  out: { value: 'folder', help: 'where results are stored' },
  json: { help: 'print the results as JSON' },
} satisfies Readonly<Record<string, Definition>>;

export type SharedFlag = keyof typeof definitions;

/** What is particular to one command. */
export interface FlagDetails extends Partial<Definition> {
  /** Only for the help. The engine applies defaults, so that it can tell them from what the user typed. */
  readonly byDefault?: string | number;
}

export function flag(name: SharedFlag, { byDefault, ...details }: FlagDetails = {}): Option {
  const { value, help, parse }: Definition = { ...definitions[name], ...details };
  const option = new Option(
    value === undefined ? `--${name}` : `--${name} <${value}>`,
    byDefault === undefined ? help : `${help} (default: ${byDefault})`,
  );
  if (parse === undefined) return option;
  return option.argParser((text, earlier: unknown) => parse(text, earlier as readonly string[] | undefined));
}

/** The heading of the first group in a command's help. */
export const commonFlags = 'Common options:';

/** Adds flags under their headings, in the order of the help. */
export function addFlags(command: Command, groups: Readonly<Record<string, readonly Option[]>>): Command {
  for (const [heading, options] of Object.entries(groups)) {
    command.optionsGroup(heading);
    for (const option of options) command.addOption(option);
  }
  // Lists --help in the last group, instead of a group of its own.
  return command.helpOption('-h, --help', 'show this help');
}

/** Adds another spelling of a flag, which the help leaves out. */
export function addAlias(
  command: Command,
  alias: string,
  name: SharedFlag,
  convert: (value: string) => string = (value) => value,
): Command {
  const option = new Option(`${alias} <value>`).hideHelp();
  const emitter = command as Command & Pick<EventEmitter, 'emit'>;
  return command
    .addOption(option)
    .on(`option:${option.name()}`, (value: string) => emitter.emit(`option:${name}`, convert(value)));
}
