/** Signs in the run's configuration: a node that does what its options ask has no bug. */
import type { Cause } from '../causeNames.ts';
import { isReference } from '../context.ts';
import type { Case, Sign } from './case.ts';

type Quorums = Readonly<Record<'n' | 'r' | 'w', number>>;

/** Whether the system is a reference model without a planted bug. */
export function isCorrect({ context: { config } }: Case): boolean {
  return config?.options !== undefined && isReference(config) && config.bug === null;
}

function quorumsOf({ context: { architecture, config } }: Case): Quorums | undefined {
  if (architecture !== 'quorum') return undefined;
  const { n, r, w, level = 'QUORUM', readLevel = level, writeLevel = level } = config?.options ?? {};
  if (typeof n !== 'number' || typeof r !== 'number' || typeof w !== 'number' || [n, r, w].includes(0))
    return undefined;
  // A regional level is more than a size.
  const sizeAt = (chosen: string | number, quorum: number): number | undefined =>
    ({ ONE: 1, QUORUM: quorum, ALL: n })[String(chosen)];
  const [read, write] = [sizeAt(readLevel, r), sizeAt(writeLevel, w)];
  return read === undefined || write === undefined ? undefined : { n, r: read, w: write };
}

function quorumsWhere(holds: (quorums: Quorums, violation: Case) => boolean): Sign<Case> {
  return (violation) => {
    const quorums = quorumsOf(violation);
    return quorums !== undefined && holds(quorums, violation);
  };
}

export function option(name: string, value: string): Sign<Case> {
  return ({ context }) => context.config?.options?.[name] === value;
}

export const isSloppy: Sign<Case> = option('sloppy', 'on');
export const hasSmallQuorums: Sign<Case> = quorumsWhere(({ n, r, w }) => r + w <= n);
export const readsFromMinority: Sign<Case> = quorumsWhere(({ n, r }) => r <= n / 2);
export const writesToMinority: Sign<Case> = quorumsWhere(({ n, w }) => w <= n / 2);
export const waitsForQuorums: Sign<Case> = quorumsWhere((_, violation) => isCorrect(violation));

/** Whether nodes that are no replicas of a key can count towards its quorums. */
export const hasStandIns: Sign<Case> = quorumsWhere(
  ({ n }, violation) => isSloppy(violation) && n < (violation.context.config?.nodes ?? 0),
);

/** Whether a majority may have had the value, and the quorums are small enough to miss it all the same. */
export const mayMissMajority: Sign<Case> = quorumsWhere(
  ({ n, r, w }, { journey }) =>
    r + w <= n && (journey?.missed === undefined || 1 + journey.reached.length > n / 2),
);

/** How many nodes must have a write before it is acknowledged. Undefined if the settings do not say. */
export function copiesNeeded(violation: Case): number | undefined {
  const { architecture, config, membersChangedNs } = violation.context;
  if (config === undefined || membersChangedNs !== undefined) return undefined;
  // With learners, a majority of the voters is enough.
  if (Number(config.options?.['voters']) > 0) return undefined;
  const needsMajority = architecture === 'raft' || option('ack', 'majority')(violation);
  if (needsMajority) return Math.floor(config.nodes / 2) + 1;
  // The steps of a directed test may choose their own levels.
  return config.test === undefined ? quorumsOf(violation)?.w : undefined;
}

/** Whether quorums are regional, or Raft's are not majorities. The rules know neither, and would name a wrong cause. */
export function hasSpecialQuorums({ context: { config } }: Case): boolean {
  if (!isReference(config)) return false;
  const { level, readLevel, writeLevel, commitQuorum } = config?.options ?? {};
  return (
    Number(commitQuorum) > 0 ||
    [level, readLevel, writeLevel].some((one) => /^(LOCAL|EACH)_/.test(String(one)))
  );
}

/** Whether replicas can lose data without a bug. */
export function mayLoseData(violation: Case): boolean {
  const isErased = violation.context.bands.some(({ fault }) => fault === 'rejoin-empty');
  return isErased || option('durable', 'off')(violation);
}

/** Whether a reference model divides the stock among its nodes, so that only a bug in the shares can oversell. */
export function dividesStock(violation: Case): boolean {
  return isReference(violation.context.config) && option('type', 'bounded-counter')(violation);
}

/** Whether the system is a correct reference model, of which this cause cannot be true. */
export function contradictsDesign(cause: Cause, violation: Case): boolean {
  const { config } = violation.context;
  if (config === undefined || !isCorrect(violation)) return false;
  const { model, options } = config;
  const acknowledgesEarly = model !== 'raft' && options['ack'] !== 'majority' && options['ack'] !== 'all';
  const possible: Partial<Record<Cause, boolean>> = {
    'minority-write': acknowledgesEarly,
    'lost-in-failover': acknowledgesEarly,
    'small-quorums': true,
    'sloppy-quorums': true,
    'keeps-siblings': true,
    'local-stock': true,
    'deposed-leader': true,
    'local-read': true,
    'lagging-read': true,
    'missing-dependency': true,
    'wall-clock': true,
    'waits-for-all': true,
    'volatile-state': options['durable'] === 'off',
    'no-retransmission': options['antiEntropyInterval'] === 0,
    'no-write-back': options['readRepair'] !== 'sync',
  };
  return possible[cause] !== true;
}
