/** Styles and mistakes of both programs that have a leader. */
import { above, define, imports, replace } from '../edits.ts';
import type { Mistake, Style } from '../family.ts';

const refusal = 'return 421, {"error": "not the leader"}';

export const followerStyles: readonly Style[] = [
  {
    name: 'forwards',
    description: 'lets followers forward requests to the leader',
    edits: [
      above('if is_command(path):', 'if path == "/forwarded":', '    return 200, {"response": submit(body)}'),
      replace('return submit(command_of(path, body))', 'return forward(command_of(path, body))'),
      define(`
def forward(command: Json) -> Response:
    leader = node.leader
    if leader is None:
        return 503, {"error": "no leader"}
    if leader == ME:
        return submit(command)
    lock.release()
    try:
        reply = call(leader, "/forwarded", command, COMMIT_SECONDS + 1)
    finally:
        lock.acquire()
    return TIMEOUT if reply is None else tuple(reply["response"])`),
    ],
  },
  {
    name: 'redirects',
    description: 'lets followers redirect clients with status 307',
    edits: [
      imports('node.py', 'from cluster import HOST, PORT'),
      define('urls: dict[int, str] = {}'),
      replace('"leader": ME,', '"leader": ME, "url": f"http://{HOST}:{PORT}",'),
      above('node.leader = request["leader"]', 'urls[request["leader"]] = request["url"]'),
      above(
        'if is_command(path):',
        'if is_command(path) and node.leader in urls:',
        '    return 307, {"location": urls[node.leader] + path}',
      ),
    ],
  },
  {
    name: 'refuses-with-503',
    description: 'lets followers refuse with status 503',
    edits: [replace(refusal, 'return 503, {"error": "not the leader", "leader": node.leader}')],
  },
  {
    name: 'leader-route',
    description: 'names the leader at /leader',
    edits: [
      above('if is_command(path):', 'if path == "/leader":', '    return 200, {"leader": node.leader}'),
    ],
  },
  {
    name: 'leader-route-from-zero',
    description: 'names the leader at /leader, counting from 0',
    edits: [
      above(
        'if is_command(path):',
        'if path == "/leader":',
        '    return 200, {"leader": -1 if node.leader is None else node.leader - 1}',
      ),
    ],
  },
];

/** `append` is the start of the line with which the leader appends a client's command. */
export function leaderMistakes(append: string): readonly Mistake[] {
  return [
    {
      name: 'leader-reads-locally',
      description: 'lets a leader serve reads without checking that it still leads',
      test: 'old-leader-reads',
      edits: [above(append, 'if command["op"] == "get":', '    return execute(values, command)')],
    },
    {
      name: 'acknowledges-at-once',
      description: 'acknowledges a write as soon as the leader has appended it',
      test: 'no-majority',
      edits: [
        above(
          'responses[slot] = None',
          'if command["op"] == "put":',
          '    lock.notify_all()',
          '    return 200, {"status": "success"}',
        ),
      ],
    },
    {
      name: 'compares-before-the-log',
      description: 'performs a compare-and-set as a read followed by a write',
      test: 'cas-at-once',
      edits: [
        above(
          append,
          'if command["op"] == "cas":',
          '    status, seen = submit({"op": "get", "key": command["key"]})',
          '    if status not in (200, 404):',
          '        return status, seen',
          '    if seen.get("value") != command["from"]:',
          '        return 409, {"error": "value does not match"}',
          '    return submit({"op": "put", "key": command["key"], "value": command["to"]})',
        ),
      ],
    },
    {
      name: 'needs-all',
      description: 'commits only what every node has',
      test: 'one-node-away',
      edits: [replace('[-MAJORITY]', '[0]')],
    },
  ];
}
