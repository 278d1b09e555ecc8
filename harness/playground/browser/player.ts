/** The state of the page: a session, how it is being played, and what is selected. It knows nothing of the DOM. */
import { nodeId, type NodeId } from '../../base/ids.ts';
import type { Language } from '../../contract/language.ts';
import { errorIn } from '../../contract/messages/index.ts';
import type { Move, RequestMove, Session, Setup } from '../../campaign/session/session.ts';
import { readyUs } from '../../campaign/session/sessionRun.ts';
import { parseSession } from '../../campaign/session/parse.ts';
import { recordLesson } from '../lessons/index.ts';
import type { Lesson, RecordedLesson } from '../lessons/lesson.ts';
import { Playground } from '../playground.ts';
import { defaultSetup } from '../setupChoices.ts';
import { words, type Words } from './words.ts';

/** Real seconds per virtual second. At the default, a message takes half a second. */
export const slowdowns = [100, 50, 25, 10, 3, 1] as const;
const slowdownDefault = 25;

/** A lesson's longer steps are played faster, so that they take as long as this much virtual time would. */
const stepMaxUs = 400_000;
/** The final reads mostly wait. */
const finishingSpeedUp = 8;
/** A long rewind takes several frames, so that the page stays responsive. */
const eventsPerFrame = 5000;
const sliceUs = 20_000;
/** What is shown of the wait for the first election, unless a longer timeout was chosen on purpose. */
const leadInUs = 15_000;
const leadInMaxUs = 1e6;

export interface OpenLesson extends RecordedLesson {
  readonly lesson: Lesson;
  readonly isFixed: boolean;
  /** One past the last step while the conclusion is shown. */
  step: number;
}

export interface Notice {
  readonly text: string;
  /** A command to copy. */
  readonly copy?: string;
  /** It offers the link to whatever the page shows. */
  readonly hasLink?: boolean;
}

export class Player {
  playground = new Playground({ setup: defaultSetup('raft') });
  lesson: OpenLesson | null = null;
  language: Language = 'en';
  /** The person prefers reduced motion: nothing plays unasked, and nothing glides. */
  isCalm = false;
  isPlaying = false;
  slowdown: number = slowdownDefault;
  /** The time that a rewind has yet to reach. */
  seekingUs: number | null = null;
  node: NodeId = nodeId(1);
  key: RequestMove['key'] = 'x';
  message: number | null = null;
  notice: Notice | null = null;
  private readonly onChange: () => void;

  constructor(onChange: () => void) {
    this.onChange = onChange;
  }

  get words(): Words {
    return words[this.language];
  }

  set(change: Partial<Player>): void {
    Object.assign(this, change);
    // No link can keep up with time that is playing.
    if (this.isPlaying && this.notice?.hasLink) this.notice = null;
    this.onChange();
  }

  /** Starts over. An invalid setup changes nothing, and is reported. */
  configure(setup: Setup): void {
    try {
      this.load(parseSession({ setup, moves: [], endUs: 0 }));
      this.skipToFirstElection();
      this.set({ isPlaying: !this.isCalm });
    } catch (error) {
      this.set({ notice: { text: `${this.words.badSetup}: ${errorIn(error, this.language)}` } });
    }
  }

  /** Throws UsageError. */
  openSession(session: Session, atUs = session.endUs): void {
    this.load(session);
    this.seek(Math.min(atUs, session.endUs));
  }

  openLesson(lesson: Lesson, isFixed: boolean): void {
    const recorded = recordLesson(lesson, isFixed);
    this.load(recorded.session);
    this.lesson = { ...recorded, lesson, isFixed, step: 0 };
    this.goToStep(0);
  }

  /** Plays the step, or pauses at a moment of it. */
  goToStep(step: number, atUs?: number): void {
    const { lesson, playground, isCalm } = this;
    if (lesson === null) return;
    lesson.step = Math.min(step, lesson.steps.length);
    playground.seek(atUs ?? (isCalm ? this.stopUs : (lesson.steps[lesson.step - 1]?.endUs ?? 0)));
    this.set({
      isPlaying: atUs === undefined && playground.nowUs < this.stopUs,
      message: null,
      seekingUs: null,
    });
  }

