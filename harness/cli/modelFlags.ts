/** `--model`, `--set` and `--bug`, which mean the same in every command. */
import type { Command, Option } from 'commander';
import { models } from '../../nodes/index.ts';
import { exitCodes } from '../contract/exit.ts';
import type { Language } from '../contract/language.ts';
import type { ModelSettings } from '../contract/runOptions.ts';
import { plantedIn } from '../engine/bugNeeds.ts';
import { namesOf } from '../text/choice.ts';
import { flag } from './sharedFlags.ts';
import { printNote } from './terminal.ts';
import { sharedWords, warningLine } from './words.ts';

export function modelFlags(): readonly Option[] {
  return [flag('model', { help: namesOf(models) }), flag('set').default([], 'none'), flag('bug')];
}

/** Runs after a test. A bug that could act may still have lacked the right moment, so a pass says what that would be. */
export function noteUnrevealedBug(command: Command, action: Command): void {
  const { language, ...settings } = command.opts<ModelSettings & { readonly language: Language }>();
  const bug = plantedIn(settings)?.bug;
  if (bug === undefined || action !== command || process.exitCode !== exitCodes.valid) return;
  printNote(warningLine(sharedWords[language].notRevealed(bug.name, bug.revealedBy), language));
}
