/** Campaigns with programs that serve their state. */
import assert from 'node:assert/strict';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Results } from '../../../harness/contract/results.ts';
import { schemaProblems } from '../../../harness/contract/schemas/validate.ts';
import type { NodeState } from '../../../harness/contract/trace.ts';
import { runnerOf } from '../../../harness/engine/planned.ts';
import { openProgram } from '../../../harness/campaign/programCampaign.ts';
import { simulate } from '../../../harness/campaign/simulate.ts';
import { runSetupOf } from '../../../harness/campaign/trials/trial.ts';
import { planTrial } from '../../../harness/campaign/trials/trialPlan.ts';
import { rosterOf } from '../../../harness/contract/roster.ts';
import { closeForkServers } from '../../../harness/guests/python/language.ts';
import { ProgramSimulator } from '../../../harness/guests/simulateProgram.ts';
import { Trace } from '../../../harness/simulator/trace.ts';
import { runCommand } from '../../command.ts';
import { itDeeper, itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { storedFailure } from '../../failures/stored.ts';
import { needs } from '../../programs.ts';
import { missingPython, pythonWith } from '../guests/python/running.ts';

/** Its thread keeps two variables equal, without a lock. */
const unlocked = `
import json, sys, threading, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
a = b = 0

def count():
    global a, b
    while True:
        time.sleep(0.03)
        a += 1
        b += 1

class Node(BaseHTTPRequestHandler):
    def do_GET(self):
        state = {"a": a}
        state["b"] = b
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(state).encode())
    do_POST = do_GET

threading.Thread(target=count, daemon=True).start()
ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Node).serve_forever()
`;

const adapter = `export default { state: async (node) => (await fetch(node.url + '/state')).json() };`;

describe('a program that serves its state', function () {
  this.timeout(240_000);
  const folder = temporaryFolder();
  const quick = { seed: 1, seeds: 1, jobs: 1, timeLimit: 2, rate: 10 };

  function programWith(files: Readonly<Record<string, string>>, manifest: object): string {
    const submission = join(folder(), 'program');
    mkdirSync(submission, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(submission, name), text);
    writeFileSync(join(submission, 'submission.json'), JSON.stringify({ name: 'x', ...manifest }));
    return submission;
  }

  function raft(traits: string, more: object = { state: '/state' }): string {
    const run = ['node', 'node.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    const submission = programWith(
      { 'adapter.mjs': adapter },
      { model: 'raft', run, env: { TRAITS: traits }, ...more },
    );
    copyFileSync('test/harness/guests/programs/raft.mjs', join(submission, 'node.mjs'));
    return submission;
  }

  const read = (run: string | undefined, file: string): string => readFileSync(join(run ?? '', file), 'utf8');

  it('fails an invariant that clients cannot see, which shrinks and replays', async () => {
    const out = join(folder(), 'runs');
    const schedule = join(folder(), 'schedule.json');
    const kill = { fault: 'kill', atMs: 600, durationMs: 50, params: { target: 'leader' } };
    writeFileSync(schedule, JSON.stringify([kill, { ...kill, fault: 'pause', atMs: 800 }]));
    const options = { ...quick, timeLimit: 1, submission: raft('forgets-term'), schedule, out };
    const [failure] = (await storedFailure('forgotten-term', options)).failures;
    assert.equal(failure?.kind, 'one-vote-per-term');
    assert.deepEqual([failure.shrunk?.faults, failure.shrunk?.nodes], [1, 3]);
    const results = JSON.parse(read(failure.folder, 'results.json')) as Results;
    assert.deepEqual(schemaProblems('results', results), []);
    assert.match(
      results.internalFailure?.explanation ?? '',
      /went back from term \d+ to \d+ across a restart/,
    );
    assert.match(read(failure.folder, 'states.jsonl'), /"raft":\{"role":"leader"/);
    for (const file of ['history.jsonl', 'messages.jsonl'])
      assert.doesNotMatch(read(failure.folder, file), /\/state/);
    const replayed = await runCommand(['sim', '--replay', failure.folder ?? '', '--out', out]);
    assert.equal(replayed.code, 1);
    assert.match(replayed.stdout, /one-vote-per-term/);
    assert.match(replayed.stdout, /In the program:\n +[\d.]+ s +n\d, .*\n.*\w+\.mjs:\d+/);
  });

  it('shows the invariant that broke before a crash', async () => {
    const source = `
      require('node:http')
        .createServer((request, response) => response.end('{"role": "leader", "term": 9, "value": null}'))
        .listen(process.argv[2]);
      setTimeout(() => process.exit(3), 700);`;
    const manifest = { model: 'raft', run: ['node', 'leader.cjs', '{port}'], state: '/state' };
    const submission = programWith({ 'leader.cjs': source }, manifest);
    const out = join(folder(), 'runs');
    const { failures, kinds } = await simulate({ ...quick, submission, faults: 'none', store: true, out });
    assert(kinds?.some(({ kind }) => kind === 'election-safety'));
    const run = failures[0]?.folder;
    const { internalFailure } = JSON.parse(read(run, 'results.json')) as Results;
    assert.deepEqual(
      [internalFailure?.kind, internalFailure?.earlier?.[0]?.kind],
      ['crash', 'election-safety'],
    );
    assert.match(read(run, 'report.html'), /class="lead invariant">Invariant violated: [^<]*term 9/);
  });

  itDeeper('passes with harmless habits, and says what was checked', async (isDeep) => {
    const submission = raft('placeholder,votes-for-leader,clears-vote', {
      state: { path: '/state', atomic: true },
    });
    const { failures, invariants } = await simulate({ ...quick, submission, seeds: isDeep ? 6 : 2 });
    assert.deepEqual([failures, invariants?.length], [[], 8]);
  });

  it('is not accused of losing entries that it has compacted', async () => {
    const result = await simulate({
      ...quick,
      submission: raft('compacts'),
      seeds: 2,
      timeLimit: 4,
      rate: 20,
    });
    assert.deepEqual(result.failures, []);
    assert.doesNotMatch(result.caveats.join('\n'), /does not work/);
    assert.match(JSON.stringify(result), /unless a snapshot/);
  });

  itLong('may use its own names, or an adapter', async () => {
    const state = { path: '/state', role: 'state', term: 'raft.currentTerm' };
    const named = await simulate({ ...quick, submission: raft('own-names', { state }) });
    assert.deepEqual(named.invariants, ['election-safety']);
    const adapted = await simulate({ ...quick, submission: raft('', { client: 'adapter.mjs' }) });
    assert.deepEqual([adapted.failures, adapted.invariants?.includes('log-matching')], [[], true]);
  });

  itLong(
    'gets a warning for a route that is missing, and no request for one that it did not declare',
    async () => {
      const missing = await simulate({ ...quick, submission: raft('', { state: '/status' }) });
      assert.match(missing.caveats.join('\n'), /GET \/status returned no state.*status 404/);
      const undeclared = await simulate({ ...quick, submission: raft('forgets-term', {}), faults: 'none' });
      assert.deepEqual([undeclared.failures, undeclared.invariants], [[], undefined]);
    },
  );

  it('is checked on real processes too, where faults find its leader', async () => {
    const schedule = join(folder(), 'schedule.json');
    // A schedule cannot wait for the first sample, which takes over a second on a busy machine. The long election timeout
    // keeps that sample's leader in office.
    const cut = {
      fault: 'partition',
      atMs: 6000,
      durationMs: 1000,
      params: { shape: 'isolate-leader', mode: 'drop' },
    };
    writeFileSync(schedule, JSON.stringify([cut]));
    const run = async (submission: string): Promise<Results & { folder: string }> => {
      const flags = ['--schedule', schedule, '--time-limit', '8', '--rate', '30', '--seed', '1', '--json'];
      const { stdout, stderr } = await runCommand([
        'jepsen',
        '--submission',
        submission,
        ...flags,
        '--out',
        join(folder(), 'runs'),
      ]);
      assert.notEqual(stdout, '', stderr);
      return JSON.parse(stdout) as Results & { folder: string };
    };
    const results = await run(raft('', { client: 'adapter.mjs', env: { TIMEOUT_MS: '600' } }));
    const { valid, faults, reasons, warnings } = results;
    assert.deepEqual(
      [valid, faults['partition']?.leaderHit],
      [true, 1],
      [...reasons, ...warnings].join('\n'),
    );
    assert.ok(results.invariants?.includes('election-safety'));
    assert.match(read(results.folder, 'states.jsonl'), /"raft":\{"role":"leader"/);
  });

  itLong('is never sampled in the middle of an update, and runs the same with a trace', async function () {
    needs(this, missingPython());
    const run = [pythonWith() ?? 'python3', 'node.py', '{port}'];
    const submission = programWith(
      { 'node.py': unlocked },
      { model: 'eventual', nodes: 1, run, state: '/state', options: { syncInterval: 100 } },
    );
    const { campaign, program } = await openProgram({
      submission,
      set: [],
      timeLimit: 4,
      rate: 1,
      faults: 'none',
    });
    const planned = planTrial(campaign, 1);
    const plan = { ...planned, personality: { ...planned.personality, preempts: true } };
    const { all } = rosterOf(plan.model, plan.config.options, 1);
    const simulator = new ProgramSimulator(program);
    const hashWith = async (trace?: Trace): Promise<string> => {
      const fresh = { ...plan, prng: planTrial(campaign, 1).prng };
      const setup = runSetupOf(fresh, runnerOf(fresh, { sampling: 'reported' }));
      return (await simulator.simulate(plan.config, all, { ...setup, trace })).hash;
    };
    const trace = new Trace();
    try {
      assert.equal(await hashWith(trace), await hashWith());
    } finally {
      await closeForkServers();
    }
    const { states, logs } = trace.recorded();
    const isTorn = ({ state }: NodeState): boolean => new Set(Object.values(state ?? {})).size > 1;
    assert.ok(states.length > 20, `${states.length} states`);
    assert.deepEqual(states.filter(isTorn), []);
    assert.ok(!logs.some(({ text }) => text.includes('/state')));
  });
});
