/** Whole `sim` commands on Python programs. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { SimResult } from '../../../../harness/campaign/result.ts';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { runCommand, type CommandResult } from '../../../command.ts';
import { itLong } from '../../../depth.ts';
import { needs } from '../../../programs.ts';
import { missingPython, pythonWith, withFiles } from './running.ts';

const echo = `
import asyncio, json, sys

async def answer(message):
    body = message["body"]
    await asyncio.sleep(0.001)
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "echo":
        reply["echo"] = body["echo" if len(sys.argv) == 1 else "missing"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}))

async def main():
    while line := await asyncio.to_thread(sys.stdin.readline):
        await answer(json.loads(line))

asyncio.run(main())
`;

/** Some requests get the debugger's page, which holds addresses and random numbers. */
const store = `
import random, sys, flask
app, values = flask.Flask(__name__), {}

@app.post("/put")
def put():
    values[flask.request.json["key"]] = flask.request.json["value"]
    return {"status": "success", "luck": 1 / random.randrange(8)}

@app.get("/get/<key>")
def get(key):
    return {"key": key, "value": values[key]} if key in values else ({"error": "Key not found"}, 404)

app.run(port=int(sys.argv[1]), debug=True)
`;

function sim(...flags: readonly string[]): Promise<CommandResult> {
  const seeds = ['--seeds', '1', '--seed', '1', '--time-limit', '1', '--faults', 'none', '--no-store'];
  return runCommand(['sim', '--jobs', '1', ...seeds, ...flags]);
}

describe('sim with a Python program', function () {
  this.timeout(180_000);

  it('runs a Maelstrom program on asyncio, and shows where its twin crashes', async function () {
    needs(this, missingPython());
    await withFiles({ 'echo.py': `#!/usr/bin/env ${pythonWith()}${echo}` }, async (folder) => {
      const flags = ['--maelstrom', join(folder, 'echo.py'), '--workload', 'echo'];
      const right = await sim(...flags);
      assert.equal(right.code, 0, right.stdout + right.stderr);
      const wrong = await sim(...flags, '--', 'mistake');
      assert.equal(wrong.code, 1, wrong.stdout + wrong.stderr);
      assert.match(wrong.stdout, /crashed with KeyError: 'missing'.*\n +at echo.py:9 in answer/);
    });
  });

  itLong('finds a wrong echo, shrinks the failure, and replays it', async function () {
    needs(this, missingPython());
    const source = `#!/usr/bin/env ${pythonWith()}${echo.replace('"missing"', '"type"')}`;
    await withFiles({ 'program/echo.py': source }, async (out) => {
      const program = {
        maelstrom: join(out, 'program/echo.py'),
        args: ['mistake'],
        workload: 'echo',
        nodes: 1,
      };
      const search = { ...program, seed: 1, seeds: 1, jobs: 1, timeLimit: 1, rate: 10, faults: 'none' };
      const [found] = (await simulate({ ...search, shrink: true, out })).failures;
      assert.equal(found?.shrunk?.operations, 1);
      const [again] = (await simulate({ replay: found.folder!, store: false })).failures;
      assert.equal(again?.explanation, found.shrunk.explanation);
    });
  });

  itLong('gives the same hash in a second process', async function () {
    needs(this, missingPython('flask'));
    const manifest = { name: 'store', model: 'eventual', run: [pythonWith('flask'), 'store.py', '{port}'] };
    await withFiles({ 'store.py': store, 'submission.json': JSON.stringify(manifest) }, async (folder) => {
      const [first, second] = [await sim('--submission', folder), await sim('--submission', folder)];
      const [hash = 'no hash'] = /^hash \w+$/m.exec(first.stdout) ?? [];
      assert(second.stdout.includes(hash), first.stdout + first.stderr + second.stdout);
      assert.match(first.stdout, /\b1 seed, [1-9]\d+ operations/);
      assert.doesNotMatch(first.stdout, /did not repeat/);
    });
  });

  itLong(
    'stops at the fifth failure, at the same seed with any number of jobs, unless --seeds is given',
    async function () {
      needs(this, missingPython());
      const flags = [
        'sim',
        '--submission',
        'test/submissions/quorum-python-wrong',
        '--seed',
        '1',
        '--no-store',
        '--json',
      ];
      const run = async (...more: string[]) =>
        JSON.parse((await runCommand([...flags, ...more])).stdout) as SimResult;
      const [one, three] = [await run('--jobs', '1'), await run('--jobs', '3')];
      assert.equal(one.failures.length, 5);
      assert.equal(one.failures.at(-1)?.seed, one.seeds);
      assert.match(one.caveats?.at(-1) ?? '', /stopped after 5 failures; --seeds 100/);
      assert.equal(three.hash, one.hash);
      assert.equal((await run('--seeds', String(one.seeds + 2))).seeds, one.seeds + 2);
    },
  );
});

describe('rounds of a leaderless program', () => {
  it("keep their pace if its gossip looks like a leader's traffic", async function () {
    needs(this, missingPython());
    const flags = ['--profile', 'rounds', '--seeds', '1', '--seed', '5', '--jobs', '1', '--no-store'];
    const { code, stdout } = await runCommand(['sim', 'test/submissions/shape-strings', ...flags]);
    assert.equal(code, 0, stdout);
  }).timeout(120_000);
});
