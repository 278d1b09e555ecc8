/**
 * Marks a submission's directed tests and random runs. It finds the items that each violation counts against (owners.ts), adds up
 * each item (accounts.ts), and asks for the trials that are missing (neededTrials.ts). Once none is, it finishes the grades:
 *
 * - What a program lost is withheld if one of its failures may be the machine's fault. What it earned stands.
 * - Each mistake is reported once, and no violation goes unreported (reporting.ts). That changes no points.
 */
import type { Doubt, GradedTrial, ItemGrade, Rubric } from '../../contract/grading.ts';
import { accountsOf, type Account } from './accounts.ts';
import type { Finding } from './findings.ts';
import { doubtIn, withheldItem } from './itemGrade.ts';
import { testsOfLostItems, trialsOfOpenItems } from './neededTrials.ts';
import { findingsOf } from './owners.ts';
import type { Marking, Paper, TrialRecord } from './paper.ts';
import { accountsFor, blockersIn, isPaidFor, obscuredItem, withProofOfOutage } from './reporting.ts';

/** With `skipsLostItems`, an item takes no further test once it is lost. The losses are then certain, but may not be all. */
export function markTests(
  paper: Paper,
  records: readonly TrialRecord[],
  { skipsLostItems = false } = {},
): Marking {
  const findings = findingsOf(paper, records);
  const accounts = accountsOf(paper, findings);
  const needed = trialsOfOpenItems(accounts, paper, findings);
  if (needed.length > 0) return { needed };

  // These come last, since the items that they could cost may be lost by then.
  const forOthers = skipsLostItems ? [] : testsOfLostItems(accounts, paper, findings);
  if (forOthers.length > 0) return { needed: forOthers };

  const { rubric } = paper;
  const listed = rubric.items.map((item) => accounts.find((account) => account.item === item)!);
  return { grades: listed.map((account) => gradeOf(account, listed, rubric, findings)) };
}

/** An item's standing, withheld if in doubt and blocked if another item explains it. `accounts` are in the rubric's order. */
function gradeOf(
  account: Account,
  accounts: readonly Account[],
  rubric: Rubric,
  findings: readonly Finding[],
): ItemGrade {
  const { item, standing } = account;
  const ofProgram = accounts.filter((other) => other.item.program === item.program);
  const standings = ofProgram.map((other) => other.standing);
  // A blocked item pays for none of the violations in its trials, but another may have paid for their cause.
  const isUnpaid = ({ trial }: Finding): boolean =>
    standing.status === 'blocked' &&
    trial.outcome === 'violated' &&
    !standings.some((other) => accountsFor(other, trial));
  const uncharged = findings
    .filter((finding) => finding.source === item && (isBesideItem(finding) || isUnpaid(finding)))
    .map(({ trial }) => trial)
    .filter((trial) => !isPaidFor(trial, standings, rubric) && !isPriced(trial, standings));
  const evidence = { trials: standing.trials, ...(uncharged.length > 0 && { uncharged }) };

  const doubt = doubtAbout(account, accounts, rubric);
  if (doubt !== undefined) return { ...withheldItem(item, doubt.why, doubt.cause), ...evidence };
  const blocker = blockersIn(standings).get(standing);
  if (blocker !== undefined) return { ...obscuredItem(item, standing, blocker), ...evidence };
  const alone = ofProgram.map((other) => other.alone);
  return { ...withProofOfOutage(standing, alone), ...evidence };
}

/** Whether the trial has broken a promise, which is then reported under the item that made it. */
function isPriced({ brokenPromise }: GradedTrial, standings: readonly ItemGrade[]): boolean {
  return standings.some(({ id, status }) => id === brokenPromise?.item && status !== 'withheld');
}

/** Whether the trial has found a mistake that the item under which it ran is not about. */
function isBesideItem({ record, trial, owners, isExcused }: Finding): boolean {
  return record.isMeasurement ? trial.outcome === 'violated' : isExcused || owners.length > 0;
}

/**
 * A reason to think that the machine caused the item's loss. All of the program's failures are consulted: the toolchain or the
 * sandbox can cause any failure, even a wrong response, and may show itself in only one of them.
 */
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
