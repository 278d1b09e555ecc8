/** What a script (waits.ts) can do to a run, and wait for. An action ends once it has taken effect. */
import type { NodeId } from '../base/ids.ts';
import type { NemesisEvent } from '../contract/event.ts';
import type { WireOutcome } from '../contract/runtime.ts';
import type { DeclaredFault } from '../contract/schedule.ts';
import type { WireRequest } from '../contract/wire.ts';
import type { Invocation } from '../generator/generator.ts';
import { fromFunction, limit } from '../generator/index.ts';
import type { DirectedRun } from './director.ts';
import { waitUntil, type Waits } from './waits.ts';

type Run<Parts extends keyof DirectedRun> = Pick<DirectedRun, 'port' | Parts>;

export function record({ clients, port }: Run<'clients'>, event: NemesisEvent): void {
  clients.recordNemesis(event, port.nowNs);
}

/** Invokes an operation now, by a client of the entrance `by`. Sessions stay with one node, so each has threads of its own. */
export function invoke(run: Run<'clients' | 'entrances'>, invocation: Invocation, by: NodeId): void {
  const { clients, entrances, port } = run;
  const op = fromFunction(({ free }) => {
    const thread = free.find((each) => entrances[each % entrances.length] === by);
    return { ...invocation, ...(thread !== undefined && { thread }) };
  });
  clients.play(limit(1, op));
  clients.dispatch(port.nowNs);
}

/** Sends these nodes a request that is no part of the history. The outcomes are in the order of their arrival, and some may be missing. */
export function* askEach(
  { port, requests }: Run<'requests'>,
  nodes: readonly NodeId[],
  request: WireRequest,
  timeoutMs: number,
): Waits<ReadonlyMap<NodeId, WireOutcome>> {
  const outcomes = new Map<NodeId, WireOutcome>();
  for (const node of nodes) {
    const onOutcome = (outcome: WireOutcome): void => void outcomes.set(node, outcome);
    requests.request({ purpose: `ask ${node}`, node, request, timeoutMs, onOutcome }, port.nowNs);
  }
  yield* waitUntil(port, () => outcomes.size === nodes.length, port.inMs(2 * timeoutMs));
  return outcomes;
}

/** Waits until every operation has ended. */
export function awaitAnswers({ clients, port }: Run<'clients'>): Waits {
  return waitUntil(port, () => clients.busy === 0);
}

/** Asks the nodes more often who leads, until the condition holds or the time is up. */
export function* awaitLeader(run: Run<'faults' | 'progress'>, isSeen: () => boolean, limitMs: number): Waits {
  const { faults, port, progress } = run;
  faults.awaitLeaderUntil(port.inMs(limitMs));
  yield* progress.watch.until(isSeen, limitMs);
  faults.awaitLeaderUntil(port.nowNs);
}

/** Waits for the actions in flight, which may also be those of a timed fault. No fault may start or stop before that. */
export function awaitFaults({ faults, port }: Run<'faults'>): Waits {
  return waitUntil(port, () => !faults.isBusy);
}

/** Also waits for the nodes that are restarting. That has a limit, since a node may be waiting for a peer. */
export function* awaitRestarts({ faults, port }: Run<'faults'>): Waits {
  while (port.nowNs < faults.restartsDueNs || faults.isBusy)
    yield { untilNs: port.nowNs < faults.restartsDueNs ? faults.restartsDueNs : null };
}

export interface StartedFault {
  readonly fault: string;
  /** Tells it from the other active faults of its kind. */
  readonly name: string;
}

/** The faults of one script. They start and stop one at a time, and no step waits for a restart. */
export class FaultSteps {
  /** Those that were started and not yet stopped, oldest first. A name is never used twice. */
  readonly active = new Set<StartedFault>();
  private readonly run: Run<'faults'>;
  private started = 0;

  constructor(run: Run<'faults'>) {
    this.run = run;
  }

  /** Whether a node may still be starting. */
  get isStarting(): boolean {
    return this.run.faults.restartsDueNs > 0;
  }

  *start({ fault, params }: DeclaredFault): Waits<StartedFault> {
    yield* awaitFaults(this.run);
    const started = { fault, name: `step ${this.started++}` };
    this.active.add(started);
    this.run.faults.inject(fault, { ...params, as: started.name });
    yield* awaitFaults(this.run);
    return started;
  }

  /** Does nothing if there is no fault, or it has been stopped. */
  *stop(started: StartedFault | undefined): Waits {
    yield* awaitFaults(this.run);
    if (started === undefined || !this.active.delete(started)) return;
    this.run.faults.stop(started.fault, false, started.name);
    yield* awaitFaults(this.run);
  }
}
