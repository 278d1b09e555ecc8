/**
 * Adds up the trials that count for and against each item. Items take turns (order.ts), since earlier ones affect later ones.
 *
 * - An item is lost only for what it asks. A violation that is not about it counts against the items that own it (owners.ts).
 * - Once an item has proven the program unavailable, a later test that it did not complete is vacuous and earns nothing.
 *   Otherwise it would be inconclusive, which withholds the points.
 * - A lack of durability is paid for once. Nothing that crashes nodes counts against an item if one of the items in its
 *   `crashesRequire` has failed. Once a program forgets its data, a test that kills nodes costs no other item with directed tests.
 * - An item is blocked if one that it requires has earned nothing.
 * - Otherwise its policy turns what counts into points (itemGrade.ts), unless the state that it needs is missing (stateRules.ts).
 */
import type { GradedTrial, ItemGrade, RubricItem } from '../../contract/grading.ts';
import type { Finding } from './findings.ts';
import { blockedItem, failedPrerequisite, gradeOfItem, isDecided } from './itemGrade.ts';
import { runningOrder } from './order.ts';
import { mayProveOwnership } from './owners.ts';
import { trialNamesOf, type NeededTrial, type Paper, type TrialRecord } from './paper.ts';
import { provesUnavailable } from './reporting.ts';
import { forgetsData, killsNodes } from './restarts.ts';
import { stateFault } from './stateRules.ts';

/** What the items before it mean for an item. */
interface Turn extends Pick<NeededTrial, 'crashes' | 'isUnavailable' | 'isUnlocked'> {
  /** An item that it requires, and that has earned nothing. */
  readonly failedPrerequisite: ItemGrade | undefined;
}

/** Where an item stands after the trials so far. */
export interface Account {
  readonly item: RubricItem;
  readonly turn: Turn;
  /** The names of the trials that it still needs. */
  readonly missing: readonly string[];
  /** The names of its trials that have not run, needed or not. */
  readonly notRun: readonly string[];
  /** Its grade, which means nothing while trials are `missing`. */
  readonly standing: ItemGrade;
  /** Its own trials, and those charged to it. Those of a blocked item are not in `standing`. */
  readonly trials: readonly GradedTrial[];
  /** What its own trials would earn, without prerequisites and without violations from other items. */
  readonly alone: ItemGrade;
  /** The trials that could still change `alone`. An item that is already blocked or lost may have some. */
  readonly missingAlone: readonly string[];
}

/** An account for each item, in the running order. */
export function accountsOf(paper: Paper, findings: readonly Finding[]): readonly Account[] {
  const accounts: Account[] = [];
  for (const item of runningOrder(paper.rubric))
    accounts.push(accountOf(item, turnOf(item, accounts), paper, findings));
  return accounts;
}

function turnOf(item: RubricItem, earlier: readonly Account[]): Turn {
  const { program, requires = [], random } = item;
  const closed = earlier.filter(({ missing }) => missing.length === 0);
  const standings = closed.map(({ standing }) => standing);
  // Only its own trials show that a program is not durable. Another item's violation does not.
  const alone = closed
    .filter((other) => random?.crashesRequire?.includes(other.item.id) && other.missingAlone.length === 0)
    .map((other) => other.alone);
  return {
    failedPrerequisite: failedPrerequisite(item, standings),
    isUnlocked: requires.every((id) =>
      standings.some((other) => other.id === id && other.status === 'passed'),
    ),
    crashes: failedPrerequisite({ ...item, requires: random?.crashesRequire ?? [] }, alone) === undefined,
    isUnavailable: closed.some((other) => other.item.program === program && provesUnavailable(other.alone)),
  };
}

