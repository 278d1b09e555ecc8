/** Sets up a run that is driven by a directed test, and selects its checks. */
import type { Claim } from '../contract/claim.ts';
import { testsReferenceModel, type RunConfig } from '../contract/config.ts';
import { expectations } from '../checkers/expectations.ts';
import { clusterOf } from '../checkers/promises/facts.ts';
import { testJudge } from '../checkers/promises/testJudge.ts';
import type { Statement } from '../contract/statement.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import type { Workload } from '../generator/workload.ts';
import { passesQuorumSizes } from '../contract/submission.ts';
import { Runner } from '../run/runner.ts';
import { checkedLevels, type RunnerOptions } from '../run/runnerOptions.ts';
import { implies } from '../verdict/levels.ts';
import {
  faultsIn,
  sendsDuplicates,
  stepsIn,
  testsAvailability,
  type DirectedTest,
  type RunCondition,
} from './directedTest.ts';
import { Attempts } from './attempts.ts';

/**
 * Adds the test's per-operation expectations to a workload's checks. At level `none`, no consistency level is
 * checked.
 */
export function withExpectations(
  workload: Workload,
  test: Pick<DirectedTest, 'level' | 'steps' | 'reliesOn'>,
  config?: RunConfig,
): Workload {
  const statement = config && statementFor(test, config);
  const judge = statement === undefined ? expectations : testJudge(test, statement, clusterOf(config!));
  const always = [...workload.always, judge];
  if (test.level !== 'none') return { ...workload, always };
  // A test with a bound leaves errors in the other direction to another test.
  const hasBound = stepsIn(test).some((step) => 'ask' in step && step.bound !== undefined);
  return { ...workload, always, checker: () => null, ...(hasBound && { entails: {} }) };
}

/** The statement whose promises judge a unit's test, if the run has one. */
function statementFor(
  { reliesOn }: Pick<DirectedTest, 'reliesOn'>,
  config: RunConfig,
): Statement | undefined {
  return reliesOn && config.submission?.manifest.statement;
}

/** A directed test puts no other load on the program, so timeouts can be generous. */
const timeoutMinMs = 5_000;

export const noClaim: Claim = {
  guarantees: [],
  because: 'this test checks only whether each operation succeeds or fails as expected',
};

/** The runner for a test. For determinism, requests are sent only once unless the test is about duplicates. */
export function directedRun(test: DirectedTest, options: RunnerOptions): Runner {
  const { description, profile, leader } = options;
  const reportsLeader = testsReferenceModel(options.config) && profile?.leader !== undefined;
  const leadership = isLeaderless(description) ? 'none' : reportsLeader ? 'reported' : 'observed';
  const levels = checkedLevels(options);
  // Under a weaker level, a read may be late, and which value it returns matters all the same.
  const waitsForWrites =
    ['register', 'append'].includes(test.workload) &&
    (test.level === 'none' || levels.some((level) => implies(level, 'regular')));
  const timeoutMs = Math.max(timeoutMinMs, options.timings?.attemptTimeoutMs ?? 0);
  const behaviour = {
    leadership,
    hasFixedLeader: leadership !== 'none' && description.leadership.value !== 'elected',
    // Ordeal's own nodes are known to be quick.
    pace: testsReferenceModel(options.config) ? {} : description.pace.value,
    timeoutMs,
    withinMs: speedLimitMsOf(test, options),
    conditions: conditionsOf(options),
    modelOptions: options.config.options,
    statement: statementFor(test, options.config),
  } as const;
  const played = withoutNeedlessRestart(test, options);
  return new Runner({
    ...options,
    // If no level is checked, the run need not wait for replicas to converge.
    description: {
      ...description,
      ...(!sendsDuplicates(test) && { deduplicates: false }),
      ...(test.level === 'none' && { claim: noClaim }),
    },
    timings: { ...options.timings, attemptTimeoutMs: timeoutMs, operationTimeoutMs: timeoutMs },
    lead: (run) => {
      const probe = profile?.writesAtFirst === true ? undefined : run.firstWrite;
      return new Attempts(played, run, { ...behaviour, assumed: leader, probe, waitsForWrites });
    },
  });
}

/** A program that is not durable promises nothing about a restart. A test that ends with a single turn can do without one. */
function withoutNeedlessRestart(test: DirectedTest, { config }: RunnerOptions): DirectedTest {
  if (config.submission?.manifest.durable !== false) return test;
  const last = test.steps.at(-1)!;
  if (!('withoutEachNode' in last) || last.isOnce !== true) return test;
  return { ...test, steps: test.steps.with(-1, { ...last, staysAway: true }), waivesRecovery: true };
}

function conditionsOf({ config, sampling }: RunnerOptions): readonly RunCondition[] {
  const conditions: RunCondition[] = [];
  // Only the simulator reports samples by itself.
  if (sampling === 'reported') conditions.push('virtual-time');
  const manifest = config.submission?.manifest;
  if (manifest === undefined || passesQuorumSizes(manifest)) conditions.push('sizes-passed');
  return conditions;
}

/** Slowness is one mistake, so only the tests of availability under a fault judge it. */
function speedLimitMsOf(test: DirectedTest, { config }: RunnerOptions): number | undefined {
  const seconds = config.submission?.manifest.withinSeconds;
  const isJudged = testsAvailability(test) && faultsIn(test).length > 0;
  return seconds !== undefined && isJudged ? 1000 * seconds : undefined;
}
