/** The manifest's field `random`, which keeps runs under random faults within what an assignment asks for. */
import type { Claim } from '../../contract/claim.ts';
import type { Manifest, RandomRuns, Submission } from '../../contract/submission.ts';
import type { FaultKind } from '../../contract/system.ts';
import { faultNamed } from '../../faults/index.ts';
import { implies } from '../../verdict/levels.ts';

/** For a directed test or a benchmark, which has its own conditions. */
export function withoutRandomRuns({ random: _, ...manifest }: Manifest): Manifest {
  return manifest;
}

/** The submission as a run sees and stores it. `test` is the run's directed test, if it has one. */
export function submissionFor(submission: Submission, test: string | undefined): Submission {
  const { manifest } = submission;
  return {
    ...submission,
    manifest: test === undefined ? inRandomRuns(manifest) : withoutRandomRuns(manifest),
  };
}

/** The manifest's own fields come first, since they describe the program and not just its assignment. */
function inRandomRuns(manifest: Manifest): Manifest {
  const { options, timeoutMs, convergenceSeconds } = manifest.random ?? {};
  return {
    ...(timeoutMs !== undefined && { timeoutMs }),
    ...manifest,
    ...(options !== undefined && { options: { ...options, ...manifest.options } }),
    ...(convergenceSeconds !== undefined && { pace: { convergenceSeconds, ...manifest.pace } }),
  };
}

/** Never claims more than `claim` does. */
export function limitedClaim(claim: Claim, { guarantees, repeatsWrites }: RandomRuns = {}): Claim {
  const kept = guarantees?.filter((level) => claim.guarantees.some((claimed) => implies(claimed, level)));
  return {
    ...claim,
    ...(kept !== undefined && { guarantees: kept }),
    ...(repeatsWrites === true && claim.writeOrder === 'log' && { writeOrder: 'log-with-retries' }),
  };
}

export function allowsFaultKind(kind: FaultKind, { faults }: RandomRuns = {}): boolean {
  return faults?.some((name) => faultNamed(name)?.kind === kind) ?? true;
}
