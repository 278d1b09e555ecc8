/** The fields of a campaign's summary that only some seeds contribute to. */
import assert from 'node:assert/strict';
import { Tally, type Summary } from '../../../harness/campaign/trials/tally.ts';
import type { Trial } from '../../../harness/campaign/trials/trial.ts';
import { message, withCoded } from '../../../harness/contract/messages/index.ts';
import type { Traffic } from '../../../harness/contract/results.ts';

const passed = { profile: '', kind: null, explanation: '', unknown: null, vacuous: false };

function summaryOf(...seeds: readonly Partial<Trial>[]): Summary {
  const tally = new Tally();
  for (const [at, fields] of seeds.entries())
    tally.add({
      ...passed,
      outcome: 'passed',
      seed: at + 1,
      operations: 1,
      hash: '0',
      probes: {},
      ...fields,
    });
  return tally.summary();
}

const ran = (flags: string): Partial<Trial> => ({
  statements: [{ file: 'a.js', lines: [1, 2, 3], ran: flags }],
});

describe("a campaign's summary", () => {
  const rows: readonly (readonly [keyof Summary, Partial<Trial>, Partial<Trial>, unknown])[] = [
    ['virtualMs', { virtualMs: 2 }, { virtualMs: 3 }, 5],
    [
      'failover',
      { failover: { leaderChanges: 2 } },
      { failover: { leaderChanges: 1 } },
      { leaderChanges: 3 },
    ],
    [
      'checked',
      { checked: { checks: ['pram'], inPart: ['sequential'] } },
      { checked: { checks: ['ccv'], inPart: [] } },
      { checks: ['ccv', 'pram'], inPart: ['sequential'] },
    ],
    ['neverRan', ran('100'), ran('001'), [{ file: 'a.js', statements: 3, lines: [[2]] }]],
  ];
  for (const [field, one, other, expected] of rows)
    it(`combines ${field} over the seeds that have it, and otherwise omits it`, () => {
      assert.deepEqual(summaryOf(one, {}, other)[field], expected);
      assert.equal(field in summaryOf({}), false);
    });

  it('shows the traffic of the first seed that missed a threshold or its challenge, or else of the first', () => {
    const measured = { messagesPerOperation: 1, spreadMs: null, availability: 1 };
    const seedShown = (more: Partial<Traffic>): number | undefined => {
      const later = { traffic: { ...measured, ...more } };
      return summaryOf({}, { traffic: measured }, later, later).traffic?.seed;
    };
    const challenge = { name: '3d', title: 'Efficient Broadcast', isSolved: false };
    assert.equal(seedShown({ missed: ['too many messages'] }), 3);
    assert.equal(seedShown({ challenge }), 3);
    assert.equal(seedShown({ challenge: { ...challenge, isSolved: true } }), 2);
    assert.equal(seedShown({ challenge: { ...challenge, unmet: ['--time-limit 20'] } }), 2, 'not attempted');
  });

  it('does not say what never ran if a failure ended a seed early', () => {
    assert.equal(summaryOf(ran('100'), { outcome: 'failed', kind: 'crash' }).neverRan, undefined);
  });

  it('has one caveat for all seeds in which a check gave up in the same way', () => {
    const gaveUp = ['n1', 'n2'].map((node) => message('catch-up-no-missed-write', { node, seconds: 5 }));
    const { caveats } = summaryOf({}, ...gaveUp.map((caveat) => withCoded({ caveats: [caveat] })));
    assert.deepEqual(caveats, [`2 seeds, first seed 2: ${gaveUp[0]!.text}`]);
  });

  it('says that the leader was unknown, unless some seed has taken each node away', () => {
    const unknown = withCoded({ caveats: [message('leader-unknown')] });
    assert.equal(summaryOf(unknown, { failover: { leaderChanges: 1 } }).caveats.length, 1);
    assert.deepEqual(summaryOf(unknown, { failover: { leaderChanges: 0, servedWithinMs: 900 } }).caveats, []);
  });

  it('counts a vacuous seed that gives no reason, without a caveat', () => {
    const { vacuous, caveats } = summaryOf({}, { outcome: 'vacuous' });
    assert.deepEqual([vacuous, caveats], [1, []]);
  });
});
