/** Pre-emption and power loss, each with a program that must notice it and a twin that must not. */
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand, type CommandResult } from '../../../command.ts';
import { itDeeper, itLong } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { needs } from '../../../programs.ts';
import { missingFor } from '../native/running.ts';
import { missingPython, pythonWith, simulatedSource } from './running.ts';

/** A counter on one node. Its log has one byte for each unit, so that any loss shows. */
const counter = `
import contextlib, json, os, sys, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
port, folder, *mistakes = sys.argv[1:]
lock = contextlib.nullcontext() if "no-lock" in mistakes else threading.Lock()
log = open(os.path.join(folder, "log"), "ab", buffering=0)
total = log.tell()

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        global total
        amount = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["amount"]
        with lock:
            before = total
            log.write(b"+" * amount)
            if "no-fsync" not in mistakes:
                os.fsync(log.fileno())
            total = before + amount
        self.do_GET()

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"value": total}).encode())

ThreadingHTTPServer(("127.0.0.1", int(port)), Handler).serve_forever()
`;

describe('a Python program in the simulator', function () {
  const folder = temporaryFolder();
  beforeEach(function () {
    needs(this, missingPython());
  });

  function campaignOf(mistakes: readonly string[], flags: string, source = counter): Promise<CommandResult> {
    const run = [pythonWith(), 'node.py', '{port}', '{dataDir}', ...mistakes];
    writeFileSync(
      join(folder(), 'submission.json'),
      JSON.stringify({ name: 'counter', model: 'crdt', nodes: 1, run }),
    );
    writeFileSync(join(folder(), 'node.py'), source);
    const fixed = ['--submission', folder(), '--jobs', '1', '--no-store', '--guarantee', 'no-lost-writes'];
    return runCommand(['sim', ...fixed, ...flags.split(' ')]);
  }

  async function exitCodeOf(...args: Parameters<typeof campaignOf>): Promise<number | null> {
    return (await campaignOf(...args)).code;
  }

  itDeeper('loses an update without a lock, in the default seeds', async (isDeep) => {
    const flags = (seeds: number): string => `--faults none --seed 1 --seeds ${seeds}`;
    assert.equal(await exitCodeOf(['no-lock'], flags(8)), 1);
    assert.equal(await exitCodeOf([], flags(isDeep ? 8 : 3)), 0);
  });

  itLong('loses what it has not synced in a power loss, but not in a kill', async () => {
    const flags = (fault: string): string => `--faults ${fault} --seed 1 --seeds 2`;
    assert.equal(await exitCodeOf(['no-fsync'], flags('disk')), 1);
    assert.equal(await exitCodeOf(['no-fsync'], flags('kill')), 0);
    assert.equal(await exitCodeOf([], flags('disk')), 0);
  });

  itLong('needs the native guest for a power loss if it imports a store that syncs in C', async () => {
    const source = counter.replace('os, sys', 'os, shelve, sys');
    const { code, stdout, stderr } = await campaignOf([], '--faults disk --seed 1 --seeds 1', source);
    assert.match(stdout + stderr, /the disk fault with/);
    assert.equal(code, (await missingFor()).length === 0 ? 0 : 254);
  });

  it("finds none of an earlier seed's files", async () => {
    const source = `import os\nprint(os.listdir())\nopen("left", "w").close()\nopen("node.py", "a").write("!")`;
    const outcomes = await simulatedSource(source, [1, 2]);
    assert.deepEqual(
      outcomes.map(({ stdout }) => stdout),
      ["['node.py']\n", "['node.py']\n"],
    );
  });

  itLong('shares a folder between its nodes only if the manifest says so', async () => {
    const flags = ['--seeds', '2', '--seed', '1', '--jobs', '1', '--no-store', '--faults', 'none'];
    const codes = [];
    for (const sharedFolder of [true, false]) {
      const run = [pythonWith(), 'node.py', '{port}', '.'];
      writeFileSync(
        join(folder(), 'submission.json'),
        JSON.stringify({
          name: 'counter',
          model: 'crdt',
          run,
          sharedFolder,
          leader: { run: run.with(1, 'first.py') },
        }),
      );
      writeFileSync(join(folder(), 'first.py'), 'import node');
      writeFileSync(
        join(folder(), 'node.py'),
        counter.replace('{"value": total}', '{"value": os.path.getsize("log")}'),
      );
      codes.push((await runCommand(['sim', '--submission', folder(), ...flags])).code);
    }
    assert.deepEqual(codes, [0, 1]);
  });

  it('may not write outside its folders', async () => {
    const outside = JSON.stringify(join(folder(), 'shared'));
    await assert.rejects(
      simulatedSource(`open(${outside}, "w")`),
      /writing to .*shared, outside the program's folder/,
    );
    await assert.rejects(
      simulatedSource(`import sqlite3\nsqlite3.connect(${outside})`),
      /writing to .*shared/,
    );
  });

  it('is charged no time for a long computation', async () => {
    const source = `import time\nstart, n = time.time(), 0\nwhile n < 50_000:\n    n += 1\nprint(time.time() - start < 0.001)`;
    assert.equal((await simulatedSource(source))[0]?.stdout, 'True\n');
  });
});
