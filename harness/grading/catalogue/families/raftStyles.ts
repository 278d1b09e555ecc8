/** Styles of Raft: its timers, its messages, and how it shows its state. */
import { above, below, constant, define, remove, replace, type Edit } from '../edits.ts';
import type { Style } from '../family.ts';

function timers(election: string, heartbeatSeconds: number): readonly Edit[] {
  return [constant('ELECTION_SECONDS', election), constant('HEARTBEAT_SECONDS', heartbeatSeconds)];
}

const timerStyles: readonly Style[] = [
  {
    name: 'elections-150ms',
    description: "has the paper's election timeouts of 150 to 300 ms",
    edits: timers('(0.15, 0.3)', 0.05),
  },
  {
    name: 'elections-2s',
    description: 'has election timeouts of two to four seconds',
    edits: timers('(2, 4)', 0.5),
  },
  {
    name: 'elections-5s',
    description: 'has election timeouts of five to ten whole seconds',
    edits: [...timers('(5, 10)', 1), replace('random.uniform', 'random.randint')],
  },
  {
    name: 'polls-every-second',
    description: 'has election timeouts of three to five seconds, which it checks once a second',
    edits: [...timers('(3, 5)', 1), constant('TICK_SECONDS', 1)],
  },
  {
    name: 'entries-with-heartbeats',
    description: 'sends new entries only with the next heartbeat, once a second',
    edits: [
      ...timers('(3, 6)', 1),
      constant('COMMIT_SECONDS', 5),
      replace('lambda: next_index <= last_index()', 'lambda: False'),
    ],
  },
];

/** Compacts the log whenever this many entries have been applied since the last snapshot. */
export function snapshots(entries: number): readonly Edit[] {
  return [
    below(
      'lock = threading.Condition()',
      '# The values as of the first index in the log.',
      'snapshot: Json = {}',
    ),
    define(`
def restore_snapshot(record: Json) -> None:
    index = record["index"]
    is_continued = index in log and log[index]["term"] == record["term"]
    kept = {later: entry for later, entry in log.items() if later > index and is_continued}
    log.clear()
    log.update({index: {"term": record["term"]}, **kept})
    snapshot.update(record)
    values.clear()
    values.update(record["values"])
    node.commit = max(node.commit, index)
    node.applied = index


def store_snapshot(record: Json) -> None:
    journal.save(record)
    restore_snapshot(record)


def compact() -> None:
    if node.applied - min(log) >= ${entries}:
        term = log[node.applied]["term"]
        store_snapshot({"kind": "snapshot", "index": node.applied, "term": term, "values": dict(values)})`),
    above(
      'if record["kind"] == "entry":',
      'if record["kind"] == "snapshot":',
      '    restore_snapshot(record)',
    ),
    replace('= response\n    lock.notify_all()', '= response\n    compact()\n    lock.notify_all()'),
    replace(
      'request = append_request(next_index)',
      `request = append_request(max(next_index, min(log) + 1))
            if next_index <= min(log):
                request["snapshot"] = dict(snapshot)`,
    ),
    above(
      'previous = request["previous"]',
      'if "snapshot" in request and request["snapshot"]["index"] > node.applied:',
      '    store_snapshot(request["snapshot"])',
      'covered = min(log) - request["previous"]',
      'if covered > 0:',
      '    # The snapshot holds only committed entries, which the leader has too.',
      '    request["previous"] = min(log)',
      '    request["previousTerm"] = log[min(log)]["term"]',
      '    request["entries"] = request["entries"][covered:]',
    ),
    below('"votedFor":', '"logFrom": min(log) + 1,'),
  ];
}

const protocolStyles: readonly Style[] = [
  {
    name: 'no-no-op',
    description: 'appends no entry when it becomes leader',
    edits: [
      remove('    store_entry(last_index() + 1, {"term": node.term, "command": NO_OP})\n'),
      remove('NO_OP, '),
      replace('matched, last_index())', 'matched, last_index() + 1)'),
    ],
  },
  {
    name: 'commit-as-specified',
    description: "lets a follower's commit index decrease, as Raft's TLA+ specification does",
    edits: [replace('node.commit = max(node.commit, index)\n    while', 'node.commit = index\n    while')],
  },
  {
    name: 'one-entry-a-message',
    description: 'sends one entry in each message',
    edits: [replace('"entries": entries,', '"entries": entries[:1],')],
  },
  {
    name: 'whole-log',
    description: 'sends its whole log in every message',
    edits: [above('request = append_request(', 'next_index = 1')],
  },
  {
    name: 'backs-off-by-one',
    description: 'goes back by one entry after each refusal',
    edits: [replace('min(next_index - 1, reply["retryFrom"])', 'next_index - 1')],
  },
  {
    name: 'votes-in-turn',
    description: 'asks for votes in turn',
    edits: [
      // Otherwise two absent peers of five use up the election timeout, and no candidate ever wins.
      replace(
        'call(peer, "/vote", request)',
        'call(peer, "/vote", request, ELECTION_SECONDS[0] / len(PEERS))',
      ),
      replace(
        '    for peer in PEERS:\n        spawn(ask_for_vote, peer, request, votes)',
        '    spawn(ask_in_turn, request, votes)',
      ),
      define(`
def ask_in_turn(request: Json, votes: set[int]) -> None:
    for peer in PEERS:
        ask_for_vote(peer, request, votes)`),
    ],
  },
  {
    name: 'pre-vote',
    description: 'campaigns only if a majority has lost its leader and would vote for it',
    edits: [
      replace('                campaign()\n', '                sound_out()\n'),
      above('if path == "/vote":', 'if path == "/pre-vote":', '    return 200, on_pre_vote(body)'),
      define(`
def sound_out() -> None:
    node.leader = None
    willing = {ME}
    for peer in PEERS:
        spawn(ask_for_pre_vote, peer, {"term": node.term, "position": log_position()}, willing)


def ask_for_pre_vote(peer: int, request: Json, willing: set[int]) -> None:
    reply = call(peer, "/pre-vote", request)
    if reply is None:
        return
    with lock:
        observe(reply["term"])
        if reply["willing"] and node.leader is None and request["term"] == node.term:
            willing.add(peer)
            if len(willing) >= MAJORITY:
                campaign()


def on_pre_vote(request: Json) -> Json:
    return {"term": node.term, "willing": node.leader is None and log_position() <= request["position"]}`),
    ],
  },
  {
    name: 'snapshots',
    description: 'replaces every five entries by a snapshot',
    edits: snapshots(5),
  },
];

const commitFromZero = replace(
  '"commit": node.commit,\n        "log',
  '"commit": node.commit - 1,\n        "log',
);

const stateStyles: readonly Style[] = [
  {
    name: 'indexes-from-zero',
    description: 'counts entries from 0, and shows -1 for no commit index and no vote',
    edits: [
      commitFromZero,
      replace(
        '"votedFor": node.voted_for',
        '"votedFor": -1 if node.voted_for is None else node.voted_for - 1',
      ),
    ],
  },
  {
    name: 'snapshots-from-zero',
    description: 'takes snapshots, and counts entries from 0',
    edits: [...snapshots(5), commitFromZero, replace('"logFrom": min(log) + 1', '"logFrom": min(log)')],
  },
  {
    name: 'shows-entries',
    description: 'shows whole entries, with the placeholder at index 0, and its role in capitals',
    edits: [
      replace('[entry["term"] for entry in log.values()][1:]', 'list(log.values())'),
      replace('"role": node.role', '"role": node.role.upper()'),
    ],
  },
];

export const raftStyles: readonly Style[] = [...timerStyles, ...protocolStyles, ...stateStyles];
