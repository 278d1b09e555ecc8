/** When a value has crossed a cut, and all that may rightly carry one across. */
import assert from 'node:assert/strict';
import type { JsonObject } from '../../../../harness/base/json.ts';
import { outcomeOfRun } from '../../../../harness/campaign/trials/outcome.ts';
import type { RunConfig } from '../../../../harness/contract/config.ts';
import type { Guarantee } from '../../../../harness/contract/guarantee.ts';
import { crossingIn, separationSightings } from '../../../../harness/results/evidence/crossings.ts';
import { cutPeriods } from '../../../../harness/results/evidence/cuts.ts';
import type { RunFacts } from '../../../../harness/results/evidence/scene.ts';
import { specNamed } from '../../../../harness/specs/index.ts';
import { described } from '../../run/described.ts';
import { byClient, call, event, fault, gapsIn, heal, read, resultsOf, write, type Step } from './runs.ts';
import { config as anySize, plan, sceneOf, table, unfinished } from './scenes.ts';

const config = { ...anySize, nodes: 3 };
const ordinary = described({ config });
const [atN2, atN3] = [{ node: 'n2' }, { node: 'n3' }];
const isolating = { groups: [['n1'], ['n2', 'n3']] };

const start = (fields: JsonObject = isolating, entry = 0): Step =>
  event('start-partition', { entry, changed: true, ...fields });
const stop = (fields: JsonObject = {}, entry = 0): Step => event('stop-partition', { entry, ...fields });
const readAtN2 = byClient(1, read(1, atN2));
const crossing = [write(1), readAtN2];
const during = (...steps: Step[]): Step[] => [start(), ...steps, stop()];

/** As `n1 → n2`, or `none`. */
function routeIn(steps: Step[], spec = 'cas-register', run: RunFacts = ordinary): string {
  const scene = sceneOf(steps, { spec: specNamed(spec)!, run });
  const found = crossingIn(scene, cutPeriods(scene.history, run.description.roster.all));
  return found === undefined ? 'none' : `${found.from} → ${found.to}`;
}

