/** Says why a run of a replicated system could pass although the system stalls. The plan alone decides that. */
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { RunConfig } from '../../contract/config.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { replicationOf, whyNoProgress } from '../../contract/replication.ts';
import { rosterOf } from '../../contract/roster.ts';
import type { System } from '../../contract/system.ts';
import { claimsToSurvive } from '../../faults/survival.ts';
import type { Workload } from '../../generator/workload.ts';
import { settlingFor } from '../sessions.ts';
import { probeAction } from './probes.ts';

/** The parts of a plan that say whether progress is demanded. */
export interface Planned {
  readonly model: System;
  readonly config: RunConfig;
  readonly profile: ApiProfile;
  readonly workload: Workload;
}

/** Empty if progress is demanded, and for a directed test, whose steps say what has to succeed. */
export function undemandedProgress(plan: Planned): readonly Phrase[] {
  const { model, config } = plan;
  if (config.test !== undefined || mustConvergeWithoutLeader(plan)) return [];
  const { roles } = rosterOf(model, config.options, config.nodes);
  const isReplicated = config.nodes > 1 && Object.values(roles).some((nodes) => nodes.length > 1);
  const why = isReplicated ? reasonOf(plan) : undefined;
  return why === undefined ? [] : [message('progress-not-demanded', { why })];
}

/** Such replicas have no election to stall in, and the check of convergence needs each of them to serve and to catch up. */
function mustConvergeWithoutLeader({ model, config }: Planned): boolean {
  const mustConverge = settlingFor(model.claim(config.options), config.guarantee) !== undefined;
  return mustConverge && replicationOf(model, config).leadership === 'none';
}

function reasonOf(plan: Planned): Phrase | undefined {
  const declared = declaredReasonOf(plan);
  if (declared !== undefined) return declared;
  if (probeAction(plan, 0) === undefined) return message('progress-no-probe');
  const unclaimed = plan.config.faults.filter((fault) => !claimsToSurvive(plan, fault));
  if (unclaimed.length === 0) return undefined;
  return message('progress-unclaimed-faults', { faults: unclaimed.join(', ') });
}

function declaredReasonOf(plan: Planned): Phrase | undefined {
  const { model, config } = plan;
  switch (whyNoProgress(plan)) {
    case undefined:
      return undefined;
    case 'undeclared': {
      // Only a user's test or system definition, which is given by its path, can name a protocol.
      const isUsersOwn = /[\\/]/.test(config.system?.given ?? '');
      const mayBeRaft = isUsersOwn && replicationOf(model, config).leadership !== 'fixed';
      return mayBeRaft ? message('progress-needs-protocol') : message('progress-undeclared');
    }
    case 'unknown-parts':
      return message('progress-undeclared');
    case 'options':
      return message('progress-options');
    case 'other-roles':
      return message('progress-other-roles');
    case 'writes-at-first':
      return message('progress-writes-at-first');
    case 'too-few':
      return message('progress-too-few');
  }
}
