/** Directed tests on a Python Raft that does not say who leads, or says it wrongly. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { simulateTests, type TestResult } from '../../../harness/campaign/simulateTests.ts';
import { needs } from '../../programs.ts';
import { missingPython, pythonWith, withFiles } from '../guests/python/running.ts';
import { itLong } from '../../depth.ts';

type Edit = readonly [from: string, to: string];

const correct = readFileSync('test/harness/directed/programs/raft.py', 'utf8');

const refusal = '    if role != "leader": return 421, {"error": "not the leader"}\n';
const forwarding = `    if role != "leader" and "passed" not in command:
        for port in PEERS:
            lock.release()
            reply = call(port, "/pass", {**command, "passed": True})
            lock.acquire()
            if reply and reply[0] != 421: return reply
        return 503, {"error": "no leader"}
`;
const forwards: readonly Edit[] = [
  [refusal, forwarding + refusal],
  ['elif self.path == "/append"', 'elif self.path == "/pass": reply = 200, submit(body)\n            $&'],
];
const readsLocally: Edit = [
  refusal,
  '$&    if command["op"] == "get": return 200, {"value": values.get(command["key"])}\n',
];
/** Only these nodes ever campaign. */
const candidates = (condition: string): Edit => ['time.monotonic() > deadline', `$& and (${condition})`];
const thirdLeadsFirst = candidates('ME == 3 or term > 0');
const route = (leader: string): Edit => [
  'elif path.startswith("/get/")',
  `elif path == "/leader": reply = 200, {"leader": ${leader}}\n            $&`,
];

async function play(test: string, edits: readonly Edit[], fields: object = {}): Promise<TestResult> {
  const source = edits.reduce((text, [from, to]) => {
    assert.equal(text.split(from).length, 2, from);
    return text.replace(from, to);
  }, correct);
  const run = [pythonWith(), 'node.py', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
  const manifest = JSON.stringify({ name: 'raft', model: 'raft', run, ...fields });
  const results: TestResult[] = [];
  await withFiles({ 'node.py': source, 'submission.json': manifest }, (submission) =>
    simulateTests({ submission, test, jobs: 1, shrink: false }, (result) => results.push(result)),
  );
  return results[0] ?? assert.fail();
}

describe('a directed test', () => {
  it('does not go back to a deposed leader because the last poll still names it', async () => {
    const verdicts: unknown[] = [];
    await simulateTests({ model: 'raft', test: 'shorter-log-campaigns', jobs: 1 }, ({ valid }) =>
      verdicts.push(valid),
    );
    assert.deepEqual(verdicts, [true]);
  });
});

describe('the attempts of a directed test', () => {
  beforeEach(function () {
    needs(this, missingPython());
  });

  // In CI, leaderWatch.test.ts has such a route.
  itLong('find the leader by its writes, although the route counts from 0', async () => {
    const fromZero = route('ME - 1 if role == "leader" else None');
    const { valid, caveats } = await play('old-leader-reads', [thirdLeadsFirst, fromZero]);
    assert.deepEqual([valid, caveats], [true, []]);
  });

  it('pass a correct program whose followers forward, and say that the leader was unknown', async () => {
    const { valid, caveats } = await play('old-leader-reads', forwards);
    assert.deepEqual(
      [valid, caveats],
      [true, ['the leader was unknown, so the test tried each node in its place']],
    );
  });

  it('find stale reads behind forwarding followers and a route that lies', async () => {
    const { failures } = await play('old-leader-reads', [
      ...forwards,
      readsLocally,
      thirdLeadsFirst,
      route('1'),
    ]);
    assert.equal(failures[0]?.kind, 'linearizable');
  });

  // In CI, leaderWatch.test.ts has such a state.
  itLong('find them behind a state that lies', async () => {
    const lies: Edit = [
      '"/state": reply = 200, ',
      '$&{"role": "leader" if ME == 1 else "follower", "term": 1} or ',
    ];
    const edits = [...forwards, readsLocally, thirdLeadsFirst, lies];
    const { failures } = await play('old-leader-reads', edits, { state: '/state' });
    assert.equal(failures[0]?.kind, 'linearizable');
  });

  itLong('do not blame a fixed leader for being cut off in the place of a follower', async () => {
    const edits = [...forwards, candidates('ME == 3')];
    assert.equal((await play('one-node-away', edits, { model: 'leader-follower' })).valid, true);
  });

  itLong(
    'pass followers that forward writes but serve reads themselves, unless they lack the last write',
    async () => {
      const readsFrom = (entries: string): Edit => [
        'def submit(command):\n',
        `$&    if command["op"] == "get":
        return 200, {"value": {c["key"]: c["value"] for _, c in ${entries} if c}.get(command["key"])}\n`,
      ];
      const synchronous: readonly Edit[] = [...forwards, ['[(len(PEERS) + 1) // 2]', '[0]']];
      const { valid, firstUnknown } = await play('leader-lost', [...synchronous, readsFrom('log')]);
      assert.equal(valid, true, firstUnknown?.reason);
      const lagging = readsFrom('(log if role == "leader" else log[:-1])');
      assert.equal((await play('leader-lost', [...synchronous, lagging])).valid, false);
    },
  );

  itLong('still blame a program that needs every node', async () => {
    const { failures } = await play('one-node-away', [...forwards, ['[(len(PEERS) + 1) // 2]', '[0]']]);
    assert.equal(failures[0]?.kind, 'expectations');
  });

  itLong('do not pass a program that avoids the situation by never replacing its leader', async () => {
    const { firstUnknown } = await play('two-candidates', [candidates('ME == 3')]);
    assert.match(firstUnknown?.reason ?? '', /the test needs a new leader/);
  });

  itLong('are no evidence if every node can be spared', async () => {
    const alone: Edit = [
      refusal,
      '    return 200, {"value": {"another": 71, "x": 2}.get(command["key"].split("-")[0])}\n',
    ];
    const { firstUnknown } = await play('old-leader-reads', [alone]);
    assert.match(firstUnknown?.reason ?? '', /no evidence: no attempt is known to have hit the leader/);
  });
});
