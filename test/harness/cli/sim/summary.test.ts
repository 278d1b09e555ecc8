import assert from 'node:assert/strict';
import { stripVTControlCharacters } from 'node:util';
import { campaignSummary } from '../../../../harness/cli/sim/summary.ts';
import { simResultOf } from '../../../../harness/campaign/result.ts';
import { message, withCoded } from '../../../../harness/contract/messages/index.ts';

describe('the summary of a campaign', () => {
  const summary = {
    seeds: 1,
    failures: [],
    unknown: 0,
    vacuous: 0,
    passed: 1,
    valid: true,
    operations: 1331,
    hash: 'a1',
    probes: {},
    notInjected: [],
    caveats: [],
    gaps: [],
    firstUnknown: null,
  };
  const flags = { set: [], seeds: 1, timeLimit: 8, hasDefaultTimeLimit: true };

  const textOf = (more: object): string =>
    stripVTControlCharacters(campaignSummary(simResultOf({ ...summary, ...more }, 29, flags)));

  it('starts with the overall verdict, followed by the failures', () => {
    const clean = '✓ no violation found in 1 seed\n  1 seed, 1,331 operations, 29 seeds/min\nhash a1\n';
    assert.equal(textOf({}), clean);
    const failure = { seed: 7, profile: 'crash', kind: 'linearizable', explanation: 'a read was stale' };
    assert.match(
      textOf({ valid: false, seeds: 9, failures: [failure] }),
      /^✗ 1 of 9 seeds failed\n {2}seed 7 \(profile crash\): violates linearizable\n {4}a read was stale\n {4}npm run sim .* --seed 7 /,
    );
  });

  it('shows the terminal escapes that a program printed as text', () => {
    const text = 'threw \x1b]0;title\x07';
    const failures = [{ seed: 7, profile: 'crash', kind: 'crash', explanation: text }];
    for (const more of [
      { failures },
      { caveats: [text] },
      { unknown: 1, firstUnknown: { seed: 3, reason: text } },
    ])
      assert.ok(textOf(more).includes('threw \\u{1b}]0;title\\u{7}'), textOf(more));
  });

  it('says only that it was stopped, unless a seed had failed', () => {
    const result = simResultOf({ ...summary, caveats: ['the replicas were not compared'] }, 29, flags);
    assert.equal(
      stripVTControlCharacters(campaignSummary(result, 'en', true)),
      '? Stopped after 1 seed. No violation had been found\n',
    );
  });

  it('says why a seed had nothing to check only if many had', () => {
    const warned = withCoded({ caveats: [message('seed-vacuous', { seed: 4, why: 'no write' })], seeds: 9 });
    assert.doesNotMatch(textOf({ ...warned, vacuous: 1 }), /seed 4/);
    assert.match(textOf({ ...warned, vacuous: 5 }), /seed 4 had nothing to check/);
  });

  it('names the faults that no seed injected', () => {
    assert.match(textOf({ notInjected: ['clock', 'disk'] }), /^✓ .*\n {2}faults not injected: clock, disk\n/);
  });

  it('says what a pass checked', () => {
    const checked = { checks: ['snapshot-isolation'], inPart: ['serializable'] };
    assert.equal(
      textOf({ checked }).split('\n')[1],
      '  held: snapshot-isolation (this workload can check serializable only in part)',
    );
  });

  it('says what a pass does not cover', () => {
    assert.match(
      textOf({ caveats: ['the replicas were not compared'] }),
      /\n {2}warning: the replicas were not compared\n/,
    );
  });

  it('counts unknown and vacuous seeds last, and only if there are any', () => {
    assert.match(
      textOf({
        valid: 'unknown',
        seeds: 9,
        unknown: 1,
        vacuous: 2,
        firstUnknown: { seed: 3, reason: 'no budget' },
      }),
      /^\? verdict unknown: seed 3 has no verdict: no budget\n {2}repeat {2}.* --seeds 1 --seed 3\n {2}9 seeds, .*, 1 without a verdict, 2 with nothing to check$/m,
    );
    const gaps = [{ code: 'no-success', text: 'no write succeeded' }];
    assert.match(
      textOf({ valid: 'unknown', seeds: 9, vacuous: 9, gaps }),
      /^\? verdict unknown: no write succeeded\n/,
    );
    assert.match(textOf({ seeds: 9, passed: 7, vacuous: 2 }), /^✓ no violation found in 7 seeds\n/);
  });
});
