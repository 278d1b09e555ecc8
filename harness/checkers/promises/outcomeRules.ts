/** The rules about whether a request is answered, served or refused. */
import { message } from '../../contract/messages/index.ts';
import { describeEnd } from '../expectations.ts';
import type { Facts, Rule } from './facts.ts';
import type { Request, Span } from './record.ts';

/** A client that pauses for longer between two attempts has not kept trying. */
export const retryGapMaxMs = 1000;

export const answered: Rule = (request, { seconds = Infinity }, { faults }) => {
  const limitMs = 1000 * seconds;
  if (request.end - request.start <= limitMs) return undefined;
  // A node that was frozen may still be busy with the requests of clients that have given up.
  const span = { start: Math.max(0, request.start - limitMs), end: request.start + limitMs };
  if (!faults.areConnected([request.node], span)) return undefined;
  return { what: message('promise.unanswered', { seconds }) };
};

/** `seconds` is the time that a program has to notice that a peer is back. */
export const served: Rule = (request, { nodes, seconds = 0 }, facts) => {
  if (!facts.hasFailed(request)) return undefined;
  // A write may first ask a read quorum for the newest timestamp.
  const needed = nodes ?? Math.max(facts.quorumOf(request), facts.quorumOf({ ...request, kind: 'read' }));
  const since = facts.isAtProxy(request) ? lastSuccessBefore(request, facts) : request;
  if (since === undefined) return undefined;
  const span = { start: since.start - (needed > 1 ? 1000 * seconds : 0), end: request.end };
  const reached = facts.members.filter((node) => facts.faults.areConnected([request.node, node], span));
  if (reached.length < needed) return undefined;
  if (facts.isAtProxy(request) && !facts.faults.isCalm(reached, span)) return undefined;
  const end = describeEnd(request.operation);
  return { what: message('promise.unserved', { end, needed, nodes: reached.join(', ') }) };
};

/** A proxy may need a few requests to find the right node. A success shows that it has. */
function lastSuccessBefore(request: Request, { requests }: Facts): Request | undefined {
  return requests.findLast(({ kind, isOk, end }) => kind === request.kind && isOk && end <= request.start);
}

export const recovers: Rule = (request, { nodes, seconds = Infinity }, facts) => {
  if (!facts.hasFailed(request)) return undefined;
  const first = failuresUpTo(request, facts).find(({ start }) => start <= request.start - 1000 * seconds);
  if (first === undefined) return undefined;
  const group = undisturbedGroup(request.node, { start: first.start, end: request.end }, facts);
  if (group.length < (nodes ?? facts.quorumOf(request))) return undefined;
  // A new cluster may wait for its first leader, and give its nodes time to start.
  const mayWait = group.length < facts.members.length || first.start < 1000 * seconds;
  if (first.start < facts.servingMs && mayWait) return undefined;
  const end = describeEnd(request.operation);
  return {
    what: message('promise.not-recovered', { end, seconds, nodes: group.join(', ') }),
    others: [first],
  };
};

/** The requests like it that have failed one after another, the latest first. */
function failuresUpTo(request: Request, { requests }: Facts): readonly Request[] {
  const failures = [request];
  for (const earlier of requests.slice(0, requests.indexOf(request)).reverse()) {
    if (earlier.kind !== request.kind || earlier.node !== request.node) continue;
    if (earlier.isOk || failures.at(-1)!.start - earlier.end > retryGapMaxMs) break;
    failures.push(earlier);
  }
  return failures;
}

/**
 * The largest group that was connected to the entrance and to each other, and cut off from all other nodes. A node that only
 * some can hear may depose their leaders for ever.
 */
function undisturbedGroup(entrance: string, span: Span, { members, faults }: Facts): readonly string[] {
  const groups = members.map((node) => members.filter((peer) => faults.areConnected([node, peer], span)));
  const isApart = (one: string, other: string): boolean =>
    faults.isCut(one, other, span) && faults.isCut(other, one, span);
  const undisturbed = groups
    .filter((group) => faults.areConnected([entrance, ...group], span))
    .filter((group) =>
      members.every((node) => group.includes(node) || group.every((one) => isApart(one, node))),
    );
  return undisturbed.sort((one, other) => other.length - one.length)[0] ?? [];
}

export const refused: Rule = (request, { nodes }, facts) => {
  if (!request.isOk) return undefined;
  const needed = nodes ?? facts.quorumOf(request);
  const servers = facts.isAtProxy(request) ? facts.members : [request.node];
  const reached = Math.max(...servers.map((node) => facts.faults.withinReach(node, request).length));
  return reached < needed ? { what: message('promise.not-refused', { needed, reached }) } : undefined;
};
