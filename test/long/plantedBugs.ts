/**
 * The planted bugs, and the flags of `npm run jepsen` under which clients observe each of them on real processes.
 * Only a violation in the history counts here, not a broken invariant. Bugs that it is unlikely to show are listed
 * with the reason, and left to the simulator.
 *
 * Clients see some bugs only if faults come in a certain order. The files in schedules/ are for eight-second runs:
 * - bridged: two nodes are connected only through a third, so a write overtakes its dependency
 * - deposed: successive leaders are partitioned and return with uncommitted writes
 * - doubled: every message is duplicated, also during a partition
 * - hints-lost: the node holding an isolated node's hints dies
 * - lagging: a lagging node returns as the leader dies
 * - late-acknowledgements: a paused leader resumes, deposed, and receives old acknowledgements
 * - longer-log: an isolated leader has a longer log than its successor, which dies
 * - one-remembers: all nodes but one restart. That one is paused, so it cannot tell them which sequence numbers they have used
 * - overtaken: reordered messages arrive after the leader dies
 * - promise-forgotten: a new leader is partitioned before its first message, then all nodes restart
 * - slow-cut-drop: messages in flight are dropped as the leader is partitioned
 * - slow-in-then-out: messages to the leader are delayed, and later its own too. It is deposed while old acknowledgements still arrive.
 *   The delay is below the second after which a node gives up a request to a peer
 * - straddled: partitions fall between the two phases of a write
 * - two-removed: a leader in the minority is asked to remove two members
 * - unheard-commits: the leader dies; one follower lacks the last entries, the other their commit
 */

/** The flags that expose a bug to clients, or the reason why none do. */
export type Detection = { readonly flags: string } | { readonly unseen: string };

const found = (flags: string): Detection => ({ flags });
const unseen = (unseen: string): Detection => ({ unseen });

const staleLeader = unseen(
  'fewer operations succeed while the first leader is unreachable, which violates no guarantee. The directed test old-leader-reads requires a response',
);

