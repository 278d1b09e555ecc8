/**
 * Revisions of how a run is played. A stored scenario and a seed of a named profile have to keep their runs, so a change that
 * would alter them applies only from a revision on. Everything else is played under the newest.
 */

/** That of the earliest scenarios. Revisions below 1 were numbered afterwards, and only scenarios have them. */
export const oldestRevision = -2;
/** That of a profile which is named without one, together with a seed. */
export const firstRevision = 1;
export const newestRevision = 4;

/** The revision from which each behaviour applies. */
const since = {
  /** Faults aim at the observed leader, and end during restarts. */
  'observed-nodes': -1,
  /** Faults take keys out of use (generator/sparedKeys.ts). */
  'spared-keys': -1,
  /** The model is told the regions of the network. */
  'known-regions': -1,
  /** Sockets follow Linux's rules for addresses and ports (guests/sockets/portRules.ts). */
  'strict-sockets': -1,
  /** The disks of a `--system` are synced once it is ready. */
  'durable-setup': -1,

  /** A power loss can strike at a file call, and leave a program's file truncated or torn. */
  'broken-files': 0,

  /** The `protocol` of a `--system` decides its waits and checks. */
  'declared-protocol': 1,
  /** A write with O_DIRECT does not count as a sync. */
  'unsynced-direct-writes': 1,
  /** A busy loop of failed connections is slowed down. */
  'slow-retries': 1,

  /** A test function's partition without a mode is `silent`, and not `drop`. */
  'silent-partitions': 2,
  /** A failed assertion records its `caller`, which the hash of a run covers. */
  'assertion-callers': 2,
  /** An adapter's exception is recorded as a client error, and not as a broken connection. */
  'adapter-exceptions': 2,
  /** The error of a lookup says so if the body of a successful response rejects it. */
  'rejected-lookups': 2,
  /** A directed test that needs no restart does not restart a program that is not durable. */
  'no-needless-restart': 2,
  /** In rounds, the pace leaves out the time spent waiting for a leader that was not needed, or only not seen. */
  'steady-pace': 2,
  /** A program's follower that names no leader has recovered once another node serves (run/recovery.ts). */
  'prompt-recovery': 2,
  /** Threads pause at the places that a program offers (guests/pausePoints.ts). */
  'thread-pauses': 2,
  /** A message that repeats itself, such as a heartbeat, causes no sample of its own (guests/stateSampler.ts). */
  'sparing-samples': 2,
  /** Samples share a connection where that does not hold up the server (guests/sockets/observerClient.ts). */
  'held-connections': 2,
  /** Python's threads are also switched inside a statement (guests/python/ordeal_guest/expressions.py). */
  'split-statements': 2,
  /** Go's monitor thread sleeps longer while it has nothing to do (guests/native/calls/time.ts). */
  'idle-monitor': 2,

  /** A transaction's response is unusable unless it has the request's steps (client/transactionResult.ts). */
  'matched-transactions': 3,
  /** A refusal is recorded as such, and a program is probed for how it refuses (client/refusals.ts). */
  'observed-refusals': 3,
  /** The error of a successful response without a usable result quotes its body. */
  'quoted-bodies': 3,
  /** A fault spares keys from its start, where only final reads would show a rollback (run/sessions.ts). */
  'uncovered-rollbacks': 3,
  /** A workload's edge cases are played after the final reads (run/edgeCases.ts). */
  'edge-cases': 3,
  /** A search lays faults over its scripts, from start-up on (directed/search/overlaidEpisode.ts). */
  'overlaid-faults': 3,
  /** Some timed seeds of a submission have a fault before the first write, or skewed clocks (engine/addedFaults.ts). */
  'added-faults': 3,
  /** Every node gets every kind of operation, also while it is cut off and after a restart (client/coverage.ts). */
  'every-node-asked': 3,
  /** Rounds also read and write at the nodes that do not lead. */
  'asked-followers': 3,
  /** Seeds vary the rate and the number of clients, and each node of a Maelstrom program has one (campaign/trials/load.ts). */
  'varied-load': 3,
  /** The elements of a set start at 0, and have gaps between them. */
  'spaced-elements': 3,
  /** C++'s `std::random_device` takes its numbers from the seed (guests/native/x64/randomDevice.ts). */
  'seeded-random-device': 3,
  /** A held fault takes each node away in turn, and not only a known leader (run/absences). */
  absences: 3,
  /** A node behind a proxy is not blamed for a crash just after a direct read has timed out (run/replicaSurvey.ts). */
  'survey-aftermath': 3,
  /** A Maelstrom program's error 20 is an empty result only in `lin-kv`. */
  'failed-lookups': 3,
  /** Maelstrom's services also respond to a request without `msg_id`. */
  'unnumbered-requests': 3,
  /** A Maelstrom program's keys get 16 writes by default, and not 40. */
  'short-lived-keys': 3,
  /** A challenge leaves the nodes alone before its final reads (run/recovery.ts). */
  'quiet-recovery': 3,
  /** A Python `while` loop that keeps computing is refused (guests/python/ordeal_guest/preemption.py). */
  'limited-loops': 3,
  /** A program's power loss is recorded as a number of files, and not of records. The hash of a run covers that word. */
  'counted-files': 3,

  /** Virtual time passes sooner in a long Python `while` loop, which may count while it waits (guests/python/ordeal_guest/preemption.py). */
  'hastened-loops': 4,
  /** A refusal is learnt from fewer statuses and by a narrower shape, and counts under faults too (run/earlierRefusals.ts). */
  'narrow-refusals': 4,
  /** A program's clocks are skewed only if it claims to survive that (systemDescription.ts, engine/assumedSkew.ts). */
  'claimed-skew': 4,
  /** An edge case repeats a read that the claim allows to be stale (run/edgeCases.ts). */
  'repeated-edge-reads': 4,
  /** A Maelstrom program's refusal is recorded without the status that its client makes up. */
  'maelstrom-refusals': 4,
  /** A stopped program has all its time to shut down, even if its restart is due (simulator/virtualCluster.ts). */
  'whole-shutdowns': 4,
  /** A stopped node lasts until its last process ends, and for as long as a real one (guests/virtualProcess.ts, native/kernel). */
  'real-shutdowns': 4,
  /** The final reads of a transactional workload spread their attempts over five seconds (workloads/transactions.ts). */
  'paced-final-transactions': 4,
  /** The followers of a program get until the deadline to agree, unless it states its pace (systemDescription.ts). */
  'patient-convergence': 4,
  /** A connection that is opened across a cut is refused, or waits until the cut heals (guests/sockets/socketNetwork.ts). */
  'cut-handshakes': 4,
  /** The messages that wait for a link's bandwidth set out as soon as its limit ends (simulator/network.ts). */
  'drained-links': 4,
  /** `slow` heeds `jitterMs` and `bytesPerSecond` also if `from` and `to` list nodes (faults/slow.ts). */
  'heeded-parameters': 4,
  /** `slow` and `flaky` hit the leader only if they leave it no undisturbed majority (faults/clusterState.ts). */
  'majority-hits': 4,
  /** Python reads CLOCK_REALTIME_COARSE and CLOCK_TAI as wall clocks. */
  'all-wall-clocks': 4,
  /** Some seeds of a program that elects by majority have four or five nodes (campaign/sizes.ts). */
  'varied-sizes': 4,
  /** A run goes on to see whether followers ever commit, and whether elections without a fault continue (run/progress). */
  'liveness-warnings': 4,
  /** The run of a server is abandoned in a storm of requests that lasts (guests/lastingStorm.ts). */
  'lasting-storms': 4,
  /** A search records a storage node's log files (checkers/promises/logRule.ts), and `wrong-role` reads them despite a read route. */
  'recorded-logs': 4,
  /** A small run of a search ends with faults and writes that strike a repair (directed/search/drawRun.ts). */
  'interrupted-repairs': 4,
  /** A unit's test that is given a statement records what its promises need (directed/promiseRecord.ts). */
  'judged-unit-tests': 4,
  /** A node is away only briefly if the others will get no write, or are known to accept none (run/absences). */
  'brief-vain-absences': 4,
} as const;

export function applies(behaviour: keyof typeof since, revision: number = newestRevision): boolean {
  return revision >= since[behaviour];
}
