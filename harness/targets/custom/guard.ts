/**
 * Wraps the functions of a user's definition, so that their errors are attributed to the user's code, with the node
 * and source line.
 */
import { resultOfOperation } from '../../client/userResults.ts';
import type { ActionKind } from '../../contract/action.ts';
import { HarnessError, UsageError } from '../../contract/exit.ts';
import { NotStarted } from '../../runtime/process/readiness.ts';
import { describeUserError, noteUserError, runAsUser } from '../../runtime/userCode.ts';

/** Returns the error to throw instead. */
type OnError = (origin: string, error: unknown) => unknown;
type AnyFunction = (...args: unknown[]) => unknown;

/** For errors that mean the definition is invalid, so the run cannot continue. */
export const asUsageError: OnError = (origin, error) =>
  new UsageError(`your ${origin} threw: ${describeUserError(error)}`);

/** For errors that prevent a node from starting. Errors from `node.run` are already descriptive and pass through. */
export const asStartFailure: OnError = (origin, error) =>
  error instanceof HarnessError ? error : new NotStarted(`your ${origin} threw: ${describeUserError(error)}`);

/**
 * Clients are expected to throw, but a bug in a client would look like a network error, so likely bugs produce a
 * warning.
 */
export const asOutcome: OnError = (origin, error) => {
  const isBug = [TypeError, ReferenceError, SyntaxError, RangeError].some((type) => error instanceof type);
  // `fetch` reports network errors as TypeErrors with a cause.
  if (isBug && (error as Error).cause === undefined) noteUserError(`your ${origin} threw`, error);
  return error;
};

/** Returns guarded versions of the named fields, omitting any that are not functions. */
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

/** Returns a copy of a client with guarded functions. A result that is not JSON counts as a bug in the operation. */
export function guardedClient<T extends { readonly operations: object }>(client: T, isCustom = false): T {
  const hooks = ['connect', 'close', 'isOpen', 'setup', 'status', 'state'] as (keyof T & string)[];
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