export const plantedBugs: Readonly<Record<string, Readonly<Record<string, Detection>>>> = {
  raft: {
    'vote-not-persisted': unseen(
      'a voter must crash, restart and get a second vote request in the same term. Pre-votes are for a later term, so the request must come from a concurrent candidate and arrive after the restart',
    ),
    'term-not-persisted': found('--workload leader --faults restart-all --fault-interval 1'),
    'log-not-persisted': found('--faults restart-all,kill --fault-interval 1'),
    'old-term-committed-by-count': unseen(
      'four leaders must take over in a specific order (Figure 3.7), each before a write is fully replicated',
    ),
    'failed-sync-ignored': unseen(
      'the node then refuses to start on its journal, and the others have the lost entries',
    ),
    'corrupt-entry-ends-log': unseen(
      'the damaged node must vote for one that lacks the lost entries, before the leader has sent them again',
    ),
    'majority-off-by-one': found('--faults partition --fault-interval 1'),
    'votes-twice': found(
      '--workload leader --set electionTimeoutMs=40 --set heartbeatMs=10 --faults slow,pause --fault-interval 1',
    ),
    'no-election-restriction': found('--faults partition,kill --fault-interval 1'),
    'election-restriction-by-length': found(
      '--nodes 3 --rate 100 --concurrency 60 --set checkQuorum=off --schedule test/long/schedules/longer-log.json',
    ),
    'stale-votes-counted': unseen(
      'a vote must arrive after its election, while its candidate is campaigning again and another node wins that same term; both leaders must then get requests before they learn of a later term',
    ),
    'accepts-stale-append': found(
      '--set checkQuorum=off --set reads=follower --guarantee convergence --faults partition --fault-interval 2',
    ),
    'no-previous-term-check': found(
      '--nodes 3 --rate 100 --concurrency 60 --workload append --set checkQuorum=off --set reads=follower --guarantee convergence --schedule test/long/schedules/longer-log.json',
    ),
    'truncates-always': found(
      '--nodes 3 --rate 400 --concurrency 60 --workload append --set electionTimeoutMs=600 --schedule test/long/schedules/overtaken.json',
    ),
    'commit-past-last-new-entry': found(
      '--nodes 3 --rate 100 --concurrency 60 --workload append --set checkQuorum=off --schedule test/long/schedules/deposed.json',
    ),
    'match-from-last': found('--schedule test/long/schedules/slow-cut-drop.json'),
    'ack-before-commit': found('--faults partition'),
    'definite-error-after-append': found('--faults partition --fault-interval 1'),
    'statements-split': found('--set machine=sql --workload bank --faults none'),
    'no-request-dedup': found('--workload append --faults flaky,partition --fault-interval 1'),
    'sessions-not-in-snapshot': found(
      '--workload append --set snapshotEntries=4 --faults kill,flaky --fault-interval 1',
    ),
    'installs-older-snapshot': unseen(
      'the next message resends the entries after the old snapshot, and they are applied again, so a client misses them only if it repeats a read within those few milliseconds',
    ),
    'stale-leader-read': found('--set checkQuorum=off --faults partition'),
    'read-confirmed-by-old-acks': found(
      '--nodes 3 --rate 300 --concurrency 60 --set firstLeader=n1 --set electionTimeoutMs=150 --set checkQuorum=off --schedule test/long/schedules/slow-in-then-out.json',
    ),
    'read-before-own-term-commit': found(
      '--nodes 3 --rate 300 --concurrency 60 --schedule test/long/schedules/unheard-commits.json',
    ),
    'follower-read-without-index': found('--set proxy=on --faults partition'),
    'quorum-read-of-commit-index': found('--set proxy=on --set proxyReads=quorum --faults partition'),
    'lease-from-receive-time': found(
      '--nodes 3 --rate 300 --concurrency 60 --set reads=lease --set checkQuorum=off --schedule test/long/schedules/late-acknowledgements.json',
    ),
    'lease-too-long': found(
      '--set reads=lease --set checkQuorum=off --set electionTimeoutMs=1000 --concurrency 60 --faults partition',
    ),
    'lease-survives-transfer': unseen('no client or fault triggers a leadership transfer'),
    'restart-votes-at-once': unseen(
      'to be elected during the lease, a node must have all entries and must not have heard from the leader for an election timeout, so there must be no writes for most of that time, and one at its end',
    ),
    'members-changed-before-own-commit': unseen(
      'two successive leaders must each append a membership change that does not reach a majority',
    ),
    'two-changes-at-once': found('--nodes 5 --schedule test/long/schedules/two-removed.json'),
    'commit-not-journaled': found('--set reads=follower --workload session --faults kill --fault-interval 1'),
    'retries-unsafe': found('--set proxy=on --workload append --faults partition,kill --fault-interval 1'),
    'definite-error-after-send': found('--set proxy=on --faults partition --fault-interval 1'),
    'stale-leader-cached': staleLeader,
  },
  'leader-follower': {
    'no-fencing': found('--set failover=highest-log --workload leader --faults partition'),
    'promise-not-persisted': found(
      '--nodes 3 --workload leader --set failover=highest-log --set heartbeatTimeout=1000 --schedule test/long/schedules/promise-forgotten.json',
    ),
    'ack-before-replication': found('--set failover=highest-log --faults partition --fault-interval 1'),
    'counts-same-follower-twice': found(
      '--nodes 5 --workload append --set failover=highest-log --schedule test/samples/leader-lost-for-good.json',
    ),
    'ack-received-not-persisted': found(
      '--set failover=highest-log --faults restart-all,kill --fault-interval 1',
    ),
    'rejoin-keeps-suffix': found(
      '--workload append --set failover=highest-log --set reads=any --guarantee convergence --faults partition --fault-interval 2',
    ),
    'promotes-any-follower': found('--set failover=highest-log --schedule test/long/schedules/lagging.json'),
    'gap-skipped': found('--set failover=highest-log --faults partition,kill --fault-interval 1'),
    'snapshot-without-sessions': found(
      '--workload append --set snapshotEntries=4 --faults kill,flaky --fault-interval 1',
    ),
    'statements-split': found('--set machine=sql --workload bank --faults none'),
    'stale-leader-read': found(
      '--nodes 5 --rate 60 --concurrency 60 --set failover=highest-log --set heartbeatTimeout=1000 --faults partition',
    ),
    'shows-unconfirmed': found(
      '--set failover=highest-log --set reads=any --faults partition --fault-interval 1',
    ),
    'follower-read-without-index': found('--set proxy=on --faults partition'),
    'retries-unsafe': found(
      '--set proxy=on --set failover=highest-log --workload append --faults partition,kill --fault-interval 1',
    ),
    'definite-error-after-send': found('--set proxy=on --faults partition --fault-interval 1'),
    'stale-leader-cached': staleLeader,
  },
  quorum: {
    'ack-before-write': found('--faults restart-all,kill --fault-interval 1'),
    'hint-lost-on-crash': found(
      '--set level=QUORUM --set r=1 --set w=1 --set readRepair=off --set antiEntropyInterval=0 --schedule test/long/schedules/hints-lost.json',
    ),
    'hint-overwrites-newer': found('--set antiEntropyInterval=1000 --faults partition --fault-interval 1'),
    'hints-count-as-writes': found(
      '--set r=2 --set w=2 --concurrency 60 --schedule test/long/schedules/straddled.json',
    ),
    // A read from one replica sees a value that only that replica has; the next read goes to another.
    'no-write-back': found('--set r=1 --set w=3 --faults slow --fault-interval 1'),
    'no-timestamp-query': found(
      '--set antiEntropyInterval=0 --set handoff=off --faults partition --fault-interval 1',
    ),
    'quorum-of-live-nodes': found('--faults partition --fault-interval 1'),
    'definite-error-after-write': found('--set r=2 --set w=2 --faults partition --fault-interval 1'),
    'counts-same-replica-twice': found(
      '--nodes 3 --set r=1 --set w=3 --set readRepair=off --set requestTimeoutMs=500 --schedule test/long/schedules/doubled.json',
    ),
    'last-range-skipped': found(
      '--set level=QUORUM --set handoff=off --set readRepair=off --set r=1 --set w=1 --faults partition --fault-interval 1',
    ),
  },
  eventual: {
    'first-key-tie-break': found(
      '--workload session --set syncInterval=100 --schedule test/long/schedules/straddled.json',
    ),
    // Here and below: the rate is low enough that a key stays in use for seconds, during which nodes synchronize.
    'merge-keeps-local-clock': found('--set syncInterval=50 --rate 300 --concurrency 30 --faults none'),
    'receive-ticks-clock': found('--set syncInterval=50 --rate 300 --concurrency 30 --faults none'),
    'counter-not-durable': found('--faults kill --fault-interval 1'),
    'tombstone-dropped': found('--workload deletion --faults none'),
    'missing-entry-as-equal': found('--faults partition'),
    'put-ignores-context': found('--workload session --set resolve=siblings --faults partition'),
    'unreachable-peer-given-up': found('--faults partition'),
  },
  crdt: {
    'merge-adds': found('--workload counter --faults partition'),
    'decrements-in-same-map': found('--workload counter --set type=pn-counter --faults partition'),
    'counter-not-durable': found('--workload counter --faults kill --fault-interval 1'),
    'remove-unseen': found('--workload set --faults partition'),
    // Elements are removed, and peers learn of it, before the node that issued their dots dies.
    'dot-reused-after-restart': found(
      '--workload set --set syncInterval=50 --rate 300 --concurrency 30 --faults kill --fault-interval 0.7',
    ),
    'lww-by-arrival': found('--workload register --set type=lww-register --faults partition'),
    'mv-keeps-dominated': found('--workload register --set type=mv-register --faults partition'),
    'escrow-without-transfer-record': found(
      '--workload inventory --set type=bounded-counter --faults partition',
    ),
    'delta-dropped-on-loss': found('--workload set --set sync=delta --faults partition --fault-interval 1'),
  },
  causal: {
    'dependencies-ignored': found(
      '--workload session --set syncInterval=3000 --schedule test/long/schedules/bridged.json',
    ),
    'own-writes-only-as-dependencies': found(
      '--workload session --set syncInterval=3000 --schedule test/long/schedules/bridged.json',
    ),
    'context-ignored': found('--set sessions=roaming --workload session --faults slow --fault-interval 1'),
    'lamport-not-advanced-on-receive': found('--workload session --faults slow --fault-interval 1'),
    'applied-vector-not-journaled': found(
      '--workload session --nodes 7 --concurrency 7 --rate 30 --set keptWrites=12 --schedule test/long/schedules/one-remembers.json',
    ),
    'gap-skipped': found('--set syncInterval=100 --workload session --faults slow,flaky --fault-interval 1'),
    'last-arrival-wins': found('--workload session --faults slow --fault-interval 1'),
    'state-overwrites': found(
      '--workload session --set keptWrites=1 --faults slow,partition --fault-interval 1',
    ),
  },
};
