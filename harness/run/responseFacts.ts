/** Collects what responses show, and a history does not. */
import type { NodeResponse } from '../client/client.ts';
import { isWriteWithoutContext } from '../client/contexts.ts';
import { contextsIn } from '../client/profile.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { Claim } from '../contract/claim.ts';
import type { RunObservations } from '../contract/evidence.ts';

interface Watched {
  readonly profile: ApiProfile;
  readonly claim: Claim;
  readonly clients: { readonly isRecorded: boolean };
  /** Grows as events are recorded. */
  readonly history: readonly unknown[];
}

export class ResponseFacts {
  readonly rejectedKinds = new Set<string>();
  private readonly lastResponses: Record<'toClient' | 'toProbe', Record<string, number>> = {
    toClient: {},
    toProbe: {},
  };
  private writesLackContext = false;
  private lacksContexts = true;
  private readonly run: Watched;

  constructor(run: Watched) {
    this.run = run;
  }

  onProbed(node: string): void {
    this.lastResponses.toProbe[node] = this.run.history.length;
  }

  onResponse({ node, action, outcome, isOk, isRejected }: NodeResponse): void {
    const { profile, claim, clients, history } = this.run;
    this.lastResponses[clients.isRecorded ? 'toClient' : 'toProbe'][node] = history.length;
    if (isRejected && action.kind === 'call') this.rejectedKinds.add(action.f);
    if (isOk) this.lacksContexts &&= Object.keys(contextsIn(profile, outcome.body ?? null)).length === 0;
    if (isOk && claim.siblings === true)
      this.writesLackContext ||= isWriteWithoutContext(profile, action, outcome.body);
  }

  get observed(): Partial<RunObservations> {
    const { lastResponses, rejectedKinds, writesLackContext, lacksContexts } = this;
    const { replyPatterns, asksGivenNode } = this.run.profile;
    return {
      lastResponses,
      ...(replyPatterns && { replyPatterns }),
      ...(rejectedKinds.size > 0 && { rejectedKinds: [...rejectedKinds] }),
      ...(writesLackContext && { writesLackContext }),
      ...(lacksContexts && { lacksContexts }),
      ...(asksGivenNode === true && { asksGivenNode }),
    };
  }
}
