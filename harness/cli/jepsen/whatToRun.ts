/** Whether the flags mean a reference model, a submission, a program for Maelstrom or a database, and the plan for it. */
import type { Command } from 'commander';
import { closest } from '../../../nodes/kernel/options.ts';
import { UsageError } from '../../contract/exit.ts';
import { namesOf } from '../../contract/choice.ts';
import { planDatabase } from '../../targets/database/target.ts';
import type { MaelstromSubmission } from '../../targets/maelstrom/submission.ts';
import { planMaelstrom, planSubmitted, type IsGiven } from '../../targets/maelstrom/target.ts';
import type { PlanFlags } from './planFlags.ts';
import { planRun, type Plan } from '../../engine/plan.ts';
import { submissionAround } from '../../targets/submission/target.ts';
import { planTest } from '../../engine/directedPlan.ts';
import { models } from '../../../nodes/index.ts';
import type { Submission } from '../../contract/submission.ts';

/** The flags of `PlanFlags`, and those that name something else than a model. */
export interface RunFlags extends PlanFlags {
  readonly submission?: string;
  readonly system?: string;
  readonly maelstrom?: string;
  readonly topology?: string;
  readonly challenge?: string;
  readonly failIf: readonly string[];
  readonly rules?: string;
  readonly test?: string;
}

/** Where no flag names what to run, it is the program in whose folder the command was typed. */
export function withOwnSubmission<Flags extends RunFlags>(flags: Flags): Flags {
  const { model, submission, system, maelstrom } = flags;
  if ([model, submission, system, maelstrom].some((named) => named !== undefined)) return flags;
  const folder = submissionAround(process.cwd());
  return folder === undefined ? flags : { ...flags, submission: folder };
}

/** Throws UsageError for flags that cannot be followed. */
export async function planOf(flags: RunFlags, command: Command, isGiven: IsGiven): Promise<Plan> {
  if (flags.maelstrom !== undefined) return planMaelstrom(flags.maelstrom, command.args, flags, isGiven);
  const spoken = flags.submission === undefined ? undefined : await spokenBy(flags.submission);
  if (spoken !== undefined) return planSubmitted(spoken, command.args, flags, isGiven);
  refuseWords(command);
  if (flags.system !== undefined) return planDatabase(flags.system, flags);
  if (flags.submission === undefined && flags.model === undefined)
    throw new UsageError(
      `--model is missing. There are: ${namesOf(models)}. A program of your own is run with --submission DIR, a database with --system NAME`,
    );
  const submission =
    flags.submission === undefined ? undefined : await submissionIn(flags.submission, flags.rules);
  return flags.test === undefined ? planRun(flags, submission) : planTest(flags.test, flags, submission);
}

/** Where a submission speaks Maelstrom's protocol. */
async function spokenBy(folder: string): Promise<MaelstromSubmission | undefined> {
  const { maelstromSubmissionIn } = await import('../../targets/maelstrom/submission.ts');
  return maelstromSubmissionIn(folder);
}

/** What reads a submission is loaded only where there is one. */
async function submissionIn(folder: string, rules: string | undefined): Promise<Submission> {
  const { readSubmission, underRules } = await import('../../targets/submission/manifest.ts');
  const submission = readSubmission(folder, models);
  return rules === undefined ? submission : underRules(submission, rules, models);
}

/** A word without dashes is a command of jepsen, misspelt, or a value whose flag was forgotten. */
function refuseWords({ args: [word], commands }: Command): void {
  if (word === undefined) return;
  const names = commands.map((command) => command.name());
  const nearest = closest(word, names);
  const hint = nearest === null ? '' : ` Did you mean '${nearest}'?`;
  throw new UsageError(
    `too many arguments: '${word}' belongs to no flag.${hint} ` +
      `There are the commands ${names.join(' and ')}; values follow flags, as in --model raft`,
  );
}
