/** `--model`, `--set` and `--bug`, which mean the same in every command. */
import { Option, type Command } from 'commander';
import { models } from '../../nodes/index.ts';
import { exitCodes } from '../contract/exit.ts';
import type { ModelSettings } from '../contract/runOptions.ts';
import { plantedIn } from '../engine/bugNeeds.ts';
import { namesOf } from '../text/choice.ts';
import { repeated } from './flagValues.ts';

export function addModelFlags(command: Command): Command {
  return command
    .option('--model <name>', namesOf(models))
    .addOption(
      new Option('--set <option=value>', 'set an option; repeatable').argParser(repeated).default([], 'none'),
    )
    .option('--bug <name>', 'plant a known bug in the model, and set what it needs');
}

/** Runs after a test. A bug that could act may still have lacked the right moment, so a pass says what that would be. */
export function noteUnrevealedBug(command: Command, action: Command): void {
  const settings = command.opts<ModelSettings>();
  const bug = plantedIn(settings)?.bug;
  if (bug === undefined || action !== command || process.exitCode !== exitCodes.valid) return;
  const flags = Object.entries(bug.options ?? {})
    // The run already had the options that the bug needs.
    .filter(([name, value]) => !bug.needs?.options?.[name] && !settings.set?.includes(`${name}=${value}`))
    .map(([name, value]) => `--set ${name}=${value}`);
  const hint = flags.length === 0 ? '' : `. It shows best with ${flags.join(' ')}`;
  process.stderr.write(`warning: the planted bug ${bug.name} was not revealed: ${bug.revealedBy}${hint}\n`);
}
