/**
 * A session as a tape that can be played, rewound and recorded over. The simulator cannot be copied, so going back runs the
 * session again from its start. Nothing is kept of the past but the moves and the history.
 */
import type { NodeId } from '../base/ids.ts';
import type { Language } from '../contract/language.ts';
import {
  sessionLimits,
  type Move,
  type Session,
  type Setup,
  type TimedMove,
} from '../campaign/session/session.ts';
import { readyUs, SessionRun } from '../campaign/session/sessionRun.ts';
import { clusterViewOf, Displays, type ClusterView } from './clusterView.ts';
import { LiveCheck, type LiveVerdict } from './verdict.ts';

/** Long enough for the nemesis to perform a move, so that a paused page shows its effect. */
const settleUs = 100;
/** A step includes the disk sync that follows an event, so that it shows the node's response. */
const stepUs = 1100;
const stepMaxUs = 1e6;

/** A run of the session from its start. */
interface Take {
  readonly run: SessionRun;
  readonly displays: Displays;
  readonly check: LiveCheck;
  movesMade: number;
}

export class Playground {
  readonly setup: Setup;
  private moves: readonly TimedMove[];
  private recordedUs: number;
  private take: Take;

  /** Starts at the beginning of the session. Throws UsageError. */
  constructor({ setup, moves = [], endUs = 0 }: Pick<Session, 'setup'> & Partial<Session>) {
    this.setup = setup;
    this.moves = moves;
    this.recordedUs = endUs;
    this.take = this.newTake();
    this.seek(readyUs);
  }

  get run(): SessionRun {
    return this.take.run;
  }

  get nowUs(): number {
    return this.run.nowUs;
  }

  /** The session up to now. */
  get session(): Session {
    return { setup: this.setup, moves: this.moves.slice(0, this.take.movesMade), endUs: this.nowUs };
  }

  /** The whole session, with what was rewound. */
  get tape(): Session {
    return { setup: this.setup, moves: this.moves, endUs: this.recordedUs };
  }

  get view(): ClusterView {
    return this.viewIn('en');
  }

  viewIn(language: Language): ClusterView {
    return clusterViewOf(this.run, this.take.displays, language);
  }

  get verdict(): LiveVerdict {
    return this.take.check.verdict;
  }

  /** Time cannot advance: there was a violation, or the run is over. */
  get hasEnded(): boolean {
    return this.run.isOver || this.verdict.valid === false;
  }

  get isFull(): boolean {
    return this.run.isAtLimit || this.take.movesMade >= sessionLimits.moves;
  }

  allows(move: Move): boolean {
    return !this.hasEnded && !this.isFull && this.run.allows(move);
  }

  /** Makes a move now, and forgets what was rewound. Returns false if the move is not allowed. */
  act(move: Move): boolean {
    if (!this.allows(move)) return false;
    this.forgetFuture();
    this.moves = [...this.moves, { atUs: this.nowUs, ...move }];
    this.play(this.nowUs + settleUs);
    return true;
  }

  /** Ends the tape here. */
  forgetFuture(): void {
    this.moves = this.session.moves;
    this.recordedUs = this.nowUs;
  }

  /** Advances to a time, but not past the first violation. */
  play(timeUs: number): void {
    const untilUs = Math.round(timeUs);
    while (this.nowUs < untilUs && !this.hasEnded) this.seek(Math.min(untilUs, this.nextUs));
  }

  /** Advances until a node has handled an event, or the history has grown. */
  step(untilUs: number = this.nowUs + stepMaxUs): void {
    const { simulation } = this.run;
    const progress = (): number => simulation.steps + simulation.history.length;
    const before = progress();
    while (progress() === before && this.nowUs < untilUs && !this.hasEnded)
      this.seek(Math.min(untilUs, this.nextUs));
    this.play(Math.min(untilUs, this.nowUs + stepUs));
  }

  /** Goes to a time without checking on the way. Moves at exactly that time are still to come, unless the tape ends there. */
  seek(timeUs: number): void {
    const toUs = Math.min(sessionLimits.timeUs, Math.max(readyUs, Math.round(timeUs)));
    if (toUs < this.nowUs) this.take = this.newTake();
    const { take, run, moves } = this;
    // A move that breaks an invariant at once ends the tape at its own time.
    const lastUs = toUs === this.recordedUs ? toUs : toUs - 1;
    for (let move = moves[take.movesMade]; move && move.atUs <= lastUs; move = moves[++take.movesMade]) {
      run.runUntil(move.atUs);
      if (run.isOver) break;
      run.make(move);
    }
    run.runUntil(toUs);
    this.recordedUs = Math.max(this.recordedUs, this.nowUs);
  }

  /** The move that cuts some nodes off from the others, or joins them again. */
  linksAround(kind: 'cut' | 'heal', nodes: readonly NodeId[] = this.run.roster.all): Move {
    const { all } = this.run.roster;
    return { kind, between: [nodes, kind === 'heal' ? all : all.filter((node) => !nodes.includes(node))] };
  }

  /** The next time at which something can happen. */
  private get nextUs(): number {
    const afterMoveUs = (this.moves[this.take.movesMade]?.atUs ?? Infinity) + 1;
    return Math.min(afterMoveUs, this.run.simulation.scheduler.nextUs() ?? Infinity);
  }

  private newTake(): Take {
    const run: SessionRun = new SessionRun(this.tape, {
      onStatus: (...status) => displays.update(...status),
    });
    const displays = new Displays(run);
    return { run, displays, check: new LiveCheck(run), movesMade: 0 };
  }
}
