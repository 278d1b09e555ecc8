/** Generates the manual's list of directed tests from their registry. */
import { nodesMinDefault } from '../../harness/directed/directedTest.ts';
import { directedTests, faultsIn, type DirectedTest } from '../../harness/directed/index.ts';
import { models } from '../../nodes/index.ts';

export function directedReference(): string {
  const header = '|Test|Catches a program that|Models|Faults|Needs|\n|---|---|---|---|---|\n';
  return `\n${header}${directedTests.map(row).join('')}`;
}

const majorities = ['`r=0`', '`w=0`', '`level=QUORUM`', '`ack=majority`'];

function optionsShown(options: readonly string[]): readonly string[] {
  if (!majorities.every((option) => options.includes(option))) return options;
  return ['majorities', ...options.filter((option) => !majorities.includes(option))];
}

function row(test: DirectedTest): string {
  const { name, mistake, nodesMin = nodesMinDefault, options = {} } = test;
  const level = test.presumes ?? test.level ?? 'none';
  const needs = [
    ...(level === 'none' ? [] : [level]),
    ...(nodesMin > nodesMinDefault ? [`${nodesMin} nodes`] : []),
    ...optionsShown(Object.entries(options).map(([option, value]) => `\`${option}=${value}\``)),
  ];
  const isForAll = models.every((model) => test.models.includes(model.name));
  const lists = [isForAll ? ['all'] : test.models, faultsIn(test), needs];
  return `|\`${name}\`|${mistake.text}|${lists.map((list) => list.join(', ')).join('|')}|\n`;
}
