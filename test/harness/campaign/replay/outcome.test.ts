import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { debugReplay } from '../../../../harness/campaign/replay/debug.ts';
import { reportedRun, reportOn } from '../../../../harness/campaign/replay/outcome.ts';
import { retry, runUntilFound, type Search } from '../../../../harness/campaign/replay/retries.ts';
import { simulate } from '../../../../harness/campaign/simulate.ts';
import { readScenario } from '../../../../harness/campaign/stored/scenarioFile.ts';
import type { Scenario } from '../../../../harness/campaign/trials/scenario.ts';
import { campaignJson, campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { replayHeadline, triedLines } from '../../../../harness/cli/sim/tried.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

/** Replays a failure with the signature `stored`. Timing number n fails with `signatures[n]`, and the original seed with `ofSeed`. */
async function replayed(
  signatures: readonly (string | null)[],
  ofSeed: string | null = null,
  stored = 'stall',
) {
  const failureOf = (signature: string) => ({ kind: signature.split(':')[0]!, signature });
  const scenario = {
    seed: 1,
    timing: 0,
    script: { kind: 'schedule' },
    schedule: [],
    operations: null,
  } as unknown as Scenario;
  const runOf = (signature: string | null = null, kind = signature && failureOf(signature).kind) => ({
    scenario: { ...scenario, timing: 100 },
    trial: {
      seed: 1,
      hash: '',
      outcome: kind === null ? 'passed' : 'failed',
      kind,
      explanation: '',
      unknown: null,
      operations: 1,
      probes: {},
    },
    storedFailures: signature === null ? [] : [failureOf(signature)],
  });
  const workers = {
    options: { isSlow: true, profile: 'swarm' },
    runSeed: () => Promise.resolve([runOf(ofSeed).trial]),
    record: (work: { scenario?: Scenario }) =>
      Promise.resolve(runOf(work.scenario ? signatures[work.scenario.timing] : ofSeed)),
  };
  const search = { workers, expected: failureOf(stored) } as unknown as Search;
  const stages = [await runUntilFound('scenario', [scenario], search), ...(await retry(scenario, search))];
  const shown = reportedRun(stages)?.trial.kind;
  const replay = { seed: 1, ...reportOn(stages, search.expected, shown === undefined) };
  return {
    shown,
    outcome: replay.outcome,
    lines: [replayHeadline(replay, 'en'), ...triedLines(replay, 'en')],
  };
}

describe('a replay that looks for its own failure', () => {
  it('goes on past other failures', async () => {
    const { shown, lines } = await replayed(['crash', null, 'log-matching', 'stall', 'crash']);
    assert.equal(shown, 'stall');
    assert.deepEqual(lines, [
      'the stored scenario fails in another way, but another timing fails as before',
      'the stored failure (stall) is still there',
      'tried the stored scenario: failed in another way (crash)',
      'tried 3 other timings of it: 1 passed, 1 failed in another way (log-matching), 1 failed (stall)',
      'tried the original seed 1: passed',
    ]);
  });

  for (const [kinds, ofSeed, outcome, shown] of [
    [[], null, 'gone', undefined],
    [[null, 'crash'], 'log-matching', 'replaced', 'crash'],
    [['crash'], 'stall', 'present', 'stall'],
  ] as const)
    it(`says that it is ${outcome}`, async () => {
      const result = await replayed(kinds, ofSeed);
      assert.deepEqual([result.outcome, result.shown], [outcome, shown]);
    });

  for (const [stored, now, outcome] of [
    ['SIGSEGV\n', 'SIGSEGV\n', undefined],
    ['SIGSEGV\ncut', 'SIGSEGV\n', undefined],
    ['SIGSEGV\n', 'SIGSEGV\ncut', undefined],
    ['exit\n', 'exit\n', undefined],
    ['SIGSEGV\ncut', 'SIGSEGV\ncut', 'present'],
    ['SIGABRT\n\nno log', 'SIGABRT\n\nno log', 'present'],
    ['panic: no log\n', 'panic: no log\n', 'present'],
    ['SIGSEGV\ncut', 'SIGSEGV\nappend', 'replaced'],
    ['SIGSEGV\n', 'SIGFPE\n', 'replaced'],
  ])
    it(`says ${outcome ?? 'nothing'} of the crash ${JSON.stringify(stored)} after ${JSON.stringify(now)}`, async () => {
      const [before, after] = [`crash: ${stored}`, `crash: ${now}`];
      for (const result of [
        await replayed(['stall', after], null, before),
        await replayed(['stall'], after, before),
      ]) {
        assert.equal(result.outcome, outcome);
        assert.equal(/as before|still there/.test(result.lines.join()), outcome === 'present');
      }
    });
});

/** It crashes at its first write, in the way that ERROR names. */
const server = `import builtins, os, socket, sys
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    with listener.accept()[0] as client:
        if client.recv(9999).startswith(b"POST"):
            raise getattr(builtins, os.environ.get("ERROR", "KeyError"))()
        client.send(b"HTTP/1.0 404 No\\r\\nContent-Length: 2\\r\\n\\r\\n{}")
`;

describe('a committed failure', () => {
  const folder = temporaryFolder();

  it("tests a clone's own code, also with other variables", async function () {
    needs(this, missingProgram('python3'));
    const [first, clone] = [join(folder(), 'first'), join(folder(), 'a clone')];
    mkdirSync(first);
    const manifest = { name: 'store', model: 'eventual', run: ['python3', 'node.py', '{port}'] };
    writeFileSync(join(first, 'submission.json'), JSON.stringify(manifest));
    writeFileSync(join(first, 'node.py'), server);
    const search = { submission: first, seed: 1, seeds: 1, nodes: 1, faults: 'none', store: true };
    const stored = (await simulate({ ...search, out: join(first, 'runs') })).failures[0]!.folder!;
    assert.equal(readScenario(stored).scenario.hasFreeOutput, true);
    cpSync(first, clone, { recursive: true });
    const replay = join(clone, 'known', 'crash.json');
    cpSync(join(stored, 'scenario.json'), replay);

    writeFileSync(join(clone, 'node.py'), `print("starting")\n${server}`);
    const same = await simulate({ replay, out: folder() });
    assert.deepEqual([same.replay?.program, same.replay?.outcome], [clone, 'present']);
    const historyIn = (run: string): string => readFileSync(join(run, 'history.jsonl'), 'utf8');
    assert.equal(historyIn(same.failures[0]!.folder!), historyIn(stored));

    const other = await simulate({ replay, rules: '{"env": {"ERROR": "IndexError"}}', store: false });
    assert.equal(other.valid, false);
    assert.match(campaignSummary(other), /\(crash\) has given way to another[^]*IndexError[^]*--rules/);
    assert.deepEqual(schemaProblems('sim', JSON.parse(campaignJson(other))), []);
    for (const path of [replay, stored]) {
      const counter = { replay: path, rules: '{"model": "crdt"}' };
      await assert.rejects(simulate(counter), /this scenario has the workload/);
      await assert.rejects(
        debugReplay('n1', { ...counter, onStart: () => assert.fail() }),
        /this scenario has the workload/,
      );
    }
  });
});
