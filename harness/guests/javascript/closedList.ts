/**
 * What a guest gets from V8 and Node as it is. `allowedMembers.json` names, for each module, namespace and class, the members that
 * use no clock, randomness or I/O, and those that the guest replaces. Using any other is refused, so a later Node leaks no clock.
 */
import { getCallSites } from 'node:util';
import { runInNewContext } from 'node:vm';
import type { Machine } from '../machine.ts';
import allowed from './allowedMembers.json' with { type: 'json' };
import { isHolder, redefineShared } from './sharedObjects.ts';

/** The keys that lead from an object to a member, and the member's name for users. */
type Unlisted = readonly [path: readonly string[], name: string];
type Call = (...args: unknown[]) => unknown;

const lists: readonly Readonly<Record<string, string>>[] = [allowed.pure, allowed.replaced];
/** Every class has these. A name that starts with an underscore is not public. */
const common = /^(_|(constructor|prototype|arguments|caller|globalThis)$)/;

const closed = new WeakSet<object>();
let unlistedInV8: readonly Unlisted[] | undefined;
/** That of the guest that ran last. */
let running: Machine | undefined;

export function allowedIn(holder: string): readonly string[] {
  return lists.flatMap((list) => (Object.hasOwn(list, holder) ? list[holder]!.split(' ') : []));
}

export function refuseFor(machine: Machine): void {
  running = machine;
}

export function stopRefusingFor(machine: Machine): void {
  if (running === machine) running = undefined;
}

/** Refuses the unlisted members of one of Node's objects, and of the classes and namespaces in it. */
export function close<Value>(value: Value, name: string): Value {
  for (const unlisted of unlistedIn(value, name, [], closed)) refuse(value as object, unlisted);
  return value;
}

/** The same for a new context. All have the same members, so only one is searched. */
export function closeRealm(global: object): void {
  unlistedInV8 ??= [...unlistedIn(runInNewContext('globalThis'), 'globalThis', [], new WeakSet())];
  for (const unlisted of unlistedInV8) refuse(global, unlisted);
}

function* unlistedIn(
  value: unknown,
  key: string,
  path: string[],
  seen: WeakSet<object>,
): Generator<Unlisted> {
  const holder = value as Record<string, unknown>;
  if (Object(value) !== value || seen.has(holder)) return;
  seen.add(holder);
  const isClass = typeof value === 'function';
  const name = isClass ? value.name : key;
  const names = new Set(allowedIn(name));
  for (const [member, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(holder))) {
    const isConstant = 'value' in descriptor && Object(descriptor.value) !== descriptor.value;
    if (isConstant || common.test(member)) continue;
    if (!names.has(member)) yield [[...path, member], `${name}.${member}`];
    else if (isHolder(member) && path.at(-1) !== 'prototype')
      yield* unlistedIn(holder[member], member, [...path, member], seen);
  }
  if (!isClass) return;
  yield* unlistedIn(value.prototype, name, [...path, 'prototype'], seen);
  const parent = Object.getPrototypeOf(value) as Call;
  if (parent.name) yield* unlistedIn(parent, '', [...path, '__proto__'], seen);
}

/** The member still works for Node itself, whose listed members may be built on it. */
function refuse(root: object, [path, name]: Unlisted): void {
  const holder = path.slice(0, -1).reduce((outer, key) => Reflect.get(outer, key) as object, root);
  const key = path.at(-1)!;
  const check = (): void => {
    // The first two are this function and a trap. `promisify` calls on behalf of the program.
    const callers = getCallSites(6).map(({ scriptName }) => scriptName);
    const caller = callers.slice(2).find((script) => script && script !== 'node:internal/util');
    if (!caller?.startsWith('node:')) running?.unsupported(name);
  };
  const guarded = (member: object): Call =>
    new Proxy(member as Call, {
      apply: (target, self, args) => (check(), Reflect.apply(target, self, args)),
      construct: (target, args, subclass) => (check(), Reflect.construct(target, args, subclass) as object),
      get: (target, inner) => (
        typeof target === 'function' || check(),
        Reflect.get(target, inner) as unknown
      ),
    });
  const { get, ...descriptor } = Object.getOwnPropertyDescriptor(holder, key) as { get?: Call };
  // Node loads some classes in a getter. A program may name one that it never uses.
  const value: unknown = get && path.at(-2) === 'prototype' ? undefined : Reflect.get(holder, key);
  if (Object(value) === value)
    redefineShared(holder, key, { value: guarded(value as object), writable: true });
  else redefineShared(holder, key, { ...descriptor, get: guarded(get!) });
}
