/** The fact that narrows a violation down most, for when no rule names its cause. Each is only what the record shows. */
import { message, type Phrase } from '../../harness/contract/messages/index.ts';
import { visible } from '../data/text.ts';
import { isRead, observationOf } from './observations.ts';
import type { Case } from './signs/case.ts';
import { hasTwoWinners, type Diverged } from './signs/diverged.ts';
import { acknowledgedOnReturn, leadersAt } from './signs/leader.ts';
import { hasLeader } from './signs/run.ts';
import type { Observation } from './witness.ts';

export function decidingFactOf(violation: Case): Phrase | undefined {
  const { witness, loss } = violation;
  if (witness.kind === 'diverged' && witness.away === undefined)
    return ofDivergence({ ...violation, witness });
  if (witness.kind !== 'stale' || loss === undefined) return undefined;
  if (!acknowledgedOnReturn({ ...violation, witness, loss })) return undefined;
  return message('fact.writer-was-replaced', { node: nameOf(witness.newer.node) });
}

function ofDivergence(violation: Diverged): Phrase | undefined {
  const { read, other } = violation.witness;
  const [first, second] = leadersAt(read.operation.endNs, violation);
  if (second !== undefined) return message('fact.two-leaders', { one: nameOf(first), other: nameOf(second) });
  if (!hasTwoWinners(violation)) return undefined;
  const nodes = { one: nameOf(read.node), other: nameOf(other.node) };
  const writes = violation.ofKey.filter((each) => each.outcome === 'ok' && !isRead(each)).map(observationOf);
  const keepsOwn = ({ node, value }: Observation): boolean =>
    writes.some((write) => write.node === node && write.value === value);
  // A node that once had the other's value may have passed its write on, as a follower does.
  const reads = violation.ofKey.filter(isRead).map(observationOf);
  const returned = (node: string | undefined, { value }: Observation): boolean =>
    reads.some((each) => each.node === node && each.value === value);
  if (returned(read.node, other) || returned(other.node, read)) return undefined;
  const hasTwoWriters = hasLeader(violation) && keepsOwn(read) && keepsOwn(other);
  return hasTwoWriters ? message('fact.two-writers', nodes) : undefined;
}

function nameOf(node = ''): string {
  return visible(node, 30);
}
