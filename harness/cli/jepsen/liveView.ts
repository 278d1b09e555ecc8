/**
 * Shows a run's progress on stderr. Each situation gets one line when it ends, which stands for its faults and changes of
 * leader. Below those lines, a terminal gets a block that is repainted at most ten times a second. A file, pipe or CI log
 * gets a line for each other event instead, and periodic progress lines while no situation ends. If the pipe closes, the
 * view stops silently and the run continues.
 */
import { styleText } from 'node:util';
import type { RunConfig } from '../../contract/config.ts';
import type { Op } from '../../contract/event.ts';
import { decodeFaultEvent, type FaultEvent } from '../../contract/faultEvent.ts';
import type { Language } from '../../contract/language.ts';
import { localized } from '../../contract/messages/index.ts';
import type { Phase, RunView } from '../../contract/runView.ts';
import { situationEvents } from '../../contract/situation.ts';
import { isOfAbsences } from '../../faults/heldFault.ts';
import { isOfSituation } from '../../faults/situationEntries.ts';
import { visible } from '../../../reports/data/text.ts';
import { absenceText } from '../../../reports/data/absences.ts';
import { turnsOf } from '../../../reports/data/turns.ts';
import { rolesOf, withOwnNames } from '../../../reports/story/names.ts';
import { canRepaint, columnsOf, fitted } from '../terminal.ts';
import { eventLine } from './eventLines.ts';
import {
  leaderText,
  progressText,
  renderLive,
  shownCounts,
  stamp,
  type LiveState,
  type Paint,
  type Rates,
} from './liveLines.ts';
import { jepsenWords } from './words.ts';

/** The part of `process.stderr` that the view uses. */
export interface LiveStream {
  write(text: string): boolean;
  on(event: 'error', listener: (error: Error) => void): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
  /** Honours NO_COLOR and FORCE_COLOR. */
  hasColors?(): boolean;
}

const repaintIntervalMs = 100;
const progressIntervalMs = 5_000;
const rateWindowMs = 2_000;
const silentMs = 3_000;
const eventsKept = 3;
/** The events of single faults that went as planned. */
const routineKinds: readonly FaultEvent['kind'][] = [
  'start',
  'unavailable',
  'power-lost',
  'members-changed',
  'node-ready',
  'node-stopped',
  'node-released',
];
/** The lines of the situations stand for these too. */
const phasesAroundSituations: readonly Phase[] = ['faults', 'heal', 'recovery'];

const hideCursor = '\u001b[?25l';
const showCursor = '\u001b[?25h';
const eraseLine = '\u001b[2K';
const eraseBelow = '\u001b[0J';

export class LiveView {
  private readonly config: RunConfig;
  private readonly stream: LiveStream;
  private readonly language: Language;
  private readonly isTerminal: boolean;
  private readonly restore = (): void => this.write(showCursor);
  private view: RunView | null = null;
  private readonly events: string[] = [];
  private lastNote: string | null = null;
  private readonly samples: { readonly elapsedMs: number; readonly operations: RunView['operations'] }[] = [];
  private running = false;
  /** The stream has failed, usually because its reader is gone. */
  private isBroken = false;
  private paintedLines = 0;
  private paintedMs = -Infinity;
  private progressMs = 0;
  private readonly hasSituations: boolean;
  /** The nemesis events of the situation that is under way. */
  private turn: Op[] = [];
  /** The faults whose start got a line, and whose end therefore gets one. */
  private readonly shownEntries = new Set<number | undefined>();

  constructor(config: RunConfig, stream: LiveStream = process.stderr, language: Language = 'en') {
    this.config = config;
    this.stream = stream;
    this.isTerminal = canRepaint(stream);
    this.language = language;
    this.hasSituations = config.schedule.some(isOfSituation);
  }

  start(): void {
    if (this.running) return;
    this.running = true;
    // A pipe may break after the last write, so this listener is never removed.
    this.stream.on('error', () => (this.isBroken = true));
    if (!this.isTerminal) return;
    this.write(hideCursor);
    process.on('exit', this.restore);
  }

