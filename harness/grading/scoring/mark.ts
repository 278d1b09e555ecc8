/**
 * The marker: a pure function from a rubric and the trials so far to the grades, or to the trials that they still need.
 * It keeps nothing between calls, and the order of the trials does not matter. These are the rules of marking.
 *
 * 1. An item is lost only for what it asks: a trial counts for it if the test's own level and expectations held.
 * 2. Anything else counts against the items that own it, or against none. Only a broken invariant without an owner counts where
 *    it broke (owners.ts).
 * 3. Once an item has proven the program unavailable, a later test that it did not complete is vacuous, not in doubt.
 * 4. A lack of durability is paid for once: nothing that crashes nodes counts against an item whose `crashesRequire` failed, and
 *    once a program forgets its data, a test that kills nodes costs no other item with directed tests.
 * 5. An item is blocked if one that it requires has earned nothing.
 * 6. Otherwise its policy turns what counts into points (itemGrade.ts), unless the state that it needs is missing (stateRules.ts).
 * 7. A trial is needed as long as it can change the points of any item, prove who owns a violation, or decide rule 4 for another item.
 * 8. What a program lost is withheld if one of those trials has a doubt about the machine. What it earned stands.
 * 9. Each mistake is reported once, and no violation goes unreported (reporting.ts). That changes no points.
 * 10. A search checks the promises of the items that have earned points, and charges the most costly that breaks (promises.ts).
 * 11. A failed test that explains other failures gives back no more points than it costs (proofs.ts).
 * 12. Failures that rule 4 would excuse cost no more than a lack of durability (durability.ts).
 *
 * Together they keep a law: one more failed trial or broken promise never raises the mark.
 */
import type { Doubt, GradedTrial, ItemGrade, Rubric, RubricItem } from '../../contract/grading.ts';
import { needsPace } from '../trials/plan.ts';
import { withLimitedCostOfRestarts } from './durability.ts';
import {
  blockedItem,
  doubtIn,
  failedPrerequisite,
  gradeOfItem,
  isDecided,
  withheldItem,
} from './itemGrade.ts';
import { runningOrder } from './order.ts';
import { findingsOf, forgetsData, killsNodes, mayCharge, mayProveOwnership, type Finding } from './owners.ts';
import { trialNamesOf, type Marking, type NeededTrial, type Paper, type TrialRecord } from './paper.ts';
import { withSearches } from './promises.ts';
import { withoutGainsFromProofs } from './proofs.ts';
import { blockersIn, isPaidFor, obscuredItem, provesUnavailable } from './reporting.ts';
import { stateFault } from './stateRules.ts';

/** What the items before it mean for an item. */
interface Turn extends Pick<NeededTrial, 'crashes' | 'isUnavailable' | 'isUnlocked'> {
  /** An item that it requires, and that has earned nothing. */
  readonly failedPrerequisite: ItemGrade | undefined;
}

/** Where an item stands by rules 1 to 7. */
interface Account {
  readonly item: RubricItem;
  readonly turn: Turn;
  /** The names of the trials that it still needs. Until there are none, the grades below mean nothing. */
  readonly missing: readonly string[];
  /** The names of its trials that have not run, needed or not. */
  readonly notRun: readonly string[];
  readonly standing: ItemGrade;
  /** Its own trials, and those charged to it. Those of a blocked item are not in `standing`. */
  readonly trials: readonly GradedTrial[];
  /** What its own trials alone would earn. */
  readonly alone: ItemGrade;
  /** The trials that could still change `alone`. An item that is already blocked or lost may have some. */
  readonly missingAlone: readonly string[];
}

/** `records` are those of one submission. Every one that the paper plans counts, needed or not. */
export function mark(paper: Paper, records: readonly TrialRecord[]): Marking {
  const marking = markAllTrials(paper, records, { shrinks: true });
  if ('needed' in marking) return marking;
  return withLimitedCostOfRestarts(paper, records, marking.grades, (supposed) =>
    markAllTrials(paper, supposed, { shrinks: false }),
  );
}

/** Rules 1 to 11. */
function markAllTrials(
  paper: Paper,
  records: readonly TrialRecord[],
  options: { readonly shrinks: boolean },
): Marking {
  const tested = markTests(paper, records);
  if ('needed' in tested) return tested;
  const searched = withSearches(paper, records, tested.grades, options);
  if ('needed' in searched) return searched;
  return withoutGainsFromProofs(paper, records, searched.grades, (supposed) => markTests(paper, supposed));
}