describe('a value that a node returns during a partition', () => {
  const [writing, written] = write(1).map((op) => [op]) as [Step, Step];
  const oneWay = { from: ['n1'], to: ['n2', 'n3'] };
  const inward = [write(1, atN2), byClient(1, read(1))];
  const fromN2 = start({ from: ['n1'], to: ['n2'] });
  const fromN3 = start({ from: ['n1'], to: ['n3'] }, 1);
  table(routeIn, [
    ['has crossed from the minority', 'n1 → n2', ...during(...crossing)],
    ['has crossed from the majority', 'n2 → n1', ...during(...inward)],
    ['has crossed before it was acknowledged', 'n1 → n2', ...during(writing, readAtN2, written)],
    ['has crossed against a one-way cut', 'n1 → n2', start(oneWay), ...crossing, stop()],
    [
      'has crossed a cut between roles',
      'n2 → n1',
      start({ ...oneWay, direction: 'both' }),
      ...inward,
      stop(),
    ],
    ['has crossed two cuts that add up', 'n1 → n2', fromN2, fromN3, ...crossing, stop({}, 1), stop()],
    ['has crossed during another fault', 'n1 → n2', ...during(fault('pause', {}, crossing.flat()))],
    ['may come from its own side', 'none', ...during(write(1, atN3), readAtN2)],
    ['may follow a one-way cut', 'none', start(oneWay), ...inward, stop()],
    ['may go over a bridge', 'none', start({ groups: [['n1'], ['n2']] }), ...crossing, stop()],
    ['may go around a ring', 'none', start({ ring: ['n1', 'n2', 'n3'] }), ...crossing, stop()],
    ['may go once one of two cuts ends', 'none', fromN2, fromN3, write(1), stop({}, 1), readAtN2, stop()],
    [
      'may pass a cut that partly failed',
      'none',
      start({ ...isolating, problems: ['x'] }),
      ...crossing,
      stop(),
    ],
    ['may have left before the cut', 'none', writing, ...during(written, readAtN2)],
    ['may have been written before as well', 'none', write(1), ...during(...crossing)],
    ['may arrive after the healing', 'none', ...during(write(1), [readAtN2[0]!]), [readAtN2[1]!]],
    ['may arrive while the links heal', 'none', start(), ...crossing, stop({ tookMs: 100 })],
    ['may be that of another key', 'none', ...during(write(1, { key: 'y' }), readAtN2)],
    [
      'may have been written on both sides',
      'none',
      ...during(write(1), byClient(2, write(1, atN3)), readAtN2),
    ],
    ['may have been redirected to it', 'none', ...during(write(1, { movedTo: 'n3' }), readAtN2)],
    ['may have been redirected from it', 'none', ...during(write(1, { ...atN2, movedTo: 'n1' }), readAtN2)],
    [
      'may have been read elsewhere',
      'none',
      ...during(write(1), byClient(1, read(1, { ...atN2, movedTo: 'n1' }))),
    ],
    ['may be in a write without an end', 'none', ...during(unfinished(write(1)), readAtN2)],
    [
      'may be what a cas expected',
      'none',
      ...during(write(1), byClient(2, call('cas', [1, 2], atN3)), readAtN2),
    ],
    ["may be in its writer's context", 'none', ...during(write(1), read(1, atN2))],
    [
      'may be in the context of any client that has changed sides since',
      'none',
      ...during(write(1), byClient(2, [...read(null, { key: 'y' }), ...read(null, atN3)]), readAtN2),
    ],
    [
      'cannot be in a context from before its write',
      'n1 → n2',
      ...during(byClient(1, read(null)), ...crossing),
    ],
  ]);

  it('may arrive while the end of the cut waits for a restart', () => {
    const steps = [event('start-kill', { entry: 1 }), start(), ...crossing];
    const restart = event('stop-kill', { entry: 1 });
    const together = (tookMs?: number): number => {
      const { history } = sceneOf([...steps, restart, stop(tookMs === undefined ? {} : { tookMs })]);
      history.events.timeNs[history.length - 2] = history.events.timeNs[history.length - 1]!;
      return cutPeriods(history, ['n1', 'n2', 'n3']).length;
    };
    assert.deepEqual([together(), together(1)], [0, 1]);
  });

  it('has crossed a brief cut only if it is known when the healing began', () => {
    const routeOf = (lagNs?: number): string | undefined => {
      const scene = sceneOf([start(), ...crossing, stop()], {
        spec: specNamed('register')!,
        run: ordinary,
      });
      const { timeNs } = scene.history.events;
      for (let index = 0; index < scene.history.length; index++) timeNs[index] = index * 2e6;
      return crossingIn(scene, cutPeriods(scene.history, ['n1', 'n2', 'n3'], lagNs))?.to;
    };
    assert.deepEqual([routeOf(), routeOf(1000), routeOf(2e6)], [undefined, 'n2', undefined]);
  });

  it('is in no context if no node gave one', () => {
    const observed = { ordered: {}, applied: {}, linkMessages: 1, lacksContexts: true } as const;
    assert.equal(routeIn(during(write(1), read(1, atN2)), 'register', { ...ordinary, observed }), 'n1 → n2');
  });

  it('may be in a retry that the history does not show', () => {
    const description = { ...ordinary.description, deduplicates: true };
    const routeAfter = (retries: number): string =>
      routeIn(during(...crossing), 'register', { ...ordinary, description, probes: { retries } });
    assert.deepEqual([routeAfter(0), routeAfter(1)], ['n1 → n2', 'none']);
  });

  const asked = (f: string, result: Step[number]['value']): Step =>
    byClient(1, call(f, null, { ...atN2, result }));
  const kinds: readonly (readonly [spec: string, route: string, Step, Step])[] = [
    ['kv', 'n1 → n2', call('put', 3), asked('get', { values: [2, 3] })],
    ['set', 'n1 → n2', call('add', 3), asked('read', [0, 3])],
    ['append', 'n1 → n2', call('append', 3), asked('read', [3])],
    ['queue', 'n1 → n2', call('enqueue', 3), asked('dequeue', 3)],
    ['log', 'n1 → n2', call('send', 3), asked('poll', [[0, 3]])],
    ['log', 'none', call('send', 3), asked('poll', [[3, 1]])],
    ['list-append', 'n1 → n2', call('txn', [['append', 'a', 3]]), asked('txn', [['r', 'a', [3]]])],
    ['rw-register', 'n1 → n2', call('txn', [['w', 'a', 3]]), asked('txn', [['r', 'a', 3]])],
    ['rw-register', 'none', call('txn', [['w', 'a', 3]]), asked('txn', [['r', 'b', 3]])],
    ['counter', 'n1 → n2', call('add', 3), asked('read', 3)],
  ];
  for (const [spec, route, update, seen] of kinds)
    it(`${route === 'none' ? 'is another one' : 'has crossed'} in ${spec}: ${JSON.stringify(seen[1]!.value)}`, () =>
      assert.equal(routeIn(during(update, seen), spec), route));
});

