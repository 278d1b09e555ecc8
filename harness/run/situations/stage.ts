/** What the script of a situation can do in one turn: choose nodes, start and stop its faults, and direct the clients. */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { LogExtent } from '../../contract/watcher.ts';
import { awaitFaults, type FaultSteps, type StartedFault } from '../actions.ts';
import type { DirectedRun } from '../director.ts';
import type { Waits } from '../waits.ts';
import type { Reactions } from './reactions.ts';
import type { Means } from './means.ts';

export interface StageOptions {
  readonly run: DirectedRun;
  readonly steps: FaultSteps;
  readonly reactions: Reactions;
  /** The faults that the turn may inject. */
  readonly entries: readonly ScheduleEntry[];
  readonly prng: Prng;
}

/** The parameters of a fault that list nodes. */
const nodeLists = ['nodes', 'from', 'to'] as const;

export type Aim = ScheduleEntry['params'] & Partial<Record<(typeof nodeLists)[number], readonly NodeId[]>>;

export class Stage {
  readonly prng: Prng;
  readonly wait: Reactions;
  /** The members at the start of the turn, in random order and without proxies. */
  readonly nodes: readonly NodeId[];
  readonly proxies: readonly NodeId[];
  /** The leader at the start of the turn. Where there is none, or it is unknown, some node stands in for it. */
  readonly leader: NodeId;
  readonly isLeaderKnown: boolean;
  /** A fault could not start, so the situation did not arise, whatever its script saw. */
  isSpoiled = false;
  /** A node that returned from behind a snapshot, and the end of the leader's log at that time. */
  returned: { readonly node: NodeId; readonly leaderIndex: number } | undefined;
  /** Whether the faults that start now are left out of the turn's line. */
  isAside = false;
  private readonly options: StageOptions;
  private absence: StartedFault | undefined;

  constructor(options: StageOptions) {
    const { faults, entrances, members } = options.run;
    const { target, leader } = faults.leaderWatch;
    this.options = options;
    this.prng = options.prng;
    this.wait = options.reactions;
    this.proxies = entrances.filter((node) => !members.includes(node));
    this.nodes = this.prng.shuffle(faults.members.filter((node) => !this.proxies.includes(node)));
    this.leader = this.nodes.find((node) => node === target) ?? this.nodes[0]!;
    this.isLeaderKnown = this.leader === leader;
  }

  /** How many nodes a majority can do without, but at least one. */
  get minoritySize(): number {
    return Math.max(1, Math.ceil(this.nodes.length / 2) - 1);
  }

  /** Whether a new leader is seen before any client has written to it. */
  get seesElections(): boolean {
    return this.options.run.faults.leaderWatch.source === 'state';
  }

  /** Whether the turn's cuts deliver their messages afterwards. Maelstrom's network never does. */
  get holdsMessages(): boolean {
    return this.options.entries.some(({ params }) => params['mode'] === 'hold');
  }

  /** The node that `returned`, once its log has the entries that it missed. */
  get caughtUp(): NodeId | undefined {
    if (this.returned === undefined) return undefined;
    const { node, leaderIndex } = this.returned;
    return (this.logOf(node)?.lastIndex ?? 0) >= leaderIndex ? node : undefined;
  }

  except(...nodes: readonly NodeId[]): readonly NodeId[] {
    return this.nodes.filter((node) => !nodes.includes(node));
  }

  /** The largest minority that has this node, and none of `spared`. */
  minorityWith(node: NodeId, ...spared: readonly NodeId[]): readonly NodeId[] {
    return [node, ...this.except(node, ...spared)].slice(0, this.minoritySize);
  }

  /** According to the node's latest sample. */
  logOf(node: NodeId): LogExtent | undefined {
    return this.options.run.progress.watch.views.get(node)?.log;
  }

  /** Starts the best of these faults that the turn has. Does nothing if it has none. */
  *start(means: Means, aim: Aim): Waits<StartedFault | undefined> {
    const { run, steps, entries } = this.options;
    const [entry] = means.flatMap((name) => entries.filter(({ fault }) => fault === name));
    if (entry === undefined) return undefined;
    yield* awaitFaults(run);
    // A timed fault may have changed the membership since the nodes were chosen.
    const isPossible = (nodes: readonly NodeId[] | undefined): boolean =>
      nodes === undefined || (nodes.length > 0 && nodes.every((node) => run.faults.members.includes(node)));
    if (!nodeLists.every((name) => isPossible(aim[name]))) {
      this.isSpoiled = true;
      return undefined;
    }
    return yield* steps.start({ fault: entry.fault, params: { ...entry.params, ...aim } });
  }

  /** Takes steps that only prepare or vary the situation. The line that tells the turn leaves their faults out. */
  *aside<Result>(steps: Waits<Result>): Waits<Result> {
    this.isAside = true;
    const result = yield* steps;
    this.isAside = false;
    return result;
  }

  stop(started: StartedFault | undefined): Waits {
    return this.options.steps.stop(started);
  }

  /** Keeps these nodes away from the rest, and only then lets the previous ones return, so that no message slips through. */
  *leaveOut(nodes: readonly NodeId[], means: Means): Waits {
    const previous = this.absence;
    this.absence = yield* this.start(means, { nodes });
    yield* this.stop(previous);
  }

  /** Takes nodes down, and starts them again at once. Returns false if one is not back, as when it waits for a peer. */
  *restart(nodes: readonly NodeId[], means: Means): Waits<boolean> {
    const down = yield* this.start(means, { nodes });
    this.restKeys();
    yield* this.stop(down);
    const { steps, run } = this.options;
    const haveStarted = yield* this.wait.until(() => !steps.isStarting);
    return haveStarted && !nodes.some((node) => run.faults.down.includes(node));
  }

  /** Sends a few operations to these nodes, and the others to the rest. Waits for those that were already under way. */
  *divideClients(far: readonly NodeId[]): Waits {
    const { clients, port } = this.options.run;
    const sinceNs = port.nowNs;
    if (clients.divide({ far, near: this.except(...far) }))
      yield* this.wait.until(() => clients.oldestOpenNs >= sinceNs, 0.25);
  }

  /** Sends all operations to these nodes. */
  sendClientsTo(nodes: readonly NodeId[]): void {
    this.options.run.clients.divide({ far: nodes, near: [] });
  }

  releaseClients(): void {
    this.options.run.clients.divide(null);
  }

  /** Moves the clients on to new keys, so that the final reads see what a fault did to the current ones. */
  restKeys(): void {
    this.options.run.clients.spareKeysInUse();
  }
}
