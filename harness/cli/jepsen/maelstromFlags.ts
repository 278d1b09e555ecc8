/** The flags of `--maelstrom`, and those that people know from Maelstrom itself. */
import type { EventEmitter } from 'node:events';
import { Option, type Command } from 'commander';
import { namesOf } from '../../contract/choice.ts';
import { figureNames } from '../../run/traffic.ts';
import { challenges } from '../../targets/maelstrom/challenges.ts';
import { dialects } from '../../targets/maelstrom/dialects.ts';
import { topologies } from '../../targets/maelstrom/topology.ts';

/** Maelstrom's names, and ours. */
const sameFlags: Readonly<Record<string, string>> = {
  '--bin': 'maelstrom',
  '-w': 'workload',
  '--node-count': 'nodes',
  '--nemesis': 'faults',
  '--nemesis-interval': 'fault-interval',
  '--consistency-models': 'guarantee',
};

export function addMaelstromFlags(command: Command): Command {
  const give = (flag: string, value: string): boolean =>
    (command as Command & Pick<EventEmitter, 'emit'>).emit(`option:${flag}`, value);
  command
    .option(
      '--maelstrom <program>',
      `run a program that was written for Maelstrom; --workload is one of ${namesOf(dialects)}, and what follows -- is for the program`,
    )
    .option(
      '--topology <name>',
      `which nodes are neighbours, with --maelstrom: ${topologies.join(', ')} (default: grid)`,
    )
    .option(
      '--challenge <name>',
      `run as this challenge of Gossip Glomers asks, with --maelstrom: ${namesOf(challenges)}`,
    )
    .addOption(
      new Option(
        '--fail-if <figure>',
        `exit 99 if this is so, with --maelstrom, for example 'msgs-per-op>30'; repeatable (${figureNames.join(', ')})`,
      )
        .argParser((text: string, earlier: readonly string[]) => [...earlier, text])
        .default([], 'none'),
    )
    .addOption(
      new Option('--latency-dist <kind>', 'how --latency varies')
        .choices(['constant', 'uniform', 'exponential'])
        .hideHelp(),
    )
    .addOption(new Option('--log-stderr', 'what nodes print is always kept').hideHelp())
    .addOption(new Option('--availability <share>', 'total, or a number up to 1').hideHelp())
    .on('option:availability', (share: string) =>
      give('fail-if', `availability<${share === 'total' ? 1 : share}`),
    );
  for (const [theirs, ours] of Object.entries(sameFlags)) {
    const option = new Option(`${theirs} <value>`).hideHelp();
    command.addOption(option).on(`option:${option.name()}`, (value: string) => give(ours, value));
  }
  return command;
}
