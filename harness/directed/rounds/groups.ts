/** Chooses the group of each round, and keeps the other nodes away from it by ordinary faults. */
import type { NodeId } from '../../base/ids.ts';
import type { Prng } from '../../base/prng.ts';
import type { Absence, GroupKind } from '../../contract/round.ts';
import { awaitRestarts, FaultSteps, type StartedFault } from '../../run/actions.ts';
import type { DirectedRun } from '../../run/director.ts';
import { sleep, type Waits } from '../../run/waits.ts';

export const faultOfAbsence: Readonly<Record<Absence, string>> = {
  hold: 'partition',
  drop: 'partition',
  pause: 'pause',
  kill: 'kill',
};

/**
 * Between the calls of `leaveOut`, `absent` and `current` divide the members, `current` is not empty, and `started` is set exactly
 * if a node is absent.
 */
export class Groups {
  /** The nodes outside the current group. */
  absent: readonly NodeId[] = [];
  private absence: Absence = 'hold';
  /** The fault that keeps them away. */
  private started: StartedFault | undefined;
  private readonly run: DirectedRun;
  private readonly steps: FaultSteps;
  private readonly crash: string;

  /** `crash` is the fault that takes a node down. */
  constructor(run: DirectedRun, crash: string) {
    this.crash = crash;
    this.run = run;
    this.steps = new FaultSteps(run);
  }

  get current(): readonly NodeId[] {
    return this.run.members.filter((node) => !this.absent.includes(node));
  }

  get majority(): number {
    return Math.floor(this.run.members.length / 2) + 1;
  }

  isDown(node: NodeId): boolean {
    return this.absence === 'kill' && this.absent.includes(node);
  }

  /** Whether a member may still be starting. */
  get isStarting(): boolean {
    return this.steps.isStarting;
  }

  /** Never empty. */
  choose(kind: GroupKind, leader: NodeId, prng: Prng): readonly NodeId[] {
    const { majority, absent } = this;
    const { members } = this.run;
    const shuffled = prng.shuffle(members);
    const others = shuffled.filter((node) => node !== leader);
    const chosen = {
      others: others.slice(0, majority),
      majority: shuffled.slice(0, majority),
      minority: [leader, ...others].slice(0, majority - 1),
      rest: absent,
      returning: [...new Set([leader, ...absent, ...others])].slice(0, majority),
      all: members,
    }[kind];
    return chosen.length === 0 ? members : members.filter((node) => chosen.includes(node));
  }

  /** The new fault starts before the old one ends, so that no message slips through in between. */
  *leaveOut(absent: readonly NodeId[], absence: Absence): Waits {
    const { progress } = this.run;
    if (absence === this.absence && absent.join() === this.absent.join()) return;
    const fault = absence === 'kill' ? this.crash : faultOfAbsence[absence];
    const params = { nodes: absent, ...(fault === 'partition' && { mode: absence }) };
    const previous = this.started;
    this.started = absent.length > 0 ? yield* this.steps.start({ fault, params }) : undefined;
    yield* this.takeEffect();
    if (absence === 'kill') for (const node of absent) progress.watch.onKilled(node);
    yield* this.steps.stop(previous);
    this.absent = absent;
    this.absence = absence;
    yield* this.takeEffect();
  }

  *restart(node: NodeId): Waits {
    const { progress } = this.run;
    const down = yield* this.steps.start({ fault: this.crash, params: { nodes: [node] } });
    yield* this.takeEffect();
    progress.watch.onKilled(node);
    yield* this.steps.stop(down);
    yield* this.takeEffect();
  }

  private *takeEffect(): Waits {
    yield* awaitRestarts(this.run);
    // In the history, the fault then starts before the next operation, and not with it.
    yield* sleep(this.run.port, 0.001);
  }
}
