/** What is known about the crash of an executable in the simulator. All of its text comes from the program. */

/** One call of a stack. Which fields it has depends on the program's symbols. */
export interface CrashFrame {
  /** The function. */
  readonly name?: string;
  readonly file?: string;
  readonly line?: number;
  /** The name of the executable or library. */
  readonly binary?: string;
  /** The address in `binary`, as `addr2line` takes it. */
  readonly address?: number;
}

export interface Crash {
  /** Such as `SIGSEGV`. Absent if the program exited. */
  readonly signal?: string;
  /** What a panic, an assertion or a sanitizer reported. */
  readonly cause?: string;
  /** Without a `cause`: the end of stderr. */
  readonly lastLines?: readonly string[];
  /** The innermost call outside the language's runtime. */
  readonly frame?: CrashFrame;
  /** The thread that got the signal, innermost call first. Only a recorded run has it. */
  readonly stack?: readonly CrashFrame[];
  /** Why a recorded run has no `stack` for its signal. */
  readonly whyNoStack?: 'gdb-missing' | 'gdb-failed';
}

export const crashLimits = { frames: 64, lastLines: 3, textLength: 300 } as const;
