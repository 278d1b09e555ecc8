/** Which faults a run has, and how far they can rely on the system under test. */
import { testsReferenceModel } from '../contract/config.ts';
import { isLeaderless } from '../contract/systemDescription.ts';
import type { FaultInjectionOptions } from './faultInjection.ts';
import type { RouteTrust } from './leader/leaderWatch.ts';
import type { RunnerOptions } from './runnerOptions.ts';

export function faultPolicyOf(
  options: RunnerOptions,
): Omit<FaultInjectionOptions, 'port' | 'requests' | 'profile' | 'timings' | 'clients' | 'onHealed'> {
  const { config, state, sampling, leader, hasLiteralFaults = false, isLive = false } = options;
  const isSampled = state?.raft !== undefined && sampling !== undefined;
  const { roster } = options.description;
  return {
    schedule: config.schedule,
    roster,
    // Proxies know only the nodes that existed when they started.
    membership: roster.fronts.length === 0 ? (options.membership ?? null) : null,
    memberHooks: options.memberHooks,
    leaders: { trust: trustOf(options), isSampled, assumed: leader, acceptsCorrections: isLive },
    aim: hasLiteralFaults ? 'literalTarget' : 'target',
    awaitsRestarts: hasLiteralFaults || testsReferenceModel(config),
    timesActions: isLive,
  };
}

function trustOf({ config, description }: RunnerOptions): RouteTrust {
  if (isLeaderless(description) || testsReferenceModel(config)) return 'certain';
  return config.submission === undefined ? 'status' : 'hint';
}
