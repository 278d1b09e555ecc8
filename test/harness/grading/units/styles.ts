/** Edits that leave a unit's solution correct. */
import { replace, type Edit } from '../../../../harness/grading/catalogue/edits.ts';
import { unitSources, type UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';

const singleThreaded = [
  replace('import ThreadingTCPServer', 'import TCPServer'),
  replace('(ThreadingTCPServer)', '(TCPServer)'),
  replace('HTTP/1.1', 'HTTP/1.0'),
  // A peer may be cut off halfway through its request, and the statements limit the wait for it.
  replace('disable_nagle_algorithm = True', 'disable_nagle_algorithm = True\n    timeout = 1'),
];

const every = (seconds: number): Edit => replace('web.every(2,', `web.every(${seconds},`);

/** About as slow as the statement allows: each update has its own round trip. */
const slowStyles: Readonly<Record<string, readonly Edit[]>> = {
  'g-counter': [
    ...singleThreaded,
    every(5),
    replace('lock = threading.Lock()', 'lock = threading.Lock()\nunsent = {peer: [] for peer in peers}'),
    replace(
      '.get("amount", 1)',
      `.get("amount", 1)
        for queue in unsent.values():
            queue.append(list(counts))`,
    ),
    replace(
      'web.send(peer, "/sync", {"values": snapshot})',
      `while unsent[peer] and web.send(peer, "/sync", {"values": unsent[peer][0]})[0] == 200:
        unsent[peer].pop(0)`,
    ),
  ],
  'vector-clocks': [
    ...singleThreaded,
    every(5),
    replace('versions = {}', 'versions = {}\nconfirmed = {}'),
    replace(
      'web.send(peer, "/sync", snapshot)',
      `for key, version in snapshot.items():
        if confirmed.get((peer, key)) != version and web.send(peer, "/sync", {key: version})[0] != 200:
            return
        confirmed[peer, key] = version`,
    ),
  ],
  'storage-node': [
    ...singleThreaded,
    every(5),
    replace('log[start:]', 'log[start:start + 1]\n        is_last = start + 1 >= len(log)'),
    replace('return status == 200', 'return status == 200 and (is_last or replicate(follower, start + 1))'),
  ],
  'read-write-quorums': [every(28)],
  election: [
    replace('entries=node.log[start:]', 'entries=node.log[start:start + 1]'),
    replace('min(reply.committed, end)', 'request.start - 1'),
    replace('len(node.log) > end,', 'reply is not None and len(node.log) > node.send_from[peer],'),
  ],
};

/** Followers show a write only after the next heartbeat. */
const showsLate = replace(
  '@web.route("GET", "/heartbeat")\ndef heartbeat(request):\n',
  `shown = []


@web.route("GET", "/leer")
def leer(request):
    values = [entry[request.key] for entry in (log if ES_LIDER else shown) if request.key in entry]
    return (200, {"valor": values[-1]}) if values else (404, {})


@web.route("GET", "/heartbeat")
def heartbeat(request):
    shown[:] = log
`,
);

/** A write first asks R nodes for a timestamp. */
const asksFirst = replace(
  '    timestamp = [time.time_ns(), args.id]\n',
  `    key = request.body["key"]
    asked = 0 if request.body.get("level") == "ONE" else args.read_quorum - 1
    copies = dict(islice(ask_peers(lambda peer: copy_at(peer, key)), asked))
    if len(copies) < asked:
        return 503, {"error": "no quorum"}
    counts = [copy["timestamp"][0] for copy in [load(key), *copies.values()] if copy]
    timestamp = [max(counts, default=0) + 1, args.id, time.time_ns()]
`,
);

function styled(unit: string, name: string, edits: readonly Edit[]): UnitProgram {
  const folder = builtInUnitFolder(unit);
  const solution = { ...unitSources(folder, 'starter'), ...unitSources(folder, 'solution') };
  return { name, sources: edits.reduce((sources, edit) => edit(sources), solution) };
}

export function slowSolution(unit: string): UnitProgram {
  return styled(unit, 'slow', slowStyles[unit]!);
}

/** Other designs that the statement allows. */
export function otherSolutions(unit: string): readonly UnitProgram[] {
  if (unit === 'storage-node') return [styled(unit, 'shows-late', [showsLate])];
  return unit === 'read-write-quorums' ? [styled(unit, 'asks-first', [asksFirst])] : [];
}
