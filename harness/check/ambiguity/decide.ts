/**
 * Handles ambiguous files with one rule: if plausible mappings give different verdicts, withhold the verdict and
 * report the ambiguity.
 */
import { unknownVerdict } from '../../contract/verdict.ts';
import type { Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import { doubtFromNotes } from '../../history/formats/clientNotes.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';
import type { CheckOutcome } from '../../verdict/runChecks.ts';
import { levelsIn } from '../../verdict/strongest.ts';
import { checkedFileOf, evaluate, verdictOf, type CheckedFile } from '../evaluate.ts';
import type { CheckInput } from '../input.ts';
import { judgeFolder } from '../judgeFolder.ts';
import type { Effort } from '../options.ts';
import { unlessRejected } from '../recording.ts';
import {
  clockSkew,
  eventOrders,
  initialStates,
  missingKeys,
  nullTokens,
  statusColumns,
  type Alternatives,
} from './alternatives.ts';
import { outcomeFlags } from './flags.ts';
import { uncertainOutcomes } from './outcomes.ts';
import { relatedSpecs } from './specs.ts';
import { omittedZeros, refusedSwaps } from './zeros.ts';

/** Listed in the order in which they apply to a file, so that a later alternative can build on an earlier one. */
const kinds: readonly Alternatives[] = [
  eventOrders,
  statusColumns,
  outcomeFlags,
  refusedSwaps,
  missingKeys,
  relatedSpecs,
  omittedZeros,
  nullTokens,
  initialStates,
  uncertainOutcomes,
  clockSkew,
];

/** Computes the verdict on a recorded history. Shared by the command and the library. */
export function decide(input: CheckInput, effort: Effort): CheckedFile {
  const { config } = input.recording.source;
  // Ordeal's own runs are unambiguous.
  if (config !== undefined) return judgeFolder(input, config, effort);
  const result = evaluate(input, effort);
  const { valid: judged, gaps, milliseconds } = result.row;
  if (input.unclear !== undefined && judged !== false)
    return withoutVerdict(input, input.unclear, milliseconds);
  // Operations may seem to have failed only because the file was read in the wrong way.
  const valid = judged === 'unknown' && gaps !== undefined ? verdictOf(input, effort) : judged;
  if (valid === 'unknown') return result;
  const doubt = valid ? undefined : doubtFromNotes(input.recording.history.events);
  if (doubt !== undefined) return withoutVerdict(input, doubt, milliseconds);
  const pointless = new Set<Phrase>();
  const choice = decisiveChoice(input, valid, kinds, effort, pointless);
  if (choice !== undefined) return withoutVerdict(input, choice, milliseconds);
  if (pointless.size === 0) return result;
  const warnings = result.input.warnings.filter((warning) => !pointless.has(warning));
  return checkedFileOf({ ...result.input, warnings }, result.outcome, milliseconds);
}

export function withoutVerdict(input: CheckInput, reason: Phrase, milliseconds: number): CheckedFile {
  return checkedFileOf(input, undecidedOutcome(input.history, input.plan, reason), milliseconds);
}

export function undecidedOutcome(history: History, plan: CheckPlan, reason: Phrase): CheckOutcome {
  const checkers = new Map(plan.levels.map((level) => [level, unknownVerdict(reason)]));
  return { history, plan, valid: 'unknown', levels: levelsIn(checkers), checkers, deciding: plan.levels };
}

/** The first alternative that reverses the verdict, alone or together with later ones. Adds to `pointless` the warnings of alternatives that confirm it. */
function decisiveChoice(
  input: CheckInput,
  valid: boolean,
  generators: readonly Alternatives[],
  effort: Effort,
  pointless?: Set<Phrase>,
): Phrase | undefined {
  for (const [at, alternativesOf] of generators.entries())
    for (const { choice, apply, warning } of alternativesOf(input, valid)) {
      if (apply === undefined) return choice;
      const other = unlessRejected(apply);
      const verdict = other && verdictOf(other, effort);
      if (verdict === !valid) return choice;
      if (verdict === valid && warning !== undefined) pointless?.add(warning);
      if (
        other &&
        !valid &&
        verdict === false &&
        decisiveChoice(other, valid, generators.slice(at + 1), effort)
      )
        return choice;
    }
  return undefined;
}
