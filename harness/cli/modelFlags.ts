/** `--model`, `--set` and `--bug`, which mean the same in every command. */
import { Option, type Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { namesOf } from '../text/choice.ts';
import { repeated } from './flagValues.ts';

export function addModelFlags(command: Command): Command {
  return command
    .option('--model <name>', namesOf(models))
    .addOption(
      new Option('--set <option=value>', 'set an option; repeatable').argParser(repeated).default([], 'none'),
    )
    .option('--bug <name>', 'plant a known bug in the model');
}
