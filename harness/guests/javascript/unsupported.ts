/** Stand-ins for the parts of Node's API that are not simulated. Without them, the program would be blamed for a TypeError. */
import type { Machine } from '../machine.ts';

/** May be stored, extended and inspected, but not called. */
export function unsupportedValue(machine: Machine, name: string): unknown {
  const reject = (): never => machine.unsupported(name);
  return new Proxy(function () {}, {
    apply: reject,
    construct: reject,
    get(target, member): unknown {
      if (member === Symbol.iterator) return reject;
      if (typeof member === 'symbol' || member in target || member === 'then')
        return Reflect.get(target, member);
      return unsupportedValue(machine, `${name}.${member}`);
    },
  });
}

type Key = string | symbol;
type Members = ReadonlyMap<Key, 'method' | 'value'>;

/** The symbols that syntax calls, as in `for await` and `using`. */
const protocols = new Set<Key>([Symbol.iterator, Symbol.asyncIterator, Symbol.dispose, Symbol.asyncDispose]);
const knownMembers = new WeakMap<object, Members>();

/**
 * Gives an imitation each public member of `real` that it lacks. Calling such a method, or reading such a value before it is
 * assigned, calls `reject`. A name that `real` lacks too stays undefined, since that is the program's mistake.
 */
export function guard<Own extends object>(
  own: Own,
  real: object,
  reject: (name: string, receiver: Own) => never,
): Own {
  for (const [key, kind] of membersOf(real)) {
    if (key in own) continue;
    function use(this: Own): never {
      return reject(typeof key === 'symbol' ? key.description! : key, this);
    }
    function set(this: Own, value: unknown): void {
      Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
    }
    const access = kind === 'method' ? { value: use, writable: true } : { get: use, set };
    Object.defineProperty(own, key, { ...access, configurable: true });
  }
  return own;
}

/** `guard`, for an object of one guest that programs know by this name. */
export function guardAs<Own extends object>(machine: Machine, name: string, own: Own, real: object): Own {
  return guard(own, real, (member) => machine.unsupported(`${name}.${member}`));
}

/** Calls no getter, because some of Node's print warnings. */
function membersOf(real: object | null): Members {
  if (real === null) return new Map();
  const known = knownMembers.get(real);
  if (known !== undefined) return known;
  const members = new Map(membersOf(Object.getPrototypeOf(real) as object | null));
  for (const key of Reflect.ownKeys(real)) {
    const isPublic = typeof key === 'symbol' ? protocols.has(key) : !/^_|^prototype$/.test(key);
    const isMethod = typeof Object.getOwnPropertyDescriptor(real, key)!.value === 'function';
    if (isPublic) members.set(key, isMethod ? 'method' : 'value');
  }
  knownMembers.set(real, members);
  return members;
}
