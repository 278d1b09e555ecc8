/** Verdicts in English. */
import { describeOperation, describeRequest, valueInWords } from '../data/describe.ts';
import { listed, plural } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { LostUpdate } from '../messages/lostUpdate.ts';
import type { Clause } from './clauses.ts';
import { isRead, observationOf } from './observations.ts';
import type { Described, FaultSentence, Sentences } from './sentences.ts';
import type { TestStep } from './steps.ts';
import type { Divergence, Observation, StaleRead, WrongSum } from './witness.ts';

/** Guarantees whose name is an adjective, and so reads well after "Not". */
const adjective = /(serializable|linearizable|regular|sequential)$/;

const nodeOf = ({ node }: Observation): string => node ?? 'a node';
const requestOf = ({ operation }: Observation): string => describeRequest(operation.operation);
const returned = (read: Observation): string => `${nodeOf(read)} returned ${valueInWords(read.value)}`;

function staleRead({ read, newer, isElement, order }: StaleRead): string {
  const result = isElement ? `${nodeOf(read)} did not return ${valueInWords(newer.value)}` : returned(read);
  const node = newer.node !== undefined && newer.node === read.node ? 'it' : nodeOf(newer);
  const known = isRead(newer.operation)
    ? `${node} had returned the newer value ${valueInWords(newer.value)}`
    : `${node} had acknowledged ${requestOf(newer)}`;
  switch (order) {
    case 'real-time':
      return `${result} after ${known}`;
    case 'session':
      return `${result} after ${known} to the same client`;
    case 'causal':
      return `${result} after ${known}, which causally precedes the read`;
    case 'final':
      return `${result} in the final read, although ${known}`;
  }
}

function wrongSum({ read, side, bound, earlier, isLocal, isFinal }: WrongSum): string {
  const result = `${returned(read)}${isFinal ? ' in the final read' : ''}`;
  if (earlier)
    return `${result} after it had returned ${valueInWords(earlier.value)}, and the counter only grows`;
  if (side === 'more') return `${result}, but the updates so far allow at most ${bound}`;
  return `${result}, but the updates ${isLocal ? 'it had acknowledged' : 'acknowledged by then'} require at least ${bound}`;
}

function divergence({ read, other, missing }: Divergence): string {
  if (read.node === other.node)
    return `In the final reads, ${nodeOf(read)} kept alternating between ${valueInWords(read.value)} and ${valueInWords(other.value)}`;
  if (missing.length === 0) return `In the final reads, ${returned(read)} and ${returned(other)}`;
  const shown = missing.slice(0, missing.length > 4 ? 3 : 4).map(valueInWords);
  const values = listed(shown.length < missing.length ? [...shown, `${missing.length - 3} more`] : shown);
  return `In the final reads, ${nodeOf(read)} was missing ${values}, which ${nodeOf(other)} returned`;
}

function witness(described: Described): string {
  switch (described.kind) {
    case 'stale':
      return staleRead(described);
    case 'sum':
      return wrongSum(described);
    case 'diverged':
      return divergence(described);
    case 'garbage':
      if (described.rejected)
        return `${returned(described.read)}, although ${nodeOf(described.rejected)} reported that ${requestOf(described.rejected)} had failed`;
      return described.written === undefined
        ? `${returned(described.read)}, which was never written`
        : `${returned(described.read)}, but the value written was ${valueInWords(described.written)}`;
    case 'outcome':
      if (described.seconds !== undefined)
        return `${nodeOf(described.request)} was too slow to complete ${requestOf(described.request)}: it took ${described.seconds.took} s, limit ${described.seconds.limit} s`;
      if (described.expected === 'repair' && described.isErased !== true)
        return `${returned(described.request)} long after it had reconnected, so it never got the write that it missed`;
      if (described.expected === 'repair')
        return `The node that missed the write never got it. To show this, the test erased the data of ${nodeOf(described.request)} and left it only that peer, and ${returned(described.request)}`;
      return described.expected === 'rejection'
        ? `${nodeOf(described.request)} acknowledged ${requestOf(described.request)}, which it should have rejected`
        : `${nodeOf(described.request)} did not complete ${requestOf(described.request)}, although enough nodes were reachable`;
  }
}