  /** Erases the block and restores the terminal. May be called more than once. */
  stop(): void {
    if (!this.running) return;
    if (this.isTerminal) {
      this.replaceBlock([]);
      this.restore();
      process.off('exit', this.restore);
    }
    this.running = false;
  }

  /** Shows an activity that the run's status does not cover, such as `checking the history`. */
  note(text: string): void {
    this.lastNote = text;
    if (this.isTerminal) this.paint();
    else this.writeLine(visible(text, 300));
  }

  /** Called for each history event as it is recorded. Only nemesis events are shown. */
  onRecord(op: Op): void {
    if (op.process !== 'nemesis') return;
    if (op.f === situationEvents.tried) this.turn = [op];
    else if (this.turn.length > 0) this.turn.push(op);
    const event = decodeFaultEvent(op);
    if (op.f === situationEvents.ended) this.endTurn(op.timeNs / 1e6);
    else if (event.kind === 'absence') this.tell(op.timeNs / 1e6, absenceText(event, this.language));
    else if (this.isShown(op)) {
      const context = { nodes: this.config.nodes, language: this.language };
      const line = eventLine(localized(op, this.language), context);
      if (line !== undefined) this.event(op.timeNs / 1e6, line);
    }
  }

  onView(view: RunView): void {
    const before = this.view;
    const words = jepsenWords[this.language];
    this.view = localized(view, this.language);
    this.sample(view);
    const hasNewLeader = before !== null && before.leader !== view.leader && this.config.nodes > 1;
    if (hasNewLeader && !this.isAmidSituations(view.elapsedMs))
      this.event(view.elapsedMs, leaderText(view, this.language));
    if (before?.phase !== view.phase && !(this.hasSituations && phasesAroundSituations.includes(view.phase)))
      this.event(view.elapsedMs, `${words.phase} ${words.phaseName(view.phase)}`);
    if (isSilent(view) && !(before && isSilent(before))) this.event(view.elapsedMs, words.silent);
    if (view.stallLimitMs !== undefined && before?.stallLimitMs === undefined)
      this.event(view.elapsedMs, words.awaitingWrite(Math.round(view.stallLimitMs / 1000)));
    if (this.isTerminal) {
      if (performance.now() - this.paintedMs >= repaintIntervalMs) this.paint();
    } else if (view.elapsedMs - this.progressMs >= progressIntervalMs) {
      this.progressMs = view.elapsedMs;
      this.writeLine(stamp(view.elapsedMs) + progressText(this.state(view)));
    }
  }

  private isShown(op: Op): boolean {
    if (op.f === situationEvents.tried) return this.isTerminal;
    const event = decodeFaultEvent(op);
    if (event.problems.length > 0 || !this.hasSituations) return true;
    if (event.kind === 'replicas') return false;
    if (event.kind === 'heal' || (event.kind === 'recovery-write' && event.ok)) return false;
    if (event.kind === 'stop') return this.shownEntries.has(event.entry);
    const isRoutine = routineKinds.includes(event.kind) && this.isAmidSituations(op.timeNs / 1e6);
    const isShown = !isRoutine || this.isOfTimedFault(event);
    if (isShown && event.kind === 'start') this.shownEntries.add(event.entry);
    return isShown;
  }

  /** A timed fault strikes beside the situations, whose lines leave it out. */
  private isOfTimedFault(event: FaultEvent): boolean {
    if (event.kind !== 'start' && event.kind !== 'unavailable') return false;
    return this.config.schedule.some((entry) => entry.id === event.entry && !isOfSituation(entry));
  }

  /** At the end of a run, each absence has a line too. A fault that is held on the leader alone has none. */
  private isAmidSituations(elapsedMs: number): boolean {
    const { schedule, timeLimitSeconds } = this.config;
    return this.hasSituations && (elapsedMs < timeLimitSeconds * 1000 || schedule.some(isOfAbsences));
  }