function accountOf(item: RubricItem, turn: Turn, paper: Paper, findings: readonly Finding[]): Account {
  const ran = findings.filter(({ source, record }) => source === item && isOwnTrial(record, item, turn));
  const own = withoutBrokenAfterLoss(item, ran);
  const entries = own.map((finding) => entryOf(finding, turn));
  const charges = chargesAgainst(item, turn, findings, entries);
  // A trial may have run on several runtimes. All are listed, but only the last counts.
  const ownRuns = own.flatMap(({ record }, at) => [...record.runs.slice(0, -1), entries[at]!]);
  const trials = [...ownRuns, ...charges];
  const counted = [...entries, ...charges];

  const names = trialNamesOf(paper, item.id);
  const plannedCount = names.length + charges.length;
  const notRun = names.filter((name) => !ran.some(({ record }) => record.name === name));
  const missing = isDecided(item, counted, plannedCount)
    ? notRun.filter((name) => mayProveOwnership(item, name, findings))
    : notRun;
  const missingAlone = isDecided(item, entries, names.length) ? [] : notRun;

  const plan = paper.plans.get(item.id)!;
  const gradeWithoutTrials = 'status' in plan ? plan : undefined;
  const alone = gradeWithoutTrials ?? gradeOfItem(item, entries, names.length);
  const account = { item, turn, missing, notRun, trials, alone, missingAlone };

  if (gradeWithoutTrials?.status === 'broken') return { ...account, standing: gradeWithoutTrials };
  if (turn.failedPrerequisite !== undefined)
    return { ...account, missing: [], standing: blockedItem(item, turn.failedPrerequisite) };
  if (gradeWithoutTrials !== undefined && charges.length === 0)
    return { ...account, standing: gradeWithoutTrials };
  const earned = gradeOfItem(item, counted, plannedCount);
  const fault = earned.points > 0 ? stateFault(paper.rubric, item, ownRuns) : undefined;
  return { ...account, standing: { ...earned, ...fault, trials } };
}

/** Whether the record counts among the item's own trials. A random run does only if it crashed nodes as the item now demands. */
function isOwnTrial(
  { name, isMeasurement, crashes }: TrialRecord,
  { tests = [] }: RubricItem,
  turn: Turn,
): boolean {
  return !isMeasurement && (tests.includes(name) || crashes === turn.crashes);
}

/** A test that runs after a violation has lost the item must not replace that reason by "the program does not run". */
function withoutBrokenAfterLoss({ policy = 'all' }: RubricItem, own: readonly Finding[]): readonly Finding[] {
  const lostAt = own.findIndex(({ trial, isExcused }) => trial.outcome === 'violated' && !isExcused);
  if (policy !== 'all' || lostAt === -1) return own;
  return own.filter(({ trial }, at) => at < lostAt || trial.outcome !== 'broken');
}

/** The trial as its own item lists it, with an outcome that is about that item's property alone. */
function entryOf(finding: Finding, { isUnavailable }: Turn): GradedTrial {
  const { trial } = finding;
  if (finding.isExcused) {
    const { why: _, advice: __, evidence: ___, brokenPromise: ____, ...facts } = trial;
    return { ...facts, outcome: 'held' };
  }
  if (isUnavailable && trial.isUnavailable === true && trial.outcome === 'undecided') {
    const { isSetAside: _, cause: __, ...facts } = trial;
    return { ...facts, outcome: 'vacuous' };
  }
  return trial;
}

/**
 * The violations that ran under other items and count against this one. One from the run that measures the program's pace is left
 * out if another violation has refuted the item.
 */
function chargesAgainst(
  item: RubricItem,
  turn: Turn,
  findings: readonly Finding[],
  entries: readonly GradedTrial[],
): readonly GradedTrial[] {
  const countsKills = paysForKills(item, turn, findings);
  const owned = findings.filter(
    ({ trial, owners }) => owners.includes(item) && (countsKills || !killsNodes(trial)),
  );
  const ofTests = owned.filter(({ record }) => !record.isMeasurement);
  const isRefuted = ofTests.length > 0 || entries.some(({ outcome }) => outcome === 'violated');
  return (isRefuted ? ofTests : owned).map(({ trial }) => ({ ...trial, isCharged: true }));
}

/** Whether a violation in another item's test that kills nodes can cost this item. It cannot if the program is not durable. */
export function paysForKills(item: RubricItem, { crashes }: Turn, findings: readonly Finding[]): boolean {
  return item.random === undefined ? !forgetsData(item.program, findings) : crashes;
}
