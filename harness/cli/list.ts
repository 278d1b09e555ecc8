/** `ordeal list`: the models with their options and bugs, and the workloads, faults and guarantees. */
import { Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { defaultOptions } from '../contract/options.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { OptionSpec } from '../contract/system.ts';
import { workloads } from '../../workloads/index.ts';
import { directedTests } from '../directed/index.ts';
import { faults, faultsDefault, survivedBy } from '../faults/index.ts';
import { specs } from '../specs/index.ts';
import { checkerOf } from '../verdict/levels.ts';
import { accessOf, systemOf } from '../targets/database/asSystem.ts';
import type { Database } from '../targets/database/database.ts';
import { databases, isSimulated } from '../targets/database/index.ts';
import { challenges } from '../targets/maelstrom/challenges.ts';
import { dialects } from '../targets/maelstrom/dialects.ts';
import { topologies } from '../targets/maelstrom/topology.ts';
import { networkForms } from '../latency/networks.ts';
import { metricNames } from '../results/traffic.ts';
import { choose } from '../text/choice.ts';
import { flag } from './sharedFlags.ts';
import { spelled } from './spelling.ts';
import { workloadLines, workloadsOf, workloadTable } from '../engine/workloadSupport.ts';
import { applicableFaults } from '../engine/faultChoice.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { print } from './terminal.ts';

function describeOption(option: OptionSpec): string {
  if (option.type === 'text') return `--set ${option.name}=${option.form}  ${option.meaning}`;
  const values = option.type === 'choice' ? option.choices.join('|') : `${option.min}..${option.max}`;
  return `--set ${option.name}=${values}  (default ${option.default})  ${option.meaning}`;
}

function describeModel(model: NodeModel): string[] {
  const options = defaultOptions(model);
  const { guarantees: claimed, because } = model.claim(options);
  return [
    `  ${model.name}: ${model.summary}`,
    `    claims ${claimed.join(', ')}: ${because}`,
    `    survives ${survivedBy(model, options).join(', ')}; workloads ${namesOf(workloadsOf(model)).join(', ')}; ${model.nodesDefault} nodes`,
    '    options',
    ...model.options.map((option) => `      ${describeOption(option)}`),
    '    planted bugs',
    ...plantableBugs(model).map((bug) => `      --bug ${bug.name}  ${bug.mistake}; ${bug.revealedBy}`),
  ];
}

function describeDatabase(database: Database): string[] {
  const system = systemOf(database);
  const options = defaultOptions(system);
  const { guarantees: claimed, because } = system.claim(options);
  const injectable = applicableFaults(
    { model: system, access: accessOf(database), network: 'netns' },
    options,
    processRuntime,
  );
  return [
    `  ${system.name}: ${system.summary}`,
    `    claims ${claimed.join(', ') || 'nothing'}: ${because}`,
    `    faults ${injectable.join(', ')}; workloads ${namesOf(workloadsOf(system)).join(', ')}; ${system.nodesDefault} nodes`,
    ...(isSimulated(database) ? [`    also in virtual time: sim --system ${system.name}`] : []),
    ...(system.options.length === 0 ? [] : ['    options']),
    ...system.options.map((option) => `      ${describeOption(option)}`),
  ];
}

/** Throws UsageError for an unknown name. */
function descriptionOf(name: string): string {
  if (Object.hasOwn(topics, name)) return topics[name]!().join('\n');
  const database = databases.find((one) => one.name === name);
  const lines =
    database === undefined ? describeModel(choose('model', models, name)) : describeDatabase(database);
  return `${lines.map((line) => line.slice(2)).join('\n')}\n`;
}

function namesOf(items: readonly { readonly name: string }[]): readonly string[] {
  return items.map(({ name }) => name);
}

function named(items: readonly { readonly name: string; readonly meaning: string }[]): string[] {
  return items.map((item) => `  ${item.name}: ${item.meaning}`);
}

/** The lines of each part of the list, by the name that selects it. */
const topics: Readonly<Record<string, () => readonly string[]>> = {
  models: () => ['models', ...models.flatMap(describeModel)],
  workloads: () => [
    'workloads',
    ...named(workloads),
    'what each workload checks, for each model with its default options',
    ...workloadLines(workloadTable(models)),
  ],
  faults: () => [
    `faults (default: ${faultsDefault.join(', ')}, except any that the system does not claim to survive)`,
    ...named(faults),
  ],
  tests: () => [
    'directed tests (--test), and the mistake in a program that each one catches',
    ...directedTests.map(({ name, mistake, models }) => `  ${name}: ${mistake.text} (${models.join(', ')})`),
  ],
  specs: () => ['sequential specs (check --spec)', ...named(specs)],
  guarantees: () => [
    'guarantees (--guarantee)',
    ...guarantees.map((level) => `  ${level}: ${meaningOf(level)}`),
  ],
  systems: () => [
    'real databases (--system; harness/docs/databases.md)',
    ...databases.flatMap(describeDatabase),
  ],
  maelstrom: () => [
    'Maelstrom programs (--maelstrom)',
    `  --workload: ${namesOf(dialects).join(', ')}`,
    `  --topology: ${topologies.join(', ')}`,
    `  --challenge: ${namesOf(challenges).join(', ')}`,
    `  --fail-if: ${metricNames.join(', ')}`,
  ],
  networks: () => ['networks (--latency)', `  ${networkForms}`],
};

function asText(): string {
  return [
    ...Object.values(topics).flatMap((lines) => lines()),
    'your own programs',
    '  --submission DIR: a folder with a submission.json (harness/docs/your-program.md; examples in test/submissions)',
    '',
  ].join('\n');
}

/** The description of a level, taken from the first checker that supports it. */
function meaningOf(level: Guarantee): string {
  const [first] = specs.flatMap((spec) => {
    const checker = checkerOf(level, { spec });
    return checker === null ? [] : [checker.meaning.replace(` (${spec.name})`, '')];
  });
  return first ?? '';
}

function asJson(): unknown {
  const model = (model: NodeModel): unknown => ({
    name: model.name,
    summary: model.summary,
    options: model.options,
    bugs: plantableBugs(model),
    survives: survivedBy(model, defaultOptions(model)),
    workloads: namesOf(workloadsOf(model)),
  });
  const plain = ({ name, meaning }: { name: string; meaning: string }): unknown => ({ name, meaning });
  const database = (definition: Database): unknown => {
    const system = systemOf(definition);
    const { name, summary, options } = system;
    return { name, summary, options, workloads: namesOf(workloadsOf(system)) };
  };
  return {
    models: models.map(model),
    systems: databases.map(database),
    workloads: workloads.map(plain),
    judged: workloadTable(models),
    faults: faults.map(plain),
    tests: directedTests,
    specs: specs.map(plain),
    guarantees,
  };
}

export function listCommand(): Command {
  return new Command('list')
    .description('List models, options, bugs, workloads, faults and guarantees')
    .argument('[name]', `show only this model or database, or: ${Object.keys(topics).join(', ')}`)
    .addOption(flag('json'))
    .action((name: string | undefined, _: unknown, command: Command) => {
      // In `jepsen list`, the parent parses the flag before this command sees it.
      const { json } = command.optsWithGlobals<{ json?: boolean }>();
      const text = name === undefined ? asText : () => descriptionOf(name);
      if (json) process.stdout.write(`${JSON.stringify(asJson())}\n`);
      else print(spelled(text()));
    });
}
