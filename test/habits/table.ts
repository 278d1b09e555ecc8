/**
 * The table of habits: things that ordinary programs do, and that break none of their promises. The store in `store/` has a
 * switch for each, and is correct for every claim that all of its habits fit.
 */

/** The store's way to replicate, each in a file of that name. */
export type Protocol = 'log' | 'quorum' | 'gossip';

/** What a manifest's `model` and `options` promise, and how the store keeps that promise. */
export interface Model {
  readonly model: string;
  readonly options?: Readonly<Record<string, string | number>>;
  readonly protocol: Protocol;
  readonly workloads: readonly string[];
  /** Only the first node may lead. */
  readonly isLeaderFixed?: true;
  /** A read may miss acknowledged writes, even those of its own client. */
  readonly allowsStaleReads?: true;
  /** The further options which say that a write needs all nodes, if the model has any. */
  readonly withAllNodes?: Readonly<Record<string, string | number>>;
}

const ofLog = [
  'register',
  'deletion',
  'append',
  'list-append',
  'rw-register',
  'set',
  'counter',
  'queue',
  'lock',
  'bank',
  'inventory',
  'session',
];
const withAllAcks = { ack: 'all' };

// prettier-ignore
export const models: readonly Model[] = [
  { model: 'raft', protocol: 'log', workloads: ofLog },
  { model: 'raft', options: { reads: 'follower' }, protocol: 'log', workloads: ofLog, allowsStaleReads: true },
  { model: 'leader-follower', protocol: 'log', workloads: ofLog, isLeaderFixed: true, withAllNodes: withAllAcks },
  { model: 'leader-follower', options: { reads: 'any' }, protocol: 'log', workloads: ofLog, isLeaderFixed: true, allowsStaleReads: true, withAllNodes: withAllAcks },
  { model: 'leader-follower', options: { failover: 'highest-log' }, protocol: 'log', workloads: ofLog, withAllNodes: withAllAcks },
  { model: 'quorum', protocol: 'quorum', workloads: ['register', 'session'], withAllNodes: { n: 3, w: 3 } },
  { model: 'quorum', options: { readRepair: 'sync' }, protocol: 'quorum', workloads: ['register', 'session'], withAllNodes: { n: 3, w: 3 } },
  { model: 'causal', protocol: 'gossip', workloads: ['register', 'session'] },
  { model: 'eventual', protocol: 'gossip', workloads: ['register', 'deletion', 'session'], allowsStaleReads: true },
  { model: 'crdt', options: { type: 'pn-counter' }, protocol: 'gossip', workloads: ['counter'], allowsStaleReads: true },
  { model: 'crdt', options: { type: 'or-set' }, protocol: 'gossip', workloads: ['set'], allowsStaleReads: true },
  { model: 'crdt', options: { type: 'lww-register' }, protocol: 'gossip', workloads: ['register'], allowsStaleReads: true },
];

/** All that a manifest claims. */
export interface Claim extends Model {
  /** The worst that its data survives. */
  readonly survives: 'nothing' | 'kills' | 'power loss';
  readonly survivesClockSkew: boolean;
  readonly declaresRefusals: boolean;
}

export interface Habit {
  /** Its switch in the store. */
  readonly name: string;
  readonly does: string;
  /** Whether a program with this habit can keep the claim. Without this, it can keep any. */
  readonly fits?: (claim: Claim) => boolean;
  /** A program has at most one habit of a group. */
  readonly group?: 'wording' | 'routing';
  /** It starts further processes, so the simulator runs Node itself as an executable, which is slow. */
  readonly startsProcesses?: true;
}

const hasLeader = ({ protocol }: Claim): boolean => protocol === 'log';
const hasFiles = ({ survives }: Claim): boolean => survives !== 'nothing';

// prettier-ignore
export const habits: readonly Habit[] = [
  // Turning requests away.
  { name: 'rate-limit', does: 'allows 40 updates a second, in bursts of six, and answers the others with 429' },
  { name: 'brief-aborts', does: 'holds a key until 4 ms after an update, and aborts other updates of it with 409' },
  { name: 'few-requests', does: 'serves three requests at a time, and turns further ones away' },
  { name: 'loads-slowly', does: 'listens at once, but says for 0.7 s after each start that it is loading its data' },
  { name: 'refuses-without-peers', does: 'serves nothing after a second without its leader, or without a majority', fits: hasLeader },

  // Responses.
  { name: 'numbered-errors', does: 'tells errors apart only by a number, as in 409 E1001 and 409 E2003', group: 'wording' },
  { name: 'vague-errors', does: 'answers 200 {"success": false} whatever went wrong', group: 'wording' },
  { name: 'bare-errors', does: 'sends errors without a body: 412 for a false condition, and 500 for all else', group: 'wording' },
  { name: 'envelope', does: 'always answers 200, with a `code` of "success" or "fail" and a `payload`', group: 'wording' },
  { name: 'no-content', does: 'acknowledges an update with an empty 204' },
  { name: 'not-found-text', does: 'answers the read of a missing key with a 404 in plain text' },
  { name: 'text-values', does: 'returns values as strings, and the empty string for a missing key' },
  { name: 'timings', does: 'adds the time that a request took to each response, so that errors differ' },
  { name: 'closes-idle-connections', does: "closes a client's connection after 0.1 s without a request" },

  // Leaders.
  { name: 'forwarding', does: 'passes a request on to the leader, once', fits: hasLeader, group: 'routing' },
  { name: 'redirects', does: 'redirects to the leader, at the address by which it knows it', fits: hasLeader, group: 'routing' },
  { name: 'waits-for-leader', does: 'keeps a request until there is a leader, even if its client has given up', fits: hasLeader },
  { name: 'hides-leader', does: 'has no route that names the leader', fits: hasLeader },
  { name: 'slow-elections', does: 'waits 3 to 6 s before an election, also before the first', fits: hasLeader },

  // Replication.
  { name: 'batched-application', does: 'collects updates, and executes and answers them every 40 ms' },
  { name: 'lagging-application', does: 'shows an update to reads 0.15 s after acknowledging it', fits: (claim) => claim.allowsStaleReads === true },
  { name: 'wall-clock', does: 'orders writes by the wall clock', fits: (claim) => !hasLeader(claim) && !claim.survivesClockSkew },
  { name: 'all-nodes', does: 'acknowledges a write only when all nodes have it', fits: (claim) => claim.withAllNodes !== undefined },
  { name: 'backs-off', does: 'leaves a peer alone for 2 s after a message to it failed' },
  { name: 'checks-by-connecting', does: 'sends nothing to a peer that failed until a connection to it opens, and closes that unused' },
  { name: 'compressed-messages', does: 'compresses the messages between nodes' },
  { name: 'ends-with-connection', does: 'opens a connection for each message to a peer, and marks its end by closing' },

  // Files and processes.
  { name: 'rewrites-its-file', does: 'now and then writes its journal anew, and renames it into place', fits: hasFiles },
  { name: 'saves-at-shutdown', does: 'writes its data only 0.3 s after SIGTERM, so its manifest allows stops but no kills', fits: (claim) => claim.survives === 'kills' },
  { name: 'pid-file', does: 'refuses to start while the process in its pid file is running' },
  { name: 'start-script', does: 'is started by a shell script, as its child', startsProcesses: true },
  { name: 'daemon', does: 'detaches itself from the command that starts it', startsProcesses: true },
  { name: 'titled-daemon', does: 'detaches itself, and overwrites its environment with a process title', startsProcesses: true },
];

/** The store's one wrong switch: it acknowledges every third update without executing it. */
export const mistake = 'drops-updates';