describe('a sum that a node returns during a partition', () => {
  const add = (amount: number, more = {}): Step => byClient(2, call('add', amount, more));
  const sumAtN2 = (result: number): Step => byClient(1, call('read', null, { ...atN2, result }));
  table(
    (steps) => routeIn(steps, 'counter'),
    [
      ['has crossed if the other increments are too few', 'n1 → n2', add(2), ...during(add(3), sumAtN2(3))],
      ['may come from before the cut', 'none', add(3), ...during(add(3), sumAtN2(3))],
      [
        'may come from its own side',
        'none',
        ...during(add(3), byClient(3, call('add', 3, atN3)), sumAtN2(3)),
      ],
      ['may lack a decrement', 'none', add(3), ...during(add(-1), add(1), sumAtN2(3))],
      ['may be that of another key', 'none', add(3), ...during(add(3, { key: 'y' }), sumAtN2(3))],
      [
        "may be in its writer's context",
        'none',
        ...during(add(3), byClient(2, call('read', null, { ...atN2, result: 3 }))),
      ],
      ['is a violation instead if it exceeds all increments', 'none', ...during(add(3), sumAtN2(4))],
    ],
  );
});

describe('a stock that a node returns during a partition', () => {
  const restock = call('restock', 10);
  const sell = (units: number, more = {}): Step => byClient(2, call('sell', units, more));
  const stockAtN2 = (cantidad: number): Step =>
    byClient(1, call('read', null, { ...atN2, result: { cantidad } }));
  table(
    (steps) => routeIn(steps, 'inventory'),
    [
      [
        'has crossed if the other sales are too few',
        'n1 → n2',
        restock,
        sell(2),
        ...during(sell(3), stockAtN2(7)),
      ],
      ['may come from before the cut', 'none', restock, sell(3), ...during(sell(3), stockAtN2(7))],
      ['may be that of an unknown product', 'none', restock, ...during(sell(10), stockAtN2(0))],
      ['may lack a restock', 'none', restock, call('restock', 7), ...during(sell(3), stockAtN2(7))],
      [
        'may have come with a sale that moved',
        'none',
        restock,
        ...during(sell(3), byClient(3, call('sell', 1, { movedTo: 'n2' })), stockAtN2(6)),
      ],
    ],
  );
});

describe('updates that conflict across a partition', () => {
  const acquire = (client: number, more = {}): Step => byClient(client, call('acquire', `c${client}`, more));
  const atN1 = [acquire(0), call('release', 'c0')];
  const [asking, granted] = acquire(1, atN2).map((op) => [op]) as [Step, Step];
  table(
    (steps) => routeIn(steps, 'lock'),
    [
      ['have crossed if both sides grant a lock', 'n1 → n2', ...during(...atN1, acquire(1, atN2))],
      ['may be granted by one side', 'none', ...during(acquire(0, atN3), acquire(1, atN2))],
      ['may be of different locks', 'none', ...during(...atN1, acquire(1, { ...atN2, key: 'y' }))],
      ['may be refused', 'none', ...during(...atN1, acquire(1, { ...atN2, result: false }))],
      ['may fail', 'none', ...during(acquire(0, { error: '503' }), acquire(1, atN2))],
      ['may be redirected', 'none', ...during(acquire(0, { movedTo: 'n3' }), acquire(1, atN2))],
      ['may have been decided before the cut', 'none', asking, ...during(...atN1, granted)],
    ],
  );

  const transfer = (client: number, from: string, to: string, more = {}): Step =>
    byClient(client, call('transfer', { from, to, amount: 1 }, more));
  const routeUnder = (level: Guarantee, from: string, to: string): string | undefined => {
    const steps = during(transfer(0, 'a', 'b'), transfer(1, from, to, atN2));
    const scene = sceneOf(steps, {
      spec: specNamed('bank')!,
      run: ordinary,
      plan: { ...plan, levels: [level] },
    });
    return crossingIn(scene, cutPeriods(scene.history, ['n1', 'n2', 'n3']))?.key;
  };
  it('have crossed if both sides change one account, and the claim forbids that', () =>
    assert.deepEqual(
      [
        routeUnder('serializable', 'b', 'c'),
        routeUnder('serializable', 'c', 'd'),
        routeUnder('read-committed', 'b', 'c'),
      ],
      ['b', undefined, undefined],
    ));
});

