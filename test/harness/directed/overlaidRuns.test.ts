/** The faults that a search lays over its scripts, and its run for real processes. No program runs here. */
import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { createPrng } from '../../../harness/base/prng.ts';
import type { SearchFault, Statement } from '../../../harness/contract/statement.ts';
import type { Step } from '../../../harness/directed/directedTest.ts';
import {
  beginsAtStartUp,
  type DrawnFault,
  type SearchAction,
} from '../../../harness/directed/search/actions.ts';
import { coveringRows } from '../../../harness/directed/search/covering.ts';
import type { Outage } from '../../../harness/directed/search/drawFaults.ts';
import { Clients } from '../../../harness/directed/search/drawRequests.ts';
import { drawOverlappingRun, drawRun } from '../../../harness/directed/search/drawRun.ts';
import type { Strike } from '../../../harness/directed/search/faultPlan.ts';
import { OverlaidEpisode } from '../../../harness/directed/search/overlaidEpisode.ts';
import { RaceEpisode } from '../../../harness/directed/search/raceEpisode.ts';
import { ReadRepairEpisode } from '../../../harness/directed/search/readRepairEpisode.ts';
import { RepairEpisode } from '../../../harness/directed/search/repairEpisode.ts';
import { TestExcerpt } from '../../../harness/directed/search/testExcerpt.ts';
import { planTest } from '../../../harness/engine/planTest.ts';
import { loadRubric } from '../../../harness/grading/rubrics/select.ts';
import { searchTrialsOf, statementFor } from '../../../harness/grading/trials/searchTrial.ts';
import { unitNames } from '../../../harness/grading/units/index.ts';

const nodes = [1, 2, 3];
const layout = { nodes, proxy: undefined };
const common = { overlap: 5, deadlines: [12], patience: 8, promises: [] };

const changesIn = (run: readonly SearchAction[]) => run.filter((action) => 'faults' in action);
const requestsIn = (run: readonly SearchAction[]) => run.filter((action) => 'send' in action);

describe('covering rows', () => {
  const dimensions = { a: [0, 1, 2, 3, 4], b: [0, 1, 2], c: [0, 1, 2], d: [0, 1, 2, 3] };

  it('have every value before any comes again', () => {
    const rows = coveringRows(dimensions, 20, createPrng(1));
    for (const first of [0, 5, 10, 15])
      assert.equal(new Set(rows.slice(first, first + 5).map(({ a }) => a)).size, 5);
  });

  it('have nearly all pairs where independent draws would miss a quarter', () => {
    for (let seed = 0; seed < 20; seed++) {
      const pairs = coveringRows(dimensions, 20, createPrng(seed)).flatMap(({ a, b, c, d }) => [
        `ab${a}${b}`,
        `ac${a}${c}`,
        `ad${a}${d}`,
      ]);
      assert(new Set(pairs).size >= 0.85 * (15 + 15 + 20), `seed ${seed}`);
    }
  });
});

/** What `draw` gives without the repairs that end a small run. */
function withoutRepairs<T>(draw: () => T): T {
  for (const { prototype } of [RepairEpisode, ReadRepairEpisode]) mock.method(prototype, 'actions', () => []);
  try {
    return draw();
  } finally {
    mock.reset();
  }
}

