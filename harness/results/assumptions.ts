/**
 * Only a stated fact convicts. A violation that needs something which Ordeal has merely observed is unknown: its checkers keep their
 * counterexamples, and the gap `assumed` says what was assumed and which lines of the manifest would state it.
 */
import { isObject, type Json, type JsonObject } from '../base/json.ts';
import { joined, message, phraseOf, withCoded, type Phrase } from '../contract/messages/index.ts';
import type { Recorded } from '../contract/recorded.ts';
import type { Addition, Gap } from '../contract/results.ts';
import type { ScheduleEntry } from '../contract/schedule.ts';
import { claimsClockSkew, type Manifest } from '../contract/submission.ts';
import { unknownVerdict, type Verdict } from '../contract/verdict.ts';
import { assumptionOf, withoutAssumedRefusals } from '../history/assumedRefusals.ts';
import type { History } from '../history/columns/history.ts';
import { withCodedAnomalies } from '../verdict/codedAnomalies.ts';
import type { CheckOutcome } from '../verdict/runChecks.ts';
import type { RunFacts } from './evidence/scene.ts';

export interface Assumption {
  /** A clause, such as `"409 mismatch" is a refusal of cas`. */
  readonly what: Phrase;
  /** The part of a manifest that would state it. */
  readonly statedBy: JsonObject;
  /** How to state it, if no manifest can. */
  readonly advice?: Phrase;
}

/** `assuming` and `stated` are the outcomes of the same checks, with and without the assumption. */
export function unlessAssumed(
  assuming: CheckOutcome,
  stated: CheckOutcome,
  { what, statedBy, advice }: Assumption,
  manifest: object = {},
): CheckOutcome {
  if (stated.valid === false) return stated;
  const toState = additionsTo(manifest as JsonObject, statedBy, []);
  const gap: Gap = withCoded({
    code: 'assumed',
    owner: 'setup',
    text: message('assumed', { what }),
    toState,
  });
  const lines = joined(
    toState.map(({ place, line }) => message('line-to-add', { place, line })),
    '\n',
  );
  const checkers = new Map(withCodedAnomalies(assuming, { isBrief: true }));
  const doubted = [...checkers].filter(
    ([name, { valid }]) => valid === false && stated.checkers.get(name)?.valid !== false,
  );
  // Stronger guarantees fail along with the first, and need not repeat it.
  for (const [at, [name, verdict]] of doubted.entries())
    checkers.set(
      name,
      at === 0 ? inDoubt(verdict, advice ?? lines) : unknownVerdict(phraseOf(gap, gap.text)),
    );
  const { violated, undecided, verdicts } = assuming.levels;
  const open = violated.filter((level) => !stated.levels.violated.includes(level));
  const levels = {
    ...assuming.levels,
    violated: violated.filter((level) => !open.includes(level)),
    undecided: [...undecided, ...open],
    verdicts: new Map([...verdicts].filter(([level]) => !open.includes(level))),
  };
  // The violated levels need not be among those that decide.
  if (assuming.valid !== false) return { ...assuming, checkers, levels };
  const plan = { ...assuming.plan, gaps: [gap, ...(assuming.plan.gaps ?? [])] };
  return { ...assuming, valid: 'unknown', checkers, levels, plan };
}

function inDoubt(verdict: Verdict, lines: Phrase): Verdict {
  const [first] = verdict.anomalies;
  const proof = first === undefined ? '' : phraseOf(first, first.explanation);
  return withCoded({ ...verdict, valid: 'unknown', reason: message('if-assumed', { proof, lines }) });
}

/** Each line starts at the deepest object that the manifest already has, so that it can be pasted there as it is. */
function additionsTo(existing: JsonObject, wanted: JsonObject, path: readonly string[]): readonly Addition[] {
  return Object.entries(wanted).flatMap(([name, value]) => {
    const present: Json | undefined = existing[name];
    if (isObject(present) && isObject(value)) return additionsTo(present, value, [...path, name]);
    // `"api": NAME` is short for an object with that profile.
    const whole = typeof present === 'string' && isObject(value) ? { profile: present, ...value } : value;
    return [{ place: path.join('.'), line: `"${name}": ${JSON.stringify(whole)}` }];
  });
}

/** Runs `check`, and withholds a violation that needs the history's assumed refusals. */
export function checkStated(
  history: History,
  check: (history: History) => CheckOutcome,
  manifest?: object,
): CheckOutcome {
  const assuming = check(history);
  const violated = [...assuming.checkers.values()].filter(({ valid }) => valid === false);
  if (history.events.assumed === undefined || violated.length === 0) return assuming;
  const stated = { ...check(withoutAssumedRefusals(history)), history };
  const assumption = assumptionOf(history, violated[0]!.anomalies[0]?.ops ?? []);
  const missing = (manifest as Partial<Manifest> | undefined)?.protocol?.probablyMissing;
  const statedBy = missing === undefined ? assumption.statedBy : { protocol: { missing } };
  return unlessAssumed(assuming, stated, { ...assumption, statedBy }, manifest);
}

/** Whether the run skews the clocks of a program that has not claimed to survive that. Only a stored schedule does. */
function hasUnclaimedSkew({ config, defaultFaults }: Pick<RunFacts, 'config' | 'defaultFaults'>): boolean {
  const manifest = config.submission?.manifest;
  const isUnasked = ({ fault, params }: ScheduleEntry): boolean =>
    fault === 'clock' && (params['isAdded'] === true || defaultFaults?.includes(fault) === true);
  return manifest !== undefined && !claimsClockSkew(manifest) && config.schedule.some(isUnasked);
}

export function unlessSkewed(outcome: CheckOutcome, facts: RunFacts): CheckOutcome {
  if (outcome.valid !== false || !hasUnclaimedSkew(facts)) return outcome;
  const levels = { ...outcome.levels, violated: [] };
  const unskewed: CheckOutcome = { ...outcome, valid: 'unknown', checkers: new Map(), levels };
  const assumption = { what: message('assumed-clocks'), statedBy: { survivesClockSkew: true } };
  return unlessAssumed(outcome, unskewed, assumption, facts.config.submission?.manifest);
}

/** A failure inside the cluster is then only a doubt, too. */
export function withoutSkewedFailure(
  recorded: Recorded,
  facts: Pick<RunFacts, 'config' | 'defaultFaults'>,
): Recorded {
  const { failure, warnings = [], defaultFaults = facts.defaultFaults } = recorded;
  if (failure === null || !hasUnclaimedSkew({ config: facts.config, defaultFaults })) return recorded;
  const doubt = message('failure-under-skew', { explanation: phraseOf(failure, failure.explanation) });
  return { ...recorded, failure: null, warnings: [doubt, ...warnings] };
}
