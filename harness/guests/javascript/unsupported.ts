/** Stand-ins for the parts of Node's API that are not simulated. Without them, the program would be blamed for a TypeError. */
import { orElse } from '../../base/orElse.ts';
import { message } from '../../contract/messages/index.ts';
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

/** Refuses each of these options that is set. Like Node, an imitation ignores the names that it does not know. */
export function refuseOptions(
  machine: Machine,
  call: string,
  options: unknown,
  names: readonly string[],
): void {
  for (const name of names)
    if (Reflect.get(Object(options), name)) machine.unsupported(message('call-option', { call, name }).text);
}

/** For a call whose outcome in Node is too peculiar to imitate. */
export function refuseArguments(machine: Machine, call: string): never {
  return machine.unsupported(message('unusual-arguments', { call }).text);
}

type Key = string | symbol;
type Members = ReadonlyMap<Key, 'method' | 'value'>;

/** The symbols that syntax calls, as in `for await` and `using`. */
const protocols = new Set<Key>([Symbol.iterator, Symbol.asyncIterator, Symbol.dispose, Symbol.asyncDispose]);
const knownMembers = new WeakMap<object, Members>();

/**
 * Gives an imitation each public member of `real` that it lacks. A program may look for such a member, copy it, log it or replace
 * it, but using it calls `reject`. A name that `real` lacks too stays undefined, since that is the program's mistake.
 */
export function guard<Own extends object>(
  own: Own,
  real: object,
  reject: (name: string, receiver: Own) => never,
): Own {
  for (const [key, kind] of membersOf(real)) {
    if (key in own) continue;
    const name = typeof key === 'symbol' ? key.description! : key;
    function use(this: Own): never {
      return reject(name, this);
    }
    function get(this: Own): unknown {
      const value = orElse((): unknown => Reflect.get(real, key), undefined);
      const standIn = standInFor(value, (path) => reject(name + path, this));
      Reflect.defineProperty(this, key, { value: standIn, writable: true, configurable: true });
      return standIn;
    }
    function set(this: Own, value: unknown): void {
      Object.defineProperty(this, key, { value, writable: true, enumerable: true, configurable: true });
    }
    const access = kind === 'method' ? { value: use, writable: true } : { get, set };
    Object.defineProperty(own, key, { ...access, configurable: true });
  }
  return own;
}

/** Nothing can stand in for a primitive or a date, because its uses cannot be seen. So reading one counts as using it. */
function standInFor(real: unknown, reject: (path: string) => never): object {
  if (typeof real !== 'function' && (typeof real !== 'object' || real === null)) return reject('');
  if ('valueOf' in real && real.valueOf !== Object.prototype.valueOf) return reject('');
  function call(): never {
    return reject('');
  }
  const standIn = typeof real === 'function' ? call : {};
  // Loggers would call it.
  Object.defineProperty(standIn, 'toJSON', { value: undefined });
  return guard(standIn, real, (member) => reject(`.${member}`));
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
