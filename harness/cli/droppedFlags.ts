/** Flags that commander would drop without a word: those before a subcommand, and all but the last of a repeated one. */
import type { Command } from 'commander';
import { legible } from '../../reports/data/text.ts';
import { UsageError } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import { message } from '../contract/messages/index.ts';
import { printNote } from './terminal.ts';
import { sharedWords, warningLine } from './words.ts';

/** They change nothing about what is tested or graded. */
const harmless = ['jobs', 'json', 'out', 'shrink', 'sandbox', 'unsafeNoSandbox'];
/** A user may expect their values to add up. */
const seeminglyRepeatable = [
  'bug',
  'faults',
  'test',
  'workload',
  'guarantee',
  'model',
  'submission',
  'system',
  'profile',
  'schedule',
  'rules',
  'compare',
  'only',
];

/** Gives a subcommand the flags that precede its name. Parsing throws UsageError if it has no use for one that matters. */
export function forwardingFlags(parent: Command): Command {
  return parent.hook('preAction', (_, action) => {
    for (const option of parent.options) {
      const name = option.attributeName();
      if (parent.getOptionValueSource(name) !== 'cli' || action.getOptionValueSource(name) === 'cli')
        continue;
      if (action.options.some(({ long }) => long === option.long))
        action.setOptionValueWithSource(name, parent.getOptionValue(name), 'cli');
      else if (!harmless.includes(name))
        throw new UsageError(
          message('cli.inapplicable-flag', { flag: `--${option.name()}`, command: action.name() }),
        );
    }
  });
}

/** The last value wins, since scripts override flags that way. A second bug is an error, because the first is then inactive. */
export function noticeRepeats(command: Command, language: Language): void {
  for (const name of seeminglyRepeatable) {
    let previous: string | undefined;
    command.on(`option:${name}`, (value: string) => {
      if (previous !== undefined && previous !== value) {
        if (name === 'bug') throw new UsageError(message('cli.two-bugs', { first: previous, second: value }));
        const warning = sharedWords[language].replaces(`--${name} ${value}`, `--${name} ${previous}`);
        printNote(legible(warningLine(warning, language)));
      }
      previous = value;
    });
  }
}