/** Marks the directed tests and the random runs: rules 1 to 9. With `skipsLostItems`, the losses are certain but may not be all. */
export function markTests(
  paper: Paper,
  records: readonly TrialRecord[],
  { skipsLostItems = false } = {},
): Marking {
  const findings = findingsOf(paper, records);
  const accounts: Account[] = [];
  for (const item of runningOrder(paper.rubric))
    accounts.push(accountOf(item, turnOf(item, accounts), paper, findings));
  const needed = neededBy(withTrialsOfDurability(accounts), paper, findings);
  if (needed.length > 0) return { needed };
  const { rubric } = paper;
  // These come last, since the items that they could cost may be lost by then.
  const forOthers = neededBy(withTestsForOthers(accounts, rubric, findings), paper, findings);
  if (forOthers.length > 0 && !skipsLostItems)
    return { needed: forOthers.map((trial) => ({ ...trial, isItemLost: true })) };
  const listed = rubric.items.map((item) => accounts.find((account) => account.item === item)!);
  return { grades: listed.map((account) => gradeOf(account, listed, rubric, findings)) };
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
  const plan = paper.plans.get(item.id)!;
  const names = trialNamesOf(paper, item.id);
  const ran = findings.filter(({ source, record }) => source === item && isOwnTrial(record, item, turn));
  const own = withoutBrokenAfterLoss(item, ran);
  const entries = own.map((finding) => entryOf(finding, turn));
  const charges = chargesAgainst(item, turn, findings, entries);
  const runs = own.flatMap(({ record }, at) => [...record.runs.slice(0, -1), entries[at]!]);
  const counted = [...entries, ...charges];
  const planned = names.length + charges.length;

  const isOpen = !isDecided(item, counted, planned);
  const notRun = names.filter((name) => !ran.some(({ record }) => record.name === name));
  const missing = notRun.filter((name) => isOpen || mayProveOwnership(item, name, findings));
  const missingAlone = isDecided(item, entries, names.length) ? [] : notRun;
  const settled = 'status' in plan ? plan : undefined;
  const alone = settled ?? gradeOfItem(item, entries, names.length);
  const trials = [...runs, ...charges];
  const account = { item, turn, missing, notRun, trials, alone, missingAlone };

  if (settled?.status === 'broken') return { ...account, standing: settled };
  if (turn.failedPrerequisite !== undefined)
    return { ...account, missing: [], standing: blockedItem(item, turn.failedPrerequisite) };
  if (settled !== undefined && charges.length === 0) return { ...account, standing: settled };
  const earned = gradeOfItem(item, counted, planned);
  const fault = earned.points > 0 ? stateFault(paper.rubric, item, runs) : undefined;
  return { ...account, standing: { ...earned, ...fault, trials } };
}

/** A test that runs after a violation has lost the item must not replace that reason by "the program does not run". */
function withoutBrokenAfterLoss({ policy = 'all' }: RubricItem, own: readonly Finding[]): readonly Finding[] {
  const lostAt = own.findIndex(({ trial, isExcused }) => trial.outcome === 'violated' && !isExcused);
  if (policy !== 'all' || lostAt === -1) return own;
  return own.filter(({ trial }, at) => at < lostAt || trial.outcome !== 'broken');
}

/** Even an item that can earn nothing takes its trials, if they decide whether an item that is not blocked crashes nodes. */
function withTrialsOfDurability(accounts: readonly Account[]): readonly Account[] {
  const deciding = accounts
    .filter(({ turn }) => turn.failedPrerequisite === undefined)
    .flatMap(({ item }) => item.random?.crashesRequire ?? []);
  return accounts.map((account) =>
    account.missing.length === 0 && deciding.includes(account.item.id)
      ? { ...account, missing: account.missingAlone }
      : account,
  );
}

/** A lost or blocked item still takes the tests that could cost another item. Otherwise its loss would hide a greater one. */
function withTestsForOthers(
  accounts: readonly Account[],
  rubric: Rubric,
  findings: readonly Finding[],
): readonly Account[] {
  const atStake = accounts.filter(({ standing }) => standing.points > 0 || standing.status === 'withheld');
  const lost = accounts.filter(({ standing }) => !['passed', 'broken'].includes(standing.status));
  return lost.map((account) => {
    const mayCost = (name: string, { item, turn }: Account): boolean =>
      mayCharge(name, account.item, item, rubric) &&
      (!killsNodes({ name }) || paysForKills(item, turn, findings));
    const missing = account.notRun.filter((name) => atStake.some((other) => mayCost(name, other)));
    return { ...account, missing };
  });
}

/** Whether a violation in another item's test that kills nodes can cost this item (rule 4). */
function paysForKills(item: RubricItem, { crashes }: Turn, findings: readonly Finding[]): boolean {
  return item.random === undefined ? !forgetsData(item.program, findings) : crashes;
}

