/** Translates between a grading and `sim`: a trial's options one way, and commands and errors for the student the other. */
import {
  simDefaults,
  simReproLine,
  type CampaignOptions,
  type RepeatedSeeds,
} from '../../campaign/campaign.ts';
import type { GradedTrial } from '../../contract/grading.ts';
import { message, rewritten, type Phrase } from '../../contract/messages/index.ts';
import type { TrialContext } from '../trials/runTrial.ts';
import { studentCommand } from '../trials/studentCommand.ts';
import type { TrialOptions } from '../trials/trialOptions.ts';
import type { SimRun } from './tasks.ts';

type Context = Pick<TrialContext, 'program' | 'studentOptions'>;

/** Seeds choose their own pace. They are short in every language, since many short ones find more than a few long ones. */
export function campaignOptions(given: TrialOptions): Partial<CampaignOptions> {
  const { seed: _, network: __, faultInterval: ___, timeLimit, sandbox, ...rest } = given;
  const options = { ...rest, ...(timeLimit !== undefined && { timeLimit: simDefaults.slowTimeLimit }) };
  if (options.submission === undefined) return options;
  return { ...options, isolation: sandbox === true ? 'sandbox' : 'process' };
}

/** The command for the student's machine. */
export function repeatLine(
  options: SimRun['options'],
  seeds: RepeatedSeeds,
  { studentOptions }: Context,
  broken?: GradedTrial['brokenPromise'],
): string {
  return studentCommand(simReproLine(options, seeds), studentOptions, broken);
}

/** Without the grader's paths, and without the advice for users of `sim` that follows it. */
export function firstSentence(text: Phrase, { program: { submission } }: Context): Phrase {
  const first = message('first-sentence', { text });
  return submission === undefined ? first : rewritten(first, (part) => part.replaceAll(`${submission}/`, ''));
}