describe('a run in which a value crossed a cut', () => {
  const effects = { 'link-cut': 4 };
  const run = {
    config: { ...config, faults: ['partition'] },
    observed: { ordered: effects, applied: effects, linkMessages: 50 },
  };
  const steps = [...during(...crossing), heal, read(1)];
  const program = (more: object): RunConfig => ({
    ...run.config,
    submission: { folder: '.', manifest: { name: 'x', model: 'quorum', run: ['x'], ...more } },
  });

  it('has a gap that names it, even if the partition was a default', () => {
    for (const more of [{}, { defaultFaults: ['partition'] }]) {
      const [gap = '', ...others] = gapsIn(steps, { ...run, ...more });
      assert.match(
        gap,
        /while n1 was cut off from n2, 1 was written to x at n1, and n2 returned it.* a file/,
      );
      assert.deepEqual(others, []);
    }
    assert.equal(resultsOf(steps, run).gaps[0]!.owner, 'setup');
  });

  it('is not passed over as a run of a search that had too little to check', () => {
    const circumstances = { hasFault: true, isGenerated: true };
    assert.equal(outcomeOfRun(resultsOf(steps, run), { history: [] }, circumstances), 'undecided');
  });

  it('still shows a violation', () => assert.equal(resultsOf([...steps, read(null)], run).valid, false));

  const { roster } = ordinary.description;
  const behindProxy = {
    ...ordinary.description,
    roster: { ...roster, fronts: ['n4'], all: [...roster.all, 'n4'] },
  } as const;
  const claim = { guarantees: [], because: '' };
  const maelstrom = { program: 'x', args: [], workload: 'lin-kv', topology: 'grid', claim };
  const carriers: readonly (readonly [string, Partial<RunFacts>, ...Step[]])[] = [
    ['a proxy on neither side', { description: behindProxy }],
    ['an adapter that routes requests', { config: program({ client: 'adapter.ts' }) }],
    [
      "a test file's client or database",
      { config: { ...config, system: { given: 'x', version: null, claim } } },
    ],
    ['a test function', { workload: { isTestFunction: true } }],
    ["Maelstrom's services", { config: { ...config, maelstrom } }],
    ['a new member', {}, fault('membership')],
  ];
  for (const [carrier, more, ...before] of carriers)
    it(`has none if ${carrier} may have carried it`, () => {
      const gapsOf = (all: Step[], facts: RunFacts): number =>
        separationSightings(sceneOf(all, { run: facts })).filter(({ seen }) => seen === 0).length;
      assert.deepEqual(
        [gapsOf(steps, ordinary), gapsOf([...before, ...steps], { ...ordinary, ...more })],
        [1, 0],
      );
    });

  it('has one if its proxy is on one side', () => {
    const cut = start({ groups: [['n1'], ['n2', 'n3', 'n4']] });
    const scene = sceneOf([cut, ...crossing, stop()], { run: { ...ordinary, description: behindProxy } });
    assert.equal(separationSightings(scene)[0]!.seen, 0);
  });

  it("has one if a user's client asks only its own node, and says how to state otherwise", () => {
    const observed = { ...run.observed, asksGivenNode: true } as const;
    const [gap = ''] = gapsIn(steps, { config: program({ client: 'adapter.ts' }), observed });
    assert.match(gap, /n2 returned it.* set routesRequests: true/);
  });

  it('warns of a shared folder even if none did', () => {
    const calm = [...during(write(1)), heal, read(1)];
    const { warnings } = resultsOf(calm, { ...run, config: program({ sharedFolder: true }) });
    assert.match(warnings.join(), /share one folder/);
  });
});