function fault({
  node,
  templates: [state, start, restart],
  when,
  gapMs,
  subject,
  isBlamed,
}: FaultSentence): string {
  const read = isBlamed ? 'the read' : `the read of ${valueInWords(subject.value)}`;
  const operation = isRead(subject.operation) ? read : requestOf(subject);
  const gap = gapMs < 1000 ? `${Math.max(1, Math.round(gapMs))} ms` : `${(gapMs / 1000).toFixed(1)} s`;
  if (when === 'after') return `${node} ${start} ${gap} after ${operation}`;
  if (when === 'before') return `${node} ${restart ?? `${state} until`} ${gap} before ${operation}`;
  return isBlamed ? `${node} ${state}` : `${node} ${state} during ${operation}`;
}

function clause(fact: Clause): string {
  const nodes = listed(fact.nodes);
  switch (fact.code) {
    case 'reached':
      return `${requestOf(fact.write)} at ${nodeOf(fact.write)} reached ${fact.nodes.length === 0 ? 'no other node' : nodes}`;
    case 'missed':
      return `it was sent to ${nodes}, but did not arrive before the read`;
    case 'paused':
      return `${nodes} ${fact.nodes.length > 1 ? 'were' : 'was'} paused, and did not handle it before the read`;
    case 'unsent':
      return `no node sent it to ${nodes} before the read`;
    case 'late':
      return `${nodes} received it only during the read`;
    case 'repeated':
      return `${nodes} received it ${fact.count} times`;
    case 'crashed':
      return `${nodes} ${{ 'this-write': 'lost power before syncing it', writes: 'then lost power, and with it unsynced data', none: 'then went down' }[fact.unsynced]}`;
    case 'asked':
      return `the read asked ${nodes}${fact.answered.length === fact.nodes.length ? '' : `, and heard from ${listed(fact.answered) || 'no node'}`}`;
    case 'lagging-service':
      return `the read got an earlier state from ${nodes}, which is allowed, because it is not linearizable`;
  }
}

function lostUpdate({ key, lost, by }: LostUpdate): string {
  const [one, other] = [lost, by].map((operation) => nodeOf(observationOf(operation)));
  const name = typeof key === 'string' ? visible(key, 40) : visibleJson(key, 40);
  return `${other} read ${name}, then ${one} updated it, then ${other} overwrote that update. The addition at ${one} was lost`;
}

function step(each: TestStep): string {
  if (each.kind === 'omitted') return plural(each.count, 'more step');
  if (each.kind === 'operation') {
    const { operation, outcome } = each.observation.operation;
    const text = outcome === 'ok' ? describeOperation(operation, 40) : describeRequest(operation);
    return `${text} at ${nodeOf(each.observation)}${outcome === 'ok' ? '' : outcome === 'fail' ? ' (failed)' : ' (outcome unknown)'}`;
  }
  const { fault: name, cutOff, nodes } = each.band;
  const [start, stop] = faultSteps[cutOff.length > 0 ? 'isolated' : name] ?? [
    `start ${name} at`,
    `end ${name} at`,
  ];
  return `${each.kind === 'start' ? start : stop} ${listed(cutOff.length > 0 ? cutOff : nodes) || 'all nodes'}`;
}

const faultSteps: Readonly<Record<string, readonly [start: string, stop: string]>> = {
  isolated: ['cut off', 'reconnect'],
  partition: ['cut links of', 'restore links of'],
  kill: ['kill', 'restart'],
  pause: ['pause', 'resume'],
  clock: ['skew the clock of', 'reset the clock of'],
  slow: ['slow the links of', 'restore links of'],
};

const killed = ['was down', 'was killed', 'was killed and restarted'] as const;

