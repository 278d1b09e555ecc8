/**
 * The promise of a test function's call. A missing `await` would make a correct program fail the next assertion, so this promise
 * notes whether anything has waited for it. `await` calls the `then` of a subclass, but not that of a plain promise.
 */
import type { NodeResponse, OperationResult } from '../../contract/testFunction.ts';

export class PendingCall<Result> extends Promise<Result> {
  isAwaited = false;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  override then<Fulfilled = Result, Rejected = never>(
    onFulfilled?: ((result: Result) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.isAwaited = true;
    return super.then(onFulfilled, onRejected);
  }
}

const responseFields: readonly (keyof NodeResponse | keyof OperationResult)[] = [
  'status',
  'body',
  'text',
  'headers',
  'outcome',
  'value',
  'error',
];

/** Calls `onRead` if the promise is taken for its response, as in `await node.request(…).status`. */
export function guardResponse(promise: Promise<unknown>, onRead: () => void): void {
  for (const field of responseFields) void Object.defineProperty(promise, field, { get: onRead });
}
