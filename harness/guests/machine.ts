/** The interface between the simulator and a language. A guest is one incarnation of a user's program, in virtual time. */
import type { Prng } from '../base/prng.ts';
import type { Crash } from '../contract/crash.ts';
import { CodedError } from '../contract/exit.ts';
import type { Phrase } from '../contract/messages/index.ts';
import type { DebugSession, NodeDebugger } from './debugging.ts';
import type { VirtualFiles } from './files.ts';
import type { FolderChanges } from './folderDraft.ts';
import type { Peek } from './nodeFolders.ts';
import type { Sockets } from './sockets/sockets.ts';
import type { WatchdogReport } from './watchdog.ts';
import type { SourceNote } from './source/notes.ts';
import type { DiskLoss } from '../simulator/virtualCluster.ts';
import type { PowerCut } from './powerCut.ts';
import type { DataCopy, DataLimits } from '../contract/dataCopy.ts';
import type { DiskError } from '../contract/diskTrouble.ts';
import type { FileCall } from '../simulator/failingDisk.ts';

export interface Language {
  /**
   * The script that a command runs, and its arguments. Null if the command belongs to another language. `folder` is where the
   * command runs, which is this `subfolder` of the program's.
   */
  parse(command: readonly string[], folder: string, subfolder?: string): Launch | null;
  /**
   * Compiles Ordeal's own part of the guest for a host, which can keep nothing. It runs in the worker, so it must not depend on any
   * program. The host's `load` gets the result, as JSON.
   */
  precompile?(): Promise<unknown>;
  /** Throws Unsupported, or ProgramError if the script does not compile. */
  load(script: string, origin: Origin, precompiled?: unknown): Promise<LoadedScript>;
  /** Starts a debugger for one node, before the run. Throws UsageError. */
  debug?(session: DebugSession, launch: Launch): NodeDebugger;
}

/** Creates the guests that run a script. */
export interface LoadedScript {
  (machine: Machine): Guest;
  /** Releases the processes and files that they share. None of them may be alive. */
  readonly close?: () => Promise<void> | void;
}

/** How the first node that runs a script is started. */
export interface Origin {
  readonly command: readonly string[];
  readonly folder: string;
  /** The program is only a command, without a manifest. */
  readonly isFolderGuessed?: boolean | undefined;
  /** As in `VirtualProgram`. `subfolder` may then be an absolute path. */
  readonly runsInPlace?: boolean | undefined;
  /** It runs in the native guest, whatever its language. */
  readonly isNative?: boolean | undefined;
  /** Where in `folder` the command runs, if not at the top. */
  readonly subfolder?: string | undefined;
  readonly env: Readonly<Record<string, string>>;
}

export interface Launch {
  /** An absolute path. */
  readonly script: string;
  readonly args: readonly string[];
  /** The process's current directory, relative to the node's copy of the program. */
  readonly subfolder?: string | undefined;
  /** The program refuses to run as root. */
  readonly dropsRoot?: boolean | undefined;
  /** For the native guest: a real folder, of which each new data folder is a copy. */
  readonly firstData?: string | undefined;
}

/** The simulator calls these only while the process is alive and not paused. */
export interface Guest {
  run(): void;
  /** Precedes each step. */
  entering?(): void;
  /** Delivers one chunk from stdin. */
  input(bytes: Buffer): void;
  /** Stdin has been closed. */
  endInput?(): void;
  /** Delivers SIGTERM. Returns whether the program handles it. */
  terminate(): boolean;
  /** The process has ended, or the run is over. Releases whatever the guest holds outside the simulator. */
  ended?(): void;
  /** For a guest that keeps its files itself: undoes unsynced writes after `ended`. */
  losePower?(cut: PowerCut): DiskLoss;
  /** For such a guest, between its steps: whether a power loss would undo something. */
  hasUnsyncedData?(): boolean;
  /** For a guest that keeps its files itself, and is not remote: makes all of them durable. */
  syncDisk?(): void;
  /** For a guest that keeps its files itself. It also works after `ended`. */
  readonly peek?: Peek;
  /** For a guest that keeps its files itself: copies its data folder after `ended`. Never throws. */
  copyData?(limits: DataLimits): DataCopy;
  /** It runs in another process, which limits its CPU time. */
  readonly isRemote?: boolean;
  /** Whether a thread has been stopped between two statements that it would run without waiting. */
  readonly isMidUpdate?: boolean;
  /** Precedes each step. */
  setSwitching?(switching: Switching): void;
  /** For a test function: `FILE:LINE` of the code that is running, even in the middle of a step. */
  readonly place?: () => string;
  /** An error escaped from the program's code, or one of its promises was rejected without a handler. */
  uncaught(error: unknown, origin: 'uncaughtException' | 'unhandledRejection'): void;
}

/**
 * How threads are interrupted where they do not wait: `never` while the node's state is sampled, `often` while the run holds threads,
 * and otherwise as `Machine.preempts` says.
 */
