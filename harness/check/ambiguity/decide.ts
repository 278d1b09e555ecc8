/**
 * The one rule for doubt about a file: a verdict stands only if every plausible reading gives it. Otherwise it is unknown, and the
 * reason has both results and the flag that settles it. A reading whose check gives up confirms nothing.
 */
import { unknownVerdict } from '../../contract/verdict.ts';
import { joined, message, phrase, phraseOf, type Phrase } from '../../contract/messages/index.ts';
import type { History } from '../../history/columns/history.ts';
import type { CheckPlan } from '../../verdict/checkPlan.ts';
import { withCodedAnomalies } from '../../verdict/codedAnomalies.ts';
import { unknownReasons, type CheckOutcome } from '../../verdict/runChecks.ts';
import { levelsIn } from '../../verdict/strongest.ts';
import { checkedFileOf, evaluate, plainOutcome, type CheckedFile } from '../evaluate.ts';
import type { CheckInput } from '../input.ts';
import { judgeFolder } from '../judgeFolder.ts';
import type { Effort } from '../options.ts';
import { unlessRejected } from '../recording.ts';
import {
  clockSkew,
  eventOrders,
  initialStates,
  missingKeys,
  missingOperations,
  nullTokens,
  statusColumns,
  unusualStarts,
  writeOrders,
  type Alternatives,
} from './alternatives.ts';
import { expiringKeys, nilReads } from './emptyReads.ts';
import { outcomeFlags } from './flags.ts';
import { uncertainOutcomes } from './outcomes.ts';
import { relatedSpecs } from './specs.ts';
import { omittedZeros, refusedSwaps } from './zeros.ts';

/** Listed in the order in which they apply to a file, so that a later alternative can build on an earlier one. */
const kinds: readonly Alternatives[] = [
  missingOperations,
  eventOrders,
  statusColumns,
  outcomeFlags,
  refusedSwaps,
  missingKeys,
  relatedSpecs,
  omittedZeros,
  nullTokens,
  initialStates,
  nilReads,
  expiringKeys,
  uncertainOutcomes,
  writeOrders,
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
  const asRead = judged === 'unknown' && gaps !== undefined ? plainOutcome(input, effort) : result.outcome;
  if (asRead.valid === 'unknown') return result;
  const pointless = new Set<Phrase>();
  const doubt = firstDoubt(input, asRead.valid, kinds, effort, pointless);
  if (doubt !== undefined) return withoutVerdict(input, reasonOf(doubt, asRead), milliseconds);
  const hint = firstDoubt(input, asRead.valid, [unusualStarts], effort);
  if (pointless.size === 0 && hint === undefined) return result;
  const warnings = result.input.warnings.filter((warning) => !pointless.has(warning));
  if (hint !== undefined) warnings.push(phrase`${input.recording.source.path}: ${hint.choice}`);
  return checkedFileOf({ ...result.input, warnings }, result.outcome, milliseconds);
}

export function withoutVerdict(input: CheckInput, reason: Phrase, milliseconds: number): CheckedFile {
  return checkedFileOf(input, undecidedOutcome(input.history, input.plan, reason), milliseconds);
}

export function undecidedOutcome(history: History, plan: CheckPlan, reason: Phrase): CheckOutcome {
  const checkers = new Map(plan.levels.map((level) => [level, unknownVerdict(reason)]));
  return { history, plan, valid: 'unknown', levels: levelsIn(checkers), checkers, deciding: plan.levels };
}

interface Doubt {
  readonly choice: Phrase;
  /** What the other reading gives. Absent if only the user can supply that reading. */
  readonly other?: CheckOutcome | undefined;
}

/** The first alternative that does not confirm the verdict, alone or together with later ones. Adds to `pointless` the warnings of those that do. */
function firstDoubt(
  input: CheckInput,
  valid: boolean,
  generators: readonly Alternatives[],
  effort: Effort,
  pointless?: Set<Phrase>,
): Doubt | undefined {
  for (const [at, alternativesOf] of generators.entries())
    for (const { choice, apply, warning } of alternativesOf(input, valid)) {
      if (apply === undefined) return { choice };
      const reread = unlessRejected(apply);
      if (reread === undefined) continue;
      const other = plainOutcome(reread, effort);
      if (other.valid !== valid) return { choice, other };
      if (warning !== undefined) pointless?.add(warning);
      const later = valid ? undefined : firstDoubt(reread, valid, generators.slice(at + 1), effort);
      if (later !== undefined) return { choice, other: later.other };
    }
  return undefined;
}

function reasonOf({ choice, other }: Doubt, asRead: CheckOutcome): Phrase {
  const otherwise = other === undefined ? [] : [message('check.read-otherwise', { result: resultOf(other) })];
  return joined([choice, message('check.as-read', { result: resultOf(asRead) }), ...otherwise], '\n');
}

function resultOf(outcome: CheckOutcome): Phrase {
  if (outcome.valid === true) return message('check.valid');
  if (outcome.valid === 'unknown') return message('check.undecided', { why: unknownReasons(outcome)[0]! });
  const checkers = withCodedAnomalies(outcome, { isBrief: true });
  const violated = outcome.deciding.map((name) => checkers.get(name)!).find(({ valid }) => valid === false)!;
  const [first] = violated.anomalies;
  return message('check.violated', {
    proof: first ? phraseOf(first, first.explanation) : message('no-reason'),
  });
}
