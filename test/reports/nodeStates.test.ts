import assert from 'node:assert/strict';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Json } from '../../harness/base/json.ts';
import type { NodeState, RaftState } from '../../harness/contract/trace.ts';
import { bandsOf } from '../../reports/data/bands.ts';
import { progressWithoutFaults } from '../../reports/data/faultEffects.ts';
import { viewOf } from '../../reports/data/view.ts';
import { renderReport } from '../../reports/report.tsx';
import { NodeStateView } from '../../reports/state/nodeState.tsx';
import { leaderlessSpans, periodsOf } from '../../reports/behaviour/roles.ts';
import { syntheticRun } from './syntheticRun.ts';

function sample(
  node: string,
  seconds: number,
  role: NonNullable<RaftState['role']>,
  term: number,
): NodeState {
  return { node, timeNs: seconds * 1e9, state: { role, term }, raft: { role, term } };
}

const states = [
  sample('n1', 0, 'follower', 0),
  sample('n2', 0, 'follower', 0),
  sample('n1', 1, 'leader', 1),
  sample('n2', 1, 'follower', 1),
  sample('n2', 2, 'follower', 1),
  sample('n2', 4, 'leader', 2),
  sample('n1', 7, 'follower', 2),
];

describe('the roles of the nodes', () => {
  const event = { process: 'nemesis', type: 'info', value: { entry: 0, nodes: ['n1'] } } as const;
  const killed = bandsOf(
    [
      { ...event, index: 0, f: 'start-kill', timeNs: 3e9 },
      { ...event, index: 1, f: 'stop-kill', timeNs: 6e9 },
    ],
    9e9,
  );
  const leaderless = (samples: readonly NodeState[], bands = killed): readonly (readonly number[])[] =>
    leaderlessSpans(['n1', 'n2'].map((node) => periodsOf(node, samples, bands, 9e9))).map(
      ({ fromNs, toNs }) => [fromNs / 1e9, toNs / 1e9],
    );

  it('end with a crash, and are unknown until the next sample', () => {
    assert.deepEqual(
      periodsOf('n1', states, killed, 9e9).map(
        ({ role, fromNs, toNs }) => `${role} ${fromNs / 1e9}–${toNs / 1e9}`,
      ),
      ['follower 0–1', 'leader 1–3', 'down 3–6', 'follower 7–9'],
    );
  });

  it('show no leader only while every node is known not to lead', () => {
    assert.deepEqual(leaderless(states), [
      [0, 1],
      [3, 4],
    ]);
    assert.deepEqual(leaderless(states, []), [[0, 1]]);
    assert.deepEqual(leaderless(states.filter(({ node }) => node === 'n1')), []);
  });

  it('are in the header of a pass', () => {
    const run = syntheticRun({ seed: 1, operations: 60, seconds: 10, faults: false, staleRead: false });
    const [header] = /<header.*<\/header>/s.exec(renderReport({ ...run, states }))!;
    assert.match(
      header,
      /aria-label="n2">.*<a class="leader" href="[^"]+"><title>leader, term 2 \(4\.000 s to/,
    );
    assert.match(header, /roles are sampled.*There was no leader for about 1\.0 s/);
    assert.doesNotMatch(renderReport(run), /id="nodes"/);
  });
});

describe('the state of a node', () => {
  const drawn = (now: Pick<NodeState, 'state' | 'raft'>): string => renderToString(h(NodeStateView, { now }));

  it('colours the boxes by term, and shows the values of the last entries', () => {
    const html = drawn({ state: {}, raft: { log: [1, 1, 2], values: ['x=1', '<b>'] } });
    assert.deepEqual(
      [...html.matchAll(/<i class="(term-\d)" title="[^"]*">([^<]*)/g)].map(
        ([, color, text]) => `${color} ${text}`,
      ),
      ['term-1 t1', 'term-1 x=1', 'term-2 &lt;b>'],
    );
  });

  it('has a box for each log entry, filled up to the commit index', () => {
    const html = drawn({ state: {}, raft: { log: [1, 1, 3], logFrom: 5, commit: 6 } });
    assert.deepEqual(
      [...html.matchAll(/<i class="term-\d( committed)?" title="index (\d+), term \d+">t(\d+)/g)].map(
        ([, filled, index, term]) => [index, term, filled !== undefined],
      ),
      [
        ['5', '1', true],
        ['6', '1', true],
        ['7', '3', false],
      ],
    );
  });

  it('is any JSON, which stays text and is bounded', () => {
    let deep: Json = 0;
    for (let depth = 0; depth < 20_000; depth++) deep = { deep };
    const wide = Object.fromEntries(Array.from({ length: 5000 }, (_, at) => [`k${at}`, 'x'.repeat(999)]));
    const html = drawn({ state: { '<img>\u202e': '<img>', deep, wide } });
    assert.match(html, /&lt;img>\\u\{202e\}/);
    assert.doesNotMatch(html, /<img/);
    assert.ok(html.length < 15_000);
  });
});

describe('the time with no fault active', () => {
  it('does not count the failures before the first success, but counts later ones', () => {
    const run = syntheticRun({ seed: 1, operations: 60, seconds: 10, faults: false, staleRead: false });
    const ratioOf = (...outcomes: readonly ('ok' | 'fail')[]): number => {
      const history = outcomes
        .flatMap((outcome) => ['invoke', outcome] as const)
        .map((type, index) => ({ index, timeNs: index * 1e6, process: 0, type, f: 'read', value: null }));
      return progressWithoutFaults(viewOf({ ...run, history })).notOkRatio;
    };
    assert.equal(ratioOf('fail', 'fail', 'ok', 'ok', 'ok'), 0);
    assert.equal(ratioOf('fail', 'ok', 'fail', 'ok'), 0.5);
  });
});