/**
 * The violations that ran under other items and count against this one (rules 2 and 4). The measurement of the pace adds nothing to an
 * item that another violation has refuted.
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

/** Whether the record counts among the item's own trials. A random run does only if it crashed nodes as the item now demands. */
function isOwnTrial(
  { name, isMeasurement, crashes }: TrialRecord,
  { tests = [] }: RubricItem,
  turn: Turn,
): boolean {
  return !isMeasurement && (tests.includes(name) || crashes === turn.crashes);
}

/** The entry of a trial under its own item, by rules 1 and 3. Its outcome is about that item's property. */
function entryOf(finding: Finding, { isUnavailable }: Turn): GradedTrial {
  const { trial } = finding;
  if (finding.isExcused) {
    const { why: _, advice: __, evidence: ___, ...facts } = trial;
    return { ...facts, outcome: 'held' };
  }
  if (isUnavailable && trial.isUnavailable === true && trial.outcome === 'undecided') {
    const { isSetAside: _, cause: __, ...facts } = trial;
    return { ...facts, outcome: 'vacuous' };
  }
  return trial;
}

/** The missing trials, in the items' running order. A program's pace is measured just before the first trial that needs it. */
function neededBy(
  accounts: readonly Account[],
  { rubric, paceTests }: Paper,
  findings: readonly Finding[],
): readonly NeededTrial[] {
  const measured = findings.filter(({ record }) => record.isMeasurement).map(({ source }) => source);
  let unmeasured = rubric.items.filter((item) => paceTests.has(item.id) && !measured.includes(item));
  const needed: NeededTrial[] = [];
  for (const { item, turn, missing } of accounts.filter((account) => account.missing.length > 0)) {
    const { crashes, isUnlocked, isUnavailable } = turn;
    const source = needsPace(item) ? unmeasured.find(({ program }) => program === item.program) : undefined;
    if (source !== undefined) {
      const name = paceTests.get(source.id)!;
      needed.push({ item: source.id, name, isMeasurement: true, crashes: true, isUnlocked, isUnavailable });
      unmeasured = unmeasured.filter((other) => other !== source);
    }
    for (const name of missing)
      needed.push({ item: item.id, name, isMeasurement: false, crashes, isUnlocked, isUnavailable });
  }
  return needed;
}

/** An item's standing, withheld if in doubt and blocked if another explains it (rules 8 and 9). `accounts` are in the rubric's order. */
function gradeOf(
  account: Account,
  accounts: readonly Account[],
  rubric: Rubric,
  findings: readonly Finding[],
): ItemGrade {
  const { item, standing } = account;
  const ofProgram = accounts.filter((other) => other.item.program === item.program);
  const standings = ofProgram.map((other) => other.standing);
  // A blocked item pays for none of the violations in its trials.
  const isUnpaid = ({ trial }: Finding): boolean =>
    standing.status === 'blocked' && trial.outcome === 'violated';
  const uncharged = findings
    .filter((finding) => finding.source === item && (isBesideItem(finding) || isUnpaid(finding)))
    .map(({ trial }) => trial)
    .filter((trial) => !isPaidFor(trial, standings, rubric));
  const evidence = { trials: standing.trials, ...(uncharged.length > 0 && { uncharged }) };

  const doubt = doubtAbout(account, accounts, rubric);
  if (doubt !== undefined) return { ...withheldItem(item, doubt.why, doubt.cause), ...evidence };
  const blocker = blockersIn(standings).get(standing);
  return { ...(blocker === undefined ? standing : obscuredItem(item, standing, blocker)), ...evidence };
}

/** Whether the trial has found a mistake that the item under which it ran is not about. */
function isBesideItem({ record, trial, owners, isExcused }: Finding): boolean {
  return record.isMeasurement ? trial.outcome === 'violated' : isExcused || owners.length > 0;
}

/** The toolchain or the sandbox can cause any failure, even a wrong response, and may show itself in only one of them. */
function doubtAbout(
  { item, standing }: Account,
  accounts: readonly Account[],
  rubric: Rubric,
): Doubt | undefined {
  if (standing.status === 'passed') return undefined;
  if (standing.trials.length === 0) {
    // An item that was lost without a trial owes nothing to the machine, unless the item that blocks it does.
    const blocker = accounts.find((other) => other.item.id === standing.blockedBy);
    return blocker && doubtAbout(blocker, accounts, rubric);
  }
  const failures = accounts
    .filter((other) => other.item.program === item.program && other.standing.status !== 'passed')
    .flatMap((other) => (other.standing.status === 'blocked' ? other.trials : other.standing.trials));
  return doubtIn(failures, rubric);
}
