/** Puts deadlines on the functions of a user's definition that run outside `guard.ts`: specs, checkers and `url`. */
import type { UserChecker } from '../../checkers/checker.ts';
import { allowBlockingFor, withDeadline } from '../../runtime/userCode.ts';
import { deadlinesMs } from '../../runtime/watch/deadlines.ts';
import { specs } from '../../specs/index.ts';
import type { Database } from '../database/database.ts';
import type { RunCheck, TestDefinition } from './defineTest.ts';

type AnyFunction = (...args: unknown[]) => unknown;

/** `budgetMs` is the time that the whole check may take. */
export function testWithDeadlines(
  test: TestDefinition,
  budgetMs: number = deadlinesMs.checker,
): TestDefinition {
  allowOwnTimeouts(test);
  const { spec, checkers } = test as { readonly spec?: unknown } & Pick<TestDefinition, 'checkers'>;
  const isOwnSpec = typeof spec === 'object' && spec !== null && !specs.some((builtIn) => builtIn === spec);
  return copyOf(test, {
    ...(isOwnSpec && { spec: methodsWithDeadline(spec, (name) => `spec's ${name}`) }),
    ...(checkers !== undefined && { checkers: checkersWithDeadline(checkers, budgetMs) }),
  });
}

export function systemWithDeadlines(system: Database): Database {
  allowOwnTimeouts(system);
  return copyOf(system, {
    ...(system.url && { url: withDeadline('url', system.url.bind(system)) }),
    ...(system.operate && {
      operate: (nodes: Parameters<NonNullable<Database['operate']>>[0]) => {
        const stop = system.operate?.(nodes);
        return typeof stop === 'function' ? withDeadline('function that stops operate', stop) : stop;
      },
    }),
  });
}

/** A hook that may take this long asynchronously may also take it synchronously. */
function allowOwnTimeouts({
  readySeconds = 0,
  timeoutMs = 0,
}: Pick<Database, 'readySeconds' | 'timeoutMs'>): void {
  allowBlockingFor(Math.max(1000 * readySeconds, timeoutMs));
}

function checkersWithDeadline(checkers: NonNullable<TestDefinition['checkers']>, budgetMs: number): object {
  // A `Checker` is given the budget, and may use all of it before it returns.
  if (Array.isArray(checkers))
    return (checkers as readonly UserChecker[]).map((checker) =>
      methodsWithDeadline(checker, () => `checker ${checker.name}`, budgetMs + deadlinesMs.blocking),
    );
  return Object.fromEntries(
    Object.entries(checkers).map(([name, check]) => [
      name,
      withDeadline(`checker ${name}`, check as RunCheck, budgetMs),
    ]),
  );
}

/** The methods stay bound to the original, which may be an instance of a class with private fields. */
function methodsWithDeadline(owner: object, originOf: (name: string) => string, deadlineMs?: number): object {
  const fields = owner as Readonly<Record<string, unknown>>;
  const copy = {};
  for (
    let level: unknown = owner;
    level !== null && level !== Object.prototype;
    level = Object.getPrototypeOf(level)
  )
    for (const name of Object.getOwnPropertyNames(level)) {
      if (name === 'constructor' || Object.hasOwn(copy, name)) continue;
      const field = fields[name];
      const value =
        typeof field === 'function'
          ? withDeadline(originOf(name), (field as AnyFunction).bind(owner), deadlineMs)
          : field;
      // Inherited members must not become fields, which `defineSpec` would validate.
      const enumerable = Object.prototype.propertyIsEnumerable.call(owner, name);
      Object.defineProperty(copy, name, { value, enumerable });
    }
  return copy;
}

/** Returns the original if nothing changes. */
function copyOf<T extends object>(original: T, changes: object): T {
  if (Object.keys(changes).length === 0) return original;
  return Object.assign(
    Object.create(Object.getPrototypeOf(original) as object | null) as T,
    original,
    changes,
  );
}
