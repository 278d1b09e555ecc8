/** The interface between `sim --debug` and the debugger of a language. Virtual time stands still while a debugger blocks the worker. */
import type { NodeId } from '../base/ids.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { StatementMoment } from '../contract/source.ts';

/** What a debugger may ask of the replay. */
export interface DebugSession {
  readonly node: NodeId;
  /** The descriptors of the user's stdin, stdout and stderr, which need not be a terminal. */
  readonly stdio: readonly [number, number, number];
  /** The last statement before the response that shows the violation, if this node gives it and the statement is known. */
  readonly failingHandler: StatementMoment | undefined;
  /** The time on the report's clock, such as `1.234567 s`. It is negative until all nodes are ready. */
  time(): string;
  /** In the user's language. */
  translate(phrase: Phrase): string;
  /** Prints text for the user, with control characters escaped. */
  write(text: string): void;
  /** Prints a line for the user, after the time. */
  say(phrase: Phrase): void;
  /** For a debugger that stops its node just before a crash. If the run ends with this step, `atFailure` is not called. */
  stoppedAtCrash(): void;
  /** For a debugger that stops at `failingHandler`. Tells the user of the failure, and `atFailure` is not called. */
  stoppedInHandler(): void;
  /** The user has left. The run ends after the current step. */
  quit(): void;
}

/** The debugger of one node, for all its incarnations in a run. Each gets it as `Machine.debugger`. */
export interface NodeDebugger {
  /** The failure is now, and the user has been told. Called at most once, between two steps. The node may be down or paused. */
  atFailure(): void;
  /** The user has pressed Ctrl-C, which a child process hears by itself. Called between two steps. */
  interrupt?(): void;
  /** The run has taken its last step, and the processes that are still running will be removed. */
  atEnd?(): void;
  /** The run is over, however it ended, and so are its processes. */
  close?(): Promise<void> | void;
}

/** What the process of the debugged node tells the replay. */
export interface NodeObserver {
  readonly node: NodeId;
  readonly debugger: NodeDebugger | undefined;
  onStart(incarnation: number): void;
  onEnd(): void;
  onOutput(text: string): void;
}
