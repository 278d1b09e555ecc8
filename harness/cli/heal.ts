/** `ordeal heal`: confirms that no fault remains on a test's hosts. */
import { Command } from 'commander';
import { exitCodes } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { phraseIn, message, type Phrase } from '../contract/messages/index.ts';
import { healHostsOf, type Healing } from '../engine/heal.ts';
import { flag } from './sharedFlags.ts';
import { clearStatus, print, showStatus } from './terminal.ts';
import { purposes } from './purposes.ts';

const epilogue = `
Examples:
  npm run heal -- cluster.ordeal.ts

Exit codes:
  0  every host is healthy               254  usage error
  2  a host could not be confirmed

Manual: harness/docs/databases.md`;

interface Flags {
  readonly set?: readonly string[];
  readonly language: Language;
}

export function healCommand(): Command {
  return new Command('heal')
    .description(purposes.heal)
    .argument('<file>', 'a test with hosts')
    .addOption(flag('set', { help: 'an option of the test, if its hosts depend on it' }))
    .addHelpText('after', epilogue)
    .action(heal);
}

async function heal(file: string, { set = [], language }: Flags): Promise<void> {
  showStatus(phraseIn(message('checking-hosts'), language));
  const healings = await healHostsOf(file, set).finally(clearStatus);
  print(
    healings
      .flatMap(linesOf)
      .map((line) => phraseIn(line, language))
      .join('\n'),
  );
  if (healings.some(({ problem }) => problem !== undefined)) process.exitCode = exitCodes.unknown;
}

function linesOf(healing: Healing): readonly Phrase[] {
  const started = healing.wasStarted ? [message('server-started', { node: healing.node })] : [];
  return [...started, lineOf(healing)];
}

function lineOf({ node, undone, problem }: Healing): Phrase {
  if (problem !== undefined) return problem;
  if (undone.length === 0) return message('host-healthy', { node });
  return message('host-healed', { node, faults: undone.join(', ') });
}
