/** What a trial records beside its outcome: the reason, the cause, and the facts that marking needs. */
import assert from 'node:assert/strict';
import type { Json } from '../../../../harness/base/json.ts';
import { assertions } from '../../../../harness/checkers/assertions.ts';
import type { Op } from '../../../../harness/contract/event.ts';
import type { TestError } from '../../../../harness/contract/functionEvents.ts';
import { textIn } from '../../../../harness/contract/grading.ts';
import type { GapCode, Results } from '../../../../harness/contract/results.ts';
import { diskFull, overloaded } from '../../../../harness/grading/blame/causes.ts';
import {
  outcomeOf,
  paceEvidence,
  simulatedOutcomeOf,
  type Observations,
  type TrialFinding,
} from '../../../../harness/grading/trials/outcome.ts';
import { leftBehindReason, stallReason } from '../../../../reports/grade/stall.ts';
import { historyOf } from '../histories.ts';
import { invalid, resultsOf, unknown, valid } from '../verdicts.ts';

const why = 'the reason';
const lacking = (...codes: GapCode[]): Results =>
  resultsOf({}, { gaps: codes.map((code) => ({ code, text: code })) });
const unanswered = resultsOf({ expectations: invalid('unanswered') });
const unserved = resultsOf({ expectations: { ...unknown, stats: { unserved: 1 } } });
const event = (f: string, value: Json): Op => ({
  index: 2,
  timeNs: 2,
  process: 'nemesis',
  type: 'info',
  f,
  value,
});

function inEnglish(finding: TrialFinding): TrialFinding {
  return { ...finding, ...(finding.why !== undefined && { why: textIn(finding.why, 'en') }) };
}

function findingOf(
  test: string | undefined,
  results: Results,
  observed: Partial<Observations> = {},
): TrialFinding {
  const trial = { hasFaults: false, options: test === undefined ? {} : { test } };
  return outcomeOf(trial, results, { sawWritten: true, isOverloaded: false, ...observed });
}

describe('the finding of a trial', () => {
  const ending = (cause: TestError['cause']): Results =>
    resultsOf(
      { regular: unknown },
      { testEnding: { outcome: 'error', cause, place: 'tests.mjs:1', detail: '' } },
    );
  const outage: TrialFinding = { outcome: 'violated', why, isLate: true, isUnavailable: true };
  const setAside: TrialFinding = { outcome: 'undecided', why: 'no-situation', isSetAside: true };
  const own = 'tests.mjs:first';
  const rows: readonly (readonly [string, test: string | undefined, Results, TrialFinding])[] = [
    ['is an outage if a test of availability is not answered', 'leader-down', unanswered, outage],
    ['is an outage if a random run is not answered', undefined, unanswered, outage],
    [
      'is vacuous if another test is not answered',
      'stale-read',
      unanswered,
      { outcome: 'vacuous', why, isUnavailable: true },
    ],
    [
      'names the test whose step was not served',
      'stale-read',
      unserved,
      { outcome: 'undecided', why, isUnavailable: true, cause: { kind: 'unserved', name: 'stale-read' } },
    ],
    ['names none in a random run', undefined, unserved, { outcome: 'undecided', why, isUnavailable: true }],
    [
      'is set aside if the situation did not arise',
      'stale-read',
      lacking('no-situation', 'no-fault'),
      setAside,
    ],
    [
      'is set aside even if a step was not served',
      'stale-read',
      { ...lacking('no-situation'), checkers: unserved.checkers, deciding: unserved.deciding },
      { ...setAside, isUnavailable: true },
    ],
    [
      'is not set aside for another gap',
      'stale-read',
      lacking('no-fault'),
      { outcome: 'undecided', why: 'no-fault' },
    ],
    [
      "gives the program's gap before another",
      'stale-read',
      lacking('no-fault', 'no-write'),
      { outcome: 'vacuous', why: 'no-write', isUnavailable: true },
    ],
    [
      'names a function that threw',
      own,
      ending('threw'),
      { outcome: 'undecided', why, cause: { kind: 'function', name: own } },
    ],
    [
      'does not blame it for a fault that cannot be injected',
      own,
      ending('not-injectable'),
      { outcome: 'undecided', why },
    ],
    [
      'holds if the function passed',
      own,
      resultsOf({}, { testEnding: { outcome: 'passed' } }),
      { outcome: 'held' },
    ],
  ];
  for (const [title, test, results, expected] of rows)
    it(title, () => assert.deepEqual(inEnglish(findingOf(test, results)), expected));

  it('blames a busy machine for all that a delay can cause', () => {
    const late = ['diverged', 'unanswered', 'too-slow', 'not-repaired', 'assertion'].map((kind) =>
      resultsOf({ expectations: invalid(kind), regular: valid }),
    );
    for (const results of [...late, ending('threw'), lacking('no-situation')])
      assert.deepEqual(findingOf('stale-read', results, { isOverloaded: true }), {
        outcome: 'disturbed',
        ...overloaded,
      });
  });

  it('blames a full disk for anything but a pass', () => {
    const full = { fullFolder: '/data' };
    assert.deepEqual(findingOf(undefined, unanswered, full), { outcome: 'disturbed', ...diskFull('/data') });
    assert.deepEqual(findingOf(undefined, resultsOf({}), full), { outcome: 'held' });
  });

  it('leaves the names of the expectations and assertions out of its reason', () => {
    for (const verdict of [invalid('wrong'), { ...unknown, reason: 'wrong' }]) {
      const reasons = ['expectations', assertions.name, 'regular'].map((name) => {
        const results = resultsOf({ [name]: verdict }, { reasons: [`${name}: wrong, and more`] });
        return inEnglish(findingOf(undefined, results)).why;
      });
      assert.deepEqual(reasons, ['wrong', 'wrong', 'regular: wrong, and more']);
    }
  });
});

