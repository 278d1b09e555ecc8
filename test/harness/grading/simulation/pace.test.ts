/** Gradings of slow programs, and of programs that stop serving. */
import assert from 'node:assert/strict';
import { textIn, type Rubric } from '../../../../harness/contract/grading.ts';
import { feedbackOf } from '../../../../harness/grading/exports/feedback.ts';
import { itLong } from '../../../depth.ts';
import { failureIn } from './failureIn.ts';
import { labOf, raft } from './lab.ts';

function edited(from: string, to: string): string {
  assert.equal(raft.source.split(from).length, 2, from);
  return raft.source.replace(from, to);
}

describe('grading at the pace of a program', () => {
  const lab = labOf(raft);
  const item = (id: string, ...tests: readonly string[]) => ({ id, title: id, points: 1, tests });

  async function graded(rubric: Omit<Rubric, 'title'>, source: string, timeoutMs = 150) {
    const path = lab.submit('ana', { source, manifest: { env: { TIMEOUT_MS: String(timeoutMs) } } });
    const { grades } = await lab.graded({ runtime: 'sim', ...rubric }, [path]);
    const one = grades[0]!;
    return { ...one, statuses: one.items.map(({ id, status }) => `${id} ${status}`) };
  }

  itLong('waits for elections of 16 to 32 s, and puts the pace into the commands', async () => {
    const { statuses, items } = await graded({ items: [item('lost', 'leader-lost')] }, raft.source, 16_000);
    assert.deepEqual(statuses, ['lost passed']);
    assert.match(items[0]!.trials[0]!.repeat, /--rules '\{"pace":\{"failoverSeconds":(1[6-9]|2\d|30)\}\}'/);
  });

  itLong('leaves the commands of an ordinary program as they are', async () => {
    const { items } = await graded(
      { withinSeconds: 2, items: [item('available', 'leader-away')] },
      raft.source,
    );
    assert.equal(items[0]!.status, 'passed');
    assert.doesNotMatch(items[0]!.trials[0]!.repeat, /pace/);
  });

  itLong('charges a speed limit to availability alone, and says by how much it was missed', async () => {
    const items = [item('lost', 'leader-lost'), item('available', 'leader-away')];
    const one = await graded({ withinSeconds: 2, items }, raft.source, 3000);
    assert.deepEqual(one.statuses, ['lost passed', 'available failed']);
    assert.match(textIn(one.items[1]!.why!, 'en'), /took [3-9](\.\d)? s, limit 2 s/);
    assert.match(feedbackOf(one, 'es'), /tardó [3-9](\.\d)? s, límite 2 s/);
  });

  const fixedLeader = edited(
    "if (role === 'leader') return;",
    "if (role === 'leader' || me !== '1') return;",
  );
  const needsAll = edited('[(peers.length + 1) >> 1]', '[0]');

  for (const [define, mistake, source, test] of [
    [it, 'a leader that is never replaced', fixedLeader, 'leader-away'],
    [itLong, 'a leader that waits for every node', needsAll, 'one-node-away'],
  ] as const)
    define(`finds ${mistake} unavailable`, async () => {
      assert.equal(await failureIn(lab.submit('ana', { source }), test), 'expectations');
    });

  const safety = [item('reads', 'old-leader-reads'), item('lost', 'leader-lost')];

  itLong('reports a leader that is never replaced once, and blocks the items that it prevents', async () => {
    const items = [...safety, item('cas', 'cas-without-comparison'), item('available', 'leader-away')];
    const one = await graded({ items }, fixedLeader);
    assert.deepEqual(one.statuses, ['reads blocked', 'lost blocked', 'cas passed', 'available failed']);
    assert.deepEqual([one.score, one.items[0]!.blockedBy], [1, 'available']);
  });

  itLong('reports it at the first such item if the rubric has none about availability', async () => {
    const one = await graded({ pace: {}, items: safety }, fixedLeader);
    assert.deepEqual([one.statuses, one.score], [['reads vacuous', 'lost blocked'], 0]);
    assert.match(feedbackOf(one, 'es'), /aunque una mayoría de los nodos estaba activa/);
  });

  itLong(
    'blocks an item whose preparation needs a node that is away, instead of withholding it',
    async () => {
      const items = [item('reads', 'stale-read'), item('available', 'one-node-away')];
      assert.deepEqual((await graded({ pace: {}, items }, needsAll)).statuses, [
        'reads blocked',
        'available failed',
      ]);
    },
  );
});
