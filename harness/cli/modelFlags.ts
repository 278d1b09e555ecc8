/** `--model`, `--set` and `--bug`, which mean the same in every command. */
import type { Command, Option } from 'commander';
import { models } from '../../nodes/index.ts';
import { exitCodes } from '../contract/exit.ts';
import type { ModelSettings } from '../contract/runOptions.ts';
import { plantedIn } from '../engine/bugNeeds.ts';
import { namesOf } from '../text/choice.ts';
import { flag } from './sharedFlags.ts';

export function modelFlags(): readonly Option[] {
  return [flag('model', { help: namesOf(models) }), flag('set').default([], 'none'), flag('bug')];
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