export const en: Sentences = {
  translate: (english) => english,
  other: (_, explanation) => explanation,
  headline: {
    clean: (operations) => `no violation found in ${plural(operations, 'operation')}`,
    unknown: (why) => (why === undefined ? 'verdict unknown' : `verdict unknown: ${why}`),
    unchecked: () => 'could not be tested',
    violated: () => 'violation found',
    violation: (guarantee, anomaly, key) =>
      `${adjective.test(guarantee) ? 'Not' : 'Violates'} ${guarantee}${anomaly === undefined ? '' : `: ${anomaly}`}${key === undefined ? '' : ` on ${key}`}`,
    afterPowerLoss: (headline, nodes) => `${headline}, after ${listed(nodes)} lost power`,
  },
  witness,
  fault,
  clause,
  lostUpdate,
  test: (name, steps, mistake) =>
    `${name}${mistake === undefined ? '' : ` looks for a program that ${mistake}`}${steps.length === 0 ? '' : `. Its steps: ${steps.map(step).join('; ')}`}`,
  breakpoint: ({ f, node, peer, direction, count, name, isResponse }) =>
    `The test counts the messages that ${node} ${direction === 'sent' ? 'sends to' : 'receives from'} other nodes during the ${f}, and starts the fault after one of them. The ${f} was interrupted after ${node} had ${direction} message number ${count} (${isResponse ? 'the response to ' : ''}${name}, ${direction === 'sent' ? 'to' : 'from'} ${peer})`,
  faults: {
    isolated: ['was partitioned from the majority', 'was partitioned from the majority'],
    partition: ['had lost links to its peers', 'lost links to its peers'],
    kill: killed,
    'restart-all': killed,
    stop: ['was down', 'was stopped', 'was stopped and restarted'],
    disk: ['was down', 'lost power', 'lost power and restarted'],
    unsynced: [
      'lost power and its unsynced data',
      'lost power and its unsynced data',
      'lost power and its unsynced data, and restarted',
    ],
    'rejoin-empty': ['was down', 'was killed and its disk erased', 'restarted with an empty disk'],
    exited: ['was down', 'exited unexpectedly', 'exited unexpectedly and was restarted'],
    'held down': [
      'was down',
      "was taken down by the test's own fault",
      "was restarted by the test's own fault",
    ],
    'partition-link': ['could not reach {peers}', 'lost its link to {peers}'],
    'slow-link': ['had a slow link to {peers}', 'had its link to {peers} slowed'],
    'flaky-link': ['had an unreliable link to {peers}', 'had its link to {peers} made unreliable'],
    pause: ['was paused', 'was paused'],
    membership: ['was joining or leaving the cluster', 'started to join or leave the cluster'],
    slow: ['had slow links', 'had its links slowed'],
    flaky: ['had unreliable links', 'had its links made unreliable'],
    clock: ['had a skewed clock', 'had its clock skewed'],
  },
  causes: {
    'uncaught-error': {
      cause: 'the request handler throws an uncaught error',
      fix: "send the same request by hand and read the node's log",
    },
    'type-changed': {
      cause: 'values are converted between numbers and strings',
      fix: 'store and return JSON values unchanged; 1 and "1" are different values',
    },
    'reads-find-nothing': {
      cause: 'no read ever returned a value, so reads probably use the wrong route, key or response field',
      fix: 'write a key and read it back by hand, and compare the requests with those that the test sends',
    },
    'no-messages': {
      cause: 'no message crossed a link between the nodes',
      fix: 'send each write to the other nodes, at the addresses that the node was given; if it does, look in its log for connection errors',
    },
    'no-replication': {
      cause: 'writes are not replicated to this node',
      fix: {
        any: 'send every write to all peers, and check that they accept it',
        raft: 'send AppendEntries to every follower, and apply entries up to the commit index',
        'leader-follower': 'have the leader send every write to all followers, and check that they apply it',
        crdt: 'send the state to every peer periodically, and merge the state received',
      },
    },
    'small-quorums': {
      cause: 'r + w ≤ n, so a read can miss every replica that stored the write',
      fix: 'choose r and w with r + w > n, and do not use the level ONE, which sets both to 1',
    },
    'minority-write': {
      cause: {
        any: 'a write is acknowledged before a majority has stored it',
        raft: 'the leader acknowledges an entry before it is committed',
        'leader-follower': 'the leader acknowledges a write before enough followers have stored it',
        quorum: 'a write is acknowledged without a write quorum',
      },
      fix: {
        any: 'acknowledge a write only after a majority of all nodes has stored it',
        raft: 'reply only after a majority of the whole cluster has stored the entry',
        'leader-follower':
          'wait for the required number of followers, and fail the write if they do not confirm',
        quorum: 'wait for W distinct replicas out of all N, and fail the write if fewer respond',
      },
    },
    'failed-write-applied': {
      cause: 'a write is reported as failed although it can still take effect',
      fix: 'once a write has been stored or sent to a peer, report errors as an unknown outcome, such as a timeout',
    },
    'waits-for-all': {
      cause: 'the node waits for a peer that is unreachable',
      fix: 'put a timeout on every request to a peer, and continue as soon as enough peers have responded',
    },
    'deposed-leader': {
      cause: 'a deposed leader serves reads from local state',
      fix: {
        any: 'confirm leadership with a majority before replying',
        raft: 'confirm leadership with a majority before replying (ReadIndex)',
      },
    },
    'local-read': {
      cause: {
        any: 'a node serves reads from local state',
        raft: 'a node serves reads without hearing from a majority',
        quorum: 'a read is served without a read quorum',
      },
      fix: {
        any: 'reject a read unless the node can confirm with a majority that its value is current',
        raft: 'forward reads to the leader, which must confirm its leadership before replying (ReadIndex)',
        'leader-follower': 'forward reads to the leader, and fail them if it is unreachable',
        quorum: 'wait for R replicas, return the newest version, and fail the read if fewer respond',
      },
    },
    'unsynced-write': {
      cause: 'a node acknowledges a write before syncing it to disk',
      fix: 'call fsync after writing to the file, and reply only when it has returned',
    },
    'volatile-state': {
      cause: 'a node loses acknowledged state when it restarts',
      fix: {
        any: 'sync each change to disk before acknowledging it, and reload the data before serving requests',
        raft: 'sync the log, term and vote to disk before replying, and catch up before serving reads',
        crdt: "sync the node's own updates to disk before acknowledging them, and reload them at startup",
      },
    },
    'lost-in-failover': {
      cause: 'the node that took over as leader did not have the write',
      fix: {
        any: 'replicate a write before acknowledging it, and promote only a follower that has it',
        raft: 'acknowledge only committed entries, and vote only for candidates with an up-to-date log',
      },
    },
    'no-retransmission': {
      cause: 'a write that a node missed is never sent again',
      fix: {
        any: 'retry until every peer confirms, or exchange state periodically (anti-entropy)',
        'leader-follower': "track each follower's position in the log, and resend from there",
        quorum: 'repair stale replicas with read repair, hinted handoff or anti-entropy',
        crdt: 'send the full state periodically; merging the same state twice is harmless',
      },
    },
    'lost-update': {
      cause: 'one addition overwrites another',
      fix: {
        any: 'make each addition atomic, for example with a lock or compare-and-set',
        crdt: 'keep one count per node, update it atomically, and merge by taking the per-node maximum',
      },
    },
    'applied-twice': {
      cause: 'an update that is delivered twice is applied twice',
      fix: {
        any: 'record the Request-Id of each applied update, and ignore repeats',
        crdt: 'merge per-node counts by maximum, not by sum; ignore a client retry with a known Request-Id',
      },
    },
    'lagging-read': {
      cause: {
        any: 'reads are served by a replica that has not yet received the write',
        raft: 'a node serves reads before it has applied all committed entries',
        'leader-follower': 'a follower serves reads while it lags behind the leader',
        quorum: 'a read can miss every replica that stored the write',
      },
      fix: {
        any: 'make every read consult a node that is sure to have all acknowledged writes',
        raft: "get the leader's commit index (ReadIndex), and apply the log up to it before replying",
        'leader-follower':
          'forward reads to the leader, or acknowledge writes only after every follower has them',
        quorum: 'wait for W replicas on writes and R on reads, with R + W > N, and return the newest version',
      },
    },
    'missing-dependency': {
      cause: 'a node serves a read before it has received a write that the client depends on',
      fix: {
        any: 'have clients send the latest version they have seen, and delay the read until the node has it',
        causal:
          'track dependencies with vector clocks, and delay writes and reads until their dependencies arrive',
      },
    },
    'wall-clock': {
      cause: 'writes are ordered by wall-clock time, and the clocks disagree',
      fix: 'order writes with a logical clock, such as a Lamport or vector clock',
    },
    'no-tombstone': {
      cause: 'a deleted value is copied back from a replica that still has it',
      fix: 'store a delete as a versioned tombstone, and replicate it like a write',
    },
    'older-wins': {
      cause: 'conflict resolution prefers an older write to a newer one',
      fix: 'give each write a version above every version that the node has seen, and keep the higher one',
    },
    'no-total-order': {
      cause: 'replicas pick different winners among the same writes',
      fix: 'compare the versions that the nodes exchanged: a write must keep its version, and all nodes must order two versions the same way, also in a tie',
    },
    'check-then-act': {
      cause: 'the state is checked and updated in two steps, so concurrent requests both pass the check',
      fix: 'check and update in one atomic step',
    },
    'no-write-back': {
      cause: 'a read returns a value that only a minority has stored, so a later read can miss it',
      fix: 'write the newest value back to a quorum before replying to the read',
    },
  },
  promised: (isPromised, because) =>
    isPromised
      ? `yes (${because}). Before reporting a bug, repeat the run to confirm the violation`
      : `no (${because})`,
  labels: {
    test: 'Test',
    cause: 'Likely cause',
    fix: 'Fix',
    guarantee: 'Guarantee',
    promised: 'Promised by the database',
  },
  guarantees: {
    'strict-serializable': 'transactions appear to run one at a time, in real-time order',
    'strong-session-serializable': "transactions appear to run one at a time, in each client's order",
    serializable: 'transactions appear to run one at a time',
    'strong-snapshot-isolation': 'a transaction sees everything committed before it started',
    'strong-session-snapshot-isolation': 'a transaction sees everything that its client committed earlier',
    'snapshot-isolation': 'a transaction reads from one snapshot, and no update is lost',
    'transactional-causal':
      "a transaction sees another transaction's writes atomically, along with everything those writes depend on",
    'read-atomic': "a transaction sees all of another's writes or none of them",
    'read-committed': 'a transaction sees only committed writes',
    'read-uncommitted': 'the writes of two transactions are never interleaved',
    linearizable: 'every operation takes effect atomically between its request and its response',
    regular: 'a read returns the last acknowledged write or a concurrent one',
    sequential: "all clients see one order of operations, consistent with each client's own order",
    ccv: 'no client sees a write without its causes, and all clients order writes the same way',
    cm: 'no client sees a write without its causes, and each client sees concurrent writes in one fixed order',
    cc: 'no client sees a write without its causes',
    pram: "each client's writes are seen in the order in which it made them",
    'read-your-writes': 'a client sees its own writes',
    'monotonic-reads': 'a client that has seen a value never sees an older one',
    'monotonic-writes': "a client's writes take effect in the order in which it made them",
    'writes-follow-reads': 'a client that sees a write also sees what its writer had read',
    convergence: 'once writes stop, all nodes return the same value',
    'no-lost-writes':
      'every acknowledged write is reflected in the final state, unless it was overwritten or lost a conflict in a leaderless store',
    'never-oversold': 'sales never exceed the stock',
    'mutual-exclusion': 'a lock has at most one holder at a time',
  },
};