  private endTurn(elapsedMs: number): void {
    const story = turnsOf(this.turn, this.config, this.language)[0]?.story;
    this.turn = [];
    if (story !== undefined) this.tell(elapsedMs, story);
  }

  /** Writes a line that stays, and that stands for the events since the previous one. */
  private tell(elapsedMs: number, story: string): void {
    this.progressMs = elapsedMs;
    this.events.length = 0;
    if (this.isTerminal && this.running) this.replaceBlock([]);
    this.writeLine(stamp(elapsedMs) + story);
    if (this.isTerminal) this.paint();
  }

  private event(elapsedMs: number, text: string): void {
    const line = stamp(elapsedMs) + withOwnNames(text, rolesOf(this.config));
    this.events.push(line);
    if (this.events.length > eventsKept) this.events.shift();
    if (!this.isTerminal) this.writeLine(line);
  }

  private state(view: RunView): LiveState {
    const { config, events, language } = this;
    return {
      config,
      language,
      view: { ...view, activeFaults: this.shownFaults(view) },
      rates: this.rates(),
      events,
      note: this.lastNote,
    };
  }

  /** A situation stands for its faults. */
  private shownFaults({ activeFaults }: RunView): RunView['activeFaults'] {
    const [first] = activeFaults;
    const [turn] = turnsOf(this.turn.slice(0, 1), this.config, this.language);
    if (first !== undefined && turn !== undefined)
      return [{ ...first, description: turn.title, sinceMs: turn.startNs / 1e6 }];
    const roles = rolesOf(this.config);
    return activeFaults.map((fault) => ({ ...fault, description: withOwnNames(fault.description, roles) }));
  }

  /** Keeps the samples of the last two seconds, plus the one before them. */
  private sample(view: RunView): void {
    const { elapsedMs } = view;
    this.samples.push({ elapsedMs, operations: shownCounts(view) });
    while ((this.samples[1]?.elapsedMs ?? Infinity) < elapsedMs - rateWindowMs) this.samples.shift();
  }

  private rates(): Rates {
    const [first, last] = [this.samples[0], this.samples.at(-1)];
    if (!first || !last || last.elapsedMs <= first.elapsedMs) return { ok: 0, fail: 0, info: 0 };
    const perSecond = (outcome: keyof Rates): number =>
      ((last.operations[outcome] - first.operations[outcome]) * 1000) / (last.elapsedMs - first.elapsedMs);
    return { ok: perSecond('ok'), fail: perSecond('fail'), info: perSecond('info') };
  }

  private paint(): void {
    if (!this.running || this.view === null) return;
    this.paintedMs = performance.now();
    this.replaceBlock(renderLive(this.state(this.view), columnsOf(this.stream), paintIn(this.stream)));
  }

  private replaceBlock(lines: readonly string[]): void {
    const up = this.paintedLines === 0 ? '' : `\u001b[${this.paintedLines}A`;
    this.write(`${up}\r${lines.map((line) => `${eraseLine}${line}\n`).join('')}${eraseBelow}`);
    this.paintedLines = lines.length;
  }

  private writeLine(text: string): void {
    if (this.running) this.write(`${fitted(text, this.stream)}\n`);
  }

  private write(text: string): void {
    if (this.isBroken) return;
    try {
      this.stream.write(text);
    } catch {
      this.isBroken = true;
    }
  }
}

/** Whether no operation has succeeded after `silentMs`, so the user should be told why the run looks stuck. */
function isSilent({ operations, elapsedMs }: RunView): boolean {
  return elapsedMs >= silentMs && operations.ok === 0;
}

function paintIn(stream: LiveStream): Paint {
  const isColored = stream.hasColors?.() ?? false;
  // Colour support was checked above, and the stream need not be a Node stream.
  return (style, text) => (isColored ? styleText(style, text, { validateStream: false }) : text);
}