for (const unit of unitNames)
  describe(`the small runs of a grading of ${unit}`, () => {
    const rubric = loadRubric(unit);
    const statement = statementFor(rubric, rubric.items);
    const { first, count } = searchTrialsOf(rubric)[0]!.seeds!;
    const runsOf = () =>
      Array.from({ length: count }, (_, at) =>
        drawRun(statement, { nodes, proxy: unit === 'election' ? 4 : undefined }, first + at),
      ).filter((run) => !run.some((action) => 'series' in action));

    it('cut off each node from start-up on', () => {
      const runs = runsOf().filter(beginsAtStartUp);
      assert(runs.length >= (unit === 'election' ? 7 : 13));
      const faults = runs
        .flatMap((run) => changesIn(run)[0]!.faults)
        .filter(({ start }) => start !== 'clock');
      const victims = faults.flatMap(
        (fault) => fault.nodes ?? [fault.from, fault.to].find((one) => one?.length === 1) ?? [],
      );
      assert(nodes.every((node) => victims.includes(node)));
    });

    it('change faults at messages to and from each node', () => {
      const moments = changesIn(withoutRepairs(runsOf).flat()).flatMap(({ atMessage }) =>
        atMessage === undefined ? [] : [`${atMessage.node} ${atMessage.after.direction}`],
      );
      assert.equal(new Set(moments).size, 2 * nodes.length);
    });

    it('have every order of the clocks, if the statement lets them differ', () => {
      const skews = runsOf().map((run) => changesIn(run)[0]!.faults.filter(({ start }) => start === 'clock'));
      assert.equal(new Set(skews.map((skew) => JSON.stringify(skew))).size, unit === 'vector-clocks' ? 6 : 1);
      assert(skews.flat().every(({ offsetMs = 0 }) => offsetMs > 0 && offsetMs <= 3_600_000));
    });

    if (statement.levels?.includes('ALL'))
      it('write a key while a request for it waits for a silent node', () => {
        const episodes = runsOf().map((run) => requestsIn(run).filter(({ key }) => key === 'e1'));
        for (const [, failing, overtaking] of episodes) {
          assert.deepEqual([failing!.level, overtaking!.level], ['ALL', 'QUORUM']);
          assert.deepEqual([overtaking!.send, overtaking!.at], ['write', failing!.at]);
        }
        assert.deepEqual(new Set(episodes.map(([, failing]) => failing!.send)), new Set(['write', 'read']));
      });

    it('hold threads in at least a third of them', () => {
      const runs = runsOf();
      const racing = runs.filter((run) => changesIn(run).some(({ holdsThreads }) => holdsThreads));
      assert(3 * racing.length >= runs.length, `${racing.length} of ${runs.length}`);
    });

    it('end with a repair that faults strike', () => {
      const bare = withoutRepairs(runsOf);
      for (const [at, run] of runsOf().entries()) {
        assert.deepEqual(run.slice(0, bare[at]!.length), bare[at]);
        const repairs = changesIn(run.slice(bare[at]!.length));
        assert.equal(repairs.filter(({ atMessage }) => atMessage).length, 6);
      }
    });

    it('have only the faults of the statement, whatever its tests do', () => {
      const faults = changesIn(runsOf().flat()).flatMap((change) => change.faults);
      for (const { start, delayMs = 0 } of faults)
        assert(statement.faults!.includes(start) && delayMs <= (statement.delayMaxMs ?? 300), start);
    });
  });

describe('an episode whose delays join each other', () => {
  function mostDelaysAtOnce(faults: readonly SearchFault[]): number {
    const strikes = [100, 200, 300].map((delayMs): Strike => {
      const outage: Outage = { faults: [{ start: 'slow', from: [1], to: [2], delayMs }], isMinor: false };
      return { outage, victim: 1, moment: 'at-once', relation: 'joins' };
    });
    const statement = { ...common, faults };
    const episode = new OverlaidEpisode('k', { skew: [], strikes }, statement, layout, createPrng(1));
    const delays = changesIn([...episode.actions()]).map((change) =>
      change.faults.filter(({ start }) => start === 'slow'),
    );
    return Math.max(...delays.map(({ length }) => length));
  }

  it('adds them up only if a cut could hold a message for as long', () => {
    assert.equal(mostDelaysAtOnce(['slow']), 1);
    assert(mostDelaysAtOnce(['slow', 'partition']) >= 3);
  });
});

describe('an episode of races', () => {
  const faults: readonly SearchFault[] = ['partition', 'one-way', 'slow'];

  it("lets a leader's confirmations in even if no requests may overlap", () => {
    const statement = { ...common, overlap: 1, data: 'log', faults } as const;
    const episode = [...new RaceEpisode('k', statement, layout, createPrng(1)).actions()];
    const release = changesIn(episode)[2]!;
    assert.deepEqual([release.holdsThreads, release.faults.map(({ start }) => start)], [true, ['slow']]);
    assert.equal(episode[episode.indexOf(release) + 1], requestsIn(episode)[0]);
  });

  for (const [data, proxy] of [
    ['causal', undefined],
    ['register', undefined],
    ['register', 4],
  ] as const)
    it(`lets news in during a burst over slow links, and then loses the node (${data}, proxy ${proxy})`, () => {
      const statement = { ...common, data, faults };
      const episode = [...new RaceEpisode('k', statement, { nodes, proxy }, createPrng(1)).actions()];
      const holding = changesIn(episode).filter(({ holdsThreads }) => holdsThreads);
      const sizes: number[] = [];
      for (let turn = 0; 2 * turn < holding.length; turn++) {
        const [before, released] = holding.slice(2 * turn);
        const [slow, held] = before!.faults;
        const node = slow!.from![0]!;
        assert.deepEqual([slow!.start, held!.mode, held!.to], ['slow', 'hold', [node]]);
        assert.deepEqual(released!.faults, [slow]);
        const rest = episode.slice(episode.indexOf(before!));
        const loss = changesIn(rest)[2]!;
        const burst = requestsIn(rest.slice(0, rest.indexOf(loss)));
        sizes.push(burst.length);
        assert(burst.every(({ send, at }) => send === 'write' && at === node));
        assert.deepEqual(rest[rest.indexOf(loss) - 1], { wait: 'answers' });
        assert(loss.faults.length > 0 && loss.holdsThreads === undefined);
        for (const { mode, nodes: alone, from, to } of loss.faults)
          assert(mode !== 'hold' && [alone, from, to].some((group) => String(group) === String(node)));
      }
      assert.deepEqual(
        sizes.toSorted((a, b) => a - b),
        proxy === undefined ? [5, 5, 5] : [1, 1, 4, 4, 4],
      );
    });
});

