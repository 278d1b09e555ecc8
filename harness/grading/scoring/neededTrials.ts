/**
 * The directed tests and random runs that a marking still needs. A trial is needed as long as it can change the points of any item,
 * prove who owns a violation, or decide whether another item's random runs crash nodes.
 */
import { needsPace } from '../trials/plan.ts';
import { paysForKills, type Account } from './accounts.ts';
import type { Finding } from './findings.ts';
import { mayCharge } from './owners.ts';
import type { NeededTrial, Paper } from './paper.ts';
import { killsNodes } from './restarts.ts';

/** The trials that their own items wait for. `accounts` are in the running order. */
export function trialsOfOpenItems(
  accounts: readonly Account[],
  paper: Paper,
  findings: readonly Finding[],
): readonly NeededTrial[] {
  return neededBy(withTrialsOfDurability(accounts), paper, findings);
}

/**
 * Even an item that can earn nothing takes its trials, if they decide whether an item that is not blocked crashes nodes. The mark
 * would be the same without them (durability.ts), but the report would not say that the program forgets its data.
 */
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

/** The tests of lost and blocked items that could cost another item. Without them, one loss would hide a greater one. */
export function testsOfLostItems(
  accounts: readonly Account[],
  paper: Paper,
  findings: readonly Finding[],
): readonly NeededTrial[] {
  const atStake = accounts.filter(({ standing }) => standing.points > 0 || standing.status === 'withheld');
  const lost = accounts.filter(({ standing }) => !['passed', 'broken'].includes(standing.status));
  const reopened = lost.map((account) => {
    const mayCost = (name: string, { item, turn }: Account): boolean =>
      mayCharge(name, account.item, item, paper.rubric) &&
      (!killsNodes({ name }) || paysForKills(item, turn, findings));
    const missing = account.notRun.filter((name) => atStake.some((other) => mayCost(name, other)));
    return { ...account, missing };
  });
  return neededBy(reopened, paper, findings).map((trial) => ({ ...trial, isItemLost: true }));
}

/**
 * The accounts' missing trials, in order. Some need the program's pace, which is how long it takes to recover from a fault.
 * It is measured just before the first of them.
 */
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
