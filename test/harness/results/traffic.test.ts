import assert from 'node:assert/strict';
import type { Results } from '../../../harness/contract/results.ts';
import {
  missedThresholds,
  parseThreshold,
  trafficOf,
  withLoadWarning,
} from '../../../harness/results/traffic.ts';
import { english } from '../../english.ts';

const results = {
  operations: { ok: 198, fail: 1, info: 1 },
  probes: { 'messages-passed': 5000 },
  checkers: {
    'set-full': {
      valid: true,
      anomalies: [],
      stats: { stableLatencyMsP50: 310.4, stableLatencyMsP100: 640 },
    },
  },
} as unknown as Results;

describe('a missed threshold', () => {
  it('points to sim only if the machine was busy', () => {
    const warningsOf = (traffic: object, busyShare: number | undefined): string =>
      withLoadWarning({ ...results, warnings: [], traffic } as unknown as Results, busyShare).warnings.join();
    assert.match(warningsOf({ missed: ['a'] }, 0.97), /busy \(97 %.* with sim instead of jepsen/);
    assert.equal(warningsOf({ missed: ['a'] }, 0.4), '');
    assert.equal(warningsOf({ missed: ['a'] }, undefined), '');
    assert.equal(warningsOf({}, 0.97), '');
  });
});

describe('challenge metrics', () => {
  const traffic = trafficOf(results);
  const missed = (...texts: readonly string[]): readonly string[] =>
    english(missedThresholds(traffic, texts.map(parseThreshold)));

  it('are computed from the messages and the history', () => {
    assert.deepEqual(traffic, {
      messagesPerOperation: 25,
      spreadMs: { median: 310.4, max: 640 },
      availability: 0.99,
    });
  });

  it('count at most one read for each broadcast, so that slow broadcasts do not look cheap', () => {
    const withAttempts = (attempts: number): number | null =>
      trafficOf({ ...results, checkers: { 'set-full': { stats: { attempts } } } } as unknown as Results)
        .messagesPerOperation;
    const { ok, fail, info } = results.operations;
    assert.deepEqual([withAttempts((ok + fail + info) / 10), withAttempts(ok)], [125, 25]);
  });

  it('are checked against thresholds with units', () => {
    assert.deepEqual(
      missed('msgs-per-op>30', 'median-latency>=400ms', 'max-latency > 1s', 'availability<99%'),
      [],
    );
    assert.deepEqual(missed('msgs-per-op>=25', 'max-latency>0.6s', 'availability<100%'), [
      'msgs-per-op is 25.0; required: below 25',
      'max-latency is 640 ms; required: at most 0.6s',
      'availability is 99.00 %; required: at least 100%',
    ]);
  });

  it('meet a percentage threshold that they equal exactly', () => {
    assert.deepEqual(
      english(
        missedThresholds({ ...traffic, availability: 999 / 1000 }, [parseThreshold('availability<99.9%')]),
      ),
      [],
    );
  });

  it('omit the time to reach every node after a violation', () => {
    assert.equal(trafficOf({ ...results, valid: false }).spreadMs, null);
  });

  it('miss their threshold if they were not measured', () => {
    const nothing = trafficOf({ ...results, operations: { ok: 0, fail: 0, info: 0 }, checkers: {} });
    assert.deepEqual(english(missedThresholds(nothing, [parseThreshold('msgs-per-op>30')])), [
      'msgs-per-op was not measured; required: at most 30',
    ]);
  });

  it('reject an invalid condition with a hint', () => {
    assert.throws(() => parseThreshold('msg-per-op>30'), /did you mean msgs-per-op\?/);
    assert.throws(() => parseThreshold('msgs-per-op=30'), /a comparison \(>, >=, <, <=\)/);
  });
});