describe('an episode that strikes read repairs', () => {
  const episodeOf = (conditions: Partial<Statement>): readonly SearchAction[] => [
    ...new ReadRepairEpisode('k', { ...common, ...conditions }, layout, createPrng(1)).actions(),
  ];

  it('overlaps a read and a write of each key that a node has missed, as soon as it returns', () => {
    const episode = episodeOf({ faults: ['partition', 'slow'] });
    const [cut, healed, calm] = changesIn(episode).map((change) => episode.indexOf(change));
    const missed = requestsIn(episode.slice(cut, healed)).map(({ key }) => key);
    const races = episode.slice(healed! + 1, calm).map((action) => {
      if ('send' in action) return `${action.send} ${action.key}`;
      return 'wait' in action && action.wait === 'answers' ? 'answers' : 'gap';
    });
    assert.equal(new Set(missed).size, 5);
    assert.deepEqual(
      races,
      missed.flatMap((key) => [`read ${key}`, 'gap', `write ${key}`, 'answers']),
    );
  });

  it('is left out where reads ask no other node, or no node may be cut off', () => {
    assert.deepEqual(episodeOf({ data: 'counter', faults: ['partition'] }), []);
    assert.deepEqual(episodeOf({ faults: ['pause', 'slow'] }), []);
  });
});

describe('an episode that strikes the repair', () => {
  function episodesOf(conditions: Partial<Statement>): readonly (readonly SearchAction[])[] {
    return Array.from({ length: 20 }, (_, seed) => [
      ...new RepairEpisode('k', { ...common, ...conditions }, layout, createPrng(seed)).actions(),
    ]);
  }

  it('lets one node return while another, which missed the same write, stays away', () => {
    const staggered = episodesOf({ faults: ['pause'], levels: ['ONE', 'ALL'] })
      .map((episode) =>
        episode.slice(episode.findIndex((action) => 'faults' in action && action.faults.length === 2)),
      )
      .filter((rest) => rest.length > 1);
    assert(staggered.length >= 8);
    for (const rest of staggered) {
      const returnAt = rest.indexOf(changesIn(rest)[1]!);
      const writes = requestsIn(rest.slice(0, returnAt));
      assert(writes.length > 0 && writes.every(({ level }) => level === 'ONE'));
      assert.equal(changesIn(rest)[1]!.faults.length, 1);
      assert.deepEqual(rest[returnAt + 1], { wait: 1000 * common.deadlines[0]! });
    }
  });

  it('loses each early message in turn, and sends no request that would make up for it', () => {
    for (const episode of episodesOf({ data: 'counter', faults: ['partition', 'pause'] })) {
      const strikes = changesIn(episode).filter(({ atMessage }) => atMessage);
      assert.equal(
        strikes.map(({ atMessage }) => `${atMessage!.after.direction} ${atMessage!.after.count}`).join(', '),
        'received 1, sent 1, received 2, sent 2, received 3, sent 3',
      );
      assert(
        strikes.flatMap(({ faults }) => faults).every(({ mode }) => mode === 'drop' || mode === 'reset'),
      );
      assert.deepEqual(
        requestsIn(episode.slice(episode.indexOf(strikes[0]!), episode.indexOf(strikes.at(-1)!))),
        [],
      );
    }
  });

  it('keeps no link cut for longer than an outage may go on without a request', () => {
    const sizes = { updates: 100, quietSeconds: 40 };
    const cutsOf = ({ nodes: alone = [], from, to }: DrawnFault): readonly string[] =>
      nodes.flatMap((one) =>
        nodes
          .filter((other) =>
            from && to
              ? from.includes(one) && to.includes(other)
              : alone.includes(one) !== alone.includes(other),
          )
          .map((other) => `${one}>${other}`),
      );
    for (const data of ['register', 'counter'] as const)
      for (const episode of episodesOf({ data, faults: ['partition'], sizes })) {
        let cutMs = new Map<string, number>();
        const pass = (ms: number): void => cutMs.forEach((sum, link) => cutMs.set(link, sum + ms));
        for (const action of episode) {
          if ('wait' in action && action.wait !== 'answers') pass(action.wait);
          if (!('faults' in action)) continue;
          pass(action.atMessage?.withinMs ?? 0);
          assert(Math.max(...cutMs.values()) <= 1000 * sizes.quietSeconds);
          cutMs = new Map(action.faults.flatMap(cutsOf).map((link) => [link, cutMs.get(link) ?? 0]));
        }
      }
  });

  it('is left out if no fault can make a node miss an update', () => {
    assert.deepEqual(episodesOf({ faults: ['slow', 'clock'] }).flat(), []);
  });
});