  /** Leaves the lesson, without the rest of its script. */
  takeOver(): void {
    this.playground.forgetFuture();
    this.set({ lesson: null, isPlaying: false, seekingUs: null });
  }

  /** A move of one's own leaves the lesson, whose texts would no longer be true. */
  act(move: Move): void {
    if (this.seekingUs !== null || !this.playground.act(move)) return;
    this.set({ lesson: null, isPlaying: this.isPlaying || move.kind === 'finish' });
  }

  togglePlay(): void {
    const { playground, lesson } = this;
    if (this.isPlaying) return this.set({ isPlaying: false });
    if (playground.hasEnded) this.seek(0);
    else if (lesson !== null && playground.nowUs >= this.stopUs) this.followLesson(playground.nowUs + 1);
    this.set({ isPlaying: true, message: null });
  }

  step(): void {
    if (this.seekingUs !== null) return;
    this.playground.step();
    this.followLesson(this.playground.nowUs);
    this.set({ isPlaying: false });
  }

  /** To just before the last move, or to the start. */
  rewind(): void {
    this.seek(this.playground.session.moves.at(-1)?.atUs ?? 0);
  }

  seek(timeUs: number): void {
    this.seekingUs = Math.max(readyUs, timeUs);
    if (this.seekingUs < this.playground.nowUs) this.playground.seek(0);
    this.followLesson(timeUs);
    this.catchUp(this.seekingUs);
    this.set({ isPlaying: false, message: null });
  }

  /** Lets real time pass. */
  tick(elapsedMs: number): void {
    const { playground, stopUs } = this;
    if (this.seekingUs !== null) return this.catchUp(this.seekingUs);
    if (!this.isPlaying) return;
    playground.play(Math.min(stopUs, playground.nowUs + (elapsedMs * 1000 * this.speedUp) / this.slowdown));
    this.isPlaying = !playground.hasEnded && playground.nowUs < stopUs;
  }

  private get stopUs(): number {
    const { lesson } = this;
    return lesson === null ? Infinity : (lesson.steps[lesson.step] ?? lesson.session).endUs;
  }

  private get speedUp(): number {
    const { lesson, playground } = this;
    if (lesson === null) return playground.run.director.isFinishing ? finishingSpeedUp : 1;
    return Math.max(1, (this.stopUs - (lesson.steps[lesson.step - 1]?.endUs ?? 0)) / stepMaxUs);
  }

  /** Until then, a cluster without a leader does nothing for several seconds of real time. */
  private skipToFirstElection(): void {
    const { run, view } = this.playground;
    const dueUs = Math.min(...run.roster.nodes.map((node) => run.electionDueUs(node) ?? Infinity));
    if (dueUs < leadInMaxUs && view.messages.length === 0 && !view.nodes.some(({ isLeader }) => isLeader))
      this.playground.seek(dueUs - leadInUs);
  }

  private catchUp(targetUs: number): void {
    const { playground } = this;
    const { scheduler } = playground.run.simulation;
    const isThere = (): boolean => playground.nowUs >= targetUs || playground.run.isOver;
    for (const limit = scheduler.count + eventsPerFrame; !isThere() && scheduler.count < limit;)
      playground.seek(Math.min(targetUs, playground.nowUs + sliceUs));
    if (isThere()) this.seekingUs = null;
  }

  private followLesson(timeUs: number): void {
    if (this.lesson !== null)
      this.lesson.step = this.lesson.steps.filter(({ endUs }) => endUs < timeUs).length;
  }

  private load(session: Session): void {
    const playground = new Playground(session);
    const [node = nodeId(1)] = playground.run.roster.entrances;
    Object.assign(this, { playground, node, lesson: null, message: null, notice: null, seekingUs: null });
  }
}

export interface PlayerProps {
  readonly player: Player;
}
