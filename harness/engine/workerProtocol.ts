/** The messages between a worker and the process that started it, sent over Node's IPC channel. */
import { Disturbed, type Disturbance } from '../contract/disturbance.ts';
import { HarnessError, HookOverdue, Interrupted, ProgramError, UsageError } from '../contract/exit.ts';
import { phraseOf, phraseOfError, withCoded, type Coded, type Phrase } from '../contract/messages/index.ts';
import type { Problem } from '../contract/results.ts';
import type { RunProgress, RunResult, WorkerSettings } from '../contract/runOptions.ts';
import type { InitResponse, InitRequest } from '../contract/initTrial.ts';
import type { SimFlags, SimulateSettings, SimulationResult } from '../contract/simulation.ts';
import type { ConnectionCheck } from './connectionCheck.ts';
import { Refusal, type Refused } from './refusal.ts';

/** The worker's file descriptor for reporting a hook that blocks it, which IPC could not deliver. */
export const overdueDescriptor = 4;

/**
 * What a worker can do instead of a run: find out how a program is used, check the connection to it, simulate a test, fail if `sim` refuses some flags, or
 * measure a phase of a benchmark.
 */
export type OtherWork =
  | InitRequest
  | { readonly connection: true; readonly folder: string; readonly mayDownload: true }
  | { readonly campaign: SimulateSettings }
  | { readonly accepts: SimFlags }
  | { readonly bench: object };

export type WorkerResult =
  | RunResult
  | InitResponse
  | ConnectionCheck
  | SimulationResult
  | 'accepted'
  | 'measured';

export interface RunRequest {
  readonly kind: 'run';
  readonly settings: WorkerSettings;
  readonly launcher: string;
  /** The worker was started inside fresh namespaces. */
  readonly isIsolated: boolean;
  readonly trial?: OtherWork | undefined;
  readonly whyRestarted?: Phrase | undefined;
}

export type ToWorker = RunRequest | { readonly kind: 'abort' };

export type FromWorker =
  | { readonly kind: 'progress'; readonly progress: RunProgress }
  | { readonly kind: 'result'; readonly result: WorkerResult }
  | { readonly kind: 'error'; readonly error: SerializedError };

export interface SerializedError extends Coded, Pick<Error, 'name' | 'message' | 'stack'> {
  readonly code?: string | undefined;
  readonly syscall?: string | undefined;
  readonly problem?: Problem | undefined;
  readonly refused?: Refused;
  readonly disturbances?: readonly Disturbance[];
}

export function serializeError(thrown: unknown): SerializedError {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const { message, code, syscall } = error as NodeJS.ErrnoException;
  // Internal subclasses are sent as their nearest public class.
  const name = Object.entries(publicErrors).find(([, type]) => error instanceof type)?.[0] ?? 'Error';
  // Formatting a stack loads the source map, which takes up to a second, and only a bug in Ordeal needs one.
  const stack = name === 'Error' ? (error.stack ?? message) : message;
  return withCoded({
    name,
    message: phraseOfError(error),
    stack,
    code,
    syscall,
    problem: (error as Partial<ProgramError>).problem,
    ...(error instanceof Refusal && { refused: error.refused }),
    ...(error instanceof Disturbed && { disturbances: error.disturbances }),
  });
}

export function deserializeError(serialized: SerializedError): Error {
  const { name, message, problem, refused, disturbances, ...details } = serialized;
  if (disturbances !== undefined) return new Disturbed(disturbances, phraseOf(details, message));
  if (problem !== undefined) return new ProgramError(problem);
  if (refused !== undefined) return new Refusal(phraseOf(details, message), refused);
  const type = publicErrors[name];
  return type === undefined
    ? Object.assign(new Error(message), details)
    : new type(phraseOf(details, message));
}

/** Most specific first. */
const publicErrors: Readonly<Record<string, new (message: Phrase) => Error>> = {
  HookOverdue,
  UsageError,
  Interrupted,
  HarnessError,
};
