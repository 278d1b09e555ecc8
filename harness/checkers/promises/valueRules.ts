/** The rules about what a successful request returns. All but `clocks` judge reads. */
import { message, type Phrase } from '../../contract/messages/index.ts';
import { clockFault } from '../clockOrder.ts';
import { deadlineOf, sumOf, type Breach, type Facts, type Rule } from './facts.ts';
import { hasLogged } from './logRule.ts';
import { requestPhrase, shownValue } from './phrases.ts';
import type { Request } from './record.ts';

export const written: Rule = (read, _, facts) => {
  const value = shownValue(read);
  if (facts.data !== 'counter') {
    const isKnown = read.value === null || facts.writeOf(read) !== undefined;
    return isKnown ? undefined : { what: message('promise.unwritten', { value }) };
  }
  const others = facts.updatesOf(read).filter(({ start }) => start <= read.end);
  const sum = sumOf(others);
  return Number(read.value) > sum ? { what: message('promise.too-high', { value, sum }), others } : undefined;
};

export const ownWrites: Rule = (read, _, facts) => {
  if (mayLag(read, facts)) return undefined;
  const due = facts.updatesBefore(read).filter(({ node }) => node === read.node);
  return outdated(read, due, message('promise.at-same-node'), facts);
};

export const fresh: Rule = (read, _, facts) => {
  const meets = (write: Request): boolean =>
    facts.quorumOf(write) + facts.quorumOf(read) > facts.members.length;
  return outdated(read, facts.updatesBefore(read).filter(meets), message('promise.quorums-meet'), facts);
};

export const monotonic: Rule = (read, _, facts) => {
  const node = facts.copyShownBy(read);
  if (node === undefined || mayLag(read, facts)) return undefined;
  const isNewer = (earlier: Request): boolean => {
    if (facts.data === 'counter') return Number(earlier.value) > Number(read.value);
    const write = facts.writeOf(earlier);
    // A write that was not acknowledged may be undone.
    return write?.isOk === true && write.end <= read.start && facts.missedBy(read, [write]).length > 0;
  };
  const newer = facts
    .earlierReads(read)
    .findLast((each) => each.end <= read.start && facts.copyShownBy(each) === node && isNewer(each));
  if (newer === undefined) return undefined;
  const what = message('promise.went-back', { value: shownValue(read), earlier: shownValue(newer), node });
  return { what, others: [newer] };
};

/** With `seconds`, a node need show its copy only once it has been connected for that long. */
export const stored: Rule = (read, { nodes, seconds }, facts) => {
  for (const write of facts.updatesBefore(read)) {
    const lacks = (each: Request): boolean => {
      if (each.start < write.end || facts.missedBy(each, [write]).length === 0) return false;
      if (facts.copyShownBy(each) === undefined || hasLogged(each, write, facts)) return false;
      if (seconds === undefined) return !mayLag(each, facts);
      return deadlineOf(each, facts.members, write.end, seconds, facts) !== undefined;
    };
    if (!lacks(read)) continue;
    const reads = [...facts.earlierReads(read).filter(lacks), read];
    const byNode = new Map(reads.map((each) => [facts.copyShownBy(each)!, each]));
    const needed = nodes ?? facts.quorumOf(write);
    if (facts.members.length - byNode.size >= needed) continue;
    const why = message('promise.too-few-copies', { nodes: [...byNode.keys()].sort().join(', ') });
    return { ...outdated(read, [write], why, facts)!, others: [write, ...byNode.values()] };
  }
  return undefined;
};

export const delivered: Rule = (read, { seconds = Infinity }, facts) => {
  const node = facts.copyShownBy(read);
  const deadlineFor = (update: Request): number | undefined => {
    const group = node === undefined || facts.isAtProxy(update) ? facts.members : [update.node, node];
    return deadlineOf(read, group, update.end, seconds, facts);
  };
  const due = facts.updatesBefore(read).filter((update) => deadlineFor(update) !== undefined);
  const breach = outdated(read, due, message('promise.had-time', { node: node ?? null, seconds }), facts);
  return (
    breach && { ...breach, atMs: Math.max(...facts.missedBy(read, due).map((each) => deadlineFor(each)!)) }
  );
};

export const repaired: Rule = (read, { seconds = Infinity }, facts) => {
  const node = facts.copyShownBy(read);
  if (node === undefined) return undefined;
  const repairing = facts.earlierReads(read).find((earlier) => {
    const write = facts.writeOf(earlier);
    if (write === undefined || facts.missedBy(read, [write]).length === 0) return false;
    const span = { start: earlier.start, end: earlier.end + 1000 * seconds };
    if (span.end > read.start || !facts.faults.areConnected([earlier.node, node], span)) return false;
    // A peer has certainly responded only if the read could not do without it.
    const reached = facts.faults.withinReach(earlier.node, earlier);
    return node === earlier.node || reached.length === facts.quorumOf(earlier);
  });
  if (repairing === undefined) return undefined;
  const values = { value: shownValue(read), newer: shownValue(repairing) };
  const what = message('promise.not-repaired', { ...values, read: requestPhrase(repairing), node, seconds });
  return { what, others: [repairing] };
};

export const agreed: Rule = (read, { seconds = Infinity }, facts) => {
  const differing = facts.earlierReads(read).find((other) => {
    if (other.value === read.value) return false;
    const updates = facts.updatesOf(read).filter(({ start }) => start <= Math.max(read.end, other.end));
    const lastMs = Math.max(0, ...updates.map(({ end }) => end));
    // A missing value is a matter for `delivered`, and a refused write may stay at some nodes only.
    return [read, other].every(
      (each) =>
        (facts.data === 'counter' || facts.writeOf(each)?.isOk === true) &&
        deadlineOf(each, facts.members, lastMs, seconds, facts) !== undefined,
    );
  });
  if (differing === undefined) return undefined;
  const values = { value: shownValue(read), other: shownValue(differing) };
  const what = message('promise.differs', { ...values, read: requestPhrase(differing), seconds });
  return { what, others: [differing] };
};

export const clocks: Rule = (write, _, facts) => {
  for (const other of facts.updatesOf(write)) {
    if (other === write || write.clock === undefined || other.clock === undefined) continue;
    const pair = [write.clock, other.clock];
    const fault = clockFault('later', pair);
    if (fault === undefined) continue;
    const parts = { fault, write: requestPhrase(other) };
    if (facts.replacedBy(write).has(other)) return { what: message('promise.clock', parts), others: [other] };
    if (other.node === write.node && JSON.stringify(write.clock) === JSON.stringify(other.clock))
      return { what: message('promise.same-clock', { write: parts.write }), others: [other] };
  }
  return undefined;
};

/** A storage node's read route may hide what it has logged, until it knows that the write is confirmed. */
function mayLag({ isOfLog }: Request, { data }: Facts): boolean {
  return data === 'log' && isOfLog !== true;
}

/** `why` is the reason for which the read had to reflect the updates. */
function outdated(read: Request, due: readonly Request[], why: Phrase, facts: Facts): Breach | undefined {
  const missed = facts.missedBy(read, due);
  if (missed.length === 0) return undefined;
  const value = shownValue(read);
  if (facts.data === 'counter')
    return { what: message('promise.too-low', { value, sum: sumOf(missed), why }), others: missed };
  const shown = facts.writeOf(read);
  return {
    what: message('promise.outdated', { value, write: requestPhrase(missed[0]!), why }),
    others: shown === undefined ? missed : [shown, ...missed],
  };
}
