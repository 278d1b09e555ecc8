/** A step that reaches the simulator's limit on CPU time is charged only if it does not end with much more time either. */
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { grade } from '../../../../harness/grading/grade.ts';
import { itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { missingPython } from '../../guests/python/running.ts';
import { item } from '../items.ts';

/** A statement that computes for this much real CPU time, in one step. */
const computing = (seconds: number): string =>
  `for _ in iter(lambda end=cpu_us() + ${seconds * 1e6}: cpu_us() < end, False): pass`;

/** A counter on one node. Its tenth increment, which only the search reaches, runs the statement. */
const counter = (statement: string): string => `
import ctypes, json, sys
from http.server import BaseHTTPRequestHandler, HTTPServer
cpu_us = ctypes.CDLL(None).clock
amounts = []
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        amounts.append(json.loads(body or "{}").get("amount", 1))
        n = 0
        if len(amounts) == 10:
            ${statement}
        self.do_GET()
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"value": sum(amounts)}).encode())
HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
`;

const rubric = {
  ...{ title: 'Counter', model: 'crdt', nodes: 1, durable: false, runtime: 'sim' },
  run: ['python3', 'node.py', '{port}'],
  conditions: {
    runs: 2,
    data: 'counter',
    faults: [],
    sizes: { updates: 100, backlog: 20, value: 100_000, quietSeconds: 10 },
  },
  items: [item('responds', { tests: ['count-and-read'], promises: [{ rule: 'answered', seconds: 5 }] })],
};

describe('a node that computes for too long in a search', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();

  for (const [title, statement, status] of [
    ['loses the item if it hangs', computing(1e6), 'failed'],
    ['has the item withheld if the step ends', computing(4), 'withheld'],
    ['has the item withheld if a while loop counts for ever', 'while True: n += 1', 'withheld'],
  ] as const)
    itLong(title, async function () {
      needs(this, missingPython());
      const at = (name: string): string => join(folder(), name);
      mkdirSync(at('ana'));
      writeFileSync(at('ana/node.py'), counter(statement));
      writeFileSync(at('rubric.json'), JSON.stringify(rubric));
      const options = { rubric: at('rubric.json'), out: at('grades'), jobs: 1, unsafeNoSandbox: true };
      const { submissions } = await grade({ submissions: [at('ana')], ...options });
      const [responds] = submissions[0]!.items;
      assert.equal(responds?.status, status);
      assert.match(JSON.stringify(responds.trials), /compute[ds] for over 3 s/);
    });
});