describe('an excerpt of a directed test', () => {
  function excerptOf(steps: readonly Step[], conditions: Partial<Statement>): readonly SearchAction[] {
    const statement = { ...common, ...conditions };
    const prng = createPrng(1);
    return new TestExcerpt(new Clients('k', statement, layout, prng), statement, layout, prng).of({ steps });
  }

  it('keeps which requests and faults share a node or a key', () => {
    const script = excerptOf(
      [
        { start: 'partition', nodes: [2], mode: 'drop' },
        { ask: 'write', key: 'x', value: 1, at: 1 },
        { ask: 'write', key: 'x', value: 2, at: 2, by: 1 },
        { ask: 'write', key: 'y', value: 3, at: 2 },
      ],
      { data: 'causal', faults: ['partition'] },
    );
    const [one, two, three] = requestsIn(script);
    assert.deepEqual(changesIn(script), [
      { faults: [{ start: 'partition', nodes: [two!.at], mode: 'drop' }] },
    ]);
    assert.deepEqual([two!.key, two!.by, three!.at], [one!.key, one!.at, two!.at]);
    assert(one!.at !== two!.at && three!.key !== one!.key);
  });

  it('erases no disk, restarts a node, and writes only at a fixed leader', () => {
    const script = excerptOf(
      [
        { start: 'kill', nodes: [2], erases: true },
        { ask: 'write', value: 1, at: 3, expect: 'refusal' },
        { start: 'kill', nodes: [1] },
        { stop: 'kill' },
      ],
      { data: 'log', faults: ['kill'] },
    );
    assert.deepEqual(
      changesIn(script).map(({ faults }) => faults),
      [[], [{ start: 'kill', nodes: [1] }], []],
    );
    assert.equal(requestsIn(script)[0]!.at, 1);
  });
});

describe('the run for real processes', () => {
  it('sends the stated number of updates to all nodes, without faults, and the others cannot hide a loss at the busiest', () => {
    const sizes = { updates: 130, backlog: 20 };
    const run = drawOverlappingRun({ ...common, data: 'counter', sizes }, layout);
    const updates = requestsIn(run).filter(({ send }) => send === 'add');
    assert.deepEqual([updates.length, new Set(updates.map(({ at }) => at)).size], [130, 3]);
    const [busiest, ...others] = Map.groupBy(updates, ({ at }) => at).values();
    const othersSum = others.flat().reduce((sum, { value }) => sum + value!, 0);
    assert(busiest!.length > 100 && busiest!.every(({ value }) => value! > othersSum));
    assert.deepEqual(changesIn(run), []);
  });

  it('has the same options whatever the seed, which its repeat command lacks', async () => {
    const statement = { ...common, options: [{ reads: 'any' }, { reads: 'leader' }] };
    const settings = { submission: 'test/harness/campaign/anyMoment', rules: JSON.stringify({ statement }) };
    for (const seed of [0, 1]) {
      const { config } = await planTest({ ...settings, test: 'search', seed });
      assert.equal(config.options['reads'], 'any');
    }
  });
});
