/** How a history shows that nodes share data although their links carried nothing, and what a pass then warns of. */
import type { Json } from '../../../../harness/base/json.ts';
import type { Guarantee } from '../../../../harness/contract/guarantee.ts';
import { message } from '../../../../harness/contract/messages/index.ts';
import type { Ledger } from '../../../../harness/contract/results.ts';
import { linkSightings, linkWarnings } from '../../../../harness/results/evidence/links.ts';
import type { RunFacts, RunScene } from '../../../../harness/results/evidence/scene.ts';
import { echo } from '../../../../harness/specs/echo.ts';
import { uniqueIds } from '../../../../harness/specs/uniqueIds.ts';
import { described } from '../../run/described.ts';
import { byClient, call, fault, read, write, type Step } from './runs.ts';
import { assertSame, config, failing, observing, plan, sceneOf, table } from './scenes.ts';

const atN2 = { node: 'n2' };
const cuts = [fault('partition'), fault('slow'), fault('kill')];
const named = { faults: 'partition, slow' };

describe('nodes whose links carried nothing', () => {
  const sightings = (steps: Step[], more: Partial<RunScene>) =>
    linkSightings(sceneOf([...cuts, ...steps], { run: observing(), ...more }));
  const shareUnder =
    (...levels: Guarantee[]) =>
    (steps: Step[]) =>
      sightings(steps, { plan: { ...plan, levels } })[0]!.seen === 0;
  const crossing = (value: Json) => [write(value), byClient(1, read(value, atN2))];

  for (const level of ['convergence', 'regular', 'sequential', 'snapshot-isolation'] as const)
    table(shareUnder('monotonic-reads', level), [
      [
        `share an updated key that two of them serve under ${level}`,
        true,
        write(2, { key: 'y' }),
        write(1),
        read(null, atN2),
      ],
    ]);
  table(shareUnder('linearizable'), [
    ['do not share a key that was only read', false, read(null), read(null, atN2)],
    ['do not share a key that only one serves', false, write(1), read(null, { ...atN2, ...failing })],
  ]);
  table(shareUnder(), [
    ['share a value that only another was given', true, ...crossing('a')],
    ['share a part of such a value', true, write({ a: [7] }), byClient(1, read([8, 7], atN2))],
    ['do not share a value that its own client may have carried', false, write(1), read(1, atN2)],
    ['do not share a value that both were given', false, write(1, atN2), ...crossing(1)],
    ['do not share a value of another key', false, write(1, { key: 'y' }), byClient(1, read(1, atN2))],
    [
      'do not share the result of a failure',
      false,
      write(1),
      call('read', null, { ...atN2, ...failing }).map((op) =>
        op.type === 'fail' ? { ...op, value: 1 } : op,
      ),
    ],
    ['do not share what any node may return', false, ...[null, true, false, 0, ''].flatMap(crossing)],
  ]);

  it('share nothing in a workload that stores nothing', () => {
    for (const spec of [echo, uniqueIds]) assertSame(sightings(crossing(1), { spec }), [{ seen: 1, due: 1 }]);
  });

  it("may share through Maelstrom's services", () => {
    const claim = { guarantees: [], because: '' };
    const maelstrom = { program: 'x', args: [], workload: 'lin-kv', topology: 'grid', claim };
    assertSame(sightings(crossing(1), { run: { ...observing(), config: { ...config, maelstrom } } }), []);
  });

  it('leave a gap if any network fault was not a default', () => {
    const run = { ...observing(), defaultFaults: ['partition'] };
    const otherwise = {
      code: 'no-fault',
      text: message('links-bypassed', named),
      faults: ['partition', 'slow'],
    };
    assertSame(sightings(crossing(1), { run, spec: undefined }), [{ seen: 0, due: 1, otherwise }]);
  });
});

describe('the warnings about links', () => {
  const faults = ['partition', 'slow', 'kill'];
  const byDefault = { defaultFaults: faults };
  const counted = { linkCounts: { 'messages-passed': 1 } };
  const bypass = { from: 'n1', to: 'n2' } as const;
  const rows: readonly (readonly [string, Partial<RunFacts>, seen: number, unknown])[] = [
    ['name the defaults that do not count', byDefault, 0, [message('faults-not-counted', named)]],
    [
      'name a connection around the links',
      { ...byDefault, ...observing({ bypass }) },
      0,
      [message('links-avoided', { ...named, ...bypass })],
    ],
    [
      'say that none counts if only some were injected',
      { defaultFaults: ['slow', 'flaky'] },
      0,
      [message('faults-not-counted', { faults: 'slow, flaky' })],
    ],
    [
      'do not doubt listed addresses that were used',
      { defaultFaults: ['flaky'], ...observing({ hasListedLinks: true }) },
      1,
      [message('faults-left-out', { faults: 'flaky' })],
    ],
    ['are absent if the links were used', byDefault, 1, []],
    ['name the faults that met no message', counted, 1, [message('links-unaffected', named)]],
    ['do not repeat a gap', counted, 0, []],
  ];
  for (const [title, more, seen, expected] of rows)
    it(title, () => {
      const ledger: Ledger = { 'links-used': [{ seen, due: 1 }] };
      assertSame(
        linkWarnings(described({ ...more, config: { ...config, faults } }), sceneOf(cuts).events, ledger),
        expected,
      );
    });
});
