/** Stand-ins for the parts of Node's API that are not simulated. Without them, the program would be blamed for a TypeError. */
import type { Machine } from '../machine.ts';

/** May be stored, extended and inspected, but not called. */
export function unsupportedValue(machine: Machine, name: string): unknown {
  const reject = (): never => machine.unsupported(name);
  return new Proxy(function () {}, {
    apply: reject,
    construct: reject,
    get: (target, member): unknown =>
      typeof member === 'symbol' || member in target || member === 'then'
        ? Reflect.get(target, member)
        : unsupportedValue(machine, `${name}.${member}`),
  });
}

const methodNames = new WeakMap<object, readonly string[]>();

/** Gives `own` each public method of `real` that it lacks, as a call to `reject`. */
export function rejectMissing<Own extends object>(
  own: Own,
  real: object,
  reject: (name: string, receiver: Own) => never,
): Own {
  for (const name of methodsOf(real)) {
    if (name in own) continue;
    (own as Record<string, unknown>)[name] = function (this: Own): never {
      return reject(name, this);
    };
  }
  return own;
}

function methodsOf(real: object | null): readonly string[] {
  if (real === null) return [];
  const names = methodNames.get(real) ?? [
    ...Object.entries(Object.getOwnPropertyDescriptors(real))
      .filter(([name, { value }]) => typeof value === 'function' && !name.startsWith('_'))
      .map(([name]) => name),
    ...methodsOf(Object.getPrototypeOf(real) as object | null),
  ];
  methodNames.set(real, names);
  return names;
}