describe('the finding of a simulated run', () => {
  it('is unavailability after a stall or without recovery', () => {
    const stall = { kind: 'stall', node: 'n1', timeNs: 0, explanation: '' };
    for (const [results, words] of [
      [resultsOf({}, { valid: false, internalFailure: stall }), { why: stallReason }],
      [
        resultsOf({}, { valid: false, internalFailure: { ...stall, isLeftBehind: true } }),
        { why: leftBehindReason },
      ],
      [lacking('no-write'), { why: 'no-write' }],
    ] as const)
      assert.deepEqual(
        inEnglish(simulatedOutcomeOf(undefined, results, [])),
        inEnglish({ outcome: 'vacuous', isUnavailable: true, ...words }),
      );
  });

  for (const [title, results, outcome, error, isRefused] of [
    ['an error status', unserved, 'done', '503', true],
    ['a rejection', unserved, 'done', 'not the leader', true],
    ['silence', unserved, 'done', 'timeout', false],
    ['a success', unserved, 'done', undefined, false],
    ['an error that the test demands', unserved, 'refusal', '503', false],
    ['an error in a step that may fail', unserved, undefined, '503', false],
    ['an error in a run with a verdict', unanswered, 'answer', '503', false],
  ] as const)
    it(`is ${isRefused ? 'a' : 'no'} refusal after ${title}`, () => {
      const [invocation, completion] = historyOf('w1@1');
      const history: readonly Op[] = [
        invocation!,
        error === undefined ? completion! : { ...completion!, type: 'fail', error },
        ...(outcome === undefined ? [] : [event('expected', { op: 0, outcome })]),
      ];
      assert.equal(simulatedOutcomeOf('leader-down', results, history).isRefused ?? false, isRefused);
    });
});

describe('the evidence in a history', () => {
  it('has an unusual pace only from a test that measures it', () => {
    const slow = [event('expected', { op: 0, outcome: 'answer', tookMs: 4000 })];
    assert.deepEqual(paceEvidence('one-node-down', slow), { pace: { failoverSeconds: 4 } });
    assert.deepEqual(
      [paceEvidence('one-node-down', []), paceEvidence('stale-read', slow), paceEvidence(undefined, slow)],
      [{}, {}, {}],
    );
  });
});
