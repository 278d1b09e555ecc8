/** `ordeal list`: the names of the models, workloads, faults and guarantees, or the details of one name or topic. */
import { Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { defaultOptions } from '../contract/options.ts';
import { plantableBugs } from '../../nodes/kernel/processConfig.ts';
import { guarantees, type Guarantee } from '../contract/guarantee.ts';
import type { NodeModel } from '../../nodes/kernel/model.ts';
import type { OptionSpec, System } from '../contract/system.ts';
import { workloads } from '../../workloads/index.ts';
import { nodesMinDefault } from '../directed/directedTest.ts';
import { directedTests, faultsIn, type DirectedTest } from '../directed/index.ts';
import { faults, faultsDefault, survivedBy } from '../faults/index.ts';
import { specs } from '../specs/index.ts';
import { checkerOf } from '../verdict/levels.ts';
import { accessOf, systemOf } from '../targets/database/asSystem.ts';
import type { Database } from '../targets/database/database.ts';
import { databases } from '../targets/database/index.ts';
import { challenges } from '../targets/maelstrom/challenges.ts';
import { dialects } from '../targets/maelstrom/dialects.ts';
import { topologies } from '../targets/maelstrom/topology.ts';
import { metricNames } from '../results/traffic.ts';
import { unknownName } from '../text/choice.ts';
import { modelTexts } from '../playground/index.ts';
import { localized, phraseIn } from '../contract/messages/index.ts';
import type { Language } from '../contract/language.ts';
import type { Registry } from './listEs.ts';
import type * as listUnits from './listUnits.ts';
import { listWords, type ListWords } from './listWords.ts';
import { flag } from './sharedFlags.ts';
import { spelled } from './spelling.ts';
import { workloadLines, workloadsOf, workloadTable } from '../engine/workloadSupport.ts';
import { applicableFaults } from '../engine/faultChoice.ts';
import { processRuntime } from '../runtime/process/abilities.ts';
import { print } from './terminal.ts';
import { purposes } from './purposes.ts';

interface Entry {
  readonly name: string;
  readonly lines: readonly string[];
}

interface Topic {
  readonly heading: string;
  readonly entries: readonly Entry[];
  /** The lines below the entries. */
  readonly notes?: readonly string[];
}

function describeOption(option: OptionSpec, meaning: string, words: ListWords): string {
  if (option.type === 'text') return `--set ${option.name}=${option.form}  ${meaning}`;
  const values = option.type === 'choice' ? option.choices.join('|') : `${option.min}..${option.max}`;
  return `--set ${option.name}=${values}  (${words.byDefault} ${option.default})  ${meaning}`;
}

function describeClaim(system: System, words: ListWords): string {
  const { guarantees: claimed, because } = localized(system.claim(defaultOptions(system)), words.language);
  const what = claimed.length === 0 ? words.nothing : `${words.claims} ${claimed.join(', ')}`;
  return `${what}: ${words.meaning('claims', system.name, because)}`;
}

function describeModel(model: NodeModel, words: ListWords): string[] {
  const options = defaultOptions(model);
  const texts = modelTexts(model, words.language);
  return [
    `  ${model.name}: ${texts.summary}`,
    `    ${describeClaim(model, words)}`,
    `    ${words.survives} ${survivedBy(model, options).join(', ')}; ${words.workloads} ${namesOf(workloadsOf(model)).join(', ')}; ${model.nodesDefault} ${words.nodes}`,
    `    ${words.options}`,
    ...model.options.map((option) => `      ${describeOption(option, texts.option(option), words)}`),
    `    ${words.bugs}`,
    ...plantableBugs(model).map((bug) => `      --bug ${bug.name}  ${texts.bug(bug)}`),
  ];
}

function describeDatabase(database: Database, words: ListWords): string[] {
  const system = systemOf(database);
  const options = defaultOptions(system);
  const meaning = (option: OptionSpec): string =>
    words.meaning('databases', `${system.name} ${option.name}`, option.meaning);
  const injectable = applicableFaults(
    { model: system, access: accessOf(database), network: 'netns' },
    options,
    processRuntime,
  );
  return [
    `  ${system.name}: ${words.meaning('databases', system.name, system.summary)}`,
    `    ${describeClaim(system, words)}`,
    `    ${words.faults} ${injectable.join(', ')}; ${words.workloads} ${namesOf(workloadsOf(system)).join(', ')}; ${system.nodesDefault} ${words.nodes}`,
    `    ${words.simulated}: sim --system ${system.name}`,
    ...(system.options.length === 0 ? [] : [`    ${words.options}`]),
    ...system.options.map((option) => `      ${describeOption(option, meaning(option), words)}`),
  ];
}

function describeTest(test: DirectedTest, words: ListWords): string[] {
  const { name, mistake, nodesMin = nodesMinDefault, options = {} } = test;
  const level = test.presumes ?? test.level ?? 'none';
  const injected = faultsIn(test);
  const needs = [
    ...(level === 'none' ? [] : [level]),
    `${nodesMin} ${words.nodes}`,
    ...Object.entries(options).map(([option, value]) => `${option}=${value}`),
  ];
  const ofFaults = injected.length === 0 ? '' : `; ${words.faults} ${injected.join(', ')}`;
  return [
    `  ${name}: ${words.looksFor} ${phraseIn(mistake, words.language)} (${test.models.join(', ')})`,
    `    ${words.needs} ${needs.join(', ')}${ofFaults}`,
  ];
}

/** The details of a topic, or of everything that has this name. Throws UsageError for an unknown name. */
export async function descriptionOf(name: string, words: ListWords): Promise<string> {
  if (Object.hasOwn(topics, name)) {
    const { heading, entries, notes = [] } = await topics[name]!(words);
    return [heading, ...entries.flatMap(({ lines }) => lines), ...notes].join('\n');
  }
  const entries = (await allTopics(words)).flatMap((topic) => topic.entries);
  const lines = entries.filter((entry) => entry.name === name).flatMap((entry) => entry.lines);
  if (lines.length === 0) throw unknownName('model', namesOf(models), name);
  return lines.map((line) => line.slice(2)).join('\n');
}

function namesOf(items: readonly { readonly name: string }[]): readonly string[] {
  return items.map(({ name }) => name);
}

function named(
  registry: Registry,
  items: readonly { readonly name: string; readonly meaning: string }[],
  words: ListWords,
): Entry[] {
  return items.map(({ name, meaning }) => entryOf(name, words.meaning(registry, name, meaning)));
}

function entryOf(name: string, meaning: string): Entry {
  return { name, lines: [`  ${name}: ${meaning}`] };
}

/** It loads all of grading, so it waits until it is needed: `jepsen` has this command too. */
function loadUnits(): Promise<typeof listUnits> {
  return import('./listUnits.ts');
}

/** Each part of the list, by the name that selects it. */
export const topics: Readonly<Record<string, (words: ListWords) => Topic | Promise<Topic>>> = {
  models: (words) => ({
    heading: words.models,
    entries: models.map((model) => ({ name: model.name, lines: describeModel(model, words) })),
  }),
  workloads: (words) => ({
    heading: words.workloads,
    entries: named('workloads', workloads, words),
    notes: [words.judged, ...workloadLines(workloadTable(models))],
  }),
  faults: (words) => ({
    heading: `${words.faults} (--faults)`,
    entries: named('faults', faults, words),
    notes: [`  ${words.byDefault}: ${faultsDefault.join(', ')}, ${words.unlessUnclaimed}`],
  }),
  units: async (words) => {
    const { unitWords, listedUnits, unitNotes } = await loadUnits();
    const entries = listedUnits(words.language).map(({ name, title }) => entryOf(name, title));
    return { heading: unitWords[words.language].heading, entries, notes: unitNotes(words.language) };
  },
  tests: (words) => ({
    heading: words.tests,
    entries: directedTests.map((test) => ({ name: test.name, lines: describeTest(test, words) })),
  }),
  specs: (words) => ({ heading: words.specs, entries: named('specs', specs, words) }),
  guarantees: (words) => ({
    heading: words.guarantees,
    entries: guarantees.map((level) => entryOf(level, words.guarantee(level, meaningOf(level)))),
  }),
  systems: (words) => ({
    heading: words.systems,
    entries: databases.map((database) => ({ name: database.name, lines: describeDatabase(database, words) })),
  }),
  maelstrom: (words) => ({
    heading: words.maelstrom,
    entries: [],
    notes: [
      `  --workload: ${namesOf(dialects).join(', ')}`,
      `  --topology: ${topologies.join(', ')}`,
      `  --challenge: ${namesOf(challenges).join(', ')}`,
      `  --fail-if: ${metricNames.join(', ')}`,
    ],
  }),
  networks: (words) => ({ heading: words.networks, entries: [], notes: [`  ${words.networkForms}`] }),
};

function allTopics(words: ListWords): Promise<readonly Topic[]> {
  return Promise.all(Object.values(topics).map(async (topic) => topic(words)));
}

export async function wholeList(words: ListWords): Promise<string> {
  const parts = (await allTopics(words)).flatMap(({ heading, entries, notes = [] }) => [
    heading,
    ...(entries.length === 0 ? notes : [`  ${namesOf(entries).join(', ')}`]),
  ]);
  const more = words.details(Object.keys(topics).join(', '));
  return [...parts, words.programs, `  --submission DIR: ${words.submission}`, '', more].join('\n');
}

/** The description of a level, taken from the first checker that supports it. */
function meaningOf(level: Guarantee): string {
  const [first] = specs.flatMap((spec) => {
    const checker = checkerOf(level, { spec });
    return checker === null ? [] : [checker.meaning.replace(` (${spec.name})`, '')];
  });
  return first ?? '';
}

async function asJson(): Promise<unknown> {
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
    units: (await loadUnits()).listedUnits('en'),
    specs: specs.map(plain),
    guarantees,
  };
}

export function listCommand(): Command {
  return new Command('list')
    .description(purposes.list)
    .argument('[name]', `show the details of this name, or of: ${Object.keys(topics).join(', ')}`)
    .addOption(flag('json'))
    .action(async (name: string | undefined, _: unknown, command: Command) => {
      // In `jepsen list`, the parent parses the flag before this command sees it.
      const { json } = command.optsWithGlobals<{ json?: boolean }>();
      const words = listWords[command.opts<{ language: Language }>().language];
      if (json) process.stdout.write(`${JSON.stringify(await asJson())}\n`);
      else print(spelled(await (name === undefined ? wholeList(words) : descriptionOf(name, words))));
    });
}
