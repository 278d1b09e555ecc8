/** Edits that leave a unit's solution correct, but about as slow as its statement allows: each update has its own round trip. */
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

const styles: Readonly<Record<string, readonly Edit[]>> = {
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

export function slowSolution(unit: string): UnitProgram {
  const folder = builtInUnitFolder(unit);
  const solution = { ...unitSources(folder, 'starter'), ...unitSources(folder, 'solution') };
  return { name: 'slow', sources: styles[unit]!.reduce((sources, edit) => edit(sources), solution) };
}
