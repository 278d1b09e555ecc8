/** Says why a run of a replicated system could pass although the system stalls. The plan alone decides that. */
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { RunConfig } from '../../contract/config.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { whyNoProgress } from '../../contract/replication.ts';
import { isLeaderless, type SystemDescription } from '../../contract/systemDescription.ts';
import { claimsToSurvive } from '../../faults/survival.ts';
import type { Workload } from '../../generator/workload.ts';
import { settlingFor } from '../sessions.ts';
import { probeAction } from './probes.ts';

/** The parts of a plan that say whether progress is demanded. */
export interface Planned {
  readonly description: SystemDescription;
  readonly config: RunConfig;
  readonly profile: ApiProfile;
  readonly workload: Workload;
}

/** Empty if progress is demanded, and for a directed test, whose steps say what has to succeed. */
export function undemandedProgress(plan: Planned): readonly Phrase[] {
  const { description, config } = plan;
  if (config.test !== undefined || mustConvergeWithoutLeader(plan)) return [];
  const { roles } = description.roster;
  const isReplicated = config.nodes > 1 && Object.values(roles).some((nodes) => nodes.length > 1);
  const why = isReplicated ? reasonOf(plan) : undefined;
  return why === undefined ? [] : [message('progress-not-demanded', { why })];
}

/** Such replicas have no election to stall in, and the check of convergence needs each of them to serve and to catch up. */
function mustConvergeWithoutLeader({ description, config }: Planned): boolean {
  return isLeaderless(description) && settlingFor(description.claim, config.guarantee) !== undefined;
}

function reasonOf(plan: Planned): Phrase | undefined {
  const declared = declaredReasonOf(plan);
  if (declared !== undefined) return declared;
  if (probeAction(plan, 0) === undefined) return message('progress-no-probe');
  const unclaimed = plan.config.faults.filter((fault) => !claimsToSurvive(plan, fault));
  if (unclaimed.length === 0) return undefined;
  return message('progress-unclaimed-faults', { faults: unclaimed.join(', ') });
}

function declaredReasonOf({ description, config }: Planned): Phrase | undefined {
  switch (whyNoProgress(description)) {
    case undefined:
      return undefined;
    case 'undeclared': {
      // Only a user's test or system definition, which is given by its path, can name a protocol.
      const isUsersOwn = /[\\/]/.test(config.system?.given ?? '');
      const mayBeRaft = isUsersOwn && description.leadership.value !== 'fixed';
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
