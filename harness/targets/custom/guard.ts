/** Wraps the functions of a user's definition, so that their errors are reported as the user's, with the node and the line. */
import { resultOfOperation } from '../../client/userResults.ts';
import type { ActionKind } from '../../contract/action.ts';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { describeUserError, noteUserError, runAsUser } from '../../runtime/userCode.ts';

/** Returns the error to throw instead. */
type OnError = (origin: string, error: unknown) => unknown;
type AnyFunction = (...args: unknown[]) => unknown;

/** The definition itself is wrong, so the run cannot go on. */
export const asUsageError: OnError = (origin, error) =>
  new UsageError(`your ${origin} threw: ${describeUserError(error)}`);

/** A node cannot start. An error of `node.run` already says why. */
export const asStartFailure: OnError = (origin, error) =>
  error instanceof HarnessError ? error : new NotStarted(`your ${origin} threw: ${describeUserError(error)}`);

/** Clients are expected to throw. But a bug in one would pass for a network error, so those get a warning. */
export const asOutcome: OnError = (origin, error) => {
  const isBug = [TypeError, ReferenceError, SyntaxError, RangeError].some((type) => error instanceof type);
  // `fetch` reports network errors as TypeErrors with a cause.
  if (isBug && (error as Error).cause === undefined) noteUserError(`your ${origin} threw`, error);
  return error;
};

/** Guarded copies of those of these fields that are functions. */
export function guarded<T extends object, Name extends keyof T & string>(
  owner: T,
  names: readonly Name[],
  onError: OnError,
): Pick<T, Name> {
  const present = names.filter((name) => typeof owner[name] === 'function');
  const entries = present.map((name) => [
    name,
    guard(name, (owner[name] as AnyFunction).bind(owner), onError),
  ]);
  return Object.fromEntries(entries) as Pick<T, Name>;
}

/** Guarded copies of the functions of a client. A result that is not JSON counts as a bug in its operation. */
export function guardedClient<T extends { readonly operations: object }>(client: T, isCustom = false): T {
  const hooks = ['connect', 'close', 'isOpen', 'setup', 'status'] as (keyof T & string)[];
  const operations = Object.entries(client.operations as Record<string, AnyFunction>).map(
    ([name, operation]) => {
      const kind = isCustom ? 'call' : (name as ActionKind);
      const checked: AnyFunction = async (...args) => resultOfOperation(kind, await operation(...args));
      return [name, guard(`operation ${name}`, checked, asOutcome)] as const;
    },
  );
  return { ...client, ...guarded(client, hooks, asOutcome), operations: Object.fromEntries(operations) };
}

function guard(name: string, code: AnyFunction, onError: OnError): AnyFunction {
  return (...args) => {
    const node = args.findLast(isNode);
    const origin = node === undefined ? name : `${name} on ${node.name}`;
    const rethrow = (error: unknown): never => {
      throw onError(origin, error);
    };
    try {
      const result = runAsUser(origin, () => code(...args));
      return result instanceof Promise ? result.catch(rethrow) : result;
    } catch (error) {
      return rethrow(error);
    }
  };
}

function isNode(value: unknown): value is { readonly name: string } {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, 'urlOf');
}
