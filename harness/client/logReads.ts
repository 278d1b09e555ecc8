/**
 * Reads of the `escribir` profile, for a storage node that has a log file instead of a read route. Every read is still sent
 * to `/leer`, so a node that is down or frozen serves none. The log only takes the place of a response that lacks the value,
 * or of any response to a read that is `isOfLog`.
 */
import { nodeId, type NodeId } from '../base/ids.ts';
import { fieldsOf, type Json } from '../base/json.ts';
import { orElse } from '../base/orElse.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { WireRequest } from '../contract/wire.ts';
import { successStatuses } from './outcome.ts';

const readPrefix = '/leer/';
const leader = nodeId(1);
const noRouteStatuses: ReadonlySet<number> = new Set([404, 405, 501]);
const notLeaderStatuses: ReadonlySet<number> = new Set([403, 421]);

/** Sends the client to the leader. A report may quote it, so it says that it is not the program's. */
const redirection: WireOutcome = {
  kind: 'answer',
  status: 403,
  body: { error: "(from Ordeal, not from the node) this test reads only the leader's log", leader },
};

interface Read extends WireRequest {
  readonly node: NodeId;
  readonly key: string;
  /** A write of the key had succeeded when the read was sent. */
  readonly isAcknowledged: boolean;
}

/** Follows the requests of one run. */
export class LogReads {
  private readonly logOf: (node: NodeId) => string;
  private readonly followersServe: boolean;
  private readonly acknowledgedKeys = new Set<string>();
  /** A log has shown an acknowledged write. Until then it may have another name or format, and its gaps prove nothing. */
  private hasLog = false;
  /** `/leer` has succeeded, so its 404 means that the key is missing. */
  private hasRoute = false;

  /** `logOf` is empty for a node without a log. Unless `followersServe`, clients read only the first node's log. */
  constructor(logOf: (node: NodeId) => string, followersServe: boolean) {
    this.logOf = logOf;
    this.followersServe = followersServe;
  }

  /** Call it as a request is sent. The result turns the request's outcome into the one to record. */
  onRequest(node: NodeId, request: WireRequest): (outcome: WireOutcome) => WireOutcome {
    const { path, body } = request;
    if (path === '/escribir') return (outcome) => this.afterWrite(node, Object.keys(fieldsOf(body)), outcome);
    if (!path.startsWith(readPrefix)) return (outcome) => outcome;
    const key = decodeURIComponent(path.slice(readPrefix.length));
    const isAcknowledged = this.acknowledgedKeys.has(key);
    return (outcome) => {
      const amended = this.afterRead({ ...request, node, key, isAcknowledged }, outcome);
      return amended.kind === 'answer' && isAcknowledged ? { ...amended, logOf: this.logOf } : amended;
    };
  }

  private afterWrite(node: NodeId, keys: readonly string[], outcome: WireOutcome): WireOutcome {
    if (outcome.kind !== 'answer' || !successStatuses.has(outcome.status)) return outcome;
    for (const key of keys) {
      this.acknowledgedKeys.add(key);
      this.hasLog ||= lastValueIn(this.logOf(node), key) !== undefined;
    }
    return outcome;
  }

  private afterRead(read: Read, outcome: WireOutcome): WireOutcome {
    const { node, key, isAcknowledged, isOfOwnCopy, isOfLog } = read;
    if (outcome.kind !== 'answer') return outcome;
    this.hasRoute ||= successStatuses.has(outcome.status);
    const logged = isOfLog === true && isAcknowledged ? lastValueIn(this.logOf(node), key) : undefined;
    if (logged !== undefined) return { kind: 'answer', status: 200, body: { valor: logged } };
    const mayLackRoute = !this.hasRoute && noRouteStatuses.has(outcome.status);
    const readsAnyLog = this.followersServe || (isOfOwnCopy === true && this.logsLikeLeader(node, key));
    const isRefused = readsAnyLog && notLeaderStatuses.has(outcome.status);
    if (!this.hasLog || !(mayLackRoute || isRefused)) return outcome;
    if (!readsAnyLog && node !== leader) return redirection;
    // A route that has not succeeded yet may be hiding a first write that is logged, but not confirmed.
    const valor = isAcknowledged ? lastValueIn(this.logOf(node), key) : undefined;
    if (valor === undefined) return { kind: 'answer', status: 404, body: { error: 'key not found' } };
    return { kind: 'answer', status: 200, body: { valor } };
  }

  /**
   * Whether the node's log would show the key. A follower may log in another format or not at all, and a snapshot may have
   * replaced the line.
   */
  private logsLikeLeader(node: NodeId, key: string): boolean {
    if (lastValueIn(this.logOf(leader), key) === undefined) return false;
    const log = this.logOf(node);
    return [...this.acknowledgedKeys].some((one) => lastValueIn(log, one) !== undefined);
  }
}

/** A log has one JSON object on each line. Other lines, such as one that a crash cut short, are skipped. */
function lastValueIn(log: string, key: string): Json | undefined {
  const quoted = JSON.stringify(key);
  for (const line of log.split('\n').reverse()) {
    if (!line.includes(quoted)) continue;
    const entry = fieldsOf(orElse(() => JSON.parse(line) as Json, null));
    if (Object.hasOwn(entry, key)) return entry[key];
  }
  return undefined;
}
