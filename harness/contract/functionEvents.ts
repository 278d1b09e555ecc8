/** What the history of a test function holds besides its faults. The verdict needs nothing else, not even the function's file. */
import type { Op } from './event.ts';
import type { Anomaly } from './verdict.ts';

/** The `f` of each kind of event. Requests are clients' operations, and the others belong to the nemesis. */
export const functionEvents = { request: 'request', sleep: 'test-slept', end: 'test-ended' } as const;

/** The kind of anomaly of a failed assertion. */
export const assertionKind = 'assertion';

/** A user's checker may have the same name, but its anomalies always have a `minimal`. */
export function isAssertion({ kind, minimal }: Pick<Anomaly, 'kind' | 'minimal'>): boolean {
  return kind === assertionKind && minimal === undefined;
}

/** The value of a request's invocation. Long texts are shortened. */
export type RecordedRequest = {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
};

/** The value of an `ok` completion, which any response is. */
export type RecordedResponse = { readonly status: number; readonly body: string };

/**
 * Why a function gave no verdict. All but the last are mistakes in the test.
 * - `threw`: an error other than a failed assertion.
 * - `uncaught`: an error in the background, even that of an assertion.
 * - `not-awaited`: nothing waited for one of its calls.
 * - `time-limit`, `call-limit`: it did not end.
 * - `not-injectable`: this runtime cannot inject the fault that it asked for.
 */
export type ErrorCause =
  | 'threw'
  | 'uncaught'
  | 'not-awaited'
  | 'time-limit'
  | 'call-limit'
  | 'not-injectable';

export type FailedAssertion = {
  readonly outcome: 'failed';
  readonly place: string;
  /** If the assertion stands in a function that others call: the place of the outermost call. */
  readonly caller?: string;
  /** The sentence that the test gave to the assertion. */
  readonly message?: string;
  /** Absent if the assertion compared nothing. The values are written as JavaScript prints them. */
  readonly comparison?: {
    readonly relation: 'equal' | 'unequal' | 'match' | 'mismatch';
    readonly expected: string;
    readonly actual: string;
  };
};

export type TestError = {
  readonly outcome: 'error';
  readonly cause: ErrorCause;
  readonly place: string;
  /** The error, the call, the limit or the runtime's reason. */
  readonly detail: string;
};

/** How a test function ended. A `place` is `FILE:LINE`. */
export type TestEnding =
  | { readonly outcome: 'passed' }
  | FailedAssertion
  | TestError
  | { readonly outcome: 'not-restarted'; readonly node: string };

/** The ending is the last event. Undefined for any other history, and for a run that was cut short. */
export function endingIn(last: Op | undefined): TestEnding | undefined {
  const isEnding = last?.process === 'nemesis' && last.f === functionEvents.end;
  return isEnding && last.value !== null ? (last.value as TestEnding) : undefined;
}
