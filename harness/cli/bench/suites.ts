/** A benchmark as test cases for `--reporter`. They fail exactly when the exit code reports a failure. */
import { isBroken, measurementsOf } from '../../decision/findings.ts';
import type { Case, Suite } from '../../../reports/ci/cases.ts';
import type { BenchOutcome } from '../../bench/index.ts';
import type { SubjectResults } from '../../contract/bench.ts';

/** One suite for each configuration, and one more if the benchmark ended early. */
export function benchSuites(outcome: BenchOutcome): readonly Suite[] {
  const { results, error } = outcome;
  const suites = results.subjects.map((measured) => ({
    name: measured.subject.name,
    cases: casesOf(measured, outcome),
  }));
  if (error === null && !results.isPartial) return suites;
  const ending: Case = {
    name: 'finishes',
    outcome: error === null ? 'skipped' : 'error',
    seconds: 0,
    message: error?.message ?? 'interrupted',
  };
  return [...suites, { name: 'benchmark', cases: [ending] }];
}

function casesOf(measured: SubjectResults, { results, assessment }: BenchOutcome): readonly Case[] {
  const { subject } = measured;
  const { thresholds, baseline } = assessment;
  const isOwn = (finding: { readonly subject: string }): boolean => finding.subject === subject.name;
  const caseOf = (name: string, failures: readonly string[], doubts: readonly string[]): Case => {
    const detail = `Reproduce: ${results.repro}`;
    if (failures.length > 0)
      return { name, outcome: 'failed', seconds: 0, message: failures.join('; '), detail };
    if (doubts.length > 0) return { name, outcome: 'skipped', seconds: 0, message: doubts.join('; ') };
    return { name, outcome: 'passed', seconds: 0 };
  };
  const held = measurementsOf(measured).some(({ verdict }) => verdict.valid === true);
  const violations = isBroken(measured) ? ['a claimed guarantee was violated'] : [];
  const cases = [caseOf('guarantees', violations, held ? [] : ['no verdict'])];
  if (thresholds !== null) {
    const missed = thresholds.missed
      .filter(isOwn)
      .map((miss) => `${miss.threshold} (${miss.mode}): ${miss.found}`);
    const unmeasured = thresholds.unmeasured
      .filter(({ subjects }) => subjects.includes(subject.name))
      .map(({ threshold }) => `${threshold}: no data or too few samples`);
    cases.push(caseOf('thresholds', missed, unmeasured));
  }
  if (baseline !== null) {
    const regressions = baseline.regressions.filter(isOwn).map(({ mode, found }) => `${mode}: ${found}`);
    const added = baseline.added.filter(isOwn).map(({ mode }) => `${mode}: not in the baseline`);
    const undecided = baseline.undecided
      .filter(isOwn)
      .map(({ mode }) => `${mode}: too little could be compared`);
    const unmeasured = measurementsOf(measured).length === 0 ? ['not measured'] : [];
    cases.push(caseOf('baseline', regressions, [...added, ...undecided, ...unmeasured]));
  }
  return cases;
}
