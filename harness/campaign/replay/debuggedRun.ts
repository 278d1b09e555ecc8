/** A run with one node under its debugger. It tells the user what happens to the node, and the debugger when the run fails. */
import { basename } from 'node:path';
import type { NodeId } from '../../base/ids.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Language } from '../../contract/language.ts';
import { message, phraseIn, type Phrase } from '../../contract/messages/index.ts';
import type { StatementMoment } from '../../contract/source.ts';
import { userStdio, writeToUser } from '../../guests/userStdio.ts';
import type { Simulation } from '../../simulator/simulation.ts';
import type { DebugSession, NodeDebugger, NodeObserver } from '../../guests/debugging.ts';
import { javascript } from '../../guests/javascript/language.ts';
import { native } from '../../guests/native/language.ts';
import type { NodeLaunch } from '../../guests/nodeLaunch.ts';
import { namesPython } from '../../guests/python/command.ts';
import { legible } from '../../../reports/data/text.ts';

/** How the same run fails without a debugger. */
export interface ExpectedFailure {
  readonly explanation: Phrase;
  readonly handler?: StatementMoment | undefined;
  /** Asked after each step. If it never holds, the moment is the end of the run. */
  hasHappened(simulation: Pick<Simulation, 'history' | 'nowNs'>): boolean;
}

export interface DebugRequest {
  readonly node: NodeId;
  readonly language: Language;
  readonly failure: ExpectedFailure | undefined;
  /** How long the cluster took to become ready without a debugger. */
  readonly startUpNs?: number;
}

type DebuggedLaunch = Pick<NodeLaunch, 'node' | 'language' | 'script' | 'args'>;

export class DebuggedRun implements DebugSession, NodeObserver {
  readonly node: NodeId;
  readonly stdio = userStdio;
  debugger: NodeDebugger | undefined;
  hasQuit = false;
  private readonly language: Language;
  private readonly startUpNs: number;
  /** Undefined once it has happened. */
  private failure: ExpectedFailure | undefined;
  private simulation: Simulation | undefined;
  private hasStoppedAtCrash = false;
  private isInterrupted = false;

  constructor({ node, language, failure, startUpNs = 0 }: DebugRequest) {
    this.startUpNs = startUpNs;
    this.node = node;
    this.language = language;
    this.failure = failure;
  }

  get failingHandler(): StatementMoment | undefined {
    return this.failure?.handler;
  }

  /** Starts the node's debugger. Throws UsageError if it has none. */
  open(launches: readonly DebuggedLaunch[]): void {
    const launch = launches.find(({ node }) => node === this.node)!;
    const refusal = refusalOf(launch);
    if (refusal !== undefined) throw new UsageError(refusal);
    if (this.failure === undefined) this.say(message('debug.no-failure'));
    this.debugger = launch.language.debug?.(this, launch);
    process.on('SIGINT', this.onInterrupt);
  }

  async close(): Promise<void> {
    process.off('SIGINT', this.onInterrupt);
    await this.debugger?.close?.();
  }

  /** Returns false once the run is over, or the user has quit. */
  step(simulation: Simulation, takeStep: () => boolean): boolean {
    this.simulation = simulation;
    this.hasStoppedAtCrash = false;
    const goesOn = takeStep() && !simulation.isOver;
    if (this.hasQuit) return false;
    if (this.failure !== undefined && (!goesOn || this.failure.hasHappened(simulation))) {
      this.announceFailure();
      if (goesOn || !this.hasStoppedAtCrash) this.debugger?.atFailure();
    } else if (this.isInterrupted) {
      this.isInterrupted = false;
      this.debugger?.interrupt?.();
    }
    if (!goesOn) this.debugger?.atEnd?.();
    return goesOn && !this.hasQuit;
  }

  onStart(incarnation: number): void {
    this.say(message(incarnation === 1 ? 'debug.starts' : 'debug.restarts', { node: this.node }));
  }

  onEnd(): void {
    if (!this.hasQuit && this.simulation?.isOver === false)
      this.say(message('debug.ended', { node: this.node }));
  }

  onOutput(text: string): void {
    if (!this.hasQuit) this.write(text);
  }

  write(text: string): void {
    writeToUser(legible(text));
  }

  time(): string {
    const { nowNs = 0, scheduler } = this.simulation ?? {};
    const timeNs = nowNs > 0 ? nowNs : Math.min(0, (scheduler?.nowUs ?? 0) * 1000 - this.startUpNs);
    return `${(timeNs / 1e9).toFixed(6)} s`;
  }

  translate(phrase: Phrase): string {
    return phraseIn(phrase, this.language);
  }

  say(phrase: Phrase): void {
    this.write(`[${this.time()}] ${this.translate(phrase)}\n`);
  }

  stoppedAtCrash(): void {
    this.hasStoppedAtCrash = true;
  }

  stoppedInHandler(): void {
    this.announceFailure();
    this.say(message('debug.in-handler', { node: this.node }));
  }

  quit(): void {
    this.hasQuit = true;
  }

  private announceFailure(): void {
    if (this.failure !== undefined)
      this.say(message('debug.failure', { explanation: this.failure.explanation }));
    this.failure = undefined;
  }

  private readonly onInterrupt = (): void => {
    this.isInterrupted = true;
  };
}

/** The native guest also runs interpreters, in which gdb would show none of the program's lines. */
export function refusalOf({ node, language, script, args }: DebuggedLaunch): Phrase | undefined {
  const name = basename(script);
  // Many compiled servers are called `node` too.
  const isNodeJs = /^node(js)?$/.test(name) && (script === process.execPath || args.some(isJavaScriptFile));
  if (language === javascript || isNodeJs || isJavaScriptFile(name))
    return message('debug.not-offered', { language: 'JavaScript' });
  if (name === 'java') return message('debug.not-offered', { language: 'Java' });
  if (language === native && namesPython(script)) return message('debug.native-python', { node });
  return undefined;
}

function isJavaScriptFile(name: string): boolean {
  return /\.[cm]?[jt]s$/.test(name);
}
