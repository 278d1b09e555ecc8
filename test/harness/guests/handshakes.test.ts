/** What a simulated program sees when it opens connections across a cut. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { needs } from '../../programs.ts';
import { simulateInProcess } from '../campaign/inProcess.ts';
import { missingPython, pythonWith, withFiles } from './python/running.ts';

/** n1 dials n2 in several ways, three seconds after its start, and then exits with what it saw. */
const program = `
import select, socket, sys, threading, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"value": null}')
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.do_GET()
    def log_message(self, *_): pass

server = ThreadingHTTPServer(("127.0.0.1", int(sys.argv[2])), Handler)
if sys.argv[1] != "1": server.serve_forever()
threading.Thread(target=server.serve_forever, daemon=True).start()
peer = "127.0.0.1", int(sys.argv[3].split(",")[-1].split(":")[-1])

def dial(timeout):
    began = time.monotonic()
    try:
        socket.create_connection(peer, timeout).close()
        return "waited" if time.monotonic() - began > 0.5 else "opened"
    except socket.timeout:
        return "timed-out"
    except ConnectionRefusedError:
        return "refused"

def state_of(pending):
    if not select.select([], [pending], [], 0.1)[1]: return "pending"
    return "refused" if pending.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR) else "opened"

time.sleep(3)
pending = socket.socket()
pending.setblocking(False)
pending.connect_ex(peer)
first = state_of(pending)
sys.exit(f"saw {first} {dial(0.2)} {dial(None)} {state_of(pending) if first == 'pending' else first}")`;

const expected = {
  hold: 'saw pending timed-out waited opened',
  drop: 'saw refused refused refused refused',
};

describe('a simulated program that connects across a cut', () => {
  for (const [mode, seen] of Object.entries(expected))
    it(`notices the mode ${mode}, with a timeout, without one, and without blocking`, async function () {
      needs(this, missingPython());
      const run = [pythonWith(), 'node.py', '{id}', '{port}', '{peerPorts}'];
      const api = { operations: { cas: null }, leader: null };
      const cut = { fault: 'partition', atMs: 500, durationMs: 4500, params: { nodes: ['n1'], mode } };
      const files = {
        'node.py': program,
        'submission.json': JSON.stringify({ name: 'dials', model: 'eventual', nodes: 2, run, api }),
        'schedule.json': JSON.stringify([cut]),
      };
      const result = await withFiles(files, (submission) => {
        const schedule = join(submission, 'schedule.json');
        return simulateInProcess({
          submission,
          schedule,
          nodes: 2,
          timeLimit: 7,
          rate: 2,
          seed: 2,
          seeds: 1,
        });
      });
      assert.equal(/saw [a-z -]+/.exec(JSON.stringify(result))?.[0], seen);
    });
});
