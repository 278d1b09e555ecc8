/** Keeps track of the calls of one test function, and decides how it has ended. */
import { realpathSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { types } from 'node:util';
import {
  functionLimits,
  type CallEnd,
  type FromFunction,
  type RunCall,
} from '../../contract/functionCalls.ts';
import type { ErrorCause, TestEnding, TestError } from '../../contract/functionEvents.ts';
import type { LocatedFunction } from '../../contract/functionName.ts';
import type { UserFrame } from '../watch/userPlace.ts';
import { declarationOf } from './load.ts';
import { missingAwaitIn } from './missingAwait.ts';
import { guardResponse, PendingCall } from './pendingCall.ts';
import { assertionIn, failureOf, summaryOf } from './thrown.ts';
import type { World } from './world.ts';

interface Call {
  readonly name: string;
  readonly place: string;
  readonly promise: Pick<PendingCall<unknown>, 'isAwaited'>;
  /** How many calls had ended when it began. */
  readonly endedBefore: number;
}

/** The calls that the program responds to. */
const requestCalls: readonly string[] = ['request', 'write', 'read'];
const drainPollMs = 10;
/** How long a client of the function's own gets to fail an assertion in the background. */
const ownClientMs = 1000;

export class Calls {
  /** `FILE:LINE` of the latest call. */
  lastPlace: string;
  private readonly file: string;
  /** Stack traces have the real paths of files. */
  private readonly realPath: string;
  private readonly world: Pick<World, 'framesIn'>;
  private readonly report: (message: FromFunction) => void;
  /** Those that may still turn out to lack an `await`. */
  private readonly unfinished = new Set<Call>();
  private readonly waiting = new Map<number, (end: CallEnd) => void>();
  /** The stack traces of all calls so far. */
  private readonly stacks = new Set<string>();
  /** The latest error that a call passed on, as `eventually` does. Its own stack trace ends before the callers of that call. */
  private passedOn: { readonly error: unknown; readonly callers: readonly UserFrame[] } | undefined;
  private count = 0;
  private ended = 0;
  private ids = 0;
  private hasOwnClient = false;
  private isOver = false;

  constructor(
    test: LocatedFunction,
    world: Pick<World, 'framesIn'>,
    report: (message: FromFunction) => void,
  ) {
    this.file = test.file;
    this.realPath = realpathSync(test.path);
    this.world = world;
    this.report = report;
    this.lastPlace = declarationOf(test);
    this.tell({ kind: 'reached', place: this.lastPlace });
  }

  /** Makes a call of the function's. `act` throws at once if the arguments are wrong. After the end, a call never returns. */
  make<Result>(name: string, act: () => Promise<Result>): Promise<Result> {
    const origin = new Error();
    const place = this.placeOf(origin);
    this.stacks.add(String(origin.stack));
    this.lastPlace = place;
    this.tell({ kind: 'reached', place });
    if (++this.count > functionLimits.calls)
      this.end(testError('call-limit', place, `${functionLimits.calls}`));
    if (this.isOver) return new Promise(() => undefined);
    const acting = this.checking(act).finally(() => {
      this.ended++;
      if (promise.isAwaited) this.unfinished.delete(call);
    });
    acting.catch((error: unknown) => {
      this.passedOn = { error, callers: this.framesOf(origin).slice(1) };
    });
    const promise: PendingCall<Result> = new PendingCall((resolve) => resolve(acting));
    const call: Call = { name, place, promise, endedBefore: this.ended };
    this.unfinished.add(call);
    if (requestCalls.includes(name)) guardResponse(promise, () => this.end(notAwaited(call)));
    return promise;
  }

  /** A wrong argument ends the test, even if the function or `eventually` catches the error. */
  checking<Result>(act: () => Result): Result {
    try {
      return act();
    } catch (error) {
      this.endWith('threw', error);
      throw error;
    }
  }

  /** The function may now send requests that are not calls, so whether it awaits them cannot be seen. */
  expectOwnClient(): void {
    this.hasOwnClient = true;
  }

  nextId(): number {
    return this.ids++;
  }

  tell(message: FromFunction): void {
    if (!this.isOver) this.report(message);
  }

  askRun(call: RunCall): Promise<CallEnd> {
    const id = this.nextId();
    this.tell({ kind: 'call', id, call });
    return new Promise((resolve) => this.waiting.set(id, resolve));
  }

  onDone(id: number, end: CallEnd): void {
    this.waiting.get(id)?.(end);
    this.waiting.delete(id);
  }

  /**
   * A call may still be open because it lost a race, as in `Promise.any`. It is waited for, since an assertion may follow it. If no
   * other call has ended since it began, the function cannot have waited for it at all, unless its own client won the race.
   */
  async onReturn(): Promise<void> {
    let forgotten: Call | undefined;
    if (this.hasOwnClient) await this.askRun({ kind: 'quiet', ms: ownClientMs });
    else forgotten = [...this.unfinished].find(({ endedBefore }) => endedBefore === this.ended);
    let isDraining = true;
    while (forgotten === undefined && isDraining) {
      const { ended } = this;
      // An assertion that has just failed in the background is reported only after this turn of the event loop.
      await this.askRun({ kind: 'quiet', ms: drainPollMs });
      forgotten = [...this.unfinished].find(({ promise }) => !promise.isAwaited);
      isDraining = ended < this.count;
    }
    this.end(forgotten === undefined ? { outcome: 'passed' } : notAwaited(forgotten));
  }

  onThrow(error: unknown): void {
    const assertion = assertionIn(error);
    if (assertion === undefined) return this.endWith('threw', error);
    const forgotten = this.forgottenCall();
    if (forgotten !== undefined) return this.end(notAwaited(forgotten));
    const place = this.placeOf(assertion);
    // It may come from the function's own client, whose requests are not calls.
    if ([assertion.actual, assertion.expected].some(types.isPromise))
      return this.endWith('threw', new TypeError('an assertion was given a promise: add an await'), place);
    const caller = this.callerOf(assertion) ?? place;
    this.end({ ...failureOf(assertion, place), ...(caller !== place && { caller }) });
  }

  private forgottenCall(): Pick<Call, 'name' | 'place'> | undefined {
    const missing = missingAwaitIn([...this.stacks].map((stack) => this.world.framesIn(stack)));
    if (missing !== undefined) return { name: missing.name, place: this.placeAt(missing.frame) };
    // A test may well keep a request open, and await it after the assertion.
    return [...this.unfinished].find(
      ({ name, promise }) => !requestCalls.includes(name) && !promise.isAwaited,
    );
  }

  /** `FILE:LINE` of the outermost frame that led to an error. */
  private callerOf(error: unknown): string | undefined {
    const { passedOn } = this;
    const beyond = passedOn !== undefined && passedOn.error === error ? passedOn.callers : [];
    const frame = [...this.framesOf(error), ...beyond].at(-1);
    return frame && this.placeAt(frame);
  }

  endWith(cause: ErrorCause, error: unknown, place = this.placeOf(error)): void {
    this.end(testError(cause, place, summaryOf(error)));
  }

  stop(): void {
    this.isOver = true;
  }

  /** `FILE:LINE` of an error, or else where the function was last seen. */
  placeOf(error: unknown): string {
    const [frame] = this.framesOf(error);
    return frame === undefined ? this.lastPlace : this.placeAt(frame);
  }

  private framesOf(error: unknown): readonly UserFrame[] {
    return this.world.framesIn(String((Object(error) as Error).stack));
  }

  private placeAt({ path, line }: UserFrame): string {
    if (path === this.realPath) return `${this.file}:${line}`;
    return `${join(dirname(this.file), relative(dirname(this.realPath), path))}:${line}`;
  }

  private end(ending: TestEnding): void {
    this.tell({ kind: 'ended', ending });
    this.stop();
  }
}

function notAwaited({ name, place }: Pick<Call, 'name' | 'place'>): TestError {
  return testError('not-awaited', place, `${name}()`);
}

function testError(cause: ErrorCause, place: string, detail: string): TestError {
  return { outcome: 'error', cause, place, detail };
}
