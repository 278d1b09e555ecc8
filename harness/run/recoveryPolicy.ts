/** How a run finds out that its nodes have recovered (recovery.ts), as far as that follows from its options. */
import { serviceOf } from '../client/profile.ts';
import { keyValueProfile } from '../client/profiles/keyValue.ts';
import { testsReferenceModel } from '../contract/config.ts';
import { stretchOf } from '../contract/pace.ts';
import { applies } from '../contract/revisions.ts';
import { probeOf, type RecoveryOptions } from './recovery.ts';
import type { RunnerOptions } from './runnerOptions.ts';

export function recoveryPolicyOf(
  options: RunnerOptions,
): Pick<RecoveryOptions, 'trustsRefusals' | 'profile' | 'probe' | 'stretch' | 'quietMs'> {
  const { config, workload, profile = keyValueProfile, state, revision } = options;
  const showsFollowing = state?.raft !== undefined || testsReferenceModel(config);
  const quietMs = quietMsOf(options);
  return {
    quietMs,
    trustsRefusals: !showsFollowing && applies('prompt-recovery', revision),
    profile,
    // A probe is a read, which could refresh what a node has cached.
    probe: quietMs > 0 ? null : probeOf(workload, serviceOf(profile)),
    stretch: stretchOf(options.description.pace.value),
  };
}

export function quietMsOf({ quietMs = 0, revision }: RunnerOptions): number {
  return applies('quiet-recovery', revision) ? quietMs : 0;
}
