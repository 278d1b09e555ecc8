/**
 * The write that a program must accept before the run's clock starts, so that a slow first election does not consume
 * most of a short run. A read would not tell, since followers may serve reads without a leader. It has a key of its
 * own, which no workload reads, and is not part of the history. Pure: each runtime has its own loop.
 */
import type { NodeId } from '../base/ids.ts';
import { defersToLeader } from '../client/foreignResponses.ts';
import { attemptOutcome } from '../client/outcome.ts';
import { serviceOf, toWire } from '../client/profile.ts';
import type { Action } from '../contract/action.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { RunConfig } from '../contract/config.ts';
import type { Exchanges, FirstWrite, WireOutcome } from '../contract/runtime.ts';
import { isLeaderless, type SystemDescription } from '../contract/systemDescription.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Workload } from '../generator/workload.ts';
import { rwRegister } from '../specs/txn.ts';
import { classify } from './preflight/classify.ts';

export interface FirstWriteOptions {
  readonly config: Pick<RunConfig, 'test' | 'submission'>;
  readonly workload: Pick<Workload, 'needs' | 'spec'>;
  readonly profile: ApiProfile;
  readonly description: SystemDescription;
  /** A program gets as long to recover as to start. */
  readonly timings: { readonly recoveryTimeoutMs: number };
  readonly skipsFirstWrite?: boolean | undefined;
}

/** A first write may have to open connections between the nodes. */
const timeoutMinMs = 2000;
const pauseMs = 100;

/** Undefined if the run starts at once. */
export function firstWriteOf(options: FirstWriteOptions): FirstWrite | undefined {
  const { config, profile, description, timings } = options;
  if (options.skipsFirstWrite === true) return undefined;
  // A write would advance one node's logical clock, and directed tests of leaderless stores rely on ties.
  if (config.submission === undefined || (isLeaderless(description) && config.test !== undefined))
    return undefined;
  const action = separateWriteOf(options, 'probe', 1);
  if (action === undefined) return undefined;
  const request = toWire(profile, action);
  const { timeoutMs = 0, readySeconds } = config.submission.manifest;
  return {
    nodes: description.roster.entrances,
    request,
    timeoutMs: Math.max(timeoutMinMs, timeoutMs),
    limitMs: readySeconds === undefined ? timings.recoveryTimeoutMs : readySeconds * 1000,
    pauseMs,
    isAccepted: (outcome) => attemptOutcome(profile, action, outcome).kind === 'ok',
    mayBeStarting: (node, outcome) => mayBeStarting(profile, { node, action, request }, outcome),
  };
}

/** Undefined if the workload has no write that a separate key would keep apart from its data. */
export function separateWriteOf(
  { workload, profile }: Pick<FirstWriteOptions, 'workload' | 'profile'>,
  key: string,
  value: number,
): Action | undefined {
  const service = serviceOf(profile);
  const needed = workload.needs.find((kinds) => kinds.every((kind) => service.supports(kind))) ?? [];
  const writes: readonly Action[] = [
    { kind: 'write', key, value },
    { kind: 'add', key, element: value },
    { kind: 'increment', key, amount: 1 },
    { kind: 'enqueue', key, value },
    { kind: 'send', key, message: value },
    { kind: 'acquire', key, owner: key },
    { kind: 'restock', key, quantity: 1, region: 'US-EAST' },
    { kind: 'txn', txn: [[workload.spec === rwRegister.name ? 'w' : 'append', key, value]] },
  ];
  // A bank's reads may sum up every key.
  const isApart = ({ kind }: Action): boolean =>
    kind === 'txn' ? !needed.includes('balances') : service.hasKeys(kind);
  return writes.find((one) => needed.includes(one.kind) && isApart(one));
}

/** False for a node that has exited or does not understand the request: the run will diagnose that. */
function mayBeStarting(
  profile: ApiProfile,
  sent: { readonly node: NodeId; readonly action: Action; readonly request: WireRequest },
  outcome: WireOutcome,
): boolean {
  if (outcome.kind === 'refused') return false;
  if (lacksLeader(outcome)) return true;
  const reading = classify({ ...sent, written: [] }, profile, outcome, () => '');
  if (reading.kind === 'understood') return false;
  return reading.kind === 'nothing' || reading.kind === 'elsewhere' || reading.mayBeStarting === true;
}

/** Whether an error says that there is no leader, or that another node leads. */
export function lacksLeader(outcome: WireOutcome): boolean {
  if (outcome.kind !== 'answer' || outcome.status === 404) return false;
  const { status, body = null, raw } = outcome;
  if (defersToLeader(body)) return true;
  // Match only field values, because a response in an unexpected format may always have a field named "leader".
  const text = body === null ? (raw?.text ?? '') : JSON.stringify(Object.values(body));
  return status === 421 || /leader|l[ií]der|election|elecci/i.test(`${text} ${raw?.location ?? ''}`);
}

/** The attempts to write, and whatever follows the one that is accepted. Ends when waiting is no longer useful. */
export function* firstWriteAttempts(write: FirstWrite): Exchanges {
  for (let isStarting = true; isStarting;) {
    for (const node of write.nodes) {
      const [outcome = { kind: 'timeout' }] = yield [{ node, request: write.request }];
      if (write.isAccepted(outcome)) {
        if (write.afterwards !== undefined) yield* write.afterwards(node);
        return;
      }
      isStarting &&= write.mayBeStarting(node, outcome);
    }
    if (isStarting) yield null;
  }
}
