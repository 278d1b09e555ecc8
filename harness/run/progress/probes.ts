/** Writes that find out whether a group of nodes serves. They have a key of their own, and are not part of the history. */
import type { NodeId } from '../../base/ids.ts';
import { attemptOutcome } from '../../client/outcome.ts';
import { toWire } from '../../client/profile.ts';
import type { Action } from '../../contract/action.ts';
import type { ApiProfile } from '../../contract/apiProfile.ts';
import type { ProbeWrites } from '../../contract/evidence.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { BackgroundRequests } from '../backgroundRequests.ts';
import { separateWriteOf, type FirstWriteOptions } from '../firstWrite.ts';

/** Some clients take a key for the number in it, which must not be that of a workload's key. */
const usualKey = 'probe999999';
/** Reports follow a value through the messages, and must not mistake a probe's for a workload's. */
const firstValue = 900_000;

/** Each has a new value, since a system may reject a repeat. Undefined if the workload has no write that can be repeated. */
export function probeAction(
  system: Pick<FirstWriteOptions, 'workload' | 'profile'>,
  number: number,
  key: string = usualKey,
): Action | undefined {
  const action = separateWriteOf(system, key, firstValue + number);
  return action?.kind === 'acquire' ? undefined : action;
}

/** The values of the first `count` probes. */
export function probeWrites(count: number): readonly ProbeWrites[] {
  return count === 0 ? [] : [{ key: usualKey, first: firstValue, last: firstValue + count - 1 }];
}

export interface ProbesOptions {
  readonly requests: BackgroundRequests;
  readonly profile: ApiProfile;
  readonly nextAction: () => Action;
  /** Tells these probes from earlier ones that are still open. */
  readonly name: string;
  readonly onAccepted?: () => void;
}

export class Probes {
  /** The first node that accepted one. */
  servedBy: NodeId | undefined;
  /** The last error from each node. */
  readonly errors = new Map<NodeId, string>();
  private readonly options: ProbesOptions;

  constructor(options: ProbesOptions) {
    this.options = options;
  }

  get isAnswered(): boolean {
    return this.servedBy !== undefined || this.errors.size > 0;
  }

  /** Does nothing while the node has yet to respond to the previous one. */
  send(node: NodeId, timeoutMs: number, nowNs: number): void {
    const { requests, profile, nextAction, name } = this.options;
    const action = nextAction();
    const onOutcome = (outcome: WireOutcome): void => {
      const attempt = attemptOutcome(profile, action, outcome);
      // A node that rejects the write on its merits, for example because the key exists, has served it.
      if (attempt.kind === 'ok' || (attempt.kind === 'noEffect' && attempt.decided)) this.servedBy ??= node;
      else this.errors.set(node, attempt.error);
      if (attempt.kind === 'ok') this.options.onAccepted?.();
    };
    const request = toWire(profile, action);
    requests.request({ purpose: `${name} ${node}`, node, request, timeoutMs, onOutcome }, nowNs);
  }
}
