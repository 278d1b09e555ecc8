import assert from 'node:assert/strict';
import type { Op } from '../../../../harness/contract/event.ts';
import { faultEventsIn } from '../../../../harness/contract/faultEvent.ts';
import { localized } from '../../../../harness/contract/messages/index.ts';
import type { DiskWrites } from '../../../../harness/contract/runtime.ts';
import { faultReports } from '../../../../harness/faults/faultReports.ts';
import { diskGap } from '../../../../harness/results/evidence/disks.ts';
import { english } from '../../../english.ts';
import { defaultConfig } from '../../run/defaultConfig.ts';
import { event, fault, heal, read, resultsOf, write } from './runs.ts';

type Count = Partial<DiskWrites> & { readonly node?: string };

function historyOf(counts: readonly Count[]): readonly Op[] {
  const events = [
    { f: 'disk-intact', value: { node: 'n1', fault: 'disk', entry: 0 } },
    ...counts.map((count) => ({ f: 'disk-writes', value: { node: 'n1', ...count } })),
  ];
  return events.map((event, index) => ({ index, timeNs: index, process: 'nemesis', type: 'info', ...event }));
}

const advice =
  "Keep the data in the node's data folder, outside .cache, and write it without mmap or O_DIRECT";
const unsynced = (files: string): string =>
  `power loss could not reach ${files}: the program wrote there, and synced nothing that Ordeal could follow. ${advice}`;
const readBack = (files: string): string =>
  `power loss could not reach ${files}: unsynced writes survived there, and were read afterwards. ${advice}`;
const unseen = (files: string): string =>
  `power loss could not reach ${files}: the program maps that, or writes it directly without a sync, so it may hold unsynced data. ${advice}`;

const rows: Readonly<Record<string, { counts: readonly Count[]; gap?: string }>> = {
  'a history without counts': { counts: [] },
  'a program that writes no file': { counts: [{}] },
  'a store that syncs': { counts: [{ watched: 9, synced: 9 }] },
  'a store whose unsynced writes were undone': { counts: [{ watched: 9 }] },
  'a store elsewhere': { counts: [{ spared: ['db'] }], gap: unsynced('db') },
  'a store elsewhere, with a log inside': { counts: [{ watched: 99, spared: ['db'] }], gap: unsynced('db') },
  'a store elsewhere, with a synced log inside': {
    counts: [
      { synced: 9, spared: ['db', 'log'] },
      { synced: 9, spared: ['db', 'log'], readBack: ['db'] },
    ],
    gap: readBack('db'),
  },
  'a store elsewhere that was idle before the last loss': {
    counts: [{ spared: ['db'] }, {}],
    gap: unsynced('db'),
  },
  'a store and a log elsewhere': {
    counts: [{ spared: ['log', 'db'], readBack: ['db'] }],
    gap: readBack('db'),
  },
  'one store elsewhere among others': {
    counts: [
      { spared: ['db'], readBack: ['db'] },
      { node: 'n2', synced: 9 },
    ],
    gap: readBack('db'),
  },
  'a store with a log elsewhere': { counts: [{ synced: 1, spared: ['log'] }] },
  'a store that first syncs in its second life': {
    counts: [{ spared: ['log'] }, { synced: 1, spared: ['log'] }],
  },
  'a database behind an application that logs': {
    counts: [{ synced: 9 }, { node: 'n2', spared: ['log'] }],
  },
  'a mapped store with a synced log': {
    counts: [{ synced: 9, spared: ['db', 'log'], unseen: ['db'] }],
    gap: unseen('db'),
  },
  'three files': { counts: [{ spared: ['a', 'b'] }, { spared: ['b', 'c'] }], gap: unsynced('a, b and c') },
  'four files': { counts: [{ spared: ['a', 'b', 'c', 'd'] }], gap: unsynced('a, b, c and other files') },
};

describe('the evidence that power loss reached the data', () => {
  for (const [title, { counts, gap }] of Object.entries(rows))
    it(`${gap === undefined ? 'suffices' : 'is missing'} for ${title}`, () => {
      const events = faultEventsIn(historyOf(counts));
      assert.equal(diskGap(events)?.text, gap);
    });

  it('lists every file in its gap, which does not blame the program', () => {
    const files = ['a', 'b', 'c', 'd'];
    const gap = diskGap(faultEventsIn(historyOf([{ spared: files }])))!;
    assert.deepEqual(english(gap), { code: 'no-fault', text: gap.text, faults: ['disk'], files });
    assert.match(localized(gap, 'es').text, /no alcanzó a a, b, c y otros archivos/);
  });

  it('is not needed to call it effective, if it undid writes in a run with a violation', () => {
    const outcomeOf = (lastRead: number | null, undoneBytes: number): unknown => {
      const spared = event('disk-writes', { node: 'n1', spared: ['db-shm'] });
      const disk = { injected: 1, unavailable: 0, activeMs: 300, leaderHit: 0, effective: true, undoneBytes };
      const { valid, faults } = resultsOf([write(1), read(1), fault('disk'), spared, heal, read(lastRead)], {
        config: { ...defaultConfig, faults: ['disk'] },
        faults: { disk },
        observed: { ordered: { 'power-lost': 1 }, applied: { 'power-lost': 1 } },
      });
      return [valid, faults['disk']?.effective];
    };
    assert.deepEqual(outcomeOf(null, 9), [false, true]);
    assert.deepEqual(outcomeOf(null, 0), [false, false]);
    assert.deepEqual(outcomeOf(1, 9), ['unknown', false]);
  });

  it("is reported as the sum of each node's last counts", () => {
    const history = historyOf([
      { watched: 2, synced: 1, unfollowed: 1 },
      { node: 'n2', watched: 30, synced: 20, unfollowed: 10 },
      { watched: 5, synced: 4, unfollowed: 3 },
    ]);
    const { writes } = faultReports(history, { faults: ['disk'] })['disk']!;
    assert.deepEqual(writes, { watched: 35, synced: 24, unfollowed: 13 });
  });
});
