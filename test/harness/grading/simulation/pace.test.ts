/** Gradings of slow programs, and of programs that stop serving. */
import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { textIn, type Rubric } from '../../../../harness/contract/grading.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { feedbackOf } from '../../../../harness/grading/exports/feedback.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

const raft = readFileSync('test/harness/runtime/guest/programs/raft.mjs', 'utf8');

function edited(from: string, to: string): string {
  assert.equal(raft.split(from).length, 2, from);
  return raft.replace(from, to);
}

describe('grading at the pace of a program', () => {
  const folder = temporaryFolder();
  const item = (id: string, ...tests: readonly string[]) => ({ id, title: id, points: 1, tests });

  async function graded(rubric: Omit<Rubric, 'title'>, source: string, timeoutMs = 150) {
    const root = mkdtempSync(join(folder(), 'class-'));
    const path = join(root, 'ana');
    mkdirSync(path);
    writeFileSync(join(path, 'raft.mjs'), source);
    const run = ['node', 'raft.mjs', '{id}', '{port}', '{peerPorts}', '{dataDir}'];
    const manifest = { name: 'ana', model: 'raft', run, env: { TIMEOUT_MS: String(timeoutMs) } };
    writeFileSync(join(path, 'submission.json'), JSON.stringify(manifest));
    const file = join(root, 'rubric.json');
    writeFileSync(file, JSON.stringify({ title: 'Lab', model: 'raft', runtime: 'sim', ...rubric }));
    const out = join(root, 'grades');
    const book = await grade({ submissions: [path], rubric: file, out, jobs: 1, unsafeNoSandbox: true });
    assert.deepEqual(schemaProblems('gradebook', book), []);
    const [one = assert.fail()] = book.submissions;
    return { ...one, statuses: one.items.map(({ id, status }) => `${id} ${status}`) };
  }

  it('waits for elections of 16 to 32 s, and puts the pace into the commands', async () => {
    const { statuses, items } = await graded({ items: [item('lost', 'leader-lost')] }, raft, 16_000);
    assert.deepEqual(statuses, ['lost passed']);
    assert.match(items[0]!.trials[0]!.repeat, /--rules '\{"pace":\{"failoverSeconds":(1[6-9]|2\d|30)\}\}'/);
  });

  it('leaves the commands of an ordinary program as they are', async () => {
    const { items } = await graded({ withinSeconds: 2, items: [item('available', 'leader-away')] }, raft);
    assert.equal(items[0]!.status, 'passed');
    assert.doesNotMatch(items[0]!.trials[0]!.repeat, /pace/);
  });

  it('charges a speed limit to availability alone, and says by how much it was missed', async () => {
    const items = [item('lost', 'leader-lost'), item('available', 'leader-away')];
    const one = await graded({ withinSeconds: 2, items }, raft, 3000);
    assert.deepEqual(one.statuses, ['lost passed', 'available failed']);
    assert.match(textIn(one.items[1]!.why!, 'en'), /took [3-9](\.\d)? s, limit 2 s/);
    assert.match(feedbackOf(one, 'es'), /tardó [3-9](\.\d)? s, límite 2 s/);
  });

  const fixedLeader = edited(
    "if (role === 'leader') return;",
    "if (role === 'leader' || me !== '1') return;",
  );
  const safety = [item('reads', 'old-leader-reads'), item('lost', 'leader-lost')];

  it('reports a leader that is never replaced once, and blocks the items that it prevents', async () => {
    const items = [...safety, item('cas', 'cas-without-comparison'), item('available', 'leader-away')];
    const one = await graded({ items }, fixedLeader);
    assert.deepEqual(one.statuses, ['reads blocked', 'lost blocked', 'cas passed', 'available failed']);
    assert.deepEqual([one.score, one.items[0]!.blockedBy], [1, 'available']);
  });

  it('reports it at the first such item if the rubric has none about availability', async () => {
    const one = await graded({ pace: {}, items: safety }, fixedLeader);
    assert.deepEqual([one.statuses, one.score], [['reads vacuous', 'lost blocked'], 0]);
    assert.match(feedbackOf(one, 'es'), /aunque una mayoría de los nodos estaba activa/);
  });

  it('blocks an item whose preparation needs a node that is away, instead of withholding it', async () => {
    const needsAll = edited('[(peers.length + 1) >> 1]', '[0]');
    const items = [item('reads', 'stale-read'), item('available', 'one-node-away')];
    assert.deepEqual((await graded({ pace: {}, items }, needsAll)).statuses, [
      'reads blocked',
      'available failed',
    ]);
  });
});
