/** The input of the decision, from the results of a benchmark. */
import { visible } from '../../data/text.ts';
import { failedShare, failedShareMax } from '../../../harness/decision/findings.ts';
import { describeDeployment } from '../deploymentText.ts';
import { readPercentOf, type BenchView, type SubjectView } from '../view.ts';
import type { DecisionData } from './answer.ts';
import { copiesOf, profileOf, type Profile } from '../../../harness/decision/profile.ts';
import { withDefaults } from '../../../harness/decision/requirements.ts';

export function decisionOf(view: BenchView): DecisionData {
  const { results, subjects, language, mode, size, chosen } = view;
  const [load] = subjects.flatMap((subject) => subject.load ?? []);
  const profiles = subjects
    .filter((subject) => !subject.isBroken && !hasErrors(subject))
    .flatMap((subject) => {
      const { name, results, measured } = subject;
      const profile = measured && profileOf(name, results, measured);
      if (!profile) return [];
      const alike = indistinguishable(view, subject).map((other) => other.name);
      return [{ ...profile, geography: describeDeployment(results, language), indistinguishable: alike }];
    })
    .map(withVisibleText);
  const given = {
    ...results.requirements,
    readPercent: load ? readPercentOf(load) : 50,
    failureProbability: results.failureProbability,
  };
  const copies = subjects.map(({ results: { subject, tolerance } }) =>
    tolerance ? copiesOf(subject) : null,
  );
  return {
    profiles,
    mode,
    size,
    initial: { ...withDefaults(given, copies), ...chosen },
    isUnfinished: subjects.some(({ measured }) => !measured),
    hasFailing: subjects.some(hasErrors),
    smallestCluster: chosen ? undefined : results.smallestCluster,
  };
}

/** A mean covers only the operations that succeeded, so it cannot be ranked if many failed. */
export function hasErrors({ load }: SubjectView): boolean {
  return load !== null && (failedShare(load.all) ?? 0) >= failedShareMax;
}

function withVisibleText({ staleBecause, tolerance, ...profile }: Profile): Profile {
  const regions = tolerance?.regions?.map((one) => ({ ...one, region: visible(one.region, 60) }));
  return {
    ...profile,
    staleBecause: staleBecause === null ? null : visible(staleBecause, 200),
    tolerance: tolerance && { ...tolerance, ...(regions && { regions }) },
  };
}

/** On real processes, two measurements may differ by chance. */
export function indistinguishable(
  { mode, subjects, results }: BenchView,
  best: SubjectView,
): readonly SubjectView[] {
  if (mode !== 'real') return [];
  return subjects.filter((other) => {
    const names = [best.results.subject.name, other.results.subject.name];
    const tests = results.comparisons.filter(({ a, b }) => a !== b && names.includes(a) && names.includes(b));
    return tests.length > 0 && !tests.some(({ isSignificant }) => isSignificant);
  });
}