export type Switching = 'never' | 'usual' | 'often';

/** The threads that one node may have at a time. Each is a real thread, with a stack. */
export const threadsMax = 1000;

export type OutputStream = 'stdout' | 'stderr';

/** How long the thread sleeps, and how many visits to the place pass before the program asks again. */
export type PauseAnswer = readonly [ms: number, visitsToSkip: number];
export const neverAgain: PauseAnswer = [0, -1];

/** See pausePoints.ts. */
export interface PauseRequests {
  /** A thread has reached the place of this name, which is `at` a file and line. */
  visit(place: string, at: string): PauseAnswer;
  /** The program's build could add no places to this file. */
  omit(file: string): void;
}

/** Everything that a guest can observe or change. After the process has ended, nothing has an effect. */
export interface Machine extends Launch {
  readonly env: Readonly<Record<string, string>>;
  readonly hostname: string;
  /** Unique in the run, as on one real machine. */
  readonly pid: number;
  /** Whether threads are switched between any two statements in this run. */
  readonly preempts: boolean;
  /** Whether the run is recorded, so that the guest should note the lines behind its messages and errors. */
  readonly tracesLines: boolean;
  /** What `Language.debug` returned, if this node is debugged. */
  readonly debugger?: NodeDebugger | undefined;
  /** Whether this run has `disk` faults. */
  readonly losesPower: boolean;
  /** Whether they also undo the names in folders that were not synced. */
  readonly syncsFolders?: boolean | undefined;
  /** Printing takes no virtual time and no random number. */
  readonly hasFreeOutput?: boolean | undefined;
  /** The CPU time for one step, if it is not that of `guestLimits`. */
  readonly stepCpuMs?: number | undefined;
  /** Set if all nodes have one working directory. They get the same object, and the next run another. */
  readonly sharedFolder?: object | undefined;
  /** 1 for the node's first start in this run. */
  readonly incarnation: number;
  /** Whether no earlier incarnation has left files. */
  readonly hasNewDisk: boolean;
  /** What a hook has done to the data folder before this start. It is durable, and `files` already has it. */
  readonly prepared?: FolderChanges | undefined;
  /** Whether stdin carries messages. Otherwise it ends after the manifest's text. */
  readonly hasEndlessInput: boolean;
  readonly workingDirectory: string;
  readonly prng: Prng;
  /** Throws once the process has ended. */
  files(): VirtualFiles;
  /** Asked before each sync or rename. If true, the call must not take effect or return, and an `exit` is no failure. */
  losesPowerAtCall(): boolean;
  /**
   * Present if calls can fail in this run. Asked before each write to one of the node's files, each read of one that it has synced, and
   * each sync that has something to write. `file` is a base name.
   */
  readonly diskErrorOf?: ((call: FileCall, file: string) => DiskError | undefined) | undefined;
  /** Present if some syncs are slow. Asked before each sync. The sync waits that long, and asks again as not new, until it gets 0. */
  readonly syncDelayUs?: ((isNew: boolean) => number) | undefined;
  /** Present if threads pause in this run where the program offers it. */
  readonly pauses?: PauseRequests | undefined;
  /** Shared by all nodes, and not reset by a restart. */
  monotonicUs(): number;
  /** The wall clock, since the Unix epoch. */
  wallMs(): number;
  /** Runs guest code later. */
  schedule(delayUs: number, run: () => void): void;
  /** False if the stream's output is discarded, so that it need not be formatted. */
  isRead(stream: OutputStream): boolean;
  write(stream: OutputStream, text: string): void;
  /** Also works during `Guest.ended`. */
  note(note: SourceNote): void;
  /** Each step counts as one call (`CallLimit`). This adds what a step did besides, and must be the same in every run of a seed. */
  countCalls(count: number): void;
  /** Ends the campaign as unsupported if the transport has no network. */
  sockets(): Sockets;
  /** From now on, a step lasts until no real immediate is pending. Node's `http2` continues its work in them. */
  awaitImmediates(): void;
  /** `why` completes "n1 …", and is hashed. `crash` is not, and replaces all but its first line in the explanation. */
  exit(why: string, crash?: Crash): void;
  /** Fails the run, for a guest with its own watchdog. `why` completes "n1 …", and may differ between equal runs. */
  exceeded(kind: WatchdogReport['kind'], why: Phrase): void;
  /** Ends the process, which has more than `threadsMax` threads, and abandons the run. */
  tooManyThreads(): void;
  /** Ends the campaign with an error of Ordeal's own. */
  abort(error: unknown): void;
  /** Ends the campaign, even if the program catches the error that this throws. */
  unsupported(feature: string): never;
}

/** The program needs something that is not simulated. The message names it. */
export class Unsupported extends CodedError {
  override name = 'Unsupported';
}

/** The guest for the program's language lacks it, so the program can fall back to the native one. */
export class UnsupportedInLanguage extends Unsupported {}
