/** A stand-in for a part of Node's API that is not simulated. */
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
